import Directory
import Foundation
import Kernel
import Postgres

/// How many marks the pupils of some classes have in a period, counted as a proposal counts them (FM-3).
struct MarkCounts: Sendable {
    /// The number of marks, by subject and then by pupil.
    private var counts: [String: [UUID: Int]] = [:]
    /// The pupils who need no marks, by subject: those released from it, or whose result is «not assessed».
    private var excused: [String: Set<UUID>] = [:]

    /// Counts the marks of the pupils of `spans`.
    ///
    /// - Parameter subjects: the subjects to count; nil for all.
    init(_ spans: [SchoolGradebooks.Span], subjects: [String]?, today: Day, in tx: borrowing Transaction) throws {
        let pupils = spans.filter { $0.record.name.grade != 1 }.flatMap { span in span.pupils.map { (id: $0, days: span.days) } }
        guard !pupils.isEmpty else { return }
        // A count of -1 excuses.
        let rows = try tx.rows(
            """
            select own.subject, array_agg(asked.id), array_agg(own.marks)
            from unnest(\(pupils.map(\.id)), \(pupils.map(\.days.starts)), \(pupils.map(\.days.ends)),
                \(pupils.map { $0.days.countingDay(today: today) }), \(pupils.map(\.days.year)), \(pupils.map(\.days.part.key)))
                as asked (id, starts, ends, last_day, year, part)
            cross join lateral (
                select subject collate "C" as subject, sum(firsts) as marks
                from (\(MarkSums.ofAsked(among: pupils.map(\.id), subjects: subjects))) given group by 1
                union all
                select subject, cardinality(marks) from earlier_mark where person_id = asked.id and day between asked.starts and asked.ends
                union all
                select subject, -1 from lesson_release where person_id = asked.id and asked.last_day between from_on and until_on
                union all
                select subject, -1 from result
                where person_id = asked.id and year = asked.year and part = asked.part and not ended
                    and value in (\(AssessmentRules.notAssessed), \(Release.sign))
                offset 0) own
            group by own.subject
            """, as: String.self, [UUID].self, [Int].self)
        for (subject, people, numbers) in rows {
            let all = zip(people, numbers)
            counts[subject] = Dictionary(all.filter { $0.1 >= 0 }, uniquingKeysWith: +)
            excused[subject] = Set(all.filter { $0.1 < 0 }.map(\.0))
        }
    }

    /// Returns the numbers of marks in a subject of those pupils who need marks in it.
    func of(_ pupils: Set<UUID>, in subject: String) -> [(pupil: UUID, count: Int)] {
        let own: [UUID: Int] = counts[subject] ?? [:]
        let free: Set<UUID> = excused[subject] ?? []
        return pupils.compactMap { free.contains($0) ? nil : (pupil: $0, count: own[$0] ?? 0) }
    }
}
