import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The hours in which a member of staff takes alerts about messages. For those alerts they replace the quiet hours.
struct MessageHours: Sendable, Equatable {
    /// Monday is 1.
    let weekdays: Set<Int>
    let begins: TimeOfDay
    let ends: TimeOfDay
    let zone: SchoolZone

    /// Returns `moment` if it lies within the hours, and otherwise their next beginning.
    func next(after moment: Date) -> Date {
        let today: Day = zone.day(of: moment)
        let days: [Day] = (0...7).map { (offset: Int) -> Day in today + offset }
        let first: Day? = days.first { weekdays.contains($0.weekday) && moment < zone.date($0, ends) }
        return first.map { max(moment, zone.date($0, begins)) } ?? moment
    }

    /// Returns the hours in words: «пн–пт, 8:00–18:00».
    func text(_ format: Format) -> String {
        let days: [Int] = weekdays.sorted()
        let names: [String] = days.map(format.shortWeekday)
        let isRun: Bool = days.count > 2 && days[days.count - 1] - days[0] == days.count - 1
        let listed: String = isRun ? "\(names[0])–\(names[days.count - 1])" : names.joined(separator: ", ")
        return "\(listed), \(begins.text)–\(ends.text)"
    }

    /// Returns the hours of those people who have set them and still work at a school.
    static func of(_ people: [UUID], in tx: borrowing Transaction) throws -> [UUID: MessageHours] {
        guard !people.isEmpty else { return [:] }
        let rows: [(UUID, MessageHours?)] = try tx.records("select hours_of, \(fields) from \(table(of: people)) hours") {
            try ($0["hours_of"], MessageHours(joined: $0))
        }
        return Dictionary(rows) { first, _ in first }.compactMapValues(\.self)
    }

    static let fields: SQL = "weekdays, begins, ends, time_zone"

    /// Returns the subquery of `hours_of` and ``fields``, which a page joins to a statement that it runs anyway.
    static func table(of people: [UUID]) -> SQL {
        """
        (select distinct on (h.person_id) h.person_id as hours_of, h.weekdays, h.begins::text as begins, h.ends::text as ends, r.time_zone
        from message_hours h join \(Directory.rolesHeld) r on r.person_id = h.person_id
        where h.person_id = any(\(people)) order by h.person_id, r.school_id)
        """
    }
}

extension MessageHours {
    /// Reads ``fields``; nil where a left join found no hours.
    init?(joined row: DatabaseRow) throws {
        guard try row["begins", as: String?.self] != nil else { return nil }
        try self.init(
            weekdays: Set(row["weekdays", as: [Int].self]), begins: TimeOfDay(row["begins", as: String.self]) ?? .midnight,
            ends: TimeOfDay(row["ends", as: String.self]) ?? .midnight, zone: SchoolZone(row["time_zone", as: String.self]) ?? .moscow)
    }
}
