import Events
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

extension TownMonth {
    /// Reads the municipality and the months that a request names.
    static func asked(in visit: Visit, _ database: Database) async throws -> TownMonth {
        let id: UUID = try visit.uuid("municipality")
        let months: ClosedRange<Month> = TownFigure.months(askedIn: visit)
        return try await database.read { try TownMonth(of: id, months: months, today: visit.today, in: $0) }
    }

    /// Returns the sentences that name the schools which the sums lack, those whose month is open, and those whose recount waits.
    func warnings(_ visit: Visit) -> [String] {
        func names(_ state: School.State) -> String? {
            let found: [String] = schools.filter { $0.state == state }.map(\.name)
            return found.isEmpty ? nil : found.joined(separator: ", ")
        }
        let waiting: String = schools.filter(\.awaitsRecount).map(\.name).joined(separator: ", ")
        let warnings: [String?] = [
            TownFigure.shortening(visit),
            schools.isEmpty ? visit.tr("The municipality has no schools in this month.") : nil,
            names(.unknown).map { visit.tr("The sums lack the schools that have booked no meals in this month: %@.", $0) },
            names(.open).map { visit.tr("The month is still open, so the figures may change: %@.", $0) },
            waiting.isEmpty
                ? nil : visit.tr("A recount of this or an earlier month awaits the accountant, and the sums do not show it: %@.", waiting),
        ]
        return warnings.compactMap(\.self)
    }

    func titleOfTotal(_ visit: Visit) -> String {
        months.lowerBound == months.upperBound ? visit.tr("Total of the month") : visit.tr("Total of the months")
    }

    /// Returns the heading of some schools' corrections, which names the months that they correct.
    static func titleOfCorrections(at schools: [School], _ visit: Visit) -> String {
        let months: [String] = Set(schools.flatMap(\.correctedMonths)).sorted().map(visit.monthWithYear)
        return "\(visit.tr("Corrections of closed months")): \(months.joined(separator: ", "))"
    }

    /// Returns how much of a budget's sum corrects closed months; nil if nothing does.
    func corrected(from budget: MealBudget) -> Money? { correctedShares.budgets.contains(budget) ? correctedShares[budget] : nil }

    /// Returns the words that say on which days a school is the municipality's; nil if it is on all.
    func daysText(of school: School, _ visit: Visit) -> String? {
        guard school.days != [whole.days] else { return nil }
        guard !school.days.isEmpty else { return visit.tr("has left the municipality") }
        let spans: [String] = school.days.map { visit.format.days($0.lowerBound, $0.upperBound) }
        return visit.tr("in the municipality: %@", spans.joined(separator: ", "))
    }

    static func title(of budget: MealBudget, _ visit: Visit) -> String { visit.tr("From the %@ budget, ₽", visit.words(ofBudget: budget)) }

    func paper(for visit: Visit) -> Paper {
        let notices: [Paper.Block] = warnings(visit).map { .notice($0) }
        var parts: [Paper.Part] = []
        if let own {
            let facts: [Paper.Block] = shares.budgets.flatMap { budget -> [Paper.Block] in
                let whole: Paper.Block = .fact(visit.title(ofShare: budget, in: shares), .money(shares[budget]))
                guard let part = corrected(from: budget) else { return [whole] }
                return [whole, .fact(visit.tr("Including corrections of closed months, ₽"), .money(part))]
            }
            let division: [Paper.Block] = visit.note(on: shares).map { [.notice($0)] } ?? []
            let blocks: [Paper.Block] = notices + [.table(categoryTable(own, visit))] + facts + division
            parts.append(Paper.Part(visit.tr("By category"), orientation: .landscape, blocks: blocks))
        }
        parts.append(Paper.Part(visit.tr("By school"), orientation: .landscape, blocks: notices + [.table(schoolTable(visit))]))
        if own != nil { parts.append(Paper.Part(visit.tr("Schools' rows"), orientation: .landscape, blocks: [.table(lineTable(visit))])) }
        return Paper(
            title: visit.tr("Report on free meals"), school: name, schoolLabel: visit.tr("Municipality"),
            period: visit.words(ofMonths: months), asOf: visit.today, parts: parts)
    }

