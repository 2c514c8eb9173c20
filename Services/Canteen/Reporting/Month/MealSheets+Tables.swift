import Events
import Foundation
import Kernel
import Spreadsheet
import Web

/// The tables that the pages, the PDF and the XLSX of the meal sheets show.
extension MealSheets {
    /// A row for each class, and their total.
    var tableOfClasses: DataTable {
        let visit = naming.visit
        let figures = figures
        let rows = sheets.map { sheet in
            let address = Routes.address(
                "/canteen/schools/{school}/meal-sheet", booked.school,
                query: ["month": booked.month.iso, "class": sheet.classID])
            let name = TableCell.text(naming.schoolClass(sheet.classID)).onPage(address: address)
            return TableRow([name, .number(sheet.eaters)] + cells(sheet.total, figures))
        }
        // A child who changed his class counts once.
        let eaters = Set(sheets.flatMap(\.fed).map(\.person)).count
        let total = [.text(visit.tr("Altogether")), .number(eaters)] + cells(sheets.map(\.total).total, figures)
        return DataTable(
            columns: [.init(visit.tr("Class")), .init(visit.tr("Children fed"), .figure)] + columns(figures),
            rows: rows + [TableRow(total, .total)])
    }

    /// Returns each category's heading with its pupils, and their total.
    ///
    /// A row has number, name, a sign for each day, the days fed, the sums and, where shown, the pupil's account.
    func tableOfPupils(_ sheet: MealSheet, _ groups: [Group], withAccounts: Bool) -> DataTable {
        let accounts: [UUID: MealMonthAccount] = withAccounts ? self.accounts : [:]
        let visit = naming.visit
        let dates = sheet.dates
        let figures = figures
        var rows: [TableRow] = []
        var seen: Set<UUID> = []
        var number = 0
        for group in groups {
            rows.append(TableRow([.text(group.title)], .heading))
            for row in group.rows {
                number += 1
                let name = TableCell.text(naming.pupil(row.person)).onPage(address: lines(of: sheet, child: row.person))
                var line: [TableCell] = [.number(number), name]
                line += dates.map { row.days[$0] == nil ? .empty : .text(mark(of: row, on: $0)) }
                line += [.number(row.days.count)] + cells(row.sums, figures)
                if seen.insert(row.person).inserted, let account = accounts[row.person] {
                    line += [.money(account.paidIn), .money(account.balance)]
                }
                rows.append(TableRow(line))
            }
        }
        var foot: [TableCell] = [.empty, .text(visit.tr("Altogether"))]
        foot += sheet.byDay.map { .number($0.children) }
        foot += [.number(sheet.fed.count)] + cells(sheet.own, figures)
        var titles: [TableColumn] = [.init("№", .figure), .init(naming.pupils)]
        titles += dates.map { .init("\($0.day)", .mark) }
        titles += [.init(visit.tr("Days fed"), .figure)] + columns(figures)
        if !accounts.isEmpty {
            let shown = seen.compactMap { accounts[$0] }
            foot += [.money(shown.map(\.paidIn).total), .money(shown.map(\.balance).total)]
            titles += [.init(visit.tr("Paid in, ₽"), .figure), .init(visit.tr("Left at the end, ₽"), .figure)]
        }
        return DataTable(columns: titles, rows: rows + [TableRow(foot, .total)], repeatedColumns: 2)
    }

    /// Returns the corrections of closed months and the sheet's total with them; nil where there are none.
    func tableOfCorrections(_ sheet: MealSheet) -> DataTable? {
        guard !sheet.corrections.isEmpty else { return nil }
        let visit = naming.visit
        let figures = figures
        let rows = corrections(of: sheet).map { fed in
            let address = lines(of: sheet, child: fed.person, day: fed.day)
            let name = TableCell.text(naming.pupil(fed.person)).onPage(address: address)
            let day = TableCell.day(fed.day).onPage(text: visit.format.date(fed.day, thisYear: visit.today.year))
            return TableRow([name, day, .text(categories(of: fed))] + cells(fed.sums, figures))
        }
        let total = [.text(visit.tr("Total with corrections")), .empty, .empty] + cells(sheet.total, figures)
        let first: [TableColumn] = [.init(naming.pupils), .init(visit.tr("Day"), .figure), .init(visit.tr("Category"))]
        return DataTable(
            name: visit.tr("%@, corrections", naming.schoolClass(sheet.classID)), columns: first + columns(figures),
            rows: rows + [TableRow(total, .total)])
    }

    /// Returns a row for each day on which somebody ate.
    func tableOfDays(_ sheet: MealSheet) -> DataTable {
        let visit = naming.visit
        let figures = figures
        let rows = sheet.byDay.map { day, children, sums in
            let name = TableCell.day(day).onPage(address: lines(of: sheet, day: day), text: visit.format.date(day))
            return TableRow([name, .number(children), .money(sums.price(among: children))] + cells(sums, figures))
        }
        let first: [TableColumn] = [
            .init(visit.tr("Day")), .init(visit.tr("Children fed"), .figure),
            .init(visit.tr("Price of a day, ₽"), .figure),
        ]
        return DataTable(
            name: visit.tr("%@, by day", naming.schoolClass(sheet.classID)), columns: first + columns(figures),
            rows: rows)
    }

    private func cells(_ sums: MealSums, _ figures: [Figure]) -> [TableCell] {
        [.number(sums.childDays)] + figures.map { .money($0.of(sums)) }
    }

    private func columns(_ figures: [Figure]) -> [TableColumn] {
        [.init(naming.visit.tr("Free child-days"), .figure)] + figures.map { .init($0.title, .figure) }
    }
}
