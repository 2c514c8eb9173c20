import Directory
import Foundation
import Kernel
import Postgres

/// Each pupil's averages by subject in a period, as his report card has them.
///
/// For a year, an examination and a final mark, the average is the mean of his period marks (FM-5).
struct PeriodAverages: Sendable {
    struct Averages: Sendable, Equatable {
        let weighted: Average
        /// The unweighted average, in hundredths.
        let plain: Int?
        /// The mark that follows from the average.
        let mark: String?
        /// Whether the pupil has fewer marks than the school's rules require.
        let isThin: Bool
    }

    private let bySubject: [String: [UUID: Averages]]
    private let none: Averages

    /// Returns the averages of some pupils in a subject, in the pupils' order.
    func of(_ pupils: [UUID], in subject: String) -> [Averages] {
        let all: [UUID: Averages] = bySubject[subject] ?? [:]
        return pupils.map { all[$0] ?? none }
    }

    /// - Parameter subject: nil for all.
    init(of classes: [ReportClass], subject: String?, _ scope: ReportScope, in tx: borrowing Transaction) throws {
        let rules = try AssessmentRules.of(school: scope.school.id, in: tx)
        let isYear = scope.days.isYear
        let fewest = isYear ? 1 : rules.fewestMarks
        let by = isYear ? AssessmentRules() : rules
        var bySubject: [String: [UUID: Averages]] = [:]
        // Quarters and half-years are asked apart.
        for (days, some) in Dictionary(grouping: classes.filter { $0.markedPart != nil }, by: { $0.days.starts...$0.days.ends }) {
            let pupils = some.flatMap(\.pupils)
            let sums: SQL =
                isYear
                ? Self.periodMarks(of: pupils, year: scope.year)
                : Self.marks(of: pupils, subject, days, today: scope.today)
            _ = try tx.records(
                """
                select subject, array_agg(person_id) as pupils, array_agg(weighted) as weighted,
                    array_agg(sixths) as sixths, array_agg(plain) as plain, array_agg(attempts) as attempts,
                    array_agg(marks) as marks
                from (
                    select person_id, subject collate "C" as subject, sum(weighted)::bigint as weighted,
                        sum(sixths)::bigint as sixths, sum(plain)::bigint as plain, sum(attempts)::bigint as attempts,
                        sum(marks)::bigint as marks
                    from (\(sums)) as sums (person_id, subject, weighted, sixths, plain, attempts, marks)
                    where sixths > 0 group by 1, 2) own
                group by subject
                """
            ) { row in
                let pupils: [UUID] = try row["pupils"]
                let sums: [Int] = try row["weighted"]
                let sixths: [Int] = try row["sixths"]
                let plainSums: [Int] = try row["plain"]
                let attempts: [Int] = try row["attempts"]
                let marks: [Int] = try row["marks"]
                let averages: [Averages] = pupils.indices.map { index in
                    let weighted = Average(sum: sums[index], sixths: sixths[index], count: marks[index], by: by)
                    let plain = Average(sum: plainSums[index], sixths: attempts[index], count: marks[index], by: by)
                    let rounded: Int = (2 * weighted.sum + weighted.weights) / (2 * max(weighted.weights, 1))
                    return Averages(
                        weighted: weighted, plain: plain.hundredths, mark: isYear ? "\(rounded)" : rules.mark(weighted),
                        isThin: weighted.count < fewest)
                }
                try bySubject[row["subject", as: String.self], default: [:]].merge(zip(pupils, averages)) { $1 }
            }
        }
        self.bySubject = bySubject
        none = Averages(weighted: Average(), plain: nil, mark: nil, isThin: fewest > 0)
    }

    /// Returns the query for the sums of what ``WorkMark/countedNumber`` counts: given, owed and from another school.
    ///
    /// Its columns are the pupil and those of ``MarkSums`` up to `marks`.
    private static func marks(of pupils: [UUID], _ subject: String?, _ days: ClosedRange<Day>, today: Day) -> SQL {
        let from = days.lowerBound
        let to = days.upperBound
        let owed = PupilEntries.marks(in: "owed_mark", where: "due_on < \(today)", of: pupils, subject: subject, from: from, to: to)
        return """
            select asked.id, subject, weighted, sixths, plain, attempts, marks
            from (select distinct unnest(\(pupils)) as id, \(from) as starts, \(to) as ends) asked
            cross join lateral (\(MarkSums.ofAsked(among: pupils, subjects: subject.map { [$0] }))) given
            union all
            select person_id, subject, number * sixths, sixths, number, 1, 1 from (
                select mark.person_id, subject, case when gives_ones then 1 else 2 end as number,
                    \(LessonWork.joinedTenths) * 6 as sixths
                from \(owed) join assessment_rule on assessment_rule.school_id = lesson.school_id where counts_owed
                union all
                select person_id, subject, brought::integer, 60
                from (select person_id, subject, marks
                    from \(EarlierMarks.rows(of: pupils, subject: subject, from: from, to: to))) earlier
                cross join unnest(marks) as brought where brought in \(WorkMark.numbers)) others
            """
    }

    private static func periodMarks(of pupils: [UUID], year: Int) -> SQL {
        """
        select person_id, subject, value::integer, 1, value::integer, 1, 1 from result
        where person_id = any(\(pupils)) and year = \(year) and part ~ '^[1-9]$' and not ended and value in \(WorkMark.numbers)
        """
    }
}
