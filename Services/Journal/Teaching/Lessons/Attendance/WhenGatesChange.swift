import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores who has a card and which gates are silent, so that ``WatchingGates`` can tell what a missing passage means.
package enum WhenGatesChange {
    package static let hearing: Hearing = Hearing(
        queue: "journal.gates", prefetch: 400, batch: 100,
        [
            .batch(CardChanged.self) { received, tx, _ in try remember(received, in: tx) }.kept(in: "gate_card").needing(revision: 2),
            .each(SilenceChanged.self) { heard, tx, _ in try remember(heard, in: tx) }.kept(in: "gate_silence").needing(revision: 2),
        ])

    /// Keeps the newest state of each card. A card may arrive before its pupil, so the cards of unknown people are kept too.
    static func remember(_ changes: [Received<CardChanged>], in transaction: borrowing Transaction) throws {
        let cards: [CardChanged] = changes.map(\.event)
        let pupils: Set<UUID> = Set(try Directory.children(Array(Set(cards.map(\.personID))), in: transaction).map(\.id))
        // Access ends the cards of an erased person, and that may arrive after the erasure.
        let holders: [UUID?] = cards.map { $0.ended && !pupils.contains($0.personID) ? nil : $0.personID }
        let areActive: [Bool] = cards.map { $0.status == .active && !$0.ended }
        try transaction.execute(
            """
            insert into gate_card as known (id, person_id, is_active, valid_until, version)
            select distinct on (id) * from unnest(
                \(cards.map(\.cardID)), \(holders), \(areActive), \(cards.map(\.validUntil)), \(changes.map(\.version)))
                as told (id, person_id, is_active, valid_until, version)
            where not exists (select from erased_pupil where erased_pupil.person_id = told.person_id)
            order by id, version desc
            on conflict (id) do update set person_id = excluded.person_id, is_active = excluded.is_active,
                valid_until = excluded.valid_until, version = excluded.version
            where excluded.version > known.version
            """)
    }

    /// Keeps the latest silence of a device. Each silence counts its versions anew, so its beginning is compared first.
    static func remember(_ heard: Received<SilenceChanged>, in transaction: borrowing Transaction) throws {
        let silence: SilenceChanged = heard.event
        try transaction.execute(
            """
            insert into gate_silence as known (device_id, school_id, since, ended, version)
            values (\(silence.deviceID), \(silence.schoolID), \(silence.since), \(silence.ended), \(heard.version))
            on conflict (device_id) do update
                set school_id = excluded.school_id, since = excluded.since, ended = excluded.ended, version = excluded.version
            where (excluded.since, excluded.version) > (known.since, known.version)
            """)
    }
}
