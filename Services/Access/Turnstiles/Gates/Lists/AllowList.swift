import Foundation
import Kernel
import Postgres

/// The cards that open at a school, as readers of one format see them. Gates with the same format share it.
///
/// `SendLists` keeps the stored lists equal to the cards; everything here only reads.
struct AllowList: Sendable, Equatable {
    /// The most entries in one part of a message: about 5 kB of JSON, which small controllers can take.
    static let entriesOfPart = 100

    let id: UUID
    let version: Int64

    /// Returns the parts of the message that updates a gate's list; none if it is up to date or has no list yet.
    ///
    /// - Parameter since: the version that the gate holds. For nil or a forgotten version the whole list is returned.
    static func message(for device: Device, since: Int64?, in tx: borrowing Transaction) throws -> [GateList] {
        let list = try tx.first(
            "select id, version from allow_list where school_id = \(device.schoolID) and format = \(key(of: device.settings))",
            as: UUID.self, Int64.self)
        guard let (id, version) = list else { return [] }
        return try AllowList(id: id, version: version).message(since: since, in: tx)
    }

    func message(since: Int64?, in tx: borrowing Transaction) throws -> [GateList] {
        guard since != version else { return [] }
        let known = try since.flatMap {
            try tx.first("select version from allow_list_version where list_id = \(id) and version = \($0)", as: Int64.self)
        }
        let wanted: SQL = known.map { "version > \($0)" } ?? "not is_removed"
        // Removals first, for a gate that applies parts as they come.
        let rows = try tx.records(
            """
            select card, user_number, until_on, is_removed from allow_list_entry
            where list_id = \(id) and \(wanted) order by is_removed desc, user_number, card
            """
        ) { row in try (entry: GateList.Entry(row: row), isRemoved: row["is_removed", as: Bool.self]) }
        let parts = max(1, (rows.count + Self.entriesOfPart - 1) / Self.entriesOfPart)
        return (0..<parts).map { index in
            let own = rows.dropFirst(index * Self.entriesOfPart).prefix(Self.entriesOfPart)
            return GateList(
                version: version, since: known, part: index + 1, parts: parts, add: own.filter { !$0.isRemoved }.map(\.entry),
                remove: own.filter(\.isRemoved).map(\.entry))
        }
    }

    /// Returns the cards for a school's allow-list user numbers, whatever their status; none after the owner's erasure.
    static func cards(ofUsers users: [Int], school: UUID, in tx: borrowing Transaction) throws -> [Int: Card] {
        guard !users.isEmpty else { return [:] }
        let found = try tx.records(
            """
            select u.number as user_number, c.id, c.person_id, c.written, c.value, c.mask, c.kind, c.status, c.valid_until, c.version, c.is_lost
            from list_user u join card c on c.id = u.card_id where u.school_id = \(school) and u.number = any(\(users))
            """
        ) { row in try (row["user_number", as: Int.self], Card(row: row)) }
        return Dictionary(found, uniquingKeysWith: { first, _ in first })
    }

    /// A gate's allow-list and how far it has been delivered.
    struct State: Sendable, Equatable {
        let version: Int64
        /// How many cards open.
        let cards: Int
        /// The version that the gate last reported; nil if it never reported one.
        let held: Int64?
        /// When the gate first reported the version in `held`.
        let confirmedAt: Date?
        /// Whether the gate has left several repeats of its list unanswered.
        let isAway: Bool
        /// The cards left out because the reader cannot tell them from another card of the school.
        let alike: [Card]
        /// The cards left out because the reader sees more bits than their stored numbers have.
        let tooShort: [Card]
        /// The cards listed with zeros for the bits that the reader sees and their stored numbers lack.
        let doubtful: [Card]

        var isConfirmed: Bool { held == version }
    }

    /// Returns the state of a device's list; nil if it keeps none, or its list is not made yet.
    static func state(of device: Device, in tx: borrowing Transaction) throws -> State? {
        guard device.settings.keepsList else { return nil }
        let found = try tx.record(
            """
            select l.version, l.cards, l.alike, l.too_short, l.doubtful,
                d.held, d.confirmed_at, d.sent, d.attempts, d.requests, d.repeated_at, d.due_at
            from list_delivery d join allow_list l on l.id = d.list_id where d.device_id = \(device.id)
            """
        ) { row in
            try (
                version: row["version", as: Int64.self], cards: row["cards", as: Int.self], alike: row["alike", as: [UUID].self],
                tooShort: row["too_short", as: [UUID].self], doubtful: row["doubtful", as: [UUID].self],
                delivery: ListDelivery(row: row)
            )
        }
        guard let found else { return nil }
        return State(
            version: found.version, cards: found.cards, held: found.delivery.held, confirmedAt: found.delivery.confirmedAt,
            isAway: found.delivery.isAway, alike: try Card.these(found.alike, in: tx), tooShort: try Card.these(found.tooShort, in: tx),
            doubtful: try Card.these(found.doubtful, in: tx))
    }

    /// Returns a key that is equal for devices that get the same list.
    static func key(of settings: DeviceSettings) -> String {
        let format = settings.cards
        return "\(format.notation?.rawValue ?? "any") \(format.bits ?? 0) \(format.isReversed ? "reversed" : "plain")"
            + (settings.make.takesShortCodes ? " short codes" : "")
    }
}

extension GateList.Entry: Record {
    init(row: DatabaseRow) throws { try self.init(card: row["card"], user: row["user_number"], until: row["until_on"]) }
}
