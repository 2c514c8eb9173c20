import Directory
import Foundation
import HTTPTypes
import Postgres
import Web

/// A school that lies in a municipality is no register: its own forms say who keeps the certificates of its pupils.
struct KeptElsewhere: Sendable {
    private let municipality: String?

    /// Nil for a register.
    init?(_ school: SchoolRecord?, in transaction: borrowing Transaction) throws {
        guard let id = school?.municipalityID else { return nil }
        municipality = try Directory.school(id, in: transaction)?.name
    }

    func text(for visit: Visit) -> String {
        municipality.map { visit.tr("«%@» keeps the certificates of this school's pupils and sets their terms.", $0) }
            ?? visit.tr("The municipality keeps the certificates of this school's pupils")
    }
}

extension Transaction {
    /// - Throws: a `Problem` for a school that lies in a municipality.
    func requireRegister(_ school: UUID) throws {
        guard try Directory.school(school, in: self)?.municipalityID != nil else { return }
        throw Problem(.conflict, "The municipality keeps the certificates of this school's pupils")
    }
}
