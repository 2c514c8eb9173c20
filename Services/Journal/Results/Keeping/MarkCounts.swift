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
    /// - Parameters:
    ///   - subjects: the subjects to count; nil for all.
    ///   - weightless: the works whose marks do not count.
    init(
        _ spans: [SchoolGradebooks.Span], subjects: [String]?, weightless: [(lesson: UUID, place: Int)], today: Day,
        in tx: borrowing Transaction
    ) throws {
        let pupils = spans.filter { $0.record.name.grade != 1 }.flatMap { span in span.pupils.map { (id: $0, days: span.days) } }
        guard !pupils.isEmpty else { return }
        let isAsked: SQL = subjects.map { "and lesson_subject = any(\($0))" } ?? ""
        // A count of -1 excuses.
        let rows = try tx.rows(
            """
            select own.subject, array_agg(asked.id), array_agg(own.marks)
            from unnest(\(pupils.map(\.id)), \(pupils.map(\.days.starts)), \(pupils.map(\.days.ends)),
                \(pupils.map { $0.days.countingDay(today: today) }), \(pupils.map(\.days.year)), \(pupils.map(\.days.part.key)))
                as asked (id, starts, ends, last_day, year, part)
            cross join lateral (
                select lesson_subject as subject, count(*) as marks from mark
                where person_id = asked.id and lesson_day between asked.starts and asked.ends \(isAsked) and not ended and attempt = 1
                    and (lesson_id, place) not in (select * from unnest(\(weightless.map(\.lesson)), \(weightless.map(\.place))))
                group by lesson_subject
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

    /// Returns a pupil's number of marks in a subject; nil if he needs none.
    func count(of pupil: UUID, in subject: String) -> Int? {
        excused[subject]?.contains(pupil) == true ? nil : counts[subject]?[pupil] ?? 0
    }
}
