import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A caterer's meals of one day, with the tables in which he changes a dish for all his schools.
struct CatererDayPage: Page {
    /// What saving a meal has done.
    struct Saved: Encodable, Sendable {
        /// Nil if the day is not published yet.
        let report: PublicationReport?
        let isDishReplaced: Bool
        /// The key of the meal.
        let meal: String
    }

    struct Meal: Encodable, Sendable {
        /// The names of its dishes in one line.
        let summary: String
        /// Whether its table is unfolded: it is the only one, has an error, or has a new dish whose cells are to be checked.
        let isShown: Bool
        let block: DraftPage.Block
    }

    private static let outdated: Input<Bool> = Input.tick("outdated", value: "1")
    static let query: any Inputs = CanteenInputs.day.and(CatererMenuPage.week, outdated)
    static let template: String = "catering/day"
    let title: String
    let section: String = "caterer-menu"
    let caterer: String
    let date: String
    let dayTitle: String
    let cycleWeek: Int?
    let back: String
    let seen: String
    let isPublished: Bool
    let isOffCycle: Bool
    /// Whether a form was refused because the day had changed since its page was opened.
    let isOutdated: Bool
    let saved: Saved?
    /// Empty if the day cannot be changed.
    let meals: [Meal]
    let known: [String]
    let sections: [String] = FoodSection.usual
    let ticks: [AllergenTick]
    let nothing: StateBlock

    static func address(of caterer: UUID, _ day: Day, week: Int?, isOutdated: Bool = false) -> String {
        Routes.address(
            "/canteen/caterers/{caterer}/menu/day", caterer, query: ["day": day, "week": week, "outdated": isOutdated ? 1 : nil])
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil, saved: Saved? = nil) async throws {
        let caterer: UUID = try visit.uuid("caterer")
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let asked: FormReader = saved == nil ? form.reader ?? visit.queryReader : try await visit.formReader()
        let day: Day = asked[CanteenInputs.day] ?? visit.today + 1
        let week: Int? = asked[CatererMenuPage.week] ?? nil
        let (read, names): (CatererDay, [String]) = try await database.read { tx in
            let read: CatererDay = try CatererDay(of: caterer, on: day, cycleWeek: week, now: visit.now, in: tx)
            return (read, try KnownDishes(of: caterer, read.plan.cycle, before: day, in: tx).names)
        }
        title = visit.tr("Change a dish")
        self.caterer = caterer.text
        date = day.iso
        dayTitle = visit.format.longDate(day)
        cycleWeek = read.plan.cycleWeek
        back = Routes.address("/canteen/caterers/{caterer}/menu", caterer, query: ["day": day, "week": read.plan.cycleWeek])
        // Refused input was typed over the day as it was then.
        seen = form.reader?[CatererDayForm.fields.seen] ?? read.digest
        isPublished = read.isPublished
        isOffCycle = read.plan.isChanged(day)
        isOutdated = saved == nil && visit.isAsked(Self.outdated)
        self.saved = saved
        let blocks: [DraftPage.Block] = read.isChangeable ? DraftPage.Block.all(of: read.meals, form, offersAnother: false) : []
        meals = blocks.map { block in
            let dishes: [DraftDish] = read.meals.first { $0.key == block.key }?.dishes ?? []
            let hasNewDish: Bool = saved?.isDishReplaced == true && saved?.meal == block.key
            return Meal(
                summary: dishes.map(\.name).joined(separator: ", "), isShown: block.isOpen || blocks.count == 1 || hasNewDish, block: block)
        }
        known = names
        ticks = AllergenTick.all(form.ifSent(false))
        nothing = .empty(visit.tr("Nothing to change on this day"), visit.tr("It is over, has no dishes, or no school admits you on it."))
    }
}
