import Directory
import Foundation
import HTTPTypes
import Postgres
import Web

/// The notice, for a school in a municipality, that the municipality keeps its pupils' certificates.
struct KeptElsewhere: Sendable {
    private let municipality: String?

    /// Returns nil for a school that is its own register.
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
    /// Throws a conflict `Problem` for a school in a municipality, which keeps no register of its own.
    func requireRegister(_ school: UUID) throws {
        guard try Directory.school(school, in: self)?.municipalityID != nil else { return }
        throw Problem(.conflict, "The municipality keeps the certificates of this school's pupils")
    }
}
