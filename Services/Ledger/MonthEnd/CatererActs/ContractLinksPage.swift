import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The director's page of a school's contracts, each with the caterer who reads its acts (CT-6).
struct ContractLinksPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let title: String
        let days: String
        let choice: Field
    }

    static let template: String = "caterer/links"
    let title: String
    let section: String = "month"
    let schoolName: String
    let back: String
    let saved: String?
    /// The error of a form that names no contract of the page.
    let alarm: String?
    /// The contracts, newest first; none while there is no caterer to choose.
    let contracts: [Row]
    let action: String
    let nothing: StateBlock

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let inputs: ContractLinkForm = ContractLinkForm.inputs
        let (terms, caterers): (SupplyTerms, [SchoolRecord]) = try await database.read { tx in
            let terms: SupplyTerms = try SupplyTerms(of: school, in: tx)
            return (terms, try Directory.schools(terms.admissions.map(\.catererID), in: tx))
        }
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let sent: UUID? = form.reader?[inputs.contract]
        let shown: [MealContract] = caterers.isEmpty ? [] : terms.contracts.reversed()
        title = visit.tr("Contracts and caterers")
        schoolName = terms.schoolName
        back = Routes.address("/ledger/schools/{school}/month", school)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        alarm = shown.contains { $0.id == sent } ? nil : form.errors[inputs.contract] ?? form.errors[inputs.caterer]
        contracts = shown.map { contract in
            let entries: [(value: UUID?, title: String)] = caterers.map { ($0.id, $0.name) }
            let choice: Field = form.ifSent(sent == contract.id).field(
                inputs.caterer, contract.caterer, among: entries, blank: visit.tr("Not linked"), id: "caterer-\(contract.id.text)")
            return Row(
                id: contract.id, title: visit.title(of: contract), days: SupplierPage.days(of: contract, visit),
                choice: choice)
        }
        action = Routes.address("/ledger/schools/{school}/supplier/caterers", school)
        nothing = .empty(visit.tr("The school has admitted no caterer"), visit.tr("Admit him first, and then link his contracts here."))
    }
}
