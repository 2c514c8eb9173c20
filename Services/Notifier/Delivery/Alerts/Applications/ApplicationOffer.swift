import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A kind of alert and a channel that an application can switch on.
struct ApplicationOption: Sendable, Hashable {
    let kind: AlertKind
    let channel: AlertChannel

    var value: String { "\(kind.rawValue) \(channel.rawValue)" }
}

/// What one parent's application can switch on (AX-07, TX-3).
struct ApplicationOffer: Sendable {
    /// The kinds that are offered by e-mail and through the signed gateway.
    private static let usualKinds: [AlertKind] = [.passages, .meals]

    private let person: UUID
    private let children: [UUID]
    private let offered: OfferedChannels
    /// What may reach the parent's number.
    let texts: SMSChoice

    /// Returns the offer to each of these parents.
    static func all(
        for children: [UUID: [ChildRecord]], _ offered: OfferedChannels, on today: Day, in tx: borrowing Transaction
    ) throws -> [UUID: ApplicationOffer] {
        let schools: [UUID] = offered.isLimited ? children.values.joined().map(\.schoolID).withoutRepeats : []
        let allowances: [UUID: SMSAllowance] = try SMSAllowance.of(schools, in: tx)
        let modules: [UUID: ConnectedModules] = try schools.isEmpty ? [:] : ConnectedModules.of(schools, in: tx)
        let grants = Dictionary(
            grouping: try schools.isEmpty ? [] : Directory.grants(of: Array(children.keys), on: today, in: tx), by: \.guardianID)
        var offers: [UUID: ApplicationOffer] = [:]
        for (person, own) in children {
            let sharings: [UUID: Sharing] = Dictionary((grants[person] ?? []).map { ($0.childID, Sharing(guardianWith: $0.topics)) }) { $1 }
            var kinds: [(about: UUID, kinds: [AlertKind])] = []
            var allowed: [UUID: Set<AlertKind>] = [:]
            for child in own {
                kinds.append((child.id, offered.isLimited ? SubscriptionPage.kinds(of: child, modules, sharings) : AlertKind.ofChildren))
                let ofSchool: Set<AlertKind> = allowances[child.schoolID]?.kinds ?? Set(SMSAllowance.allKinds)
                allowed[child.id] = ofSchool
                allowed[person, default: []].formUnion(ofSchool)
            }
            let texts: SMSChoice = SMSChoice(of: person, offered: kinds + [(person, AlertKind.ofOneself)], allowed: allowed)
            offers[person] = ApplicationOffer(person: person, children: own.map(\.id), offered: offered, texts: texts)
        }
        return offers
    }

    /// Each option with the child whom it concerns, or with the parent for a kind that concerns no child.
    var ticks: [(about: UUID, option: ApplicationOption)] {
        let channels: [AlertChannel] = offered.all.filter { $0 == .email || $0 == .gateway && !offered.isLimited }
        let usual: [ApplicationOption] = Self.usualKinds.flatMap { kind in channels.map { ApplicationOption(kind: kind, channel: $0) } }
        let limited: [SMSChoice.Tick] = offered.isLimited ? texts.available : []
        return usual.flatMap { option in children.map { (about: $0, option: option) } }
            + limited.map { (about: $0.about, option: ApplicationOption(kind: $0.kind, channel: .gateway)) }
    }

    var options: [ApplicationOption] { ticks.map(\.option).withoutRepeats }

    /// Returns whether the form shows an option as ticked. A first application proposes entry and exit, and the urgent SMS.
    func isTicked(_ option: ApplicationOption, _ choices: AlertChoices, isFirst: Bool) -> Bool {
        let isChosen: Bool = ticks.contains {
            $0.option == option && choices.isOn(option.kind, by: option.channel, for: person, about: $0.about)
        }
        guard isFirst else { return isChosen }
        return option.channel == .gateway && offered.isLimited ? isChosen || option.kind.isUrgent : option.kind == .passages
    }

    /// Returns whether an option is open for some of the children only.
    func isPartial(_ option: ApplicationOption) -> Bool {
        AlertKind.ofChildren.contains(option.kind) && ticks.count { $0.option == option } < children.count
    }
}
