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
        let price: String?
        let sum: Figure
        let shares: [Figure]
    }

    static let template = "supplier/act"
    let title: String
    let section = "month"
    let back: String
    /// The names of the supplier and the school.
    let sides: String
    let months: Pager
    let unfinished: String?
    /// The URL of Canteen's fragment that says whether its sales agree with the books.
    let agreement: String
    let rows: [Row]
    let total: Figure
    let shares: [Figure]
    let pdf: String
    let xlsx: String
    let statement: String
    /// This URL and the next two are only for the accountant; `details` only until the supplier's are entered.
    let payments: String?
    let settlement: String?
    let details: String?
    let nothing: StateBlock

    static func address(_ school: UUID, _ month: Month) -> String {
        Routes.address("/ledger/schools/{school}/act", school, query: ["month": month.iso])
    }
}

extension ActPage {
    init(_ read: ActPaper, _ visit: Visit) {
        let (act, contract) = (read.act, read.contract)
        let (school, month, payers) = (contract.school, act.month, act.payers)
        func figure(_ shares: Shares, of key: SupplierAct.Key? = nil, by payer: Shares.Payer? = nil) -> Figure {
            let lines = ActLines(school: school, month: month, row: key?.id(at: school), payer: payer)
            return Figure(
                title: payer.map { visit.words($0) } ?? visit.tr("Altogether"), amount: shares[payer], text: visit.plain(shares[payer]),
                address: payer != nil && shares[payer] == .zero ? nil : lines.address)
        }
        title = visit.tr("The supplier's act")
        back = Routes.address("/ledger/schools/{school}/month", school, query: ["month": month.iso])
        sides = [contract.parties[.supplier]?.name, contract.schoolName].compactMap(\.self).joined(separator: " · ")
        months = visit.mealMonths(around: month) { Self.address(school, $0) }
        agreement = Routes.address("/canteen/schools/{school}/month/agreement", school, query: ["month": month.iso])
        unfinished = read.unfinished(visit)
        rows = act.rows.map { row in
            Row(
                title: visit.words(row.key), count: row.count, price: row.key.subject.price.map { visit.plain($0) },
                sum: figure(row.shares, of: row.key), shares: payers.map { figure(row.shares, of: row.key, by: $0) })
        }
        total = figure(act.shares)
        shares = payers.map { figure(act.shares, by: $0) }
        pdf = Routes.address("/ledger/schools/{school}/act.pdf", school, query: ["month": month.iso])
        xlsx = Routes.address("/ledger/schools/{school}/act.xlsx", school, query: ["month": month.iso])
        statement = Routes.address("/ledger/schools/{school}/supplier/statement", school)
        let isAccountant = contract.isAccountant
        payments = isAccountant ? Routes.address("/ledger/schools/{school}/supplier", school, query: ["month": month.iso]) : nil
        settlement = isAccountant ? Routes.address("/ledger/settlement", query: ["school": school, "month": month.iso]) : nil
        details =
            isAccountant && contract.parties[.supplier] == nil ? Routes.address("/ledger/schools/{school}/supplier/details", school) : nil
        nothing = .empty(visit.tr("No meals in this month"), visit.tr("What the canteen serves stands here, ration by ration."))
    }
}
