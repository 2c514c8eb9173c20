import Foundation
import Kernel
import Postgres
import Web

/// The accountant's page of the acts that disagree with the admissions: she enters a contract, or leaves the meals in the act (CT-6).
struct DisagreementsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let words: String
        /// The supplier and number of the contract whose act it is.
        let supplier: String
        let act: String
        let month: String
        let contract: UUID
        let caterer: UUID
        let isClosed: Bool
    }

    static let template: String = "supplier/disagreements"
    let title: String
    let section: String = "month"
    let schoolName: String
    let back: String
    let payments: String
    let offers: [ContractOffer]
    /// The undecided acts, the earliest first.
    let rows: [Row]
    let action: String
    /// Shown while there is neither an offer nor a row.
    let nothing: StateBlock?

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let (terms, all, offers): (SupplyTerms, [ActDisagreement], [ContractOffer]) = try await database.read { tx in
            let terms: SupplyTerms = try SupplyTerms(of: school, in: tx)
            let all: [ActDisagreement] = try ActDisagreement.all(under: terms, in: tx)
            return (terms, all, try ContractOffer.all(under: terms, all, visit, in: tx))
        }
        title = visit.tr("Admissions and contracts")
        schoolName = terms.schoolName
        back = Routes.address("/ledger/schools/{school}/month", school)
        payments = Routes.address("/ledger/schools/{school}/supplier", school)
        self.offers = offers
        rows = all.filter { !$0.isDecided }.map { one in
            Row(
                words: one.words(visit), supplier: visit.title(of: terms.contract(on: one.first)),
                act: ActPage.address(school, one.month, contract: one.contract), month: one.month.iso, contract: one.contract,
                caterer: one.caterer, isClosed: one.isClosed)
        }
        action = ActDisagreement.address(at: school)
        nothing =
            rows.isEmpty && offers.isEmpty
            ? .empty(visit.tr("No act waits for a decision"), visit.tr("Admissions keep no act from being closed or paid.")) : nil
    }
}
