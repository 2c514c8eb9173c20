import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Canteen's copy of Access's passages, reduced to who was at school on which day.
enum GateDays {
    /// Longer than a meal can be confirmed.
    private static let daysKept = 14

    static let hearing = Hearing(
        queue: "canteen.passages", prefetch: 400, batch: 100,
        [.batch(PassageRecorded.self) { received, tx, _ in try remember(received.map(\.event), in: tx) }])

    /// A passage in either direction counts: whoever leaves has been inside.
    static func remember(_ passages: [PassageRecorded], in transaction: borrowing Transaction) throws {
        let pupils = Set(try Directory.children(Array(Set(passages.compactMap(\.personID))), in: transaction).map(\.id))
        let known = passages.filter { $0.personID.map(pupils.contains) ?? false }
        guard let earliest = known.map(\.day).min() else { return }
        try transaction.execute(
            """
            insert into gate_day (school_id, day, person_id)
            select * from unnest(\(known.map(\.schoolID)), \(known.map(\.day)), \(known.compactMap(\.personID))) order by 1, 2, 3
            on conflict do nothing
            """)
        try transaction.execute(
            "delete from gate_day where school_id = any(\(Array(Set(known.map(\.schoolID))))) and day < \(earliest - daysKept)")
    }

    /// Who of a class did not pass a gate on a day.
    ///
    /// Nobody, where the gates cannot tell: they reported no pupil of the school that day, or have not seen this class on any day kept.
    static func unseen(among pupils: [UUID], school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> Set<UUID> {
        let canTell = try transaction.first(
            """
            select exists (select from gate_day where school_id = \(school) and day = \(day))
                and exists (select from gate_day where school_id = \(school) and person_id = any(\(pupils)))
            """, as: Bool.self)
        guard canTell == true else { return [] }
        let seen: [UUID] = try transaction.rows(
            "select person_id from gate_day where school_id = \(school) and day = \(day) and person_id = any(\(pupils))", as: UUID.self)
        return Set(pupils).subtracting(seen)
    }
}
