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
        /// Whether a trip or a day at home has cancelled it, so that the family has nothing to order.
        var isCancelled = false
    }

    let meals: [Meal]
    let address: String

    /// Today's dishes of the child's ration, without a look at his orders.
    static func answer(_ visit: Visit, _ database: Database, _ pages: Pages) async throws -> Answer {
        let id = try visit.uuid("child")
        let own = try await database.read(keepingPlans: true) { tx -> [MenuOfDay.Served] in
            guard var child = try Directory.child(id, in: tx) else { throw Problem.notFound }
            var eater: Eater = try Eater.of(child, on: visit.today, in: tx)
            if eater.isAway {
                child = try DiningPlace.placing(child, on: visit.today, in: tx)
                eater = try Eater.of(child, on: visit.today, in: tx)
            }
            guard !eater.isAway else { return [] }
            let served = try MenuOfDay.served(school: child.schoolID, day: visit.today, in: tx)
            guard !served.isEmpty else { return [] }
            let calendar: MealCalendar = try MealCalendar.of(child.schoolID, on: visit.today, in: tx)
            let home: StayingHome? = calendar.home(on: visit.today, of: child.classID, pupil: child.id)
            guard !calendar.isDayOff(visit.today, for: child.classID), home?.cooking != .forNobody else { return [] }
            return eater.meals(of: served)
        }
        return response(fragment(own.map { Meal($0, isUnordered: false, visit) }, of: id, on: visit.today, visit, pages))
    }

    /// A day's dishes, each meal with whether it is ordered.
    static func answer(_ visit: Visit, on day: Day, _ database: Database, _ pages: Pages) async throws -> Answer {
        let id = try visit.uuid("child")
        let own = try await database.read(keepingPlans: true) { tx -> [Place] in
            guard let child = try Directory.child(id, in: tx) else { throw Problem.notFound }
            return try Places(of: child, on: day, in: tx).all
        }
        return response(html(of: own, child: id, on: day, visit, pages))
    }

    /// Returns the fragment for a child's places, which is empty without any.
    static func html(of places: [Place], child: UUID, on day: Day, _ visit: Visit, _ pages: Pages) -> String {
        let meals: [Meal] = places.map { place in
            let isUnordered: Bool = (!place.isOrdered || place.isKeptHome) && place.bill?.isPaid != true && place.atTill == nil
            var meal = Meal(place.served, isUnordered: isUnordered, visit)
            meal.isCancelled = place.absence?.cancelsForTrip == true || place.isKeptHome
            return meal
        }
        return fragment(meals, of: child, on: day, visit, pages)
    }

    private static func fragment(_ meals: [Meal], of child: UUID, on day: Day, _ visit: Visit, _ pages: Pages) -> String {
        let address: String = Routes.address("/canteen/children/{child}/menu", child, query: ["day": day])
        let today = MealsOfToday(meals: meals, address: address)
        return meals.isEmpty ? "" : pages.render(today, template: "meals/today", language: visit.language) ?? ""
    }

    private static func response(_ html: String) -> Answer { .bytes(Data(html.utf8), type: "text/html; charset=utf-8") }
}

extension MealsOfToday.Meal {
    fileprivate init(_ served: MenuOfDay.Served, isUnordered: Bool, _ visit: Visit) {
        self.init(
            title: visit.tr(served.meal.kind.title), dishes: served.meal.dishes.map(\.name).joined(separator: ", "),
            isUnordered: isUnordered)
    }
}
