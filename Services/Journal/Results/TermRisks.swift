import Directory
import Foundation
import Kernel
import Postgres

/// The subjects in which a class's pupils risk failing a period: the average gives a 2, too many lessons are
/// missed in its second half, or there are too few marks near its end.
package struct TermRisks: Sendable {
    package struct Risk: Sendable, Equatable {
        package let subject: String
        /// How many marks there are.
        package let count: Int
        /// The failing average; nil if the risk is «н/а».
        package let average: Average?
        /// How many lessons were missed, if that is the risk.
        package var missed: Int?
    }

    package let period: StudyPeriods.Period
    /// The risks by pupil; pupils without a risk have no entry.
    package let byPupil: [UUID: [Risk]]

    /// Too few marks count as a risk when the period ends within this many days.
    static let soon = 14

    package static func of(
        _ pupils: [UUID], in record: ClassRecord, _ calendar: SchoolCalendar, today: Day, in transaction: borrowing Transaction
    ) throws -> TermRisks {
        let period = StudyPeriods(calendar, grade: record.name.grade, today: today).period(on: today)
        // The summer counts to the last period, but from July on the class may hold next year's pupils, and nothing is left to save.
        if today > period.lastDay, today.year > period.year, today.month >= 7 { return TermRisks(period: period, byPupil: [:]) }
        // The first grade has no marks.
        if record.name.grade == 1 { return TermRisks(period: period, byPupil: [:]) }
        let rules = try AssessmentRules.of(school: record.schoolID, in: transaction)
        let releases = try Releases(of: pupils, from: today, to: today, in: transaction)
        let marks = try WorkMark.of(pupils, from: period.starts, to: today, today: today, in: transaction)
        var averages: [String: [UUID: Average]] = [:]
        for mark in marks { averages[mark.subject, default: [:]][mark.personID, default: Average([], by: rules)].add(mark) }
        let isSoon = today + soon >= period.lastDay
        // An illness in the first weeks says nothing of the whole period.
        let isLate: Bool = isSoon || period.firstDay.days(until: today) >= today.days(until: period.lastDay)
        let lessons: Lessons = try isLate ? Lessons(of: pupils, in: record.id, period.starts, today, transaction) : Lessons()
        var found: [UUID: [Risk]] = [:]
        for (subject, own) in averages.sorted(by: { $0.key < $1.key }) {
            // What hardly anybody is marked in, nobody is assessed in; or it is taught to some of them alone.
            let isAssessed = own.values.count { $0.count >= rules.fewestMarks } * 2 >= pupils.count
            let held: Int = lessons.held[subject] ?? 0
            for pupil in pupils where releases.release(of: pupil, from: subject, on: today) == nil {
                let average = own[pupil] ?? Average()
                let missed: Int = lessons.missed[subject]?[pupil] ?? 0
                // What only groups learn is not every pupil's subject.
                let learnsIt: Bool = !lessons.ofGroupsAlone.contains(subject) || own[pupil] != nil || missed > 0
                if average.count > 0, !average.reaches(rules.three) {
                    found[pupil, default: []].append(Risk(subject: subject, count: average.count, average: average))
                } else if held >= 3, missed >= 3, missed * 100 > rules.mostMissed * held {
                    found[pupil, default: []].append(Risk(subject: subject, count: average.count, average: nil, missed: missed))
                } else if isSoon, isAssessed, average.count < rules.fewestMarks, learnsIt {
                    found[pupil, default: []].append(Risk(subject: subject, count: average.count, average: nil))
                }
            }
        }
        return TermRisks(period: period, byPupil: found)
    }
}

extension TermRisks {
    /// The written lessons of a class by subject, and how many of them each pupil missed.
    fileprivate struct Lessons {
        var held: [String: Int] = [:]
        var missed: [String: [UUID: Int]] = [:]
        var ofGroupsAlone: Set<String> = []

        init() {}

        init(of pupils: [UUID], in schoolClass: UUID, _ from: Day, _ to: Day, _ tx: borrowing Transaction) throws {
            let rows: [(String, UUID?, Int, Bool)] = try tx.rows(
                """
                select subject, null::uuid, count(distinct (day, number)), bool_and(group_id is not null) from lesson
                where class_id = \(schoolClass) and day between \(from) and \(to) group by subject
                union all
                select subject, person_id, count(*), false from \(PupilEntries.absences(of: pupils, from: from, to: to))
                where state in ('absent', 'excused') group by subject, person_id
                """, as: String.self, UUID?.self, Int.self, Bool.self)
            for (subject, pupil, count, isOfGroups) in rows {
                if let pupil { missed[subject, default: [:]][pupil] = count } else { held[subject] = count }
                if isOfGroups { ofGroupsAlone.insert(subject) }
            }
        }
    }
}
