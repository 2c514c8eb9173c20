import Events
import Web

/// Who is told of lost writes on his first page, and what he has to check.
public enum LossReader: Sendable {
    case director, office, nurse, gateGuard, accountant

    private static let services: [String] = ["identity", "access", "canteen", "ledger", "journal", "notifier"]

    var roles: [Role] {
        switch self {
        case .director: [.director, .deputyHead]
        case .office: [.curator, .secretary]
        case .nurse: [.nurse]
        case .gateGuard: [.gateGuard]
        case .accountant: [.accountant]
        }
    }

    var firstPage: String {
        switch self {
        case .director: "/journal/school"
        case .office: "/identity/people"
        case .nurse: "/canteen/diets"
        case .gateGuard: "/access/inside"
        case .accountant: "/ledger/desk"
        }
    }

    /// The route that renders the first page.
    var route: String {
        switch self {
        case .director: "/journal/schools/{school}/today"
        case .gateGuard: "/access/schools/{school}/inside"
        case .office, .nurse, .accountant: firstPage
        }
    }

    /// Returns the reader's own checks, or the school's if his work does not depend on these services.
    func checks(afterLossIn lost: Set<String>, _ visit: Visit) -> [String] {
        let services: [String] = Self.services.filter(lost.contains)
        let own: [String] = services.compactMap { ownCheck(afterLossIn: $0, visit) }
        return own.isEmpty ? services.map { Self.schoolsCheck(afterLossIn: $0, visit) } : own
    }

    /// Returns links to those of the services' lists of unapplied protective acts that concern the reader.
    func links(to services: Set<String>, _ visit: Visit) -> [LinkRow.Link] {
        let lists: [(service: String, title: String, readers: [LossReader])] = [
            ("identity", visit.tr("Rights and consents"), [.office]),
            ("access", visit.tr("Devices at the entrance"), [.office]),
            ("canteen", visit.tr("Allergies and buffet bans"), [.office, .nurse]),
            ("ledger", visit.tr("Limits of spending"), [.office]),
            ("notifier", visit.tr("Applications for alerts"), [.office]),
        ]
        return lists.filter { services.contains($0.service) && $0.readers.contains(self) }
            .map { LinkRow.Link($0.title, "/\($0.service)/protections") }
    }

    private func ownCheck(afterLossIn service: String, _ visit: Visit) -> String? {
        switch (self, service) {
        case (.office, "identity"):
            visit.tr("Check enrolments, transfers, dismissals, parents' rights and bans. A password changed then may need replacing.")
        case (.office, "access"): visit.tr("Check cards, collectors and permissions to leave.")
        case (.nurse, "identity"): visit.tr("Check the allergies of pupils enrolled in that time, once they are entered again.")
        case (.nurse, "canteen"):
            visit.tr("Check the allergies and diets entered in that time. Have the kitchen check its menus and their allergens.")
        case (.gateGuard, "identity"): visit.tr("Ask the office whether anybody was forbidden to collect a child in that time.")
        case (.gateGuard, "access"):
            visit.tr("The list of who is inside may be wrong. Check blocked cards, collectors, permissions to leave and expected visitors.")
        case (.accountant, "canteen"): visit.tr("Check the differences between sales and charges, and the rights to free meals.")
        case (.accountant, "ledger"):
            visit.tr("Load the bank's files of those days again, and check cash, refunds and opening balances against your papers.")
        default: nil
        }
    }

    private static func schoolsCheck(afterLossIn service: String, _ visit: Visit) -> String {
        switch service {
        case "identity": visit.tr("The office checks enrolments, transfers, dismissals, parents' rights, consents and bans on collecting.")
        case "access": visit.tr("The guard and the office check passages, blocked cards, collectors and permissions to leave.")
        case "canteen": visit.tr("The nurse checks allergies and diets, and the canteen checks menus and orders.")
        case "ledger": visit.tr("The accountant checks payments, refunds and opening balances.")
        case "journal": visit.tr("Teachers check attendance, absence notes, lessons and consents to trips.")
        default: visit.tr("Whoever sent a message or an announcement in that time checks that it is still there.")
        }
    }
}
