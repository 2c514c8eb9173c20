import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores pupils' entries and exits at the gate, which the class teacher sees beside the register.
package enum WhenSomebodyPasses {
    /// How long passages are kept, in days.
    static let kept = 14

    /// - Parameter then: what else is done about the people who have passed, in the same transaction.
    package static func hearing(then: @escaping @Sendable ([UUID], borrowing Transaction, Outbox) throws -> Void) -> Hearing {
        Hearing(
            queue: "journal.passages", prefetch: 400, batch: 100,
            [
                .batch(PassageRecorded.self) { received, tx, outbox in
                    // The log of a past year is nobody's business here.
                    let first = SchoolZone.moscow.day(of: Date()) - kept
                    let recent: [PassageRecorded] = received.map(\.event).filter { $0.day >= first }
                    try remember(recent, in: tx)
                    let people: [UUID] = recent.compactMap(\.personID)
                    try then(people, tx, outbox)
                    try WhenGateDataArrive.react(toPassagesOf: people, on: recent.map(\.day), at: Date(), in: tx, outbox)
                }.gathered(for: .seconds(1)),
                .batch(PassageChanged.self) { received, tx, outbox in
                    let first = SchoolZone.moscow.day(of: Date()) - kept
                    let recent: [Received<PassageChanged>] = received.filter { $0.event.day >= first }
                    try follow(recent, in: tx)
                    let people: [UUID] = recent.map(\.event.personID)
                    try then(people, tx, outbox)
                    try WhenGateDataArrive.react(toPassagesOf: people, on: recent.map(\.event.day), at: Date(), in: tx, outbox)
                },
                .batch(PassagesConfirmed.self) { received, tx, outbox in
                    try WhenGateDataArrive.react(to: received.map(\.event), at: Date(), in: tx, outbox)
                }.afterGathered(),
            ])
    }

    /// Applies corrections, also to a passage that has not arrived yet.
    static func follow(_ changes: [Received<PassageChanged>], in transaction: borrowing Transaction) throws {
        let pupils = Set(try Directory.children(Array(Set(changes.map(\.event.personID))), in: transaction).map(\.id))
        let known = changes.filter { pupils.contains($0.event.personID) }
        guard !known.isEmpty else { return }
        let events = known.map(\.event)
        try transaction.execute(
            """
            insert into gate_passage as known (id, school_id, person_id, day, is_entering, passed_at, version, ended, is_time_unknown)
            select distinct on (id) * from unnest(\(events.map(\.passageID)), \(events.map(\.schoolID)), \(events.map(\.personID)),
                \(events.map(\.day)), \(events.map { $0.direction == .entered }), \(events.map(\.occurredAt)), \(known.map(\.version)),
                \(events.map { $0.ended || $0.direction == .unknown }), \(events.map { $0.isTimeUnknown == true }))
                as told (id, school_id, person_id, day, is_entering, passed_at, version, ended)
            order by id, version desc
            on conflict (id) do update set school_id = excluded.school_id, day = excluded.day, is_entering = excluded.is_entering,
                passed_at = excluded.passed_at, version = excluded.version, ended = excluded.ended,
                is_time_unknown = excluded.is_time_unknown
            where excluded.version > known.version
            """)
    }

    /// Stores passages. One that is known only from its correction gets its gate and building here.
    static func remember(_ passages: [PassageRecorded], in transaction: borrowing Transaction) throws {
        let pupils = Set(try Directory.children(Array(Set(passages.compactMap(\.personID))), in: transaction).map(\.id))
        let known = passages.compactMap { passage -> (passage: PassageRecorded, person: UUID)? in
            guard let person = passage.personID, pupils.contains(person), passage.direction != .unknown else { return nil }
            return (passage, person)
        }
        guard !known.isEmpty else { return }
        try transaction.execute(
            """
            insert into gate_passage as stored
                (id, school_id, person_id, day, is_entering, passed_at, device_id, building_id, is_by_hand, is_time_unknown)
            select distinct on (id) * from unnest(\(known.map(\.passage.passageID)), \(known.map(\.passage.schoolID)), \(known.map(\.person)),
                \(known.map(\.passage.day)), \(known.map { $0.passage.direction == .entered }), \(known.map(\.passage.occurredAt)),
                \(known.map(\.passage.deviceID)), \(known.map(\.passage.buildingID)), \(known.map { $0.passage.byHand == true }),
                \(known.map { $0.passage.isTimeUnknown == true }))
                as told (id)
            order by id
            on conflict (id) do update
                set device_id = excluded.device_id, building_id = excluded.building_id, is_by_hand = excluded.is_by_hand
            where stored.device_id is null
            """)
    }
}
