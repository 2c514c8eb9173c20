import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Everything that a pupil was given in a period, by subject (JR-04): what the page and the file show.
struct ReportCard: Sendable {
    struct Subject: Sendable {
        let name: String
        let marks: [WorkMark]
        /// Marks that were deleted (BY-14).
        let gone: [MarkStory]
        let average: Average
        /// The pupil's mark for the period; nil until the teacher has set it.
        let result: SubjectResult?
    }

    let child: ChildRecord
    let period: StudyPeriods.Period
    /// The pupil's class in the period's year; nil where it is not known.
    let className: ClassName?
    /// The subjects in alphabetical order, including those without a mark yet.
    let subjects: [Subject]
    let rules: AssessmentRules

    /// - Parameter key: names the period; nil means today's.
    init(of child: UUID, period key: String?, today: Day, in tx: borrowing Transaction) throws {
        try self.init(ChildPeriod(of: child, key: key, today: today, in: tx), today: today, in: tx)
    }

    init(_ shown: ChildPeriod, today: Day, in tx: borrowing Transaction) throws {
        let (record, child) = (shown.child, shown.child.id)
        self.child = record
        let rules = try AssessmentRules.of(school: record.schoolID, in: tx)
        self.rules = rules
        period = shown.period
        className = shown.className
        let marks = Dictionary(
            grouping: try WorkMark.of([record], from: period.starts, to: period.ends, today: today, in: tx).filter { !$0.isHomework },
            by: \.subject)
        let part = period.part
        let results = Dictionary(
            try SubjectResult.of([child], years: [period.year], in: tx).filter { $0.part == part }.map { ($0.subject, $0) },
            uniquingKeysWith: { first, _ in first })
        let gone = Dictionary(
            grouping: try MarkStory.of(child, from: period.starts, to: period.ends, onlyGone: true, in: tx), by: \.subject)
        var names = Set(marks.keys).union(results.keys).union(gone.keys)
        // What he learns now says nothing of earlier years.
        if shown.periods.goesOn(period, today: today), let home = record.classID, record.className != nil {
            let timetable = try SchoolTimetable.of(school: record.schoolID, only: home, in: tx)
            names.formUnion(ClassPlan.subjects(of: home, timetable, today: today))
        }
        subjects = names.sorted().map {
            Subject(
                name: $0, marks: marks[$0] ?? [], gone: gone[$0] ?? [], average: Average(marks[$0] ?? [], by: rules), result: results[$0])
        }
    }
}
