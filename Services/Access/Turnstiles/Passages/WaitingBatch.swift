import Foundation
import Messaging
import Postgres

/// A long batch of readings that is stored as it came, and waits to be recorded in portions.
///
/// Each portion is read as a message of its own: the batch's bytes before and after the array `readings`, around a part of that array.
struct WaitingBatch: Sendable {
    let id: Int64
    let deviceID: UUID
    /// The name under which it was sent.
    let deviceName: String
    let receivedAt: Date
    /// As it was at the batch's arrival.
    let delay: RecordReadings.Delay
    /// See `BatchOutline.cuts`.
    private let cuts: [Int]

    /// For how many seconds other replicas leave a batch alone after its latest portion. Each failed try doubles the time.
    private static let lease: Int = 15
    private static let longestLease: Int = 600

    var portions: Range<Int> { 0..<cuts.count - 1 }

    static func store(_ message: RawMessage, _ outline: BatchOutline, from device: Device, in tx: borrowing Transaction) throws {
        let name: String = Device.name(inKey: message.routingKey)
        let outage: Outage? = try Outage.recent(at: message.firstReceivedAt, in: tx)
        try tx.execute(
            """
            insert into waiting_batch (device_id, device_name, received_at, outage_began, clock_ahead_seconds, cuts, reading_count, body)
            values (\(device.id), \(name), \(message.firstReceivedAt), \(outage?.began), \(device.clockAheadSeconds), \(outline.cuts),
                \(outline.count), \(Bytes(message.body)))
            """)
        try DeviceMessage.note(
            [DeviceMessage(device: name, kind: .reading, receivedAt: message.firstReceivedAt, body: message.body)], in: tx)
    }

    /// Returns how many readings of a device's waiting batches are recorded, and how many they have; nil if none waits.
    static func progress(of device: UUID, in tx: borrowing Transaction) throws -> (recorded: Int, all: Int)? {
        try tx.rows(
            """
            select sum(recorded_portions * \(BatchOutline.portion))::bigint, sum(reading_count)::bigint from waiting_batch
            where device_id = \(device) group by device_id
            """, as: Int.self, Int.self
        ).first.map { ($0.0, $0.1) }
    }

    /// Returns those of some devices that have a waiting batch.
    static func devices(among devices: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(try tx.rows("select distinct device_id from waiting_batch where device_id = any(\(devices))", as: UUID.self))
    }

    /// Takes the oldest batch of each device, unless a replica is at work on it. The lease only saves work: `lockNextPortion` keeps order.
    static func claim(in database: Database) async throws -> [WaitingBatch] {
        try await database.records(
            """
            update waiting_batch set tries = tries + 1,
                due_at = now() + make_interval(secs => least(\(longestLease), \(lease) * 2 ^ least(tries, 10)))
            where id in (
                select id from waiting_batch where due_at <= now() and id in (select min(id) from waiting_batch group by device_id)
                order by due_at limit 100 for update skip locked)
            returning id, device_id, device_name, received_at, outage_began, clock_ahead_seconds, cuts
            """, as: WaitingBatch.self)
    }

    /// Returns the number of the first portion that is not recorded; nil if the batch is done.
    func lockNextPortion(in tx: borrowing Transaction) throws -> Int? {
        try tx.first("select recorded_portions from waiting_batch where id = \(id) for update", as: Int.self)
    }

    /// Returns a portion as a message; nil if the batch is done.
    func body(of portion: Int, in tx: borrowing Transaction) throws -> [UInt8]? {
        let opening: Int = cuts[0] + 1
        let start: Int = cuts[portion] + 1
        return try tx.first(
            """
            select substr(body, 1, \(opening)::int) || substr(body, \(start + 1)::int, \(cuts[portion + 1] - start)::int)
                || substr(body, \(cuts[cuts.count - 1] + 1)::int)
            from waiting_batch where id = \(id)
            """, as: Bytes.self)?.bytes
    }

    /// Notes that a portion is recorded. After the last one the body moves to `raw_reading`.
    ///
    /// - Parameter outcome: what was understood of the whole batch.
    func finish(_ portion: Int, outcome: String, in tx: borrowing Transaction) throws {
        if portions.contains(portion + 1) {
            try tx.execute(
                """
                update waiting_batch set recorded_portions = \(portion + 1), tries = 0, due_at = now() + make_interval(secs => \(Self.lease))
                where id = \(id)
                """)
        } else {
            try tx.execute(
                """
                with done as (delete from waiting_batch where id = \(id) returning device_id, received_at, body)
                insert into raw_reading (device_name, received_at, body, outcome)
                select device.name, done.received_at, done.body, \(outcome) from done join device on device.id = done.device_id
                """)
        }
    }

    /// Overwrites the numbers of an erased person's cards. The other readings stay, each at its offset.
    static func erase(cards spellings: [String], in tx: borrowing Transaction) throws {
        for card in spellings {
            try tx.execute(
                #"""
                update waiting_batch set body = decode(regexp_replace(encode(body, 'escape'),
                    '("card"\s*:\s*")' || regexp_replace(encode(sent.card, 'escape'), '\W', '\\\&', 'g') || '"',
                    '\1' || repeat('x', length(sent.card)) || '"', 'g'), 'escape')
                from convert_to(\#(card), 'UTF8') as sent (card) where position(sent.card in body) > 0
                """#)
        }
    }
}

extension WaitingBatch: Record {
    init(row: DatabaseRow) throws {
        let delay: RecordReadings.Delay = try RecordReadings.Delay(
            outage: row["outage_began", as: Date?.self].map(Outage.init), aheadSeconds: row["clock_ahead_seconds"])
        try self.init(
            id: row["id"], deviceID: row["device_id"], deviceName: row["device_name"], receivedAt: row["received_at"], delay: delay,
            cuts: row["cuts"])
    }
}
