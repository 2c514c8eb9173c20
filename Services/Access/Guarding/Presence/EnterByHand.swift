import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Records a passage that the guard allows without a card; it counts like one through a gate, marked as manual.
struct EnterByHand: Sendable {
    enum Outcome: String, Sendable, CaseIterable {
        case entered, left
        /// The passage is already recorded: the button was pressed twice, or a card was just swiped as well.
        case known
    }

    let person: UUID
    let school: UUID
    let direction: Direction
    /// The place that families see beside the passage's time.
    let place: String
    /// The building in which the guard sits; nil for the main one.
    var building: UUID?

    /// - Parameters:
    ///   - time: when he passed.
    ///   - now: when it is written down: later, where the guard had only paper for a while.
    func run(at time: Date, writtenAt now: Date, in tx: borrowing Transaction, outbox: Outbox) throws -> Outcome {
        let desk = Device.desk(of: building ?? school)
        try tx.execute(
            """
            insert into device (id, school_id, name, place, password_hash, ended, building_id)
            values (\(desk), \(school), \("desk-\(desk.text)"), \(place), 'none', true, \(building == school ? nil : building))
            on conflict do nothing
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
