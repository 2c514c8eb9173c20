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

    /// The guard's desk stands among a school's devices, as one that no hardware can be.
    static func desk(of school: UUID) -> UUID { .derived(from: school, "passages by hand") }

    /// - Parameters:
    ///   - time: when he passed.
    ///   - now: when it is written down: later, where the guard had only paper for a while.
    func run(at time: Date, writtenAt now: Date, in tx: borrowing Transaction, outbox: Outbox) throws -> Outcome {
        let desk = Self.desk(of: school)
        try tx.execute(
            """
            insert into device (id, school_id, name, place, password_hash, ended)
            values (\(desk), \(school), \("desk-\(desk.text)"), \(place), 'none', true) on conflict do nothing
            """)
        // Two guards wait here for each other, also about somebody who has never been seen.
        try tx.execute("select from device where id = \(desk) for update")
        // What is known of him now says nothing of an earlier hour.
        if now.timeIntervalSince(time) >= WayThrough.doubleTouchSeconds, try isKnown(at: time, in: tx) { return .known }
        var seen = try Presence.locked(of: [person], in: tx)[person]
        let day = try Directory.zone(of: school, in: tx).day(of: time)
        let outcome = WayThrough.outcome(at: time, day: day, device: desk, sent: direction, fixed: nil, desk: desk, last: &seen)
        if let seen { try Presence.save([person: seen], school: [person: school], in: tx) }
        guard case .passage = outcome else { return .known }
        let passage = PassageRecorded(
            passageID: .v7(at: now), personID: person, schoolID: school, deviceID: desk, place: place,
            direction: direction == .entered ? .entered : .left, occurredAt: time, receivedAt: now, day: day, repaired: false, byHand: true)
        try Passage.insert([passage], in: tx)
        try outbox.publish(passage, in: tx)
        return direction == .entered ? .entered : .left
    }

    private func isKnown(at time: Date, in tx: borrowing Transaction) throws -> Bool {
        let (from, until) = (time - WayThrough.doubleTouchSeconds, time + WayThrough.doubleTouchSeconds)
        return try tx.first(
            """
            select id from passage
            where person_id = \(person) and direction = \(direction.rawValue) and occurred_at > \(from) and occurred_at < \(until) limit 1
            """, as: UUID.self) != nil
    }
}
