import Events
import Foundation
import Kernel
import Postgres
import Web

/// The month of a municipality's schools, by budget, category and school (CT-3).
struct TownMonthPage: Page {
    /// A row of the template `month/row`, which the school's own report uses too.
    typealias Row = BudgetReportPage.Row

    struct Budget: Encodable, Sendable, Equatable {
        let title: String
        let budget: String
        let amount: Money
        let amountText: String
        /// The part of the amount that corrects closed months; nil if none does.
        let correctedText: String?
        /// The address of the figure by school and day.
        let lines: String
    }

    struct School: Encodable, Sendable, Equatable {
        let id: UUID
        let name: String
        /// `closed`, `open` or `unknown`.
        let state: String
        let stateText: String
        /// Names the days on which the school is the municipality's; nil if it is on all.
        let daysText: String?
        let awaitsRecount: Bool
        /// The total of the month's own days; nil if the school has no data.
        let own: Row?
        /// What the school's month adds to closed months; nil if it corrects none.
        let corrected: Money?
        let correctedText: String?
        let correctedLines: String
    }

    static let template: String = "town-month/show"
    let title: String
    let section: String = "department-month"
    let municipality: String
    let month: String
    /// The last month; the same as `month` unless the page covers several.
    let lastMonth: String
    /// Nil if the page covers several months.
    let months: Pager?
    /// Names the months if the page covers several.
    let period: String?
    /// The form that chooses the first and the last month.
    let range: [Field]
    let address: String
    let warnings: [String]
    let budgets: [Budget]
    /// Names the percentages that have divided the sums by budget; nil if none have.
    let division: String?
    let rows: [Row]
    /// Nil if no school has data.
    let ownTotal: Row?
    let corrections: [Row]
    let correctionsTitle: String?
    let total: Row?
    let schools: [School]
    let pdf: String
    let xlsx: String
    /// The addresses of Canteen's page of the coverage by hot meals in the last month, and of its fragment.
    let coverage: String
    let coverageFragment: String
    let coverageMonth: String
}

extension TownMonthPage {
    /// How many months back the form of the range reaches.
    private static let offeredMonths: Int = 36

    init(for visit: Visit, _ database: Database) async throws {
        let town: TownMonth = try await TownMonth.asked(in: visit, database)
        let first: Month = town.months.lowerBound
        let last: Month = town.months.upperBound
        title = visit.tr("The schools' month")
        municipality = town.name
        month = first.iso
        lastMonth = last.iso
        let pager: Pager = visit.mealMonths(around: first, title: visit.monthWithYear(first).capitalized) {
            Routes.address("/ledger/municipalities/{municipality}/month", town.id, query: ["month": $0.iso])
        }
        months = first == last ? pager : nil
        period = first == last ? nil : visit.words(ofMonths: town.months)
        range = Self.fields(of: town.months, visit)
        address = Routes.address("/ledger/municipalities/{municipality}/month", town.id)
        warnings = town.warnings(visit)
        budgets = town.shares.budgets.map { Budget($0, of: town, visit) }
        division = visit.note(on: town.shares)
        rows = town.rows(areCorrections: false).map { Self.row(of: $0, in: town, visit) }
        ownTotal = town.own.map { Row(town.titleOfTotal(visit), $0, of: TownFigure(town: town.id, months: town.months, part: .own), visit) }
        corrections = town.rows(areCorrections: true).map { Self.row(of: $0, in: town, visit) }
        correctionsTitle = corrections.isEmpty ? nil : TownMonth.titleOfCorrections(at: town.schools, visit)
        total = town.own.map { _ in
            Row(
                title: visit.tr("Total with corrections"), note: nil, children: nil, childDays: town.lines.childDays, meanText: nil,
                amount: town.lines.amount, amountText: visit.plain(town.lines.amount), lines: town.whole.address)
        }
        schools = town.schools.map { School($0, of: town, visit) }
        pdf = Routes.address("/ledger/municipalities/{municipality}/month.pdf", town.id, query: town.whole.monthsQuery)
        xlsx = Routes.address("/ledger/municipalities/{municipality}/month.xlsx", town.id, query: town.whole.monthsQuery)
        coverage = Routes.address("/canteen/municipalities/{municipality}/coverage", town.id, query: ["month": last.iso])
        coverageFragment = Routes.address("/canteen/municipalities/{municipality}/coverage/line", town.id, query: ["month": last.iso])
        coverageMonth = visit.monthWithYear(last)
    }

    private static func fields(of months: ClosedRange<Month>, _ visit: Visit) -> [Field] {
        let recent: [Month] = Array(sequence(first: Month(of: visit.today), next: \.previous).prefix(offeredMonths))
        let entries: [(value: Month, title: String)] = Set(recent + months.all).sorted(by: >).map { ($0, visit.monthWithYear($0)) }
        let form: FormRenderer = FormRenderer(for: visit, typed: nil)
        return [
            form.field(MealMonthForms.month, months.lowerBound, among: entries, label: visit.tr("First month")),
            form.field(TownFigure.lastMonth, months.upperBound, among: entries, label: visit.tr("Last month of the report")),
        ]
    }

    private static func row(of line: TownMonth.Line, in town: TownMonth, _ visit: Visit) -> Row {
        let subject: TownMonth.Subject = line.subject
        let figure: TownFigure = TownFigure(
            town: town.id, months: town.months, part: line.isCorrection ? .corrections : .own, budget: subject.budget,
            grades: subject.grades, title: subject.title)
        let note: String = "\(visit.tr("grades %@", subject.grades.text)) · \(visit.words(ofBudget: subject.budget))"
        return Row(subject.name(visit), line.figures, of: figure, note: note, visit)
    }
}

extension TownMonthPage.Budget {
    fileprivate init(_ budget: MealBudget, of town: TownMonth, _ visit: Visit) {
        var figure: TownFigure = town.whole
        if town.shares.isDivided { figure.share = budget } else { figure.budget = budget }
        self.init(
            title: visit.title(ofShare: budget, in: town.shares), budget: budget.rawValue, amount: town.shares[budget],
            amountText: visit.plain(town.shares[budget]), correctedText: town.corrected(from: budget).map(visit.plain),
            lines: figure.address)
    }
}

extension TownMonthPage.School {
    fileprivate init(_ school: TownMonth.School, of town: TownMonth, _ visit: Visit) {
        func figure(_ part: TownFigure.Part) -> TownFigure { TownFigure(town: town.id, months: town.months, school: school.id, part: part) }
        let corrections: [TownMonth.Line] = school.lines.filter(\.isCorrection)
        let corrected: Money? = corrections.isEmpty ? nil : corrections.amount
        self.init(
            id: school.id, name: school.name, state: school.state.rawValue, stateText: school.state.words(visit),
            daysText: town.daysText(of: school, visit), awaitsRecount: school.awaitsRecount,
            own: school.state == .unknown ? nil : TownMonthPage.Row(school.name, school.own, of: figure(.own), visit),
            corrected: corrected, correctedText: corrected.map(visit.plain), correctedLines: figure(.corrections).address)
    }
}

extension TownMonthPage.Row {
    /// Makes the row of a municipality's figure. Only a figure without corrections has a mean.
    init(_ title: String, _ figures: TownMonth.Figures, of figure: TownFigure, note: String? = nil, isLinked: Bool = true, _ visit: Visit) {
        self.init(
            title: title, note: note, children: figures.children, childDays: figures.childDays,
            meanText: figure.part == .own ? figures.mean.map(visit.plain) : nil, amount: figures.amount,
            amountText: visit.plain(figures.amount), lines: isLinked ? figure.address : nil)
    }
}
