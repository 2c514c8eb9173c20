import Directory
import Foundation
import Messaging
import Postgres
import Web

/// «Службы и версии»: what each service has last announced of itself, and the state of the server.
struct VersionsPage: Page {
    static let template = "versions/index"

    struct Row: Encodable, Sendable {
        let name: String
        let purpose: String
        let version: String?
        /// The services whose data it is still fetching; nil when it has caught up.
        let waitsFor: String?
    }

    let title: String
    let section = "people"
    let services: [Row]
    let machine: MachineView?

    static func add(to book: inout RouteBook, _ database: Database) {
        book.page("/identity/versions", .connectModules, about: .anySchool) { visit in
            let (peers, report): ([Peer], MachineReport) = try await database.read { try (Peer.all(in: $0), MachineReport(in: $0)) }
            return VersionsPage(visit, peers, report)
        }
    }

    init(_ visit: Visit, _ peers: [Peer], _ report: MachineReport) {
        machine = MachineView(report, visit)
        title = visit.tr("Services and versions")
        let purposes: KeyValuePairs<String, String> = [
            "identity": visit.tr("people and signing in"), "ledger": visit.tr("accounts and payments"),
            "canteen": visit.tr("meals and tills"), "access": visit.tr("gates and library"),
            "journal": visit.tr("gradebook and timetable"), "notifier": visit.tr("home page and letters"),
        ]
        services = purposes.map { service, purpose in
            let peer = peers.first { $0.service == service }
            let owners: [String] = peer?.waitsFor.map(\.capitalized) ?? []
            return Row(
                name: service.capitalized, purpose: purpose, version: peer?.version,
                waitsFor: owners.isEmpty ? nil : owners.joined(separator: ", "))
        }
    }
}
