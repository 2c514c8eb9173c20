import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Whoever has no card with him is let in or out by the guard: the same passage as through a gate, and marked as written down by hand.
struct EnterByHand: Sendable {
    enum Outcome: String, Sendable, CaseIterable {
        case entered, left
        /// Pressed twice, or he has just held his card to the gate as well.
        case known
    }

    let person: UUID
    let school: UUID
    let direction: Direction
    /// What families read beside the time.
    let place: String

    /// - Parameters:
    ///   - time: when he passed.
    ///   - now: when it is written down: later, where the guard had only paper for a while.
    func run(at time: Date, writtenAt now: Date, in tx: borrowing Transaction, outbox: Outbox) throws -> Outcome {
        let desk = Device.desk(of: school)
        try tx.execute(
            """
            insert into device (id, school_id, name, place, password_hash, ended)
            values (\(desk), \(school), \("desk-\(desk.text)"), \(place), 'none', true) on conflict do nothing
            """)
        try tx.execute(
            """
            insert into reading (device_id, key, person_id, occurred_at, received_at, outcome, direction)
            values (\(desk), \(UUID.v7(at: now).text), \(person), \(time), \(now), 'passage', \(direction.rawValue))
            """)
        var settling = SettlePassages()
        settling.add(person, at: time)
        guard try !settling.run(in: tx, outbox: outbox).isEmpty else { return .known }
        return direction == .entered ? .entered : .left
    }
}
