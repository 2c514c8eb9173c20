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
    /// The pupil of each mark, by lesson; only of the lessons that were asked for.
    private(set) var marked: [UUID: [UUID]] = [:]

    /// Counts the marks of the pupils of `spans`.
    ///
    /// - Parameters:
    ///   - subjects: the subjects to count; nil for all.
    ///   - lessons: the lessons whose marks are also wanted apart.
    init(_ spans: [SchoolGradebooks.Span], subjects: [String]?, lessons: [UUID], today: Day, in tx: borrowing Transaction) throws {
        let pupils = spans.filter { $0.record.name.grade != 1 }.flatMap { span in span.pupils.map { (id: $0, days: span.days) } }
        guard !pupils.isEmpty else { return }
        let ofLessons: SQL = """
            union all
            select '', array_agg(mark.person_id), '{}', held.id
            from unnest(\(lessons)::uuid[]) as held (id)
            cross join lateral (select * from mark where lesson_id = held.id and not ended and attempt = 1 offset 0) mark
            cross join lateral (select weight, tenths from lesson where id = held.id offset 0) lesson
            \(LessonWork.joined)
            where \(LessonWork.joinedTenths) > 0 group by held.id
            """
        let apart: SQL = lessons.isEmpty ? "" : ofLessons
        // A count of -1 excuses.
        let rows = try tx.rows(
            """
            select own.subject, array_agg(asked.id), array_agg(own.marks), null::uuid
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
            \(apart)
            """, as: String.self, [UUID].self, [Int].self, UUID?.self)
        for (subject, people, numbers, lesson) in rows {
            if let lesson {
                marked[lesson] = people
                continue
            }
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
