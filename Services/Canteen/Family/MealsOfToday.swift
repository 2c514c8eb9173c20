import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What a child eats today, or on the next school day, in a line: a fragment of the family's home page.
struct MealsOfToday: Encodable, Sendable {
    struct Meal: Encodable, Sendable, Equatable {
        let title: String
        let dishes: String
    }

    let meals: [Meal]
    let address: String

    static func answer(_ visit: Visit, on day: Day, _ database: Database, _ pages: Pages) async throws -> Answer {
        let id = try visit.uuid("child")
        let own = try await database.read(keepingPlans: true) { tx -> [MenuOfDay.Served] in
            guard let child = try Directory.child(id, in: tx) else { throw Problem.notFound }
            let served = try MenuOfDay.served(school: child.schoolID, day: day, in: tx)
            guard !served.isEmpty, try !MealCalendar.of(child.schoolID, on: day, in: tx).isDayOff(day, for: child.classID)
            else { return [] }
            return try Eater.of(child, on: day, in: tx).meals(of: served)
        }
        let today = MealsOfToday(
            meals: own.map { one in
                Meal(title: visit.tr(one.meal.kind.title), dishes: one.meal.dishes.map(\.name).joined(separator: ", "))
            }, address: Routes.address("/canteen/children/{child}/menu", id, query: ["day": day]))
        let text = own.isEmpty ? nil : pages.render(today, template: "meals/today", language: visit.language)
        return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
    }
}
