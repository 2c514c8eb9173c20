import Events
import Foundation
import Kernel
import Spreadsheet
import Web

/// The part of the accountant's meal sheet that leads from each account's opening balance to its closing one.
extension MealSheets {
    /// Whether Ledger has told opening balances; a month that was closed without them keeps its two columns.
    var hasOpeningBalances: Bool { accounts.values.contains { $0.opening != nil } }

    var omitsZeros: Bool { naming.roster.titles.omitsZeros == true }

    /// Returns a row for each account of a sheet, and their total; nil where no balances are shown.
    ///
    /// The meals are the parents' part in all the child's rows and corrections. «Other» is the rest of what the
    /// account paid in the calendar month.
    func tableOfAccounts(_ sheet: MealSheet) -> DataTable? {
        let visit: Visit = naming.visit
        let days: [UUID: [FedDay]] = Dictionary(grouping: sheet.fed + sheet.corrections, by: \.person)
        let lines: [(child: UUID, sums: [Money])] = days.sortedByName { naming.order(of: $0.key) }
            .compactMap { child, days in
                guard let account = accounts[child], let opening = account.opening else { return nil }
                let transferred: Money = account.transferred ?? .zero
                let meals: Money = days.map(\.sums.parents).total
                let spent: Money = opening + account.paidIn + transferred - account.balance
                let sums: [Money] = [opening, account.paidIn, transferred, meals, spent - meals, account.balance]
                return omitsZeros && sums.allSatisfy { $0 == .zero } ? nil : (child, sums)
            }
        guard !lines.isEmpty else { return nil }
        let titles: [String] = [
            visit.tr("At the start, ₽"), visit.tr("Paid in, ₽"), visit.tr("Transfers, ₽"), visit.tr("For meals, ₽"),
            visit.tr("Other spending, ₽"), visit.tr("Left at the end, ₽"),
        ]
        let rows: [TableRow] = lines.map { TableRow([.text(naming.pupil($0.child))] + $0.sums.map { .money($0) }) }
        let totals: [TableCell] = titles.indices.map { place in .money(lines.map { $0.sums[place] }.total) }
        return DataTable(
            name: visit.tr("%@, accounts", naming.schoolClass(sheet.classID)),
            columns: [TableColumn(naming.pupils)] + titles.map { TableColumn($0, .figure) },
            rows: rows + [TableRow([.text(visit.tr("Altogether"))] + totals, .total)])
    }

    /// Returns the sentences that explain a sheet's table of accounts.
    func legendOfAccounts(_ sheet: MealSheet) -> String {
        let visit: Visit = naming.visit
        let isAnyGone: Bool = (sheet.fed + sheet.corrections).contains { accounts[$0.person] == nil }
        let sentences: [String?] = [
            visit.tr("At the start + paid in + transfers − for meals − other spending = left at the end."),
            visit.tr(
                "Transfers are those within the family, and payouts. For meals is the parents' part of this sheet."),
            visit.tr(
                "Other spending is the buffet, paid services, and meals of other sheets or booked in another month."),
            omitsZeros ? visit.tr("Accounts with no money and no movements are not listed.") : nil,
            isAnyGone ? visit.tr("An account that has gone to another school is not listed.") : nil,
        ]
        return sentences.compactMap(\.self).joined(separator: " ")
    }
}
