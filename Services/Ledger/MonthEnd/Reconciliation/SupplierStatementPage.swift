import Foundation
import Kernel
import Web

/// The reconciliation statement with the supplier.
struct SupplierStatementPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let date: String
        let title: String
        let address: String?
        /// What the row adds to the debt; negative for a payment.
        let amount: Money
        let amountText: String
    }

    static let template = "supplier/statement"
    let title: String
    let section: String
    let back: String
    let backTitle: String
    let address: String
    let period: String
    let contract: UUID
    let contracts: LinkRow?
    let fields: [Field]
    let unfinished: String?
    let opening: Money
    let openingText: String
    let servedText: String
    let paidText: String
    let closing: Money
    let closingText: String
    let verdict: String
    /// A sentence for each debt of the parents' balances.
    let balanceDebts: [String]
    let held: Money?
    let heldText: String?
    let rows: [Row]
    let pdf: String
    let xlsx: String
}

extension SupplierStatementPage {
    init(_ statement: SupplierStatement, _ visit: Visit) {
        let school = statement.contract.school
        let first = statement.first
        let last = statement.last
        let form = FormRenderer(for: visit, typed: nil)
        let query = SupplierStatement.query
        let oldest = min(statement.earliest, first)
        let months: [(value: Month, title: String)] = sequence(first: Month(of: visit.today)) { $0 > oldest ? $0.previous : nil }.prefix(
            120
        )
        .map { ($0, visit.monthWithYear($0)) }
        let link: UUID? = statement.caterer == nil ? statement.contract.link : statement.contract.chosen.id
        let asked: KeyValuePairs<String, (any AddressValue)?> = ["first": first.iso, "last": last.iso, "contract-id": link]
        contract = statement.contract.chosen.id
        title = visit.tr("Reconciliation statement")
        if let caterer: UUID = statement.caterer {
            section = "caterer-acts"
            contracts = nil
            back = Routes.address("/ledger/caterers/{caterer}/contract", caterer, query: ["contract-id": link])
            backTitle = statement.contract.schoolName
            address = Routes.address("/ledger/caterers/{caterer}/statement", caterer)
            pdf = Routes.address("/ledger/caterers/{caterer}/statement.pdf", caterer, query: asked)
            xlsx = Routes.address("/ledger/caterers/{caterer}/statement.xlsx", caterer, query: asked)
        } else {
            let payments: String = Routes.address("/ledger/schools/{school}/supplier", school, query: ["contract-id": link])
            section = "month"
            contracts = visit.choice(among: statement.contract.terms.contracts, current: statement.contract.chosen) {
                Routes.address("/ledger/schools/{school}/supplier/statement", school, query: ["contract-id": $0])
            }
            back = statement.contract.isAccountant ? payments : ActPage.address(school, last)
            backTitle = statement.contract.isAccountant ? visit.tr("Payments to the supplier") : visit.tr("The supplier's act")
            address = Routes.address("/ledger/schools/{school}/supplier/statement", school)
            pdf = Routes.address("/ledger/schools/{school}/supplier/statement.pdf", school, query: asked)
            xlsx = Routes.address("/ledger/schools/{school}/supplier/statement.xlsx", school, query: asked)
        }
        period = [statement.contract.parties[.supplier]?.details.name, statement.period].compactMap(\.self).joined(separator: " · ")
        fields = [form.field(query.first, first, among: months), form.field(query.last, last, among: months)]
        unfinished = statement.unfinished
        (opening, openingText) = (statement.opening, visit.money(statement.opening))
        (servedText, paidText) = (visit.money(statement.served), visit.money(statement.paid))
        (closing, closingText) = (statement.closing, visit.money(statement.closing))
        verdict = statement.verdict(visit)
        balanceDebts = statement.balanceDebts?.sentences(on: statement.end, visit) ?? []
        held = statement.held
        heldText = statement.heldWords(visit)
        rows = statement.lines.map { line in
            let amount = (line.served ?? .zero) - (line.paid ?? .zero)
            return Row(date: line.day.dotted, title: line.title, address: line.address, amount: amount, amountText: visit.signed(amount))
        }
    }
}
