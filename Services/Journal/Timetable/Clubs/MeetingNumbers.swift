import Foundation
import Kernel
import Postgres

/// The numbers that a group's meetings had on a day before its weekly hours changed.
///
/// A meeting's number identifies its marks, homework and substitution. Meetings are numbered in the order of the day, so on a day with
/// entries an added or removed hour would give them to another meeting.
package struct MeetingNumbers: Sendable, Equatable {
    /// When each meeting began, in minutes after midnight, by its number.
    var starts: [Int: Int] = [:]

    /// Returns the numbers of meetings that now begin at these minutes, which are in ascending order.
    ///
    /// An unchanged hour keeps its number, a moved one takes that of an hour that is gone, and an added one gets an unused number.
    func numbers(startingAt minutes: [Int]) -> [Int] {
        guard !starts.isEmpty else { return minutes.indices.map { ClubLessons.number + $0 } }
        let former: [(key: Int, value: Int)] = starts.sorted { ($0.value, $0.key) < ($1.value, $1.key) }
        var found: [Int: Int] = [:]
        func give(_ number: Int, to place: Int) {
            if found[place] == nil, !found.values.contains(number) { found[place] = number }
        }
        let pairs: [(distance: Int, number: Int, place: Int)] = former.flatMap { number, start in
            minutes.indices.map { (abs(minutes[$0] - start), number, $0) }
        }
        for pair in pairs where pair.distance == 0 { give(pair.number, to: pair.place) }
        let gone: [Int] = former.map(\.key).filter { !found.values.contains($0) }
        let moved: [Int] = minutes.indices.filter { found[$0] == nil }
        // Hours that were shifted together keep their order, even if one now begins nearer to the start of the next.
        if gone.count == moved.count { for (number, place) in zip(gone, moved) { give(number, to: place) } }
        for pair in pairs.sorted(by: <) { give(pair.number, to: pair.place) }
        for place in minutes.indices { for index in minutes.indices { give(ClubLessons.number + index, to: place) } }
        return minutes.indices.compactMap { found[$0] }
    }

    /// Reads a school's numbers by group and day, for `TimetableSnapshot` alone.
    static func read(school: UUID, in tx: borrowing Transaction) throws -> [UUID: [Day: MeetingNumbers]] {
        let rows: [(UUID, Day, Int, TimeOfDay)] = try tx.rows(
            "select group_id, day, number, starts_at from meeting_number where school_id = \(school)",
            as: UUID.self, Day.self, Int.self, TimeOfDay.self)
        var found: [UUID: [Day: MeetingNumbers]] = [:]
        for (group, day, number, start) in rows { found[group, default: [:]][day, default: Self()].starts[number] = start.minutes }
        return found
    }

    /// Notes the present numbers of a group's days with entries. Call it before the group's hours change.
    ///
    /// - Parameter first: the first day whose hours change; nil for all.
    package static func keep(of id: UUID, at school: UUID, from first: Day? = nil, in tx: borrowing Transaction) throws {
        let days: [Day] = try tx.rows(
            """
            select day from lesson where class_id = \(id)
            union select day from homework_task where class_id = \(id)
            union select held_on from lesson_change where school_id = \(school) and group_id = \(id)
            """, as: Day.self
        ).filter { $0 >= first ?? $0 }
        guard !days.isEmpty else { return }
        let clubs: ClubTimetable = try ClubTimetable.of(school: school, in: tx)
        guard let group = clubs.group(id) else { return }
        let meetings: [ClubTimetable.Meeting] = days.flatMap { clubs.usualMeetings(of: group, on: $0) }
        guard !meetings.isEmpty else { return }
        try tx.execute(
            """
            insert into meeting_number as known (school_id, group_id, day, number, starts_at)
            select \(school), \(id), * from unnest(\(meetings.map(\.day)), \(meetings.map(\.number)), \(meetings.map(\.time.starts)))
            on conflict (school_id, group_id, day, number) do update set starts_at = excluded.starts_at
            where known.starts_at <> excluded.starts_at
            """)
    }
}
