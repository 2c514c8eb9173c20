import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// A month's act with its two sides: what the page, the PDF and the XLSX are made of.
struct ActPaper: Sendable {
    let act: SupplierAct
    let contract: SupplyContract
    /// The contracts that have an act in this month.
    let contracts: [MealContract]
    /// They name another caterer, so only the school's own copy has them.
    var disagreements: [ActDisagreement] = []

    /// Reads the school's own copy of the act.
    static func of(_ visit: Visit, _ database: Database) async throws -> ActPaper {
        try await database.read { tx in
            let month: Month = visit.mealMonth
            let contract: SupplyContract = try SupplyContract(for: visit, month: month, in: tx)
            var paper: ActPaper = try of(contract, month: month, in: tx)
            paper.disagreements = try ActDisagreement.all(under: contract.terms, in: tx)
                .filter { $0.month == month && $0.contract == contract.chosen.id }
            return paper
        }
    }

    static func of(_ contract: SupplyContract, month: Month, in tx: borrowing Transaction) throws -> ActPaper {
        let lines: [UUID: [MealLine]] = Dictionary(grouping: try tx.mealLines(of: contract.school, in: month)) {
            contract.owner(of: $0.day, in: month)
        }
        return ActPaper(
            act: SupplierAct(lines[contract.chosen.id] ?? [], month: month, holders: contract.holders), contract: contract,
            contracts: contract.terms.contracts.filter { $0.overlaps(month) || lines[$0.id] != nil || $0 == contract.chosen })
    }

    func unfinished(_ visit: Visit) -> String? { contract.isClosed ? nil : visit.tr("The month is not closed: the act may still change.") }

    /// The sources of the budget that get a column; none in an act that was signed with one column for all.
    var sources: [Shares.Payer] { contract.isBySource ? act.sources : [] }

    /// The payers whose columns follow the sum.
    var columns: [Shares.Payer] { contract.isBySource ? sources + act.payers.filter { $0 != .budget } : act.payers }

    /// Returns the address of the lines behind a sum; nil for a payer who paid nothing.
    func lines(behind shares: Shares, of key: SupplierAct.Key?, by payer: Shares.Payer?) -> String? {
        guard payer == nil || shares[payer] != .zero else { return nil }
        let school: UUID = contract.school
        return ActLines(school: school, month: act.month, row: key?.id(at: school), payer: payer, contract: contract.link).address
    }

    /// False for a row that only moves money between payers. An act signed with one column for all keeps its figures.
    func hasPortions(_ row: SupplierAct.Row) -> Bool {
        row.count != 0 || row.shares.amount != .zero || !contract.isBySource
    }

    /// Returns the quantity of a correction whose portions have passed to another payer. It is in words, as they add none to the act.
    func recountedQuantity(of row: SupplierAct.Row, _ visit: Visit) -> String? {
        guard row.recounted > 0, row.key.corrected != nil, !contract.isOneAct else { return nil }
        let recounted: String = visit.tr("%@ recounted", row.recounted)
        return row.count == 0 ? recounted : "\(row.count); \(recounted)"
    }

    /// Returns the month, or those of its days that the contract has if another has the rest.
    private func period(_ visit: Visit) -> String {
        let month: Month = act.month
        let first: Day = max(month.first, contract.chosen.startsOn ?? month.first)
        let end: Day = min(month.next.first, contract.chosen.replacedOn ?? month.next.first)
        guard !contract.isOneAct, first < end, first > month.first || end < month.next.first else { return visit.monthWithYear(month) }
        return "\(first.dotted) – \((end - 1).dotted)"
    }

