import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A week of one ration's cyclic menu.
struct CyclePage: Page {
    struct Meal: Encodable, Sendable, Equatable {
        let title: String
        let dishes: String
        /// The meal's price; nil while one of its dishes has no price.
        let price: String?
    }

    struct DayRow: Encodable, Sendable, Equatable {
        let title: String
        let address: String
        let meals: [Meal]
    }

    struct Query: Inputs {
        let ration = DraftForm.upload.ration
        let week = Input.whole("week", in: 1...CyclicMenu.mostWeeks)
    }

    static let query = Query()
    static let template = "cycle/show"
    let title: String
    let section: String
    let links: MenuOwner.Links
    /// The name of the ration shown; nil if the school has no rations to offer and the query names none.
    let ration: String?
    let rations: LinkRow
    let weeks: LinkRow
    let days: [DayRow]
    /// A note shown when the chosen week lies beyond the end of the ration's cycle.
    let beyond: String?
    let nothing: StateBlock
    /// The fields of the form that adds a ration.
    let fields: [Field]
    let isFormOpen: Bool
    let deletes: Confirmation?
}

extension CyclePage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let owner: MenuOwner = MenuOwner(of: visit)
        let (cycle, missing) = try await database.read { tx in
            let school: UUID = try owner.id(visit, in: tx)
            let cycle = try CyclicMenu.of(school, in: tx)
            return (cycle, try cycle.missingRations(at: school, on: visit.today, in: tx))
        }
        let known = cycle.rations
        let offered = known + missing
        let chosen = visit.query(Self.query.ration).map(cycle.ration(named:)) ?? offered.first
        let name = chosen ?? ""
        let week = visit.query(Self.query.week) ?? 1
        let own = cycle.of(ration: name)
        title = visit.tr("Cyclic menu")
        section = owner.section
        links = owner.links(visit)
        ration = chosen
        rations = LinkRow(
            visit.tr("Ration"),
            (offered.contains(name) ? offered : offered + [name]).map { .init($0, owner.cycle(of: $0), isCurrent: $0 == name) })
        weeks = LinkRow(
            visit.tr("Week of the cycle"),
            (1...min(max(own.weeks + 1, week), CyclicMenu.mostWeeks)).map { one in
                let title = one > max(own.weeks, 1) ? visit.tr("Add week %@", one) : visit.tr("Week %@", one)
                return .init(title, owner.cycle(of: name, week: one), isCurrent: one == week)
            })
        days = (1...7).compactMap { weekday in
            guard let number = CyclicMenu.number(week: week, weekday: weekday) else { return nil }
            return DayRow(
                title: visit.format.weekdayTitle(visit.today.monday + (weekday - 1)), address: owner.day(of: name, number),
                meals: (own.days[number] ?? []).map { Meal($0, visit) })
        }
        beyond =
            week > own.weeks && own.weeks > 0
            ? visit.tr("The cycle begins again after week %@. A meal written here makes it longer.", own.weeks) : nil
        nothing = .empty(visit.tr("There is no cyclic menu yet"), visit.tr("Name an age group and write its days, or load a file."))
        let originals: [(value: String, title: String)] = known.map { ($0, $0) }
        fields =
            [form.field(CycleForm.ration.name, own.days.isEmpty ? chosen : nil)]
            + (known.isEmpty ? [] : [form.field(CycleForm.ration.original, among: originals, blank: visit.tr("nothing: begin empty"))])
        isFormOpen = chosen == nil || form.typed != nil
        deletes =
            own.days.isEmpty
            ? nil
            : Confirmation(
                id: "delete", button: visit.tr("Delete this cyclic menu"), heading: visit.tr("Delete the cyclic menu of «%@»?", name),
                sentence: visit.tr("All its weeks go. Drafts and published days stay as they are."),
                action: owner.end(of: name), decision: visit.tr("Delete"))
    }
}

extension CyclePage.Meal {
    init(_ meal: DraftMeal, withRation: Bool = false, _ visit: Visit) {
        title = [visit.tr(meal.kind.title), withRation ? meal.ration : "", meal.shift].filter { !$0.isEmpty }.joined(separator: ", ")
        dishes = meal.dishes.map(\.name).joined(separator: ", ")
        price = meal.flaws.isEmpty ? visit.format.money(meal.price) : nil
    }
}
