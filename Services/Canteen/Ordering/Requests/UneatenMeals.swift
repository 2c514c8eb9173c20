import Directory
import Foundation
import Kernel
import Postgres

/// The children who were left unticked when each meal of a day was confirmed.
struct UneatenMeals: Sendable {
    private let meals: [UUID: [String]]

    init(of places: Places, in transaction: borrowing Transaction) throws {
        let rows = try transaction.rows(
            "select person_id, meal from uneaten_meal where person_id = any(\(places.pupils.map(\.id))) and day = \(places.day)",
            as: UUID.self, String.self)
        meals = Dictionary(rows.map { child, meal in (child, [meal]) }, uniquingKeysWith: +)
    }

    func contains(_ place: Place) -> Bool { meals[place.child.id]?.contains(place.meal.rawValue) ?? false }

    static func save(_ uneaten: [UUID], eaten: [UUID], _ meal: MealKind, on day: Day, in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from uneaten_meal where person_id = any(\(eaten)) and day = \(day) and meal = \(meal.rawValue)")
        try transaction.execute(
            """
            insert into uneaten_meal (person_id, day, meal) select id, \(day), \(meal.rawValue) from unnest(\(uneaten)) as child (id)
            on conflict do nothing
            """)
    }
}
