import Directory
import Events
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
        try transaction.prefetch([
            AssessmentRules.query(school: record.schoolID), Releases.query(of: pupils, from: period.starts, to: max(today, period.lastDay)),
        ])
        let rules = try AssessmentRules.of(school: record.schoolID, in: transaction)
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: record.schoolID, in: transaction)
        let timetable: SchoolTimetable = snapshot.timetable(only: record.id)
        let curricula: OwnResults = OwnResults(of: pupils, in: record.id, period, timetable, today: today)
        let common: [String] = curricula.courses.isEmpty ? [] : ClassPlan.subjects(of: record.id, timetable, today: today)
        let releases = try Releases(of: pupils, from: period.starts, to: max(today, period.lastDay), in: transaction)
        let marks = try WorkMark.of(pupils, from: period.starts, to: today, today: today, in: transaction)
        var bySubject: [String: [UUID: [WorkMark]]] = [:]
        for course in curricula.courses.values { bySubject[course.subject] = [:] }
        for mark in marks { bySubject[mark.subject, default: [:]][mark.personID, default: []].append(mark) }
        let isSoon = today + soon >= period.lastDay
        // An illness in the first weeks says nothing of the whole period.
        let isLate: Bool = isSoon || period.firstDay.days(until: today) >= today.days(until: period.lastDay)
        let absences: SubjectAbsences =
            try isLate ? SubjectAbsences(of: pupils, in: record.id, from: period.starts, to: today, in: transaction) : SubjectAbsences()
        let newcomers: Set<UUID> = isSoon ? try Self.newcomers(among: pupils, at: record.schoolID, period, today, in: transaction) : []
        var found: [UUID: [Risk]] = [:]
        for (subject, own) in bySubject.sorted(by: { $0.key < $1.key }) {
            let kind: SubjectKind = snapshot.subjects.kind(of: subject, grade: record.name.grade, year: period.year)
            guard kind.awaitsResult else { continue }
            let inCourses: Set<UUID> = curricula.awaited(in: subject)
            let isCommon: Bool = common.contains(subject) || !curricula.courses.values.contains { $0.subject == subject }
            let taking: Set<UUID> = Set(isCommon ? pupils : []).subtracting(curricula.apart(in: subject)).union(inCourses)
            let counts: [UUID: Int] = own.mapValues { Average($0).count + $0.count(where: \.isPassOrFail) }
            // What hardly anybody is marked in, nobody is assessed in; or it is taught to some of them alone.
            let isAssessed = kind.hasAverage && taking.count { counts[$0] ?? 0 >= rules.fewestMarks } * 2 >= taking.count
            for pupil in taking where releases.release(of: pupil, from: subject, on: today) == nil {
                let average = Average(own[pupil] ?? [], by: rules)
                let count: Int = counts[pupil] ?? 0
                let share: SubjectAbsences.Share = absences.share(of: pupil, in: subject)
                let missed: Int = share.missed
                // What only groups learn is not every pupil's subject.
                let learnsIt: Bool =
                    !absences.ofGroupsAlone.contains(subject) || own[pupil] != nil || missed > 0 || inCourses.contains(pupil)
                let hasJustBegun: Bool = !isCommon && timetable.curricula.own(subject, of: pupil, on: today - soon) == nil
                if average.count > 0, !average.reaches(rules.three) {
                    found[pupil, default: []].append(Risk(subject: subject, count: average.count, average: average))
                } else if releases.excuse(pupil, from: subject, in: period, hasMissedTooMuch: rules.isTooMuch(share)) {
                    continue
                } else if missed >= 3, rules.isTooMuch(share) {
                    found[pupil, default: []].append(Risk(subject: subject, count: count, average: nil, missed: missed))
                } else if isSoon, isAssessed, count < rules.fewestMarks, learnsIt, !hasJustBegun, !newcomers.contains(pupil) {
                    found[pupil, default: []].append(Risk(subject: subject, count: count, average: nil))
                }
            }
        }
        guard !found.isEmpty else { return TermRisks(period: period, byPupil: [:]) }
        for result in try SubjectResult.of(Array(found.keys), years: [period.year], part: period.part, in: transaction) {
            found[result.personID]?.removeAll { $0.subject == result.subject }
        }
        return TermRisks(period: period, byPupil: found.filter { !$0.value.isEmpty })
    }

    /// Returns the pupils who have had less than ``soon`` days of a period at the school, and so no time to get marks.
    private static func newcomers(
        among pupils: [UUID], at school: UUID, _ period: StudyPeriods.Period, _ today: Day, in transaction: borrowing Transaction
    ) throws -> Set<UUID> {
        let early: ClosedRange<Day> = period.firstDay...max(period.firstDay, min(today, period.lastDay) - soon)
        let stays: [ClassStay] = try Directory.stays(ofPupils: pupils, in: transaction)
        return Set(pupils).subtracting(stays.filter { $0.schoolID == school && $0.meets(early) }.map(\.personID))
    }
}
