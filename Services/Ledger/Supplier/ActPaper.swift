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

    static func of(_ visit: Visit, _ database: Database) async throws -> ActPaper {
        let month = visit.mealMonth
        return try await database.read { tx in
            let contract = try SupplyContract(for: visit, month: month, in: tx)
            return try ActPaper(act: tx.supplierAct(of: contract.school, month: month), contract: contract)
        }
    }

    func unfinished(_ visit: Visit) -> String? { contract.isClosed ? nil : visit.tr("The month is not closed: the act may still change.") }

    /// The places of the table's columns; after the sum stands a column for each payer.
    enum Place {
        static let title = 1
        static let count = 2
        static let price = 3
        static let sum = 4
    }

    /// Returns a row for each ration, then the total. Each sum leads to its lines, unless a payer paid nothing.
    func table(_ visit: Visit) -> DataTable {
        let payers = act.payers
        func sum(_ shares: Shares, of key: SupplierAct.Key?, by payer: Shares.Payer?) -> TableCell {
            let row = key?.id(at: contract.school)
            let lines = ActLines(school: contract.school, month: act.month, row: row, payer: payer)
            let isUnpaid = payer != nil && shares[payer] == .zero
            return TableCell.money(shares[payer]).onPage(address: isUnpaid ? nil : lines.address)
        }
        func sums(_ shares: Shares, of key: SupplierAct.Key?) -> [TableCell] {
            [sum(shares, of: key, by: nil)] + payers.map { sum(shares, of: key, by: $0) }
        }
        let rows = act.rows.enumerated().map { place, row -> TableRow in
            let price: TableCell = row.key.subject.price.map { .money($0) } ?? .empty
            let ration: [TableCell] = [.number(place + 1), .text(visit.words(row.key)), .number(row.count), price]
            return TableRow(ration + sums(row.shares, of: row.key))
        }
        let total: [TableCell] = [.empty, .text(visit.tr("Altogether")), .empty, .empty] + sums(act.shares, of: nil)
        var columns: [TableColumn] = [
            .init("№", .figure), .init(visit.tr("Meal and ration")), .init(visit.tr("Quantity"), .figure),
            .init(visit.tr("Price, ₽"), .figure), .init(visit.tr("Sum, ₽"), .figure),
        ]
        columns += payers.map { TableColumn(visit.words($0), .figure, group: visit.tr("Of which, ₽")) }
        return DataTable(
            name: visit.tr("Act"), columns: columns, rows: rows + [TableRow(total, .total)], repeatedColumns: 2)
    }

    func paper(_ visit: Visit) -> Paper {
        let supplier = contract.parties[.supplier]
        var blocks: [Paper.Block] = unfinished(visit).map { [.notice($0)] } ?? []
        blocks += contract.facts(visit)
        // Every sheet is signed, so the first says for how much.
        blocks.append(.fact(visit.tr("Total of the act, ₽"), .money(act.total)))
        blocks += [.table(table(visit)), .fact(visit.tr("The sum in words"), .text(act.total.inRussianWords))]
        if let percent = supplier?.vatPercent, let vat = supplier?.vat(in: act.total) {
            blocks.append(.fact(visit.tr("Including VAT of %@ per cent, ₽", percent), .money(vat)))
        } else if supplier != nil {
            blocks.append(.text(visit.tr("Without VAT.")))
        }
        blocks.append(.text(visit.tr("The supplier has served these meals, and the customer has accepted them.")))
        let part = Paper.Part(
            visit.tr("No. %@ of %@", act.month.iso, (act.month.next.first - 1).dotted), blocks: blocks,
            signatures: contract.signatures(visit, customer: contract.signers.head))
        return Paper(
            title: visit.tr("Act of meals served"), school: contract.schoolName, period: visit.monthWithYear(act.month),
            asOf: visit.today, parts: [part])
    }
}
