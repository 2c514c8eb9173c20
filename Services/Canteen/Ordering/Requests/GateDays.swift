import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Canteen's copy of Access's passages, reduced to who was at school on which day.
enum GateDays {
    /// For how many days passages are stored: longer than a meal can be confirmed.
    private static let daysKept = 14

    static let hearing = Hearing(
        queue: "canteen.passages", prefetch: 400, batch: 100,
        [
            .batch(PassageRecorded.self) { received, tx, _ in try remember(received.map(\.event), in: tx) }.gathered(for: .seconds(1)),
            .batch(PassageChanged.self) { received, tx, _ in try follow(received, in: tx) },
            .batch(PassagesConfirmed.self) { received, tx, _ in try GateEvidence.store(received.map(\.event), in: tx) }.afterGathered(),
        ])

    /// Stores pupils' passages and deletes old ones. Either direction counts, since whoever leaves has been inside.
    static func remember(_ passages: [PassageRecorded], in transaction: borrowing Transaction) throws {
        let pupils = Set(try Directory.children(Array(Set(passages.compactMap(\.personID))), in: transaction).map(\.id))
        let known = passages.filter { $0.personID.map(pupils.contains) ?? false }
        guard let earliest = known.map(\.day).min() else { return }
        try transaction.execute(
            """
            insert into gate_day (passage_id, school_id, day, person_id, passed_at, has_direction)
            select * from unnest(\(known.map(\.passageID)), \(known.map(\.schoolID)), \(known.map(\.day)), \(known.compactMap(\.personID)),
                \(known.map(\.occurredAt)), \(known.map { $0.direction != .unknown }))
            order by 1
            on conflict do nothing
            """)
        try transaction.execute(
            "delete from gate_day where school_id = any(\(Array(Set(known.map(\.schoolID))))) and day < \(earliest - daysKept)")
    }

    /// Applies corrections, also to a passage that has not arrived yet.
    static func follow(_ changes: [Received<PassageChanged>], in transaction: borrowing Transaction) throws {
        let pupils = Set(try Directory.children(Array(Set(changes.map(\.event.personID))), in: transaction).map(\.id))
        let known = changes.filter { pupils.contains($0.event.personID) }
        guard !known.isEmpty else { return }
        let events = known.map(\.event)
        try transaction.execute(
            """
            insert into gate_day as known (passage_id, school_id, day, person_id, version, ended, passed_at, has_direction)
            select distinct on (passage_id) * from unnest(\(events.map(\.passageID)), \(events.map(\.schoolID)), \(events.map(\.day)),
                \(events.map(\.personID)), \(known.map(\.version)), \(events.map(\.ended)), \(events.map(\.occurredAt)),
                \(events.map { $0.direction != .unknown }))
                as told (passage_id, school_id, day, person_id, version, ended, passed_at, has_direction)
            order by passage_id, version desc
            on conflict (passage_id) do update
            set school_id = excluded.school_id, day = excluded.day, version = excluded.version, ended = excluded.ended,
                passed_at = excluded.passed_at, has_direction = excluded.has_direction
            where excluded.version > known.version
            """)
    }

    /// Returns those of these pupils who passed no gate on a day.
    ///
    /// Empty if the gates cannot tell: they reported no pupil of the school that day, or none of these on any stored
    /// day.
    static func unseen(among pupils: [UUID], school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> Set<UUID> {
        let canTell = try transaction.first(
            """
            select exists (select from gate_day where school_id = \(school) and day = \(day) and not ended)
                and exists (select from gate_day where school_id = \(school) and person_id = any(\(pupils)) and not ended)
            """, as: Bool.self)
        guard canTell == true else { return [] }
        let seen: [UUID] = try transaction.rows(
            "select person_id from gate_day where school_id = \(school) and day = \(day) and person_id = any(\(pupils)) and not ended",
            as: UUID.self)
        return Set(pupils).subtracting(seen)
    }
}
