import Foundation
import Kernel

/// One page of a PERCo-Web server's events. Its rows also carry people's names, which are never decoded.
///
/// The fields are those that `MrinskiyAndrey/PercoWebApiHandler` on GitHub reads. No real server was tried.
struct PercoPage: Decodable, Sendable {
    struct Row: Decodable, Sendable {
        private enum CodingKeys: String, CodingKey {
            case id, identifier
            case kind = "event_name_id"
            case localTime = "time_label"
            case utcTime = "time_label_utc"
            case zoneLeft = "zone_exit_id"
            case zoneEntered = "zone_enter_id"
            case device = "device_id"
        }

        let id, identifier, kind, localTime, utcTime, zoneLeft, zoneEntered, device: LooseScalar?
    }

    /// The number of pages, not of rows (GA-1).
    let total: LooseScalar
    let rows: [Row]
}

/// An event of a PERCo-Web server, reduced to what the bridge needs.
struct PercoEvent: Sendable, Equatable {
    enum Meaning: Sendable, Equatable {
        case passage(card: String, Direction)
        /// A passage against the rules of zones or hours, at which the turnstile may have stayed shut.
        case doubtful(card: String, Direction)
        /// An event of another kind that has a card, and leads into or out of the school.
        case uncounted(kind: Int64)
        /// A passage whose card, time or zones cannot be read.
        case unreadable
        case other
    }

    /// The zone that PERCo-Web calls the uncontrolled territory.
    private static let outside: Int64 = 1

    /// The kinds that are named a passage against the rule of zones, of hours, or of both (GA-2).
    private static let violations: Set<Int64> = [273, 529, 785]

    let mark: PercoPosition.Mark
    /// The server's `device_id`.
    let device: Int64?
    let meaning: Meaning

    /// Reads a row; returns nil if it lacks its number or its kind, as rows of another format would.
    ///
    /// - Parameter passages: the kinds of event that are passages (GA-2).
    init?(_ row: PercoPage.Row, passages: Set<Int64>, zone: SchoolZone) {
        guard let id = row.id?.number, let kind = row.kind?.number else { return nil }
        let utc: String? = row.utcTime?.text.flatMap { WallClock($0)?.iso }.map { $0 + "Z" }
        let at: String? = utc ?? row.localTime?.text.flatMap { WallClock($0)?.iso }
        mark = PercoPosition.Mark(id: id, at: at, day: at.flatMap { DeviceClock.time($0, in: zone) }.map { zone.day(of: $0) })
        device = row.device?.number
        meaning =
            switch Self.meaning(ofPassage: row, isDated: mark.day != nil) {
            case let read where passages.contains(kind): read
            case .passage(let card, let direction):
                Self.violations.contains(kind) ? .doubtful(card: card, direction) : .uncounted(kind: kind)
            case let read: Self.violations.contains(kind) ? read : .other
            }
    }

    var uncountedKind: Int64? { if case .uncounted(let kind) = meaning { kind } else { nil } }

    /// Returns the card's number in decimal for an identifier that is decimal, or a series and a number (GA-4).
    static func card(_ identifier: String) -> String? {
        let parts: [Substring] = identifier.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.allSatisfy({ $0.utf8.allSatisfy { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) } }) else { return nil }
        var value: UInt64? = UInt64(identifier)
        if parts.count == 2, let series = UInt32(parts[0]), let number = UInt16(parts[1]) { value = UInt64(series) << 16 | UInt64(number) }
        return value.flatMap { $0 == 0 ? nil : String($0) }
    }

    /// Returns the event as a reading of a device; nil unless it is a passage, or may be one.
    func reading(with settings: DeviceSettings) -> BridgedReading? {
        guard let at = mark.at else { return nil }
        func passage(_ card: String, _ direction: Direction) -> BridgedReading {
            BridgedReading(
                key: "\(mark.id)/\(at)", at: at, card: card, form: CardNumber.Notation.decimal.rawValue, direction: settings.way(direction))
        }
        return switch meaning {
        case .passage(let card, let direction): passage(card, direction)
        case .doubtful(let card, let direction): passage(card, direction).inDoubt
        case .uncounted, .unreadable, .other: nil
        }
    }

    /// Leaving the outside is an entry, and entering it is an exit. A move between inner zones is neither (GA-3).
    private static func meaning(ofPassage row: PercoPage.Row, isDated: Bool) -> Meaning {
        let left: Int64? = row.zoneLeft?.number
        let entered: Int64? = row.zoneEntered?.number
        guard left != nil || entered != nil else { return .unreadable }
        guard (left == outside) != (entered == outside) else { return .other }
        guard isDated, let card = row.identifier?.text.flatMap(card) else { return .unreadable }
        return .passage(card: card, left == outside ? .entered : .left)
    }
}
