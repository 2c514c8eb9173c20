import Events
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

extension BudgetReport {
    /// Reads the report for the school and month that a request names.
    static func asked(in visit: Visit, _ database: Database) async throws -> BudgetReport {
        let school = try visit.uuid("school")
        let month = visit.mealMonth
        return try await database.read { try BudgetReport(of: school, month: month, in: $0) }
    }

    /// Returns the heading of the corrections: «Исправления закрытых месяцев: ноябрь 2026».
    func titleOfCorrections(_ visit: Visit) -> String {
        let months = Set(corrections.map { Month(of: $0.day).first }).sorted().map { visit.monthWithYear(Month(of: $0)) }
        return "\(visit.tr("Corrections of closed months")): \(months.joined(separator: ", "))"
    }

    func paper(for visit: Visit) -> Paper {
        func cells(_ figures: Figures, hasMean: Bool) -> [TableCell] {
            let mean = hasMean ? figures.mean.map(TableCell.money) : nil
            return [.number(figures.children), mean ?? .empty, .number(figures.childDays), .money(figures.amount)]
        }
        func lines(_ entries: [Entry], hasMean: Bool) -> [TableRow] {
            rows(of: entries).map { row in
                let named: [TableCell] = [
                    .text(visit.title(of: row.named)), .text(visit.words(ofBudget: row.budget)), .text(row.grades.text),
                ]
                return TableRow(named + cells(row.figures, hasMean: hasMean))
            }
        }
        var body = lines(own, hasMean: true)
        body.append(TableRow([.text(visit.tr("Total of the month")), .empty, .empty] + cells(Figures(own), hasMean: true), .total))
        if !corrections.isEmpty {
            let all = Figures(entries)
            body.append(TableRow([.text(titleOfCorrections(visit))], .heading))
            body += lines(corrections, hasMean: false)
            body.append(
                TableRow(
                    [
                        .text(visit.tr("Total with corrections")), .empty, .empty, .empty, .empty, .number(all.childDays),
                        .money(all.amount),
                    ],
                    .total))
        }
        let columns: [TableColumn] = [
            .init(visit.tr("Category")), .init(visit.tr("Paying budget")), .init(visit.tr("Grades"), .mark),
            .init(visit.tr("Children fed"), .figure),
            .init(visit.tr("Mean cost of a day, ₽"), .figure), .init(visit.tr("Child-days"), .figure), .init(visit.tr("Sum, ₽"), .figure),
        ]
        var blocks: [Paper.Block] = closed == nil ? [.notice(visit.tr("The month is not closed: its figures may still change."))] : []
        blocks.append(.table(DataTable(name: visit.tr("Report"), columns: columns, rows: body)))
        blocks += shares.budgets.map { .fact(visit.title(ofShare: $0, in: shares), .money(shares[$0])) }
        if let division = visit.note(on: shares) { blocks.append(.notice(division)) }
        let signers = wording.signers
        let author = signers.telephone.isEmpty ? signers.author : visit.tr("%@, tel. %@", signers.author, signers.telephone)
        let signatures: [Paper.Signature] = [
            .init(visit.tr("Head of the school"), name: signers.head), .init(visit.tr("Chief accountant"), name: signers.chiefAccountant),
            .init(visit.tr("Author of the report"), name: author),
        ]
        return Paper(
            title: visit.tr("Report on free meals"), school: wording.school, period: visit.monthWithYear(month),
            asOf: closed?.closedOn ?? visit.today, parts: [.init(orientation: .landscape, blocks: blocks, signatures: signatures)])
    }
}

extension Visit {
    /// The month that the query names, at most the current one; by default the previous month.
    var mealMonth: Month { query(MealMonthForms.month).map { min($0, Month(of: today)) } ?? Month(of: today).previous }

    /// Formats a month with its year: `октябрь 2026`.
    func monthWithYear(_ month: Month) -> String { "\(format.month(month.first)) \(month.year)" }

    /// Returns the pager to the previous and next month.
    func mealMonths(around month: Month, title: String? = nil, address: (Month) -> String) -> Pager {
        Pager(
            tr("Month"), title ?? monthTitle(month),
            before: month.previous.year >= 2000 ? address(month.previous) : nil, tr("Earlier"),
            after: month < Month(of: today) ? address(month.next) : nil, tr("Later"))
    }

    func title(of category: MonthWording.Category?) -> String { category?.title ?? tr("Category") }

    /// Returns the sentence under sums by budget that percentages have divided; nil if they have not.
    func note(on shares: BudgetShares) -> String? {
        guard shares.isDivided else { return nil }
        let stated: String = shares.percentages.map(words(ofPercentages:)).sorted().joined(separator: "; ")
        let rule: String = tr("The shares follow the percentages of the rates: %@. Rows, acts and debts name the paying budget.", stated)
        return "\(rule) \(tr("Meals without percentages count whole for their paying budget."))"
    }

    /// Returns the label of a sum by budget, which is a share if percentages have divided any sum.
    func title(ofShare budget: MealBudget, in shares: BudgetShares) -> String {
        shares.isDivided ? tr("Share: %@ budget, ₽", words(ofBudget: budget)) : tr("From the %@ budget, ₽", words(ofBudget: budget))
    }

    /// Returns «федеральный 71,50 %, региональный 28,50 %».
    func words(ofPercentages percentages: BudgetPercentages) -> String {
        zip(MealBudget.allCases, percentages.all).filter { $1 > 0 }
            .map { "\(words(ofBudget: $0)) \(plain(Money(kopecks: Int64($1))))\u{A0}%" }.joined(separator: ", ")
    }

    func words(ofBudget budget: MealBudget) -> String {
        switch budget {
        case .federal: tr("federal")
        case .regional: tr("regional")
        case .municipal: tr("municipal")
        }
    }
}
