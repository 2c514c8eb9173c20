import Foundation
import Kernel
import Postgres

/// When a device last sent a message, and which of its problems need the operator.
struct DeviceHealth: Sendable, Equatable {
    /// When the device last sent a message of any kind; nil before the first.
    var heardAt: Date?
    /// Whether the device was found silent and has sent nothing since.
    var isSilent = false
    /// The fault of the device's newest message of some kind, if that came within a day.
    ///
    /// An unknown card is no fault of the device, and a refused call stops counting once the device gets through again.
    var fault: DeviceMessage.Fault?
    /// Whether the device was repeatedly sent changes of its list, and has confirmed none.
    var isListBehind = false
    /// Whether good cards are left out of the device's list.
    var lacksCards = false

    private static let refusals: [String] = RefusedCall.Reason.allCases.map(\.rawValue) + [DeviceMessage.Fault.wrongTopic.rawValue]

    /// SQL for when the row `device` last sent a message. Refused calls do not count, as they may be anybody's.
    /// Neither does a wrong topic: the device's passages do not arrive.
    static let heard: SQL = """
        greatest(device.last_seen_at, (
            select max(received_at) from device_message m
            where m.device_id = device.id and coalesce(m.fault, '') <> all(\(refusals))))
        """

    /// Returns the health of each of a school's devices in service, by ID.
    static func all(of school: UUID, at now: Date, in transaction: borrowing Transaction) throws -> [UUID: DeviceHealth] {
        let deliveries = try transaction.records(
            "select device_id, held, confirmed_at, sent, attempts, requests, repeated_at, due_at from list_delivery where school_id = \(school)"
        ) { row in try (device: row["device_id", as: UUID.self], isAway: ListDelivery(row: row).isAway) }
        let behind = Set(deliveries.filter(\.isAway).map(\.device))
        let rows = try transaction.records(
            """
            select device.id, heard.at as heard_at,
                (select since from device_silence s where s.device_id = device.id and not s.ended) as silent_since,
                exists (
                    select from list_delivery d join allow_list l on l.id = d.list_id
                    where d.device_id = device.id and cardinality(l.alike) + cardinality(l.too_short) > 0
                ) as lacks_cards,
                (select fault from (
                    select distinct on (kind) fault, received_at from device_message m
                    where m.device_id = device.id and m.received_at > \(now - 86_400) order by kind, received_at desc, id desc
                ) newest where fault not in ('unknownCard', 'unknownUser')
                    and (fault <> all(\(refusals)) or received_at >= coalesce(heard.at, received_at))
                order by received_at desc limit 1) as fault
            from device, lateral (select \(heard) as at) heard where school_id = \(school) and not ended
            """
        ) { row -> (UUID, DeviceHealth) in
            let heardAt: Date? = try row["heard_at"]
            let since: Date? = try row["silent_since"]
            let fault = try row["fault", as: String?.self].flatMap(DeviceMessage.Fault.init(rawValue:))
            let id: UUID = try row["id"]
            let isSilent: Bool = since.map { (heardAt ?? $0) <= $0 } ?? false
            let health = DeviceHealth(
                heardAt: heardAt, isSilent: isSilent, fault: fault, isListBehind: behind.contains(id),
                lacksCards: try row["lacks_cards", as: Bool.self])
            return (id, health)
        }
        return Dictionary(rows) { first, _ in first }
    }
}
