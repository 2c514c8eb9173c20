import Foundation
import Kernel
import Postgres
import Web

/// The fragment that names today's holder in the parents' contract, which Identity prints.
struct HolderNamePage: Page {
    static let template: String = "holder/name"
    let title: String
    let section: String = "settlement"
    /// Nil until the accountant has said who it is.
    let holder: String?

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let terms: SupplyTerms = try await database.read { try SupplyTerms(of: school, in: $0) }
        let present: MoneyHolder = terms.holder(on: visit.today)
        // The payer of a school's orders may be another organisation, so his INN is not printed as the school's.
        let inn: String? = present.kind == .school ? nil : present.inn.map { "\(visit.tr("INN")) \($0)" }
        let name: String = [present.name, inn].compactMap(\.self).joined(separator: ", ")
        title = visit.tr("Parents' money")
        holder = terms.holders.isEmpty ? nil : present.kind == .agent ? "\(name) (\(visit.tr("Payment agent").lowercased()))" : name
    }
}
