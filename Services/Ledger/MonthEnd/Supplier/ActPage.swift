import Foundation
import Kernel
import Web

/// The supplier's act of a month (SM-11). Each figure leads to its lines.
struct ActPage: Page {
    struct Figure: Encodable, Sendable, Equatable {
        let title: String
        let amount: Money
        let text: String
        /// The URL of the figure's lines; nil for a payer who paid nothing.
        let address: String?
    }

    struct Row: Encodable, Sendable, Equatable {
        let title: String
        let count: Int
        let hasPortions: Bool
        /// Stands in the place of `count` where portions have passed to another payer.
        let recounted: String?
        let price: String?
        let sum: Figure
        let shares: [Figure]
        /// The sum by the columns of the act, in which the budget is divided among its sources.
        let parts: [Figure]
    }

    static let template = "supplier/act"
    let title: String
    let section = "month"
    let back: String
    /// The names of the supplier and the school.
    let sides: String
    let months: Pager
    /// The month's acts under its other contracts; nil where it has one.
    let contracts: LinkRow?
    let unfinished: String?
    let disagreements: [DisagreementNotice]
    /// The URL of Canteen's fragment that says whether its sales agree with the books.
    let agreement: String
    let rows: [Row]
    let total: Figure
    let shares: [Figure]
    let parts: [Figure]
    /// What the meals took of the money that was paid in to the supplier himself; nil for nothing.
    let setOffText: String?
    /// What is left to pay after that and the cash that he took; nil where there is neither.
    let dueText: String?
    let pdf: String
    let xlsx: String
    let statement: String
    /// This URL and the next two are only for the accountant; `details` only until the supplier's are entered.
    let payments: String?
    let settlement: String?
    let details: String?
    let nothing: StateBlock

    static func address(_ school: UUID, _ month: Month, contract: UUID? = nil) -> String {
        Routes.address("/ledger/schools/{school}/act", school, query: ["month": month.iso, "contract-id": contract])
    }
}

extension ActPage {
    init(_ read: ActPaper, _ visit: Visit) {
        let contract = read.contract
        let school = contract.school
        let month = read.act.month
        func figure(_ shares: Shares, of key: SupplierAct.Key?, by payer: Shares.Payer?) -> Figure {
            Figure(
                title: payer.map { visit.words($0) } ?? visit.tr("Altogether"), amount: shares[payer],
                text: visit.plain(shares[payer]), address: read.lines(behind: shares, of: key, by: payer))
        }
        let payers: [Shares.Payer] = read.act.payers
        let columns: [Shares.Payer] = read.columns
        title = visit.tr("The supplier's act")
        back = Routes.address("/ledger/schools/{school}/month", school, query: ["month": month.iso])
        sides = [contract.parties[.supplier]?.details.name, contract.schoolName].compactMap(\.self).joined(separator: " · ")
        months = visit.mealMonths(around: month) { Self.address(school, $0) }
        agreement = Routes.address("/canteen/schools/{school}/month/agreement", school, query: ["month": month.iso])
        unfinished = read.unfinished(visit)
        disagreements = read.disagreements.map { DisagreementNotice($0, at: school, mayDecide: contract.isAccountant, visit) }
        rows = read.act.rows.map { row in
            Row(
                title: visit.words(row.key), count: row.count, hasPortions: read.hasPortions(row),
                recounted: read.recountedQuantity(of: row, visit), price: row.key.subject.price.map { visit.plain($0) },
                sum: figure(row.shares, of: row.key, by: nil),
                shares: payers.map { figure(row.shares, of: row.key, by: $0) },
                parts: columns.map { figure(row.shares, of: row.key, by: $0) })
        }
        let totals: Shares = read.act.shares
        total = figure(totals, of: nil, by: nil)
        shares = payers.map { figure(totals, of: nil, by: $0) }
        parts = columns.map { figure(totals, of: nil, by: $0) }
        setOffText = totals.withSupplier == .zero ? nil : visit.plain(totals.withSupplier)
        dueText = totals.cash == .zero && totals.withSupplier == .zero ? nil : visit.plain(read.act.due)
        contracts = visit.choice(among: read.contracts, current: contract.chosen) { Self.address(school, month, contract: $0) }
        let query: KeyValuePairs<String, (any AddressValue)?> = ["month": month.iso, "contract-id": contract.link]
        pdf = Routes.address("/ledger/schools/{school}/act.pdf", school, query: query)
        xlsx = Routes.address("/ledger/schools/{school}/act.xlsx", school, query: query)
        statement = Routes.address("/ledger/schools/{school}/supplier/statement", school, query: ["contract-id": contract.link])
        let isAccountant = contract.isAccountant
        payments = isAccountant ? Routes.address("/ledger/schools/{school}/supplier", school, query: query) : nil
        settlement = isAccountant ? Routes.address("/ledger/settlement", query: ["school": school, "month": month.iso]) : nil
        details =
            isAccountant && contract.parties[.supplier] == nil
            ? Routes.address("/ledger/schools/{school}/supplier/details", school, query: ["contract-id": contract.link]) : nil
        nothing = .empty(visit.tr("No meals in this month"), visit.tr("What the canteen serves appears here, ration by ration."))
    }
}