    private func figureColumns(_ visit: Visit) -> [TableColumn] {
        [visit.tr("Children fed"), visit.tr("Child-days"), visit.tr("Mean cost of a day, ₽"), visit.tr("Sum, ₽")].map { .init($0, .figure) }
    }

    private func lineColumns(_ visit: Visit) -> [TableColumn] {
        [.init(visit.tr("Category")), .init(visit.tr("Paying budget")), .init(visit.tr("Grades"), .mark)] + figureColumns(visit)
    }

    private func cells(_ figures: Figures, hasMean: Bool = true) -> [TableCell] {
        let mean: TableCell? = hasMean ? figures.mean.map(TableCell.money) : nil
        return [.number(figures.children), .number(figures.childDays), mean ?? .empty, .money(figures.amount)]
    }

    private func cells(of line: Line, _ visit: Visit) -> [TableCell] {
        let named: [TableCell] = [
            .text(line.subject.name(visit)), .text(visit.words(ofBudget: line.subject.budget)), .text(line.subject.grades.text),
        ]
        return named + cells(line.figures, hasMean: !line.isCorrection)
    }

    private func categoryTable(_ own: Figures, _ visit: Visit) -> DataTable {
        var body: [TableRow] = rows(areCorrections: false).map { TableRow(cells(of: $0, visit)) }
        body.append(TableRow([.text(titleOfTotal(visit)), .empty, .empty] + cells(own), .total))
        let corrections: [Line] = rows(areCorrections: true)
        if !corrections.isEmpty {
            body.append(TableRow([.text(Self.titleOfCorrections(at: schools, visit))], .heading))
            body += corrections.map { TableRow(cells(of: $0, visit)) }
            let title: TableCell = .text(visit.tr("Total with corrections"))
            body.append(TableRow([title, .empty, .empty, .empty, .number(lines.childDays), .empty, .money(lines.amount)], .total))
        }
        return DataTable(name: visit.tr("By category"), columns: lineColumns(visit), rows: body)
    }

    private func schoolTable(_ visit: Visit) -> DataTable {
        let budgets: [MealBudget] = shares.budgets
        func sums(_ own: Figures, _ lines: [Line], _ shares: BudgetShares) -> [TableCell] {
            let totals: [Money] = [lines.filter(\.isCorrection).amount, lines.amount] + budgets.map { shares[$0] }
            return cells(own) + totals.map(TableCell.money)
        }
        var body: [TableRow] = schools.map { school in
            let state: [String?] = [school.state.words(visit), daysText(of: school, visit)]
            let named: [TableCell] = [.text(school.name), .text(state.compactMap(\.self).joined(separator: "; "))]
            return TableRow(school.state == .unknown ? named : named + sums(school.own, school.lines, school.shares))
        }
        if let own { body.append(TableRow([.text(visit.tr("All schools")), .empty] + sums(own, lines, shares), .total)) }
        let titles: [String] =
            [visit.tr("Corrections, ₽"), visit.tr("With corrections, ₽")] + budgets.map { visit.title(ofShare: $0, in: shares) }
        let named: [TableColumn] = [.init(visit.tr("School")), .init(visit.tr("Month"))]
        return DataTable(
            name: visit.tr("By school"), columns: named + figureColumns(visit) + titles.map { TableColumn($0, .figure) }, rows: body)
    }

    /// Every school's own rows, from which the other tables can be recounted.
    private func lineTable(_ visit: Visit) -> DataTable {
        let body: [TableRow] = schools.flatMap { school -> [TableRow] in
            school.lines.map { line in
                let days: String = line.isCorrection ? Self.titleOfCorrections(at: [school], visit) : visit.words(ofMonths: months)
                return TableRow([.text(school.name), .text(days)] + cells(of: line, visit))
            }
        }
        let named: [TableColumn] = [.init(visit.tr("School")), .init(visit.tr("Month"))]
        return DataTable(name: visit.tr("Schools' rows"), columns: named + lineColumns(visit), rows: body)
    }
}

extension TownMonth.Subject {
    func name(_ visit: Visit) -> String { title ?? visit.tr("Schools' own categories") }
}

extension TownMonth.School.State {
    func words(_ visit: Visit) -> String {
        switch self {
        case .closed: visit.tr("month closed")
        case .open: visit.tr("month open")
        case .unknown: visit.tr("no data")
        }
    }
}
