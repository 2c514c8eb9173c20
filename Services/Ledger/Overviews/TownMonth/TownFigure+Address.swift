import Events
import Foundation
import Kernel
import Web

extension TownFigure {
    /// The most months that one report covers.
    static let mostMonths: Int = 12

    static let lastMonth: Input<Month> = Input.month("to").checked(.tr("Choose one.")) { month, _ in month.year >= 2000 }
    private static let schoolInput: Input<UUID> = .identifier("of-school")
    private static let partInput: Input<Part> = .choice("part", of: Part.allCases)
    private static let budgetInput: Input<MealBudget> = .choice("budget", of: MealBudget.allCases)
    private static let shareInput: Input<MealBudget> = .choice("share", of: MealBudget.allCases)
    private static let gradesInput: Input<BudgetReport.Grades> = .choice("grades", of: BudgetReport.Grades.allCases)
    private static let titleInput: Input<String> = .line("category", maximumLength: 200)

    static let monthInputs: any Inputs = MealMonthForms.month.and(lastMonth)
    static let inputs: any Inputs = monthInputs.and(schoolInput, partInput, budgetInput, gradesInput, titleInput, shareInput)

    /// Returns the months that a request names, in either order. Of a longer range than `mostMonths`, the first ones are taken.
    static func months(askedIn visit: Visit) -> ClosedRange<Month> {
        let asked: [Month] = askedMonths(visit)
        return asked[0]...asked[min(asked.count, mostMonths) - 1]
    }

    /// Returns the sentence that says so if a request names more months than one report covers.
    static func shortening(_ visit: Visit) -> String? {
        guard askedMonths(visit).count > mostMonths else { return nil }
        return visit.tr("One report covers at most %@ months, so the later ones are left out.", mostMonths)
    }

    private static func askedMonths(_ visit: Visit) -> [Month] {
        let one: Month = visit.mealMonth
        let other: Month = visit.query(lastMonth).map { min($0, Month(of: visit.today)) } ?? one
        return (min(one, other)...max(one, other)).all
    }

    init(askedIn visit: Visit) throws {
        self.init(
            town: try visit.uuid("municipality"), months: Self.months(askedIn: visit), school: visit.query(Self.schoolInput),
            part: visit.query(Self.partInput), budget: visit.query(Self.budgetInput), grades: visit.query(Self.gradesInput),
            title: visit.query(Self.titleInput))
        // Percentages divide a school's whole report, so a part of it has no shares.
        if part == nil, budget == nil, grades == nil { share = visit.query(Self.shareInput) }
    }

    /// The address of the page that shows the figure by school and day.
    var address: String {
        Routes.address(
            "/ledger/municipalities/{municipality}/month/days", town,
            query: [
                "month": months.lowerBound.iso, "to": lastOfSeveral, "of-school": school, "part": part?.rawValue,
                "budget": budget?.rawValue, "grades": grades?.rawValue, "category": title, "share": share?.rawValue,
            ])
    }

    /// The query that names the months to the report and its files.
    var monthsQuery: KeyValuePairs<String, (any AddressValue)?> { ["month": months.lowerBound.iso, "to": lastOfSeveral] }

    private var lastOfSeveral: String? { months.lowerBound == months.upperBound ? nil : months.upperBound.iso }
}

extension Visit {
    /// Formats a month, or a range of months: `сентябрь 2026 – ноябрь 2026`.
    func words(ofMonths months: ClosedRange<Month>) -> String {
        let first: String = monthWithYear(months.lowerBound)
        return months.lowerBound == months.upperBound ? first : "\(first) – \(monthWithYear(months.upperBound))"
    }
}
