import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page where the guard or a head switches fire mode, and sees who did so before.
struct FirePage: Page {
    struct Earlier: Encodable, Sendable, Equatable {
        let began: String
        let ended: String
    }

    static let template = "fire/show"
    let title: String
    let section = "fire"
    let fire: FireSwitch
    let rollCall: String
    let earlier: [Earlier]
}

extension FirePage {
    private static let shownTimes = 10

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let read = try await database.read { tx in
            let times = try FireMode.latest(Self.shownTimes, school: school, in: tx)
            let people = try Directory.people(times.flatMap { [$0.startedBy, $0.endedBy].compactMap(\.self) }, in: tx)
            return (times: times, people: people, gates: try Device.gates(of: school, in: tx))
        }
        title = visit.tr("Fire mode")
        let present = read.times.first { $0.endedAt == nil }
        let alarm = present?.beginning(read.people, for: visit)
        let isUnsent: Bool = read.times.first?.isUnsent == true
        fire = FireSwitch(school: school, alarm: alarm, isUnconfirmed: isUnsent, gates: read.gates, returnsToGate: false, for: visit)
        rollCall = Routes.address("/access/roll-call", query: ["school": school])
        earlier = read.times.compactMap { time in
            time.ending(read.people, for: visit).map { Earlier(began: time.beginning(read.people, for: visit), ended: $0) }
        }
    }
}
