import Directory
import Foundation
import Kernel
import Postgres

/// The subjects in which a class's pupils risk failing a period: the average gives a 2, too many lessons are
/// missed in its second half, or there are too few marks near its end. A subject whose period mark is set has no risk.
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
        let absences: SubjectAbsences =
            try isLate ? SubjectAbsences(of: pupils, in: record.id, from: period.starts, to: today, in: transaction) : SubjectAbsences()
        var found: [UUID: [Risk]] = [:]
        for (subject, own) in averages.sorted(by: { $0.key < $1.key }) {
            // What hardly anybody is marked in, nobody is assessed in; or it is taught to some of them alone.
            let isAssessed = own.values.count { $0.count >= rules.fewestMarks } * 2 >= pupils.count
            for pupil in pupils where releases.release(of: pupil, from: subject, on: today) == nil {
                let average = own[pupil] ?? Average()
                let share: SubjectAbsences.Share = absences.share(of: pupil, in: subject)
                let missed: Int = share.missed
                // What only groups learn is not every pupil's subject.
                let learnsIt: Bool = !absences.ofGroupsAlone.contains(subject) || own[pupil] != nil || missed > 0
                if average.count > 0, !average.reaches(rules.three) {
                    found[pupil, default: []].append(Risk(subject: subject, count: average.count, average: average))
                } else if missed >= 3, missed * 100 > rules.mostMissed * share.held {
                    found[pupil, default: []].append(Risk(subject: subject, count: average.count, average: nil, missed: missed))
                } else if isSoon, isAssessed, average.count < rules.fewestMarks, learnsIt {
                    found[pupil, default: []].append(Risk(subject: subject, count: average.count, average: nil))
                }
            }
        }
        guard !found.isEmpty else { return TermRisks(period: period, byPupil: [:]) }
        for result in try SubjectResult.of(Array(found.keys), years: [period.year], part: period.part, in: transaction) {
            found[result.personID]?.removeAll { $0.subject == result.subject }
        }
        return TermRisks(period: period, byPupil: found.filter { !$0.value.isEmpty })
    }
}
