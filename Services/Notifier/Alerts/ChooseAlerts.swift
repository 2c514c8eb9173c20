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
    let database: Database
    let channels: [AlertChannel]

    func choose(_ visit: Visit) async throws -> Answer {
        let reader = visit.viewer.personID
        let inputs = Self.inputs
        let (ticked, from, until) = try await visit.formReader().read(inputs.on, inputs.from, inputs.until)
        let on = Set(ticked)
        try await database.transaction { tx in
            let children = try SubscriptionPage.children(of: visit, in: tx)
            let modules = try ConnectedModules.of(children.map(\.schoolID), in: tx)
            // What was not offered is not chosen away either: it holds again when the school connects it.
            let sharings = try SubscriptionPage.sharings(of: visit, in: tx)
            let offered = children.map { ($0.id, SubscriptionPage.kinds(of: $0, modules, sharings)) }
            let all = ([(reader, AlertKind.ofOneself)] + offered).flatMap { about, kinds in
                kinds.flatMap { kind in channels.map { (child: about, kind: kind, channel: $0) } }
            }
            try AlertChoices.choose(
                all.map {
                    (
                        child: $0.child, kind: $0.kind, channel: $0.channel,
                        isOn: on.contains(SubscriptionPage.value($0.child, $0.kind, $0.channel))
                    )
                },
                for: reader, in: tx)
            try tx.execute(
                """
                insert into alert_reader (person_id, quiet_from, quiet_until) values (\(reader), \(from.iso)::time, \(until.iso)::time)
                on conflict (person_id) do update set quiet_from = excluded.quiet_from, quiet_until = excluded.quiet_until
                """)
        }
        return .seeOther("/notifier/subscription?saved=1")
    }
}
