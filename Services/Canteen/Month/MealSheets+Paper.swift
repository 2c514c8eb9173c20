import Events
import Foundation
import Kernel
import Paper
import Spreadsheet
import Web

extension MealSheets {
    /// The printable meal sheets, each class on a new page; several classes are preceded by a summary.
    var paper: Paper {
        let parts = sheets.map(part(of:))
        return naming.paper(naming.visit.tr("Meal sheet"), parts.count == 1 ? parts : [summary] + parts)
    }

    private var notices: [Paper.Block] { naming.notClosed.map { [.notice($0)] } ?? [] }

    private func cells(_ sums: MealSums, _ figures: [Figure]) -> [Paper.Cell] {
        [.number(sums.childDays)] + figures.map { .money($0.of(sums)) }
    }

    private func columns(_ figures: [Figure]) -> [Paper.Column] {
        [.init(naming.visit.tr("Child-days"), .figure)] + figures.map { .init($0.title, .figure) }
    }

    private var summary: Paper.Part {
        let (visit, figures) = (naming.visit, figures)
        let rows = sheets.map { Paper.Row([.text(naming.schoolClass($0.classID)), .number($0.eaters)] + cells($0.total, figures)) }
        let total = Paper.Row([.text(visit.tr("Altogether")), .number(eaters)] + cells(sheets.map(\.total).total, figures), .total)
        let table = Paper.Table(
            columns: [.init(visit.tr("Class")), .init(visit.tr("Children fed"), .figure)] + columns(figures), rows: rows + [total])
        return Paper.Part(visit.tr("All classes"), blocks: notices + [.table(table)], signatures: naming.signaturesOfSchool)
    }

    /// How many children ate in the month; a child who changed class counts once.
    var eaters: Int { Set(sheets.flatMap(\.fed).map(\.person)).count }

    private func part(of sheet: MealSheet) -> Paper.Part {
        let (visit, groups, figures, title) = (naming.visit, groups(of: sheet), figures, naming.schoolClass(sheet.classID))
        let head = head(of: sheet, groups).map { "\($0.title): \($0.count)" }.joined(separator: ". ")
        var blocks = notices + [.text("\(head). \(legend)"), .table(table(of: sheet, groups, figures))]
        if !sheet.corrections.isEmpty {
            let rows = corrections(of: sheet).map {
                Paper.Row([.text(naming.pupil($0.person)), .day($0.day), .text(categories(of: $0))] + cells($0.sums, figures))
            }
            let total = Paper.Row([.text(visit.tr("Total with corrections")), .empty, .empty] + cells(sheet.total, figures), .total)
            let table = Paper.Table(
                name: visit.tr("%@, corrections", title),
                columns: [.init(naming.pupils), .init(visit.tr("Day"), .figure), .init(visit.tr("Category"))] + columns(figures),
                rows: rows + [total])
            blocks += [.heading(visit.tr("Corrections of closed months")), .table(table)]
        }
        let days = Paper.Table(
            name: visit.tr("%@, by day", title),
            columns: [.init(visit.tr("Day")), .init(visit.tr("Children fed"), .figure), .init(visit.tr("Price of a day, ₽"), .figure)]
                + columns(figures),
            rows: sheet.byDay.map {
                Paper.Row([.day($0.day), .number($0.children), .money($0.sums.price(among: $0.children))] + cells($0.sums, figures))
            })
        blocks += [.table(days)]
        let teacher = Paper.Signature(
            visit.tr("Class teacher"), name: sheet.classID.map { naming.roster.signer(.classTeacher, of: $0) } ?? "")
        // A row's days and sums would lead the accountant from a name to its account (D-05), so she signs her own copy.
        let others = naming.isNamed ? [naming.signatureOfDirector] : naming.signaturesOfSchool
        return Paper.Part(title, orientation: .landscape, blocks: blocks, signatures: [teacher] + others)
    }

    private func table(of sheet: MealSheet, _ groups: [Group], _ figures: [Figure]) -> Paper.Table {
        let (visit, dates) = (naming.visit, sheet.dates)
        var (rows, seen, number) = ([Paper.Row](), Set<UUID>(), 0)
        for group in groups {
            rows.append(Paper.Row([.text(group.title)], .heading))
            for row in group.rows {
                number += 1
                var line: [Paper.Cell] = [.number(number), .text(naming.pupil(row.person))]
                line += dates.map { row.days[$0] == nil ? .empty : .text(mark(row.days[$0])) }
                line += [.number(row.days.count)] + cells(row.sums, figures)
                if seen.insert(row.person).inserted, let account = accounts[row.person] {
                    line += [.money(account.paidIn), .money(account.balance)]
                }
                rows.append(Paper.Row(line))
            }
        }
        var foot: [Paper.Cell] = [.empty, .text(visit.tr("Altogether"))]
        foot += sheet.byDay.map { .number($0.children) }
        foot += [.number(sheet.fed.count)] + cells(sheet.own, figures)
        let shown = seen.compactMap { accounts[$0] }
        if !accounts.isEmpty { foot += [.money(shown.map(\.paidIn).total), .money(shown.map(\.balance).total)] }
        var titles: [Paper.Column] = [.init("№", .figure), .init(naming.pupils)]
        titles += dates.map { .init("\($0.day)", .mark) }
        titles += [.init(visit.tr("Days fed"), .figure)] + columns(figures)
        if !accounts.isEmpty { titles += [.init(visit.tr("Paid in, ₽"), .figure), .init(visit.tr("Left at the end, ₽"), .figure)] }
        return Paper.Table(columns: titles, rows: rows + [Paper.Row(foot, .total)], repeatedColumns: 2)
    }
}
