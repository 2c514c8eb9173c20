import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// One figure of a municipality's month by school and day, without names (CT-1).
struct TownDaysPage: Page {
    typealias Row = TownMonthPage.Row

    static let template: String = "town-month/days"
    let title: String
    let section: String = "department-month"
    /// Says which figure this is.
    let figure: String
    let back: String
    /// Empty on the page of one school.
    let schools: [Row]
    let days: [Row]
    /// Nil if the figure has no meals.
    let total: Row?
    /// Whether the schools' rows list sums by budget that follow the rates' percentages.
    let isDivided: Bool

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let asked: TownFigure = try TownFigure(askedIn: visit)
        let school: SchoolRecord? = try asked.school.flatMap { try Directory.school($0, in: tx) }
        guard asked.school == nil || school?.placements.contains(where: { $0.municipalityID == asked.town }) == true else {
            throw Problem.notFound
        }
        let opened: TownDays = try TownDays(asked, in: tx)
        // Percentages divide a school's whole report, so a part of it has no shares.
        let isWhole: Bool = asked.school == nil && asked.part == nil && asked.budget == nil && asked.grades == nil
        let shares: [UUID: BudgetShares] = isWhole ? try BudgetShares.bySchool(of: asked.entries, in: tx) : [:]
        title = school?.name ?? visit.tr("By school and day")
        figure = Self.words(of: asked, visit)
        back = Routes.address("/ledger/municipalities/{municipality}/month", asked.town, query: asked.monthsQuery)
        schools = (school == nil ? opened.schools : []).map { one in
            var own: TownFigure = asked
            own.school = one.record.id
            let note: String? = shares[one.record.id].map { shares in
                shares.budgets.map { "\(visit.words(ofBudget: $0)): \(visit.plain(shares[$0]))" }.joined(separator: " · ")
            }
            return Row(one.record.name, one.figures, of: own, note: note, visit)
        }
        days = opened.days.sorted { $0.key < $1.key }.map { Row(visit.format.date($0.key), $0.value, of: asked, isLinked: false, visit) }
        total = opened.days.isEmpty ? nil : Row(visit.tr("In all"), opened.total, of: asked, isLinked: false, visit)
        isDivided = shares.values.contains(where: \.isDivided)
    }

    private static func words(of figure: TownFigure, _ visit: Visit) -> String {
        let words: [String?] = [
            visit.words(ofMonths: figure.months), figure.grades.map { _ in figure.title ?? visit.tr("Schools' own categories") },
            figure.grades.map { visit.tr("grades %@", $0.text) }, figure.budget.map { TownMonth.title(of: $0, visit) },
            figure.part == .corrections ? visit.tr("Corrections of closed months") : nil,
            figure.part == nil ? visit.tr("Total with corrections") : nil,
        ]
        return words.compactMap(\.self).joined(separator: " · ")
    }
}
