import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// One figure of a municipality's month by school and day, without names (CT-1).
struct TownDaysPage: Page {
    typealias Row = TownMonthPage.Row

    /// A budget's share of the figure, where percentages divide it.
    struct Share: Encodable, Sendable {
        struct Part: Encodable, Sendable {
            let name: String
            let amountText: String
            /// The address of the school's own page; nil on that page.
            let lines: String?
        }

        let heading: String
        let parts: [Part]
        let totalText: String
        /// States the percentages; nil if none divide these schools' sums.
        let division: String?
    }

    static let template: String = "town-month/days"
    let title: String
    let section: String = "department-month"
    /// Says which figure this is.
    let figure: String
    let back: String
    let share: Share?
    /// Empty on the page of one school, and on that of a share.
    let schools: [Row]
    let days: [Row]
    /// Nil if the figure has no meals.
    let total: Row?
    /// Only a figure without corrections has a mean.
    let showsMean: Bool

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let asked: TownFigure = try TownFigure(askedIn: visit)
        let school: SchoolRecord? = try asked.school.flatMap { try Directory.school($0, in: tx) }
        guard asked.school == nil || school?.placements.contains(where: { $0.municipalityID == asked.town }) == true else {
            throw Problem.notFound
        }
        let opened: TownDays = try TownDays(asked, in: tx)
        let shares: [UUID: BudgetShares] = asked.share == nil ? [:] : try BudgetShares.bySchool(of: asked.entries, in: tx)
        share = asked.share.map { Self.share(of: $0, in: asked, shares, opened.schools.map(\.record), visit) }
        title = school?.name ?? visit.tr("By school and day")
        figure = Self.words(of: asked, visit)
        back = Routes.address("/ledger/municipalities/{municipality}/month", asked.town, query: asked.monthsQuery)
        schools = (school == nil && asked.share == nil ? opened.schools : []).map { one in
            var own: TownFigure = asked
            own.school = one.record.id
            return Row(one.record.name, one.figures, of: own, visit)
        }
        days = opened.days.sorted { $0.key < $1.key }.map { Row(visit.format.date($0.key), $0.value, of: asked, isLinked: false, visit) }
        total = opened.days.isEmpty ? nil : Row(visit.tr("In all"), opened.total, of: asked, isLinked: false, visit)
        showsMean = asked.part == .own
    }

    private static func share(
        of budget: MealBudget, in figure: TownFigure, _ shares: [UUID: BudgetShares], _ schools: [SchoolRecord], _ visit: Visit
    ) -> Share {
        let parts: [Share.Part] = schools.compactMap { school in
            guard let own: BudgetShares = shares[school.id], own.budgets.contains(budget) else { return nil }
            var narrowed: TownFigure = figure
            narrowed.school = school.id
            return Share.Part(name: school.name, amountText: visit.plain(own[budget]), lines: figure.school == nil ? narrowed.address : nil)
        }
        let all: BudgetShares = shares.values.reduce(BudgetShares(), +)
        return Share(
            heading: visit.title(ofShare: budget, in: all), parts: parts, totalText: visit.plain(all[budget]), division: visit.note(on: all)
        )
    }

    private static func words(of figure: TownFigure, _ visit: Visit) -> String {
        let words: [String?] = [
            visit.words(ofMonths: figure.months), figure.grades.map { _ in figure.title ?? visit.tr("Schools' own categories") },
            figure.grades.map { visit.tr("grades %@", $0.text) }, figure.budget.map { TownMonth.title(of: $0, visit) },
            figure.part == .corrections ? visit.tr("Corrections of closed months") : nil,
            figure.share.map { visit.tr("Share: %@ budget", visit.words(ofBudget: $0)) },
            figure.part == nil && figure.share == nil ? visit.tr("Total with corrections") : nil,
        ]
        return words.compactMap(\.self).joined(separator: " · ")
    }
}
