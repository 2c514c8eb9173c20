import Directory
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
        /// Who has decided and when; nil while the act waits.
        let decision: String?
        let canBeUndone: Bool
    }

    private struct Reading: Sendable {
        let terms: SupplyTerms
        let acts: [ActDisagreement]
        let offers: [ContractOffer]
        let decisions: [ActDecision]
        let zone: SchoolZone

        init(of school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
            terms = try SupplyTerms(of: school, in: tx)
            acts = try ActDisagreement.all(under: terms, in: tx)
            offers = try ContractOffer.all(under: terms, acts, visit, in: tx)
            decisions = try ActDecision.all(of: school, in: tx)
            zone = try Directory.zone(of: school, in: tx)
        }

        func row(_ one: ActDisagreement, _ visit: Visit) -> Row {
            let made: ActDecision? = decisions.first { $0.decides(one) }
            let words: String? = made.map { decision in
                let moment: String = "\(zone.day(of: decision.at).dotted) \(visit.time(decision.at, in: zone))"
                return decision.by == visit.viewer.personID
                    ? visit.tr("Your decision of %@.", moment) : visit.tr("Another accountant's decision of %@.", moment)
            }
            return Row(
                words: one.words(visit), supplier: visit.title(of: terms.contract(on: one.first)),
                act: ActPage.address(terms.school, one.month, contract: one.contract), month: one.month.iso, contract: one.contract,
                caterer: one.caterer, isClosed: one.isClosed, decision: words, canBeUndone: made?.canBeUndone ?? false)
        }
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
    /// The decided acts, the latest first.
    let decided: [Row]
    let action: String
    /// Shown while there is neither an offer nor a row.
    let nothing: StateBlock?

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let read: Reading = try await database.read { try Reading(of: school, visit, in: $0) }
        title = visit.tr("Admissions and contracts")
        schoolName = read.terms.schoolName
        back = Routes.address("/ledger/schools/{school}/month", school)
        payments = Routes.address("/ledger/schools/{school}/supplier", school)
        offers = read.offers
        rows = read.acts.filter { !$0.isDecided }.map { read.row($0, visit) }
        decided = read.acts.filter(\.isDecided).reversed().map { read.row($0, visit) }
        action = ActDisagreement.address(at: school)
        nothing =
            rows.isEmpty && offers.isEmpty
            ? .empty(visit.tr("No act waits for a decision"), visit.tr("Admissions keep no act from being closed or paid.")) : nil
    }
}
