import Foundation
import Kernel
import Web

/// The server's state on the page of services. It names no machine, path or remote, since the staff of every school read it.
struct MachineView: Encodable, Sendable {
    /// One check in words.
    struct Row: Encodable, Sendable {
        let name: String
        let state: String
        let isFault: Bool
    }

    let checked: String
    /// Whether the rows are too old to say anything about the present.
    let isStale: Bool
    let hasFaults: Bool
    /// The checks, with the failing ones first.
    let checks: [Row]

    /// Creates the view, or returns nil before the first check.
    init?(_ report: MachineReport, _ visit: Visit) {
        guard let checkedAt = report.checkedAt else { return nil }
        checked = visit.tr("Last check: %@.", visit.format.moment(checkedAt, now: visit.now))
        isStale = visit.now.timeIntervalSince(checkedAt) > MachineReport.lifetime
        let rows: [Row] = MachineReport.Check.allCases.compactMap { (check: MachineReport.Check) -> Row? in
            guard let finding = report.findings[check] else { return nil }
            let (name, state): (String, String) = Self.words(for: check, finding, visit)
            return Row(name: name, state: state, isFault: !finding.isOK)
        }
        hasFaults = rows.contains(where: \.isFault)
        checks = rows.filter(\.isFault) + rows.filter { !$0.isFault }
    }

    private static func words(for check: MachineReport.Check, _ finding: MachineReport.Finding, _ visit: Visit) -> (String, String) {
        let unknown: String = visit.tr("could not be checked")
        let moment: Date? = finding.value.map { Date(timeIntervalSince1970: $0) }
        switch check {
        case .proxy:
            return (visit.tr("Web server"), finding.isOK ? visit.tr("serves the pages") : visit.tr("did not serve the pages"))
        case .disk:
            let free: String? = finding.value.map { visit.tr("%@ of the space is free", "\(Int($0 * 100))\u{a0}%") }
            return (visit.tr("Disk"), free ?? unknown)
        case .certificate:
            let name: String = visit.tr("The site's certificate")
            guard let moment else { return (name, unknown) }
            let day: String = visit.format.date(visit.zone.day(of: moment), thisYear: visit.zone.day(of: visit.now).year)
            return (name, moment > visit.now ? visit.tr("expires on %@", day) : visit.tr("expired on %@", day))
        case .remote:
            let name: String = visit.tr("Backups outside the server")
            guard let moment else { return (name, unknown) }
            guard finding.value != 0 else { return (name, visit.tr("there is no complete copy")) }
            return (name, visit.tr("the latest complete copy: %@", visit.format.moment(moment, now: visit.now)))
        case .archive:
            let state: String = finding.isOK ? visit.tr("is being written") : visit.tr("the latest changes may be missing from it")
            return (visit.tr("Archive of database changes"), state)
        }
    }
}
