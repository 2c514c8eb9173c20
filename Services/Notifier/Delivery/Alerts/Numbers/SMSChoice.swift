import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The alerts that one person can get by SMS: those that he is offered and his schools allow (TX-3).
struct SMSChoice: Sendable {
    struct Tick: Sendable {
        /// The child, or the person himself for a kind that concerns no child.
        let about: UUID
        let kind: AlertKind
    }

    private let person: UUID
    /// Every kind that the person is offered by any channel.
    let offeredKinds: [AlertKind]
    let available: [Tick]

    init(of person: UUID, offered: [(about: UUID, kinds: [AlertKind])], allowed: [UUID: Set<AlertKind>]) {
        self.person = person
        offeredKinds = offered.flatMap(\.kinds)
        available = offered.flatMap { about, kinds in
            kinds.filter { allowed[about]?.contains($0) == true }.map { Tick(about: about, kind: $0) }
        }
    }

    var urgent: [Tick] { available.filter(\.kind.isUrgent) }

    /// Returns the kinds that will really be sent; a tick for a kind that the school does not allow sends nothing.
    func chosen(in choices: AlertChoices) -> [AlertKind] {
        available.filter { choices.isOn($0.kind, by: .gateway, for: person, about: $0.about) }.map(\.kind).withoutRepeats
    }

    /// Ticks the allowed urgent kinds for a user who would get no SMS. Any choice of his that sends one is left as it is.
    static func chooseUrgentIfNone(for visit: Visit, in tx: borrowing Transaction) throws {
        let reader: UUID = visit.viewer.personID
        let choice: SMSChoice = try SMSChoice(
            of: reader, offered: ChooseAlerts.offered(to: visit, in: tx) + [(reader, AlertKind.ofOneself)],
            allowed: SMSAllowance.kinds(for: reader, children: SubscriptionPage.children(of: visit, in: tx), at: visit.now, in: tx))
        guard choice.chosen(in: try AlertChoices(of: [reader], in: tx)).isEmpty, !choice.urgent.isEmpty else { return }
        try AlertChoices.choose(choice.urgent.map { (child: $0.about, kind: $0.kind, channel: .gateway, isOn: true) }, for: reader, in: tx)
    }
}

/// The line of the «Уведомления» page that says what comes by SMS, or that nothing does.
struct SMSSummary: Encodable, Sendable, Equatable {
    let sentence: String
    let isEmpty: Bool
    /// What the button that ticks the urgent kinds brings; nil if there is no such button.
    let proposal: String?

    init(_ choice: SMSChoice, _ choices: AlertChoices, channel: String, _ visit: Visit) {
        func names(_ kinds: [AlertKind]) -> String {
            kinds.withoutRepeats.map { visit.name(of: $0, among: choice.offeredKinds).lowercased() }.joined(separator: "; ")
        }
        let chosen: [AlertKind] = choice.chosen(in: choices)
        isEmpty = chosen.isEmpty
        proposal = isEmpty && !choice.urgent.isEmpty ? visit.tr("You can switch on: %@.", names(choice.urgent.map(\.kind))) : nil
        if choice.available.isEmpty {
            sentence = visit.tr("The school sends none of your notifications by %@.", channel)
        } else if isEmpty {
            sentence = visit.tr("Nothing is chosen for %@, so no messages come to your number.", channel)
        } else {
            sentence = visit.tr("Chosen for %@: %@.", channel, names(chosen))
        }
    }
}
