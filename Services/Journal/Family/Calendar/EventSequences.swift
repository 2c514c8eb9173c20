import Foundation
import Kernel
import Postgres
import Web

/// Numbers the versions of a calendar's events.
/// A calendar program replaces its copy of an event only when the `SEQUENCE` has grown (RFC 5545, 3.8.7.4).
///
/// A lesson can change through substitutions, bells, homework or the timetable, and can change back.
/// So each address compares what it says now with what it said last.
enum EventSequences {
    /// How long an event that has left the calendar is remembered, in days. No lesson can come back later.
    private static let memory = SchoolEvents.back + SchoolEvents.ahead + 1

    /// Returns the events, each with how often it has changed for this link and when the last change was noticed.
    static func numbered(
        _ events: [ICalendar.Event], link: UUID, on today: Day, at now: Date, in transaction: borrowing Transaction
    ) throws -> [ICalendar.Event] {
        let ids = events.map(\.id)
        try transaction.execute(
            "delete from calendar_event where link_id = \(link) and changed_on < \(today - memory) and uid <> all(\(ids))")
        // An event that comes back, as a lesson does when holidays are withdrawn, has changed too.
        try transaction.execute(
            "update calendar_event set content_hash = '' where link_id = \(link) and content_hash <> '' and uid <> all(\(ids))")
        try transaction.execute(
            """
            insert into calendar_event as known (link_id, uid, content_hash, changed_on)
            select distinct on (e.uid) \(link)::uuid, e.uid, sha256(convert_to(e.content, 'UTF8')), \(today)::date
            from unnest(\(ids)::text[], \(events.map(\.content))::text[]) as e (uid, content) order by e.uid, e.content
            on conflict (link_id, uid) do update
                set content_hash = excluded.content_hash, changes = known.changes + 1, changed_on = excluded.changed_on,
                    changed_at = \(now)
            where known.content_hash <> excluded.content_hash
            """)
        let rows = try transaction.rows(
            "select uid, changes, changed_at from calendar_event where link_id = \(link) and changes > 0",
            as: String.self, Int.self, Date?.self)
        let changes = Dictionary(rows.map { id, count, moment in (id, (count: count, at: moment)) }) { $1 }
        return events.map { event in
            var numbered = event
            numbered.changes = changes[event.id]?.count ?? 0
            numbered.changedAt = changes[event.id]?.at
            return numbered
        }
    }
}