    /// Returns a row for each ration, then the total.
    private func table(_ visit: Visit) -> DataTable {
        let payers: [Shares.Payer] = self.columns
        func sums(_ shares: Shares) -> [TableCell] { [.money(shares.amount)] + payers.map { .money(shares[$0]) } }
        let rows = act.rows.enumerated().map { place, row -> TableRow in
            let price: TableCell = row.key.subject.price.map { .money($0) } ?? .empty
            let served: TableCell = hasPortions(row) ? .number(row.count) : .empty
            let quantity: TableCell = recountedQuantity(of: row, visit).map { .text($0) } ?? served
            let ration: [TableCell] = [.number(place + 1), .text(visit.words(row.key)), quantity, price]
            return TableRow(ration + sums(row.shares))
        }
        let total: [TableCell] = [.empty, .text(visit.tr("Altogether")), .empty, .empty] + sums(act.shares)
        var columns: [TableColumn] = [
            .init("№", .figure), .init(visit.tr("Meal and ration")), .init(visit.tr("Quantity"), .figure),
            .init(visit.tr("Price, ₽"), .figure), .init(visit.tr("Sum, ₽"), .figure),
        ]
        columns += payers.map { TableColumn(visit.words($0), .figure, group: visit.tr("Of which, ₽")) }
        return DataTable(
            name: visit.tr("Act"), columns: columns, rows: rows + [TableRow(total, .total)], repeatedColumns: 2)
    }

    /// Returns what each source is to pay, with its КБК where the payer has one.
    private func dues(_ visit: Visit) -> [Paper.Block] {
        guard !sources.isEmpty || act.shares.withAgent != .zero else { return [] }
        let isOnlySubsidies: Bool =
            act.shares.part(of: .accounts) == act.shares.subsidies && contract.holders.contains { $0.kind != .school }
        let holders: String = act.payers.filter { isOnlySubsidies ? $0 == .subsidies : $0 != .budget && $0 != .cash }
            .map { visit.words($0).lowercased() }
            .joined(separator: ", ")
        // An act without staff reads as it was signed.
        let accounts: String =
            act.payers.contains(.staff) ? visit.words(Fund.accounts) : visit.tr("Children's accounts")
        return Fund.allCases.filter { act.shares.part(of: $0) != .zero }.map { fund in
            let code: String? = contract.parties[.payer]?.expenseCodes[fund.rawValue]
            let source: String = fund == .accounts ? "\(accounts): \(holders)" : visit.words(fund)
            let name: String = source + (code.map { " (\(visit.tr("KBK")) \($0))" } ?? "")
            return .fact("\(name), ₽", .money(act.shares.part(of: fund)))
        }
    }

    func paper(_ visit: Visit) -> Paper {
        let supplier = contract.parties[.supplier]
        var blocks: [Paper.Block] = unfinished(visit).map { [.notice($0)] } ?? []
        blocks += disagreements.map { .notice($0.words(visit)) }
        blocks += contract.facts(visit)
        // Every sheet is signed, so the first says for how much.
        blocks.append(.fact(visit.tr("Total of the act, ₽"), .money(act.total)))
        blocks += [.table(table(visit))] + dues(visit)
        blocks.append(.fact(visit.tr("The sum in words"), .text(act.total.inRussianWords)))
        if let percent = supplier?.vatPercent, let vat = supplier?.vat(in: act.total) {
            blocks.append(.fact(visit.tr("Including VAT of %@ per cent, ₽", percent), .money(vat)))
        } else if supplier != nil {
            blocks.append(.text(visit.tr("Without VAT.")))
        }
        if act.shares.cash != .zero {
            blocks.append(.fact(visit.tr("Cash that the supplier took at the till") + ", ₽", .money(act.shares.cash)))
        }
        if act.shares.withSupplier != .zero {
            blocks.append(.fact(visit.tr("Set off against money paid in to the supplier") + ", ₽", .money(act.shares.withSupplier)))
        }
        if act.shares.cash != .zero || act.shares.withSupplier != .zero {
            blocks.append(.fact(visit.tr("Due to the supplier") + ", ₽", .money(act.due)))
        }
        blocks.append(.text(visit.tr("The supplier has served these meals, and the customer has accepted them.")))
        let part = Paper.Part(
            visit.tr("No. %@ of %@", act.month.iso, (act.month.next.first - 1).dotted),
            orientation: columns.count > 3 ? .landscape : .portrait, blocks: blocks,
            signatures: contract.signatures(visit, customer: contract.signers.head))
        return Paper(
            title: visit.tr("Act of meals served"), school: contract.schoolName, period: period(visit),
            asOf: contract.closedOn ?? visit.today, parts: [part])
    }
}
