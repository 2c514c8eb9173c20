import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The kitchen's page of a week: each day's state, and the forms to fill days from the cycle and publish drafts.
struct MenuWeekPage: Page {
    struct DayRow: Encodable, Sendable, Equatable {
        let date: String
        let title: String
        let address: String
        let state: Tag
        /// The first dish of each meal.
        let dishes: String
        /// A sentence naming the rations that have no meal on this day.
        let lacking: String?
        /// Whether its draft can be published.
        let isReady: Bool
        /// Whether the day is preselected for publishing: not if that would replace a menu or the day has no meals.
        let isTicked: Bool
    }

    struct Query: Inputs {
        let day = CanteenInputs.day
        let filled = Input.whole("filled", in: 0...7)
        let kept = Input.whole("kept", in: 0...7)
        let published = DraftPage.query.published
    }

    static let query = Query()
    static let template = "cycle/week"
    let title: String
    let section = "menu"
    let day: String
    let weeks: Pager
    let days: [DayRow]
    /// Which week of the cycle to take; nil when there is nothing to fill, or nothing to fill it from.
    let weekField: Field?
    let noCycle: StateBlock?
    /// A sentence naming the rations that have no cycle and so are not filled.
    let leftOut: String?
    let canPublish: Bool
    let saved: String?
    let alarm: String?

    static func address(of day: Day) -> String { Routes.address("/canteen/kitchen/week", query: ["day": day.monday]) }
}

extension MenuWeekPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let asked = (form.reader ?? visit.queryReader)[Self.query.day]
        let (week, monday, today, missing) = try await database.read { tx in
            let school = try visit.kitchen(in: tx)
            let today = school.zone.day(of: visit.now)
            let monday = (asked ?? today + 1).monday
            let week = try MenuWeek(of: school.id, around: monday, in: tx)
            return (week, monday, today, try week.cycle.missingRations(at: school.id, on: today, in: tx))
        }
        title = visit.tr("Menu of the week")
        day = monday.iso
        weeks = Pager(
            visit.tr("Week"), visit.format.days(monday, monday + 6), before: Self.address(of: monday - 7), visit.tr("The week before"),
            after: Self.address(of: monday + 7), visit.tr("The week after"))
        let rows = week.days.filter { $0.day.weekday <= 5 || $0.isFed || $0.isWritten }.map { one in
            DayRow(one, lacking: week.lacking(of: week.cycle.rations + missing, on: one), today: today, visit)
        }
        days = rows
        let cycle = week.cycle
        let open = week.open(from: today)
        let choices: [(value: Int?, title: String)] = (0..<cycle.weeks).map { ($0 + 1, visit.tr("Week %@", $0 + 1)) }
        weekField = open.first.flatMap(cycle.week(of:)).map { form.field(MenuWeekForm.filling.week, $0, among: choices) }
        noCycle =
            cycle.weeks > 0
            ? nil
            : .empty(
                visit.tr("There is no cyclic menu yet"), visit.tr("A week is filled from it."),
                link: Routes.address("/canteen/kitchen/cyclic-menu"), linkTitle: visit.tr("Cyclic menu"))
        let names = missing.joined(separator: ", ")
        let isFilling = !open.isEmpty || visit.query(Self.query.filled) != nil
        leftOut =
            missing.isEmpty || cycle.weeks == 0 || !isFilling
            ? nil : visit.tr("These rations have no cyclic menu, and are not filled: %@.", names)
        canPublish = rows.contains(where: \.isReady)
        saved = Self.done(visit)
        alarm = form.errors.line
    }

    private static func done(_ visit: Visit) -> String? {
        if visit.isAsked(query.published) { return visit.tr("Published: families and classes see it") }
        guard let filled = visit.query(query.filled) else { return nil }
        let kept = visit.query(query.kept) ?? 0
        let first = visit.tr("Days filled as drafts: %@.", filled)
        return kept == 0 ? first : "\(first) \(visit.tr("Days that had a menu or a draft, and stay as they were: %@.", kept))"
    }
}

extension MenuWeekPage.DayRow {
    fileprivate init(_ one: MenuWeek.OneDay, lacking rations: [String], today: Day, _ visit: Visit) {
        date = one.day.iso
        title = visit.format.longDate(one.day)
        address = Routes.address("/canteen/kitchen/day", query: ["day": one.day])
        state =
            if !one.isFed {
                .plain(visit.tr("day without meals"))
            } else if let draft = one.draft, !one.isReady {
                .alarm(draft.meals.isEmpty ? visit.tr("no dishes") : visit.tr("draft: a price is missing"))
            } else if one.draft != nil {
                .wait(one.published.isEmpty ? visit.tr("draft") : visit.tr("published, with changes in a draft"))
            } else {
                .plain(one.published.isEmpty ? visit.tr("no menu") : visit.tr("published"))
            }
        var names: [String] = []
        for name in (one.draft?.meals ?? one.published).compactMap(\.dishes.first?.name) where !names.contains(name) { names.append(name) }
        dishes = names.prefix(4).joined(separator: ", ")
        lacking = rations.isEmpty || one.day < today ? nil : visit.tr("Rations without a menu: %@", rations.joined(separator: ", "))
        isReady = one.isReady && one.day >= today
        isTicked = one.isFed && one.published.isEmpty
    }
}
