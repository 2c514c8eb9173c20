import Directory
import Foundation
import Postgres
import Web

/// A parent's choice of alerts about entries and exits, as one answer for all children.
struct PassageChoice: Sendable {
    enum Way: String, Sendable, CaseIterable {
        case email, phone, off
    }

    /// The answers that the installation's channels allow.
    let ways: [Way]
    /// The answer that describes what holds now.
    let current: Way
    private let reader: UUID
    private let children: [UUID]

    /// Nil if the user may be told of no child's passages, or the children's schools have no turnstiles.
    init?(of visit: Visit, by channels: [AlertChannel], in tx: borrowing Transaction) throws {
        let children: [UUID] = try ChooseAlerts.offered(to: visit, in: tx).filter { $0.kinds.contains(.passages) }.map(\.about)
        guard !children.isEmpty else { return nil }
        let reader: UUID = visit.viewer.personID
        let choices: AlertChoices = try AlertChoices(of: [reader], in: tx)
        func isOn(_ channel: AlertChannel) -> Bool {
            channels.contains(channel) && children.contains { choices.isOn(.passages, by: channel, for: reader, about: $0) }
        }
        self.reader = reader
        self.children = children
        ways = Way.allCases.filter { $0 != .phone || channels.contains(.push) }
        current = isOn(.email) ? .email : isOn(.push) ? .phone : .off
    }

    /// Stores an answer. The current one stores nothing, so that whoever accepts the defaults keeps following them.
    func choose(_ way: Way, in tx: borrowing Transaction) throws {
        guard way != current, ways.contains(way) else { return }
        var channels: [AlertChannel: Bool] = [.email: way == .email]
        if way != .email, ways.contains(.phone) { channels[.push] = way == .phone }
        let ticks = children.flatMap { child in channels.map { (child: child, kind: AlertKind.passages, channel: $0.key, isOn: $0.value) } }
        try AlertChoices.choose(ticks, for: reader, in: tx)
    }
}
