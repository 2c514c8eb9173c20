import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Changes the dishes of a caterer's meal on one day, and leaves his cycle as it is.
struct CatererDayForm {
    struct Fields: Inputs {
        let day: Input<Day> = CanteenInputs.day
        let week: Input<Int?> = CatererMenuPage.week
        /// The digest of the day that the page showed.
        let seen: Input<String> = CanteenInputs.offered("seen")
        let key: Input<String> = DraftForm.meal.key
        let dish: DishInputs = DraftForm.meal.dish
    }

    private struct Change: Sendable {
        let day: CatererDay
        let isDishReplaced: Bool
    }

    static let fields: Fields = Fields()
    let database: Database
    let outbox: Outbox

    /// Saves the meal, and publishes its day again if the day is published.
    func save(_ visit: Visit) async throws -> Answer {
        let caterer: UUID = try visit.uuid("caterer")
        let reader: FormReader = try await visit.formReader()
        var errors: FieldErrors = FieldErrors()
        let dishes: [DraftDish] = DraftForm.meal.dishes(in: reader, noting: &errors)
        let rows: [Int] = DraftForm.meal.rowsOfDishes(in: reader)
        let (day, week, seen, key) = try reader.read(Self.fields.day, Self.fields.week, Self.fields.seen, Self.fields.key, besides: errors)
        let change: Change? = try await database.transaction { tx in
            try CyclicMenu.lock(caterer, in: tx)
            var current: CatererDay = try CatererDay(of: caterer, on: day, cycleWeek: week, now: visit.now, in: tx)
            // The cells of an outdated page may describe another dish, with other allergens.
            guard current.isChangeable, current.digest == seen, let place: Int = current.meals.firstIndex(where: { $0.key == key }) else {
                return nil
            }
            // Orders name a meal by its kind, ration and shift, so only its dishes change.
            var meals: [DraftMeal] = current.meals
            meals[place].dishes = dishes
            let known: KnownDishes = try KnownDishes(of: caterer, current.plan.cycle, before: day, in: tx)
            let revision: MealRevision = MealRevision(meals[place], rows: rows, before: current.meals[place].dishes, known: known)
            meals[place] = revision.meal
            guard meals.allSatisfy(\.flaws.isEmpty) else {
                throw FieldErrors([MealInputs.whole: visit.tr("Every dish of the day needs a price.")])
            }
            try current.plan.change(day, to: meals, in: tx)
            return Change(day: current, isDishReplaced: revision.isDishReplaced)
        }
        guard let change else { return .seeOther(CatererDayPage.address(of: caterer, day, week: week, isOutdated: true)) }
        let publication: PublishCateredDays = PublishCateredDays(plan: change.day.plan, days: change.day.isPublished ? [day] : [])
        let results: PublishCateredDays.Results = try await publication.run(at: change.day.schools, now: visit.now, database, outbox)
        let saved: CatererDayPage.Saved = CatererDayPage.Saved(
            report: results.isEmpty ? nil : PublicationReport(results, on: day, visit), isDishReplaced: change.isDishReplaced, meal: key)
        return .page(try await CatererDayPage(for: visit, database, saved: saved), .ok)
    }

    /// Forgets a day's changes. The schools keep their menus until the day is published again.
    func returnToCycle(_ visit: Visit) async throws -> Answer {
        let caterer: UUID = try visit.uuid("caterer")
        let (day, week) = try await visit.formReader().read(Self.fields.day, Self.fields.week)
        try await database.transaction { try CatererPlan.returnToCycle(day, of: caterer, in: $0) }
        return .seeOther(Routes.address("/canteen/caterers/{caterer}/menu", caterer, query: ["day": day, "week": week]))
    }
}
