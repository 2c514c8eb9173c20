import Directory
import Foundation
import Kernel
import Postgres

/// The subjects in which a class's pupils risk failing a period: the average gives a 2, or too few marks near its end.
package struct TermRisks: Sendable {
    package struct Risk: Sendable, Equatable {
        package let subject: String
        /// How many marks there are.
        package let count: Int
        /// The failing average; nil if the risk is that there are too few marks.
        package let average: Average?
    }

    package let period: StudyPeriods.Period
    /// The risks by pupil; pupils without a risk have no entry.
    package let byPupil: [UUID: [Risk]]

    /// Too few marks count as a risk when the period ends within this many days.
    private static let soon = 14

    package static func of(
        _ pupils: [UUID], in record: ClassRecord, _ calendar: SchoolCalendar, today: Day, in transaction: borrowing Transaction
    ) throws -> TermRisks {
        let period = StudyPeriods(calendar, grade: record.name.grade, today: today).period(on: today)
        // The summer counts to the last period, but from July on the class may hold next year's pupils, and nothing is left to save.
        if today > period.lastDay, today.year > period.year, today.month >= 7 { return TermRisks(period: period, byPupil: [:]) }
        let rules = try AssessmentRules.of(school: record.schoolID, in: transaction)
        let releases = try Releases(of: pupils, from: today, to: today, in: transaction)
        let marks = try WorkMark.of(pupils, from: period.starts, to: today, today: today, in: transaction)
        var averages: [String: [UUID: Average]] = [:]
        for mark in marks { averages[mark.subject, default: [:]][mark.personID, default: Average([], by: rules)].add(mark) }
        let isSoon = today + soon >= period.lastDay
        var found: [UUID: [Risk]] = [:]
        for (subject, own) in averages.sorted(by: { $0.key < $1.key }) {
            // What hardly anybody is marked in, nobody is assessed in; or it is taught to some of them alone.
            let isAssessed = own.values.count { $0.count >= rules.fewestMarks } * 2 >= pupils.count
            for pupil in pupils where releases.release(of: pupil, from: subject, on: today) == nil {
                let average = own[pupil] ?? Average()
                if average.count > 0, !average.reaches(rules.three) {
                    found[pupil, default: []].append(Risk(subject: subject, count: average.count, average: average))
                } else if isSoon, isAssessed, average.count < rules.fewestMarks {
                    found[pupil, default: []].append(Risk(subject: subject, count: average.count, average: nil))
                }
            }
        }
        return TermRisks(period: period, byPupil: found)
    }
}
