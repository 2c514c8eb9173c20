import Foundation
import Postgres

/// Reads and stores how many lessons a room takes at once, where that is more than one.
enum RoomCapacities {
    static func of(school: UUID, in tx: borrowing Transaction) throws -> [String: Int] {
        Dictionary(try tx.rows("select room, lessons from room_capacity where school_id = \(school)", as: String.self, Int.self)) { $1 }
    }

    /// The caller holds the timetable's lock.
    static func store(_ lessons: Int, of room: String, school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from room_capacity where school_id = \(school) and room = \(room)")
        guard lessons > 1 else { return }
        try tx.execute("insert into room_capacity (school_id, room, lessons) values (\(school), \(room), \(lessons))")
    }
}
