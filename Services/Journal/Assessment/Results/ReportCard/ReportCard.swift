import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Everything that a pupil was given in a period, by subject (JR-04): what the page and the files show.
package struct ReportCard: Sendable {
    package struct Subject: Sendable {
        package let name: String
        let marks: [WorkMark]
        /// Marks that were deleted (BY-14).
        let gone: [MarkStory]
        package let average: Average
        /// The pupil's mark for the period; nil until the teacher has set it.
        let result: SubjectResult?
        /// His results for all parts of the year that the card shows.
        let results: [SubjectResult]
    }

    let child: ChildRecord
    package let period: StudyPeriods.Period
    /// The pupil's class in the period's year; nil where it is not known.
    let className: ClassName?
    /// The subjects in alphabetical order, including those without a mark yet.
    package let subjects: [Subject]
    let rules: AssessmentRules

    /// - Parameter key: names the period; nil means today's.
    package init(of child: UUID, period key: String?, today: Day, in tx: borrowing Transaction) throws {
        try self.init(ChildPeriod(of: child, key: key, today: today, in: tx), today: today, in: tx)
    }

    init(_ shown: ChildPeriod, today: Day, in tx: borrowing Transaction) throws {
        let record = shown.child
        let child = shown.child.id
        self.child = record
        let rules = try AssessmentRules.of(school: record.schoolID, in: tx)
        self.rules = rules
        period = shown.period
        className = shown.className
        let marks = try WorkMark.of([record], from: period.starts, to: period.ends, today: today, in: tx)
        let part = period.part
        let results = try SubjectResult.of([child], years: [period.year], in: tx).filter { $0.part == part }
        let gone = try MarkStory.of(child, from: period.starts, to: period.ends, onlyGone: true, in: tx)
        var planned: [String] = []
        // What he learns now says nothing of earlier years.
        if shown.periods.goesOn(period, today: today), let home = record.classID, record.className != nil {
            let timetable = try SchoolTimetable.of(school: record.schoolID, only: home, in: tx)
            planned = OwnResults(of: [child], in: home, period, timetable, today: today)
                .subjects(of: child, inClassWith: ClassPlan.subjects(of: home, timetable, today: today))
        }
        subjects = Self.subjects(planned: planned, marks: marks, gone: gone, results: results, of: part, by: rules)
    }

    /// Returns the rows of a pupil's card, alphabetically: each subject that is planned or has a mark or a result.
    ///
    /// Marks of the homework journal are left out.
    static func subjects(
        planned: [String], marks: [WorkMark], gone: [MarkStory] = [], results: [SubjectResult], of part: ResultPart,
        by rules: AssessmentRules
    ) -> [Subject] {
        let marks = Dictionary(grouping: marks.filter { !$0.isHomework }, by: \.subject)
        let gone = Dictionary(grouping: gone, by: \.subject)
        let results = Dictionary(grouping: results, by: \.subject)
        return Set(planned).union(marks.keys).union(gone.keys).union(results.keys).sorted().map { name in
            Subject(
                name: name, marks: marks[name] ?? [], gone: gone[name] ?? [],
                average: Average(marks[name] ?? [], by: rules), result: results[name]?.first { $0.part == part },
                results: results[name] ?? [])
        }
    }
}
