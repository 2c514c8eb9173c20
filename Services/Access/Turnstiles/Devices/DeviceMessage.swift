import Foundation
import Kernel
import Postgres

/// One of the last messages of a device, kept so that its installer sees what arrives and what is wrong with it.
struct DeviceMessage: Sendable, Equatable {
    enum Kind: String, Sendable, CaseIterable {
        case reading, status, question
        /// A controller's request to the bridge.
        case call
        /// A message to a topic that Access does not read.
        case other
    }

    /// What was wrong with a message.
    enum Fault: String, Sendable, CaseIterable {
        case notJSON, noReading, noCard, noText, tampered
        /// A field is missing or of another type.
        case wrongFields
        case unreadableCard, unknownNotation, unknownCard, unknownUser, unreadableTime, wrongClock, unknownResult, unknownDirection
        /// The reading has no time, key or sequence number that would tell it from a repeat of the card's last one.
        case noRepeatKey
        /// The device itself reports a problem.
        case reportsProblem
        /// A ZKTeco terminal speaks a dialect that the bridge does not.
        case accessControlMode
        /// The reasons of a `RefusedCall`.
        case wrongPassword, wrongAddress, noPassword, unknownCaller
        /// A reading made with a reset clock came among readings of earlier days.
        case oldWithoutTime
        /// Some readings of a batch cannot be read. Any others were taken.
        case unreadableReading
        /// A stored reading has no plausible time.
        case unknownTime
        /// The message is beyond `MessageLimits`, and waits among the dead letters.
        case tooLarge
        case wrongTopic
    }

    /// The device's name. A message of an unknown device is not kept.
    let device: String
    let kind: Kind
    let receivedAt: Date
    /// The first bytes of the message, as text.
    let body: String
    let fault: Fault?

    /// Whether it is a batch of readings, as far as its text tells.
    var isBatch: Bool { kind == .reading && (body.hasPrefix("readings[") || body.contains(#""readings""#) || fault == .tooLarge) }

    /// How many messages are stored for each kind and fault, so that heartbeats do not push out a faulty one.
    static let mostOfOneSort = 5
    private static let mostBytes = 400
    /// How long the text of a message is kept: it may hold the number of a card.
    private static let bodyTerm: TimeInterval = 86_400
    /// How long a message is kept, unless it is the last of its sort.
    private static let term: TimeInterval = 7 * 86_400

    /// - Parameter body: never a password or biometrics.
    init(device: String, kind: Kind, receivedAt: Date, body: some Collection<UInt8>, fault: Fault? = nil) {
        self.device = device
        self.kind = kind
        self.receivedAt = receivedAt
        let start = body.prefix(Self.mostBytes).map { $0 < 32 ? 32 : $0 }
        self.body = String(decoding: start, as: UTF8.self) + (body.count > Self.mostBytes ? "…" : "")
        self.fault = fault
    }

    /// Stores messages with one statement that locks nothing.
    /// Each counts as a sign of life, unless its sender was refused.
    static func note(_ messages: [DeviceMessage], in transaction: borrowing Transaction) throws {
        let named: [(offset: Int, element: DeviceMessage)] = messages.enumerated().filter { !$1.device.hasZero }
        let kept: [DeviceMessage] = Dictionary(grouping: named) { [$1.device, $1.kind.rawValue, $1.fault?.rawValue] }
            .values.flatMap { $0.suffix(mostOfOneSort) }.sorted { $0.offset < $1.offset }.map(\.element)
        guard !kept.isEmpty else { return }
        try transaction.execute(
            """
            insert into device_message (device_id, received_at, kind, body, fault)
            select device.id, sent.received_at, sent.kind, sent.body, sent.fault
            from unnest(\(kept.map(\.device)), \(kept.map(\.receivedAt)), \(kept.map(\.kind.rawValue)), \(kept.map(\.body)),
                \(kept.map { $0.fault?.rawValue })) as sent (name, received_at, kind, body, fault)
            join device on device.name = sent.name and not device.ended
            """)
    }

    /// The last messages of a device, newest first: a few of each kind and fault.
    static func last(of device: Device, in transaction: borrowing Transaction) throws -> [DeviceMessage] {
        try transaction.records(
            """
            select kind, received_at, body, fault from (
                select *, row_number() over (partition by kind, fault order by received_at desc, id desc) as place
                from device_message where device_id = \(device.id)
            ) numbered where place <= \(mostOfOneSort) order by received_at desc, id desc limit 30
            """
        ) { row -> DeviceMessage? in
            guard let kind = Kind(rawValue: try row["kind"]) else { return nil }
            return try DeviceMessage(
                device: device.name, kind: kind, receivedAt: row["received_at"], body: row["body", as: String.self].utf8,
                fault: row["fault", as: String?.self].flatMap(Fault.init(rawValue:)))
        }.compactMap(\.self)
    }

    /// Erases all message texts when a card holder's data is erased, since each device spells a number its own way.
    static func forget(_ person: UUID, in transaction: borrowing Transaction) throws {
        guard try !Card.all(of: person, in: transaction).isEmpty else { return }
        try transaction.execute("update device_message set body = '' where body <> ''")
    }

    /// Deletes what newer messages have replaced or what is past its term, and empties old texts.
    static func sweep(at now: Date, in database: Database) async throws {
        let isReplaced: SQL = """
            id in (
                select id from (
                    select id, received_at,
                        row_number() over (partition by device_id, kind, fault order by received_at desc, id desc) as place
                    from device_message
                ) numbered where place > \(mostOfOneSort) or (place > 1 and received_at < \(now - term)))
            """
        // The batches are large, because each numbers the whole table.
        let batches: Batches = Batches(size: 5000)
        try await batches.delete(from: "device_message", where: isReplaced, in: database)
        try await batches.update("device_message", set: "body = ''", where: "body <> '' and received_at < \(now - bodyTerm)", in: database)
    }
}
