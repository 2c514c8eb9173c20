import Foundation
import Kernel
import Postgres

/// The history of a period's or year's mark as a family could read it, without the teacher's earlier drafts (BY-14).
struct ResultStory: Sendable, Equatable {
    let id: UUID
    /// The school's name for the period or other part of the year.
    let title: String
    /// The changes, oldest first; only a correction has a reason, as others stay between teacher and deputy head.
    var steps: [MarkStep]

    /// Returns the histories of a pupil's results in one subject and school year, sorted by part.
    static func of(_ person: UUID, subject: String, year: Int, in transaction: borrowing Transaction) throws -> [ResultStory] {
        let rows = try transaction.records(
            """
            select id, title, value, ended, case when is_correction then reason end as reason, changed_by_name, changed_at from (
                select r.id, r.part, r.title, c.version, c.value, c.is_correction, c.ended, c.reason, c.changed_by_name, c.changed_at,
                    lead(c.is_correction) over (partition by c.result_id order by c.version) as next_corrects
                from result r join result_change c on c.result_id = r.id
                where r.person_id = \(person) and r.subject = \(subject) and r.year = \(year)) steps
            where is_correction or coalesce(next_corrects, true)
            order by part, id, version
            """
        ) { row in
            let step = try MarkStep(
                value: row["value"], previous: nil, ended: row["ended"], reason: row["reason"], by: row["changed_by_name"],
                at: row["changed_at"])
            return try ResultStory(id: row["id"], title: row["title"], steps: [step])
        }
        var stories: [ResultStory] = []
        for row in rows {
            if stories.last?.id == row.id { stories[stories.count - 1].steps += row.steps } else { stories.append(row) }
        }
        // What was taken away before anybody could read it has no story.
        return stories.filter { $0.steps.contains { !$0.ended } }
    }
}
