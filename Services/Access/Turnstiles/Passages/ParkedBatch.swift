import Foundation
import Kernel
import Messaging
import Postgres

/// A message beyond `MessageLimits`. It waits among the dead letters until the operator replays it.
enum ParkedBatch {
    /// How long a row is kept. It matters only on the school's day of its arrival.
    private static let term: TimeInterval = 2 * 86_400

    /// Throws for a message that must be parked. What the operator has replayed has no limit.
    static func check(_ message: RawMessage, _ outline: BatchOutline?) throws(Unacceptable) {
        guard !message.isReplayed else { return }
        let advice: String = "a replay records it in portions"
        guard message.body.count <= MessageLimits.mostBytes else {
            throw Unacceptable("it has \(message.body.count) bytes, and the limit is \(MessageLimits.mostBytes); \(advice)")
        }
        if let count = outline?.count, count > MessageLimits.mostReadings {
            throw Unacceptable("it has \(count) readings, and the limit is \(MessageLimits.mostReadings); \(advice)")
        }
    }

    /// Tells the device's page and the building's confirmations of a message of readings that is parked for its size.
    static func note(_ message: RawMessage, in tx: borrowing Transaction) throws {
        let name: String = Device.name(inKey: message.routingKey)
        let outline: BatchOutline? = BatchOutline(message.body)
        let isTooLarge: Bool = (try? check(message, outline)) == nil
        guard isTooLarge, let device = try Device.named([name], in: tx)[name] else { return }
        try tx.execute("delete from parked_batch where device_id = \(device.id) and received_at < \(message.receivedAt - term)")
        try tx.execute(
            """
            insert into parked_batch (id, device_id, received_at)
            values (\(id(of: message, from: device)), \(device.id), \(message.receivedAt))
            on conflict (id) do update set received_at = excluded.received_at
            """)
        let size: String = message.body.count > MessageLimits.mostBytes ? "\(message.body.count) bytes" : "\(outline?.count ?? 0) readings"
        let body: [UInt8] = Array("\(size): ".utf8) + message.body.prefix(4096)
        try DeviceMessage.note(
            [DeviceMessage(device: device.name, kind: .reading, receivedAt: message.receivedAt, body: body, fault: .tooLarge)], in: tx)
    }

    /// Forgets a message that the operator has replayed.
    static func release(_ message: RawMessage, from device: Device, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            with released as (delete from parked_batch where id = \(id(of: message, from: device)) returning received_at)
            delete from device_message where device_id = \(device.id) and kind = 'reading' and fault = 'tooLarge'
                and (received_at = \(message.firstReceivedAt) or received_at in (select received_at from released))
            """)
    }

    /// Its length and its first and last readings tell a batch from the device's others.
    private static func id(of message: RawMessage, from device: Device) -> UUID {
        let ends: Data = Data(message.body.prefix(4096) + message.body.suffix(4096))
        return .derived(from: device.id, "\(message.body.count) \(ends.base64EncodedString())")
    }
}
