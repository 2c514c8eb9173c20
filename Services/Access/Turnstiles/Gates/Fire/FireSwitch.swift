import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The partial `fire/switch`: the button that starts fire mode, or the alarm with the button that ends it.
struct FireSwitch: Encodable, Sendable, Equatable {
    /// Since when fire mode is on, and who started it; nil while it is off.
    let alarm: String?
    /// The places of the devices that do not follow fire mode, as they neither receive it nor ask online.
    let unreached: String?
    /// Whether the last change of the mode has yet to reach the broker, and so the gates.
    let isUnconfirmed: Bool
    let change: Confirmation
}

extension FireSwitch {
    /// Returns the only query of the guard's switch outside an alarm.
    static func query(school: UUID) -> SQL { FireMode.latestQuery(1, school: school) }

    /// Builds the switch for the guard's page, to which its button returns. Unreached gates are named only in an alarm.
    init(school: UUID, for visit: Visit, in tx: borrowing Transaction) throws {
        let latest: FireMode? = try FireMode.latest(1, school: school, in: tx).first
        let present: FireMode? = latest?.endedAt == nil ? latest : nil
        let people = try present?.startedBy.map { try Directory.people([$0], in: tx) } ?? [:]
        let gates = present == nil ? [] : try Device.gates(of: school, in: tx)
        self.init(
            school: school, alarm: present?.beginning(people, for: visit), isUnconfirmed: latest?.isUnsent == true, gates: gates,
            returnsToGate: true, for: visit)
    }

    init(school: UUID, alarm: String?, isUnconfirmed: Bool, gates: [Device], returnsToGate: Bool, for visit: Visit) {
        self.isUnconfirmed = isUnconfirmed
        let back: String? = returnsToGate ? "gate" : nil
        self.alarm = alarm
        unreached = Device.places(of: gates.filter { !$0.followsFireMode })
        if alarm == nil {
            change = Confirmation(
                id: "fire-start", button: visit.tr("Fire mode"), heading: visit.tr("Switch fire mode on?"),
                sentence: visit.tr("The gates are told to let everybody through, with any card. This calls nobody: dial 112."),
                action: Routes.address("/access/schools/{school}/fire/start", school, query: ["back": back]),
                decision: visit.tr("Open the gates"))
        } else {
            change = Confirmation(
                id: "fire-end", button: visit.tr("End fire mode"), heading: visit.tr("End fire mode?"),
                sentence: visit.tr("The gates check cards again. If a gate still reports a fire, the mode comes back."),
                action: Routes.address("/access/schools/{school}/fire/end", school, query: ["back": back]),
                decision: visit.tr("End fire mode"))
        }
    }
}

extension Device {
    /// Whether fire mode opens this device.
    ///
    /// A device of our protocol receives nothing unless it keeps a list or asks online.
    /// Sigur's server learns the mode only from the answers to its questions, and a ZKTeco terminal has no such mode.
    /// Nothing is written to a PERCo-Web server.
    fileprivate var followsFireMode: Bool {
        switch settings.make {
        case .own: settings.keepsList || settings.asksOnline
        case .ironLogic: true
        case .sigur: settings.asksOnline
        case .zkTeco, .perco: false
        }
    }
}

extension FireMode {
    /// When it began, and who or what began it.
    func beginning(_ people: [UUID: PersonRecord], for visit: Visit) -> String {
        let moment = visit.format.moment(startedAt, now: visit.now)
        if let place { return visit.tr("Switched on %@ by the fire input at «%@»", moment, place) }
        return visit.tr("Switched on %@: %@", moment, Self.name(of: startedBy, people, for: visit))
    }

    /// When it was ended, and by whom; nil while it is on.
    func ending(_ people: [UUID: PersonRecord], for visit: Visit) -> String? {
        endedAt.map { visit.tr("Ended %@: %@", visit.format.moment($0, now: visit.now), Self.name(of: endedBy, people, for: visit)) }
    }

    private static func name(of person: UUID?, _ people: [UUID: PersonRecord], for visit: Visit) -> String {
        person.flatMap { people[$0]?.name.initials } ?? visit.tr("a member of the staff")
    }
}
