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
        /// Whether it is only on the menu: neither ordered nor bought.
        let isUnordered: Bool
    }

    let meals: [Meal]
    let address: String

    static func answer(_ visit: Visit, on day: Day, _ database: Database, _ pages: Pages) async throws -> Answer {
        let id = try visit.uuid("child")
        let own = try await database.read(keepingPlans: true) { tx -> [Place] in
            guard let child = try Directory.child(id, in: tx) else { throw Problem.notFound }
            return try Places(of: [child], school: child.schoolID, on: day, in: tx).all
        }
        let today = MealsOfToday(
            meals: own.map { place in
                Meal(
                    title: visit.tr(place.meal.title),
                    dishes: place.served.meal.dishes.map(\.name).joined(separator: ", "),
                    isUnordered: !place.isOrdered && place.bill?.isPaid != true && place.atTill == nil)
            }, address: Routes.address("/canteen/children/{child}/menu", id, query: ["day": day]))
        let text = own.isEmpty ? nil : pages.render(today, template: "meals/today", language: visit.language)
        return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
    }
}
