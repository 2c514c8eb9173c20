import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Saves a user's choice of instant alerts and quiet hours.
struct ChooseAlerts: Sendable {
    struct Fields: Inputs {
        /// The ticked boxes, each naming a child, a kind and a channel; one that is not offered means nothing.
        let on = Input.line("on", maximumLength: 100).many
        let from = Input.hour("from", .tr("From"))
        let until = Input.hour("until", .tr("Until"))
    }

    static let inputs = Fields()
    static let preset: Input<AlertPreset> = Input.choice("preset", of: AlertPreset.allCases)
    let database: Database
    let channels: [AlertChannel]

    func choose(_ visit: Visit) async throws -> Answer {
        let reader = visit.viewer.personID
        let inputs = Self.inputs
        let (ticked, from, until) = try await visit.formReader().read(inputs.on, inputs.from, inputs.until)
        let on = Set(ticked)
        try await database.transaction { tx in
            let all: [Tick] = try ticks(of: visit, in: tx)
            try AlertChoices.choose(
                all.map {
                    (
                        child: $0.child, kind: $0.kind, channel: $0.channel,
                        isOn: on.contains(SubscriptionPage.value($0.child, $0.kind, $0.channel))
                    )
                },
                for: reader, in: tx)
            try AlertChoices.chooseMessageNotes(on.contains(AlertChoices.messageNotes), for: reader, in: tx)
            try tx.execute(
                """
                insert into alert_reader (person_id, quiet_from, quiet_until) values (\(reader), \(from.iso)::time, \(until.iso)::time)
                on conflict (person_id) do update set quiet_from = excluded.quiet_from, quiet_until = excluded.quiet_until
                """)
        }
        return .seeOther("/notifier/subscription?saved=1")
    }

    /// Sets all ticks by a preset; the quiet hours stay.
    func choosePreset(_ visit: Visit) async throws -> Answer {
        let preset: AlertPreset = try await visit.formReader().read(Self.preset)
        try await database.transaction { tx in
            let chosen = try ticks(of: visit, in: tx).compactMap { tick in
                preset.isOn(tick.kind, by: tick.channel).map {
                    (child: tick.child, kind: tick.kind, channel: tick.channel, isOn: $0)
                }
            }
            try AlertChoices.choose(chosen, for: visit.viewer.personID, in: tx)
            try AlertChoices.chooseMessageNotes(preset != .quiet, for: visit.viewer.personID, in: tx)
        }
        return .seeOther("/notifier/subscription?saved=1")
    }

    private typealias Tick = (child: UUID, kind: AlertKind, channel: AlertChannel)

    /// All that the reader is offered.
    ///
    /// What is not offered is not chosen away either: it holds again when the school connects it.
    private func ticks(of visit: Visit, in tx: borrowing Transaction) throws -> [Tick] {
        try ([(visit.viewer.personID, AlertKind.ofOneself)] + Self.offered(to: visit, in: tx)).flatMap { about, kinds in
            kinds.flatMap { kind in channels.map { (child: about, kind: kind, channel: $0) } }
        }
    }

    /// Returns the kinds of alert that the reader is offered about each child.
    static func offered(to visit: Visit, in tx: borrowing Transaction) throws -> [(about: UUID, kinds: [AlertKind])] {
        let children = try SubscriptionPage.children(of: visit, in: tx)
        let modules = try ConnectedModules.of(children.map(\.schoolID), in: tx)
        let sharings = try SubscriptionPage.sharings(of: visit, in: tx)
        return children.map { ($0.id, SubscriptionPage.kinds(of: $0, modules, sharings)) }
    }
}
