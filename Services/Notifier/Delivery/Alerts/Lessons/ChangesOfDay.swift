import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// How the cancelled and moved lessons of a class's day differ from those that were known before its event came.
struct ChangesOfDay: Sendable {
    /// A lesson that is cancelled, moved, or restored to its place in the timetable.
    struct Change: Sendable, Equatable {
        let lessonID: UUID
        let subject: String
        let groupID: UUID?
        /// The lesson's original place in the timetable.
        let home: LessonMove.Hour
        /// Where it is moved to.
        var target: LessonMove.Hour?
        let state: Notice.ChangedLesson.State

        var hours: [LessonMove.Hour] { [home, target].compactMap(\.self) }

        /// Returns whether both are the same change; other bell times or a respelt subject do not count.
        func isSame(as other: Change) -> Bool { lessonID == other.lessonID && state == other.state }
    }

    let event: ClassDayChanged
    /// Whether families are notified; false for a republished day and for one received for the first time.
    let isNews: Bool
    let added: [Change]
    let removed: [Change]

    private struct Key: Hashable {
        let classID: UUID
        let day: Day
    }

    private struct Known {
        let version: Int64
        let changes: [Change]
    }

    /// The events of a batch that change something, by class and version. Call it before the days are stored: it locks their rows.
    static func all(in days: [Received<ClassDayChanged>], _ tx: borrowing Transaction) throws -> [ChangesOfDay] {
        let rows = try tx.records(
            """
            select class_id, day, version, lessons, moves from class_day
            where (class_id, day) in (select * from unnest(\(days.map(\.event.classID)), \(days.map(\.event.day))))
            order by class_id, day for update
            """
        ) { row -> (Key, Known) in
            let key = try Key(classID: row["class_id"], day: row["day"])
            let stored = try changes(
                row["lessons", as: JSON<[LessonSlot]>.self].value, row["moves", as: JSON<[LessonMove]>?.self]?.value, on: key.day)
            return (key, Known(version: try row["version"], changes: stored))
        }
        var known = Dictionary(rows) { $1 }
        return days.sorted { ($0.event.classID, $0.version) < ($1.event.classID, $1.version) }.compactMap { received in
            let event = received.event
            let key = Key(classID: received.event.classID, day: received.event.day)
            let before = known[key]
            guard (before?.version ?? .min) < received.version else { return nil }
            let old = before?.changes ?? []
            let new = event.ended ? [] : changes(event.lessons, event.moves, on: event.day)
            known[key] = Known(version: received.version, changes: new)
            // A free day is not published until a lesson is moved into it.
            let wasFree = event.lessons.count == new.count { $0.home.day != event.day } && new.allSatisfy { $0.home.day != event.day }
            let changes = ChangesOfDay(
                event: event, isNews: !received.isHistory && (before != nil || wasFree),
                added: new.filter { !old.contains(where: $0.isSame) }, removed: old.filter { !new.contains(where: $0.isSame) })
            return changes.added.isEmpty && changes.removed.isEmpty ? nil : changes
        }
    }

    private static func changes(_ lessons: [LessonSlot], _ moves: [LessonMove]?, on day: Day) -> [Change] {
        let moved = (moves ?? []).map { move in
            Change(
                lessonID: move.lessonID, subject: move.subject, groupID: move.groupID, home: move.from, target: move.to,
                state: .moved(day: move.to.day, number: move.to.number))
        }
        return moved + lessons.filter(\.isCancelled).map { change($0, id: $0.lessonID, on: day, .cancelled) }
    }

    private static func change(_ slot: LessonSlot, id: UUID, on day: Day, _ state: Notice.ChangedLesson.State) -> Change {
        Change(
            lessonID: id, subject: slot.subject, groupID: slot.groupID,
            home: LessonMove.Hour(day: day, number: slot.number, endsAt: slot.endsAt), state: state)
    }

    /// The lessons that are held at their own hour again, perhaps as another subject. Only a lesson's own day knows that.
    var restored: [Change] {
        removed.compactMap { old in
            guard !event.ended, old.home.day == event.day, !added.contains(where: { $0.lessonID == old.lessonID }) else { return nil }
            let held = event.lessons.first { !$0.isCancelled && $0.number == old.home.number && $0.groupID == old.groupID }
            return held.map { Self.change($0, id: old.lessonID, on: event.day, .restored) }
        }
    }
}
