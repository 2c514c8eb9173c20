import Foundation
import Kernel

/// The JSON answer to an IronLogic controller.
///
/// It is built by hand: its length is counted in advance, and firmware ignores a command with an extra field.
struct IronLogicAnswer: Sendable {
    /// The controller takes a packet of 2 kB, which may include the HTTP head.
    static let mostBytes = 1850
    /// The bytes reserved for `date`, `interval` and a `set_active` reply.
    private static let frameBytes = 140
    /// The card flag that makes the controller compare only the low three bytes.
    private static let shortCode = "32"
    static let freeMode: Int64 = 2

    private var messages: [String] = []

    static func dialect(for format: CardFormat) -> CommandPlanner.Dialect {
        CommandPlanner.Dialect(
            slot: { _, number in card(number).map { ($0, format.isShortCode(number) ? shortCode : "0") } }, isController: true,
            commandSize: 66, additionSize: 44, removalSize: 24)
    }

    /// Returns a card number as twelve hexadecimal digits; nil if it needs more.
    static func card(_ number: UInt64) -> String? {
        let digits = String(number, radix: 16, uppercase: true)
        return digits.count <= 12 ? String(repeating: "0", count: 12 - digits.count) + digits : nil
    }

    /// Whether the controller would open for a card if it held a list.
    static func opens(_ card: String, by list: ReceivedList, on day: Day) -> Bool {
        guard let seen = UInt64(card, radix: 16), let format = list.format else { return false }
        let mask = format.bits.map { ~(UInt64.max << $0) } ?? .max
        return list.cards(on: day).contains { $0.number == seen & (format.isShortCode($0.number) ? 0xFF_FFFF : mask) }
    }

    /// The bytes that are left for commands.
    var room: Int { max(0, Self.mostBytes - Self.frameBytes - messages.map { $0.utf8.count + 1 }.reduce(0, +)) }

    mutating func grant(_ isGranted: Bool, to id: Int64) { add(id, "check_access", #","granted":\#(isGranted ? 1 : 0)"#) }

    mutating func acknowledge(_ count: Int, to id: Int64) { add(id, "events", #","events_success":\#(count)"#) }

    mutating func activate(online: Bool, to id: Int64) { add(id, "set_active", #","active":1,"online":\#(online ? 1 : 0)"#) }

    mutating func add(_ numbered: NumberedCommand) {
        let id = Int64(numbered.id)
        func cards(_ entries: [String]) -> String { #","cards":[\#(entries.joined(separator: ","))]"# }
        switch numbered.command {
        case .clear: add(id, "clear_cards", "")
        case .add(let flags): add(id, "add_cards", cards(flags.sorted(by: <).map { #"{"card":"\#($0)","flags":\#($1),"tz":255}"# }))
        case .remove(let slots): add(id, "del_cards", cards(slots.map { #"{"card":"\#($0)"}"# }))
        case .setFree(let isFree): add(id, "set_mode", #","mode":\#(isFree ? Self.freeMode : 0)"#)
        case .setOnline(let isOnline): activate(online: isOnline, to: id)
        }
    }

    /// - Parameters:
    ///   - clock: the controller sets its own to it.
    ///   - interval: seconds until its next call.
    func json(clock: WallClock, interval: Int) -> String {
        #"{"date":"\#(clock.text)","interval":\#(interval),"messages":[\#(messages.joined(separator: ","))]}"#
    }

    private mutating func add(_ id: Int64, _ operation: String, _ fields: String) {
        messages.append(#"{"id":\#(id),"operation":"\#(operation)"\#(fields)}"#)
    }
}
