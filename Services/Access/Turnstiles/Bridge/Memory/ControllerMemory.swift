import Foundation
import Kernel

/// All that the bridge remembers of one device. No make tells reliably which cards it holds, so the bridge keeps that record.
struct ControllerMemory: Sendable, Equatable {
    /// The allow-list. It seldom changes, and is stored apart from `state`.
    var list = ReceivedList()
    var state = ControllerState()

    /// An estimate of the memory that it takes. A set may be more than half empty.
    var bytes: Int {
        let cards: Int = 2 * list.entries.count * MemoryLayout<GateList.Entry>.stride
        return cards + state.held.heapBytes(with: \.heapBytes) + state.failures.heapBytes + state.sent.heapBytes
    }

    /// Returns the list version to report in the device's status; nil for a device without a list.
    func confirmedVersion(of device: BridgedDevice) -> Int64? {
        guard device.settings.keepsList else { return nil }
        return list.version == 0 ? 0 : state.confirmedVersion
    }

    /// Discards the allow-list if the device's settings now have another card format, or no list.
    mutating func follow(_ settings: DeviceSettings) {
        let format = settings.keepsList ? settings.cards : nil
        guard list.format != format else { return }
        list = ReceivedList(format: format)
        state.confirmedVersion = 0
        if format == nil { state.forgetCards() }
    }
}

/// A device's allow-list, put together from the messages of Access.
struct ReceivedList: Codable, Sendable, Equatable {
    /// The format of the list's card numbers; nil for a device that keeps no list.
    var format: CardFormat?
    /// The list's version; 0 until a whole list has arrived.
    private(set) var version: Int64 = 0
    /// A random value that is replaced whenever the entries change.
    private(set) var stamp: UUID?
    private(set) var entries: Set<GateList.Entry> = []
    /// The parts of a message that is not complete yet.
    private var parts: [GateList] = []

    private static let mostParts = 1000

    init(format: CardFormat? = nil) { self.format = format }

    /// Takes one part of a list message, and applies the message once all its parts have arrived.
    ///
    /// - Returns: false if earlier changes are missing and have to be requested.
    @discardableResult
    mutating func take(_ part: GateList) -> Bool {
        guard format != nil, part.version > 0, part.parts <= Self.mostParts, part.part >= 1, part.part <= part.parts else { return true }
        if let since = part.since {
            guard version > 0, since <= version else { return false }
            guard part.version > version else { return true }
        }
        let others = parts.filter { ($0.version, $0.parts) == (part.version, part.parts) && $0.since == part.since && $0.part != part.part }
        let all = others + [part]
        parts = all.count == part.parts ? [] : all
        guard parts.isEmpty else { return true }
        let added = all.flatMap(\.add)
        let replaced = Set((all.flatMap(\.remove) + added).map { GateList.Entry(card: $0.card, user: $0.user) })
        let kept = part.since == nil ? [] : entries.filter { !replaced.contains(GateList.Entry(card: $0.card, user: $0.user)) }
        let changed = Set(kept).union(added)
        if changed != entries || stamp == nil { (entries, stamp) = (changed, UUID()) }
        version = part.version
        return true
    }

    /// The entries that open on a day, each with the number that the device's reader sees. Controllers know no dates.
    func cards(on day: Day) -> [(user: Int, number: UInt64)] {
        entries.compactMap { entry in
            guard entry.until.map({ $0 >= day }) ?? true, let number = number(of: entry.card) else { return nil }
            return (entry.user, number)
        }
    }

    private func number(of card: String) -> UInt64? {
        switch format?.notation {
        case nil, .hex, .hex12: UInt64(card, radix: 16)
        case .decimal: UInt64(card)
        case let notation: try? CardNumber(card, as: notation).value
        }
    }
}
