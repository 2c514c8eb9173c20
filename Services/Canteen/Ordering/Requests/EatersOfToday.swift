import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Who of a class eats today: a fragment of its class teacher's page.
struct EatersOfToday: Encodable, Sendable {
    struct Meal: Encodable, Sendable, Equatable {
        let title: String
        /// A text with the portions ordered and the number of pupils: «24 of 26».
        let eaters: String
        let absent: String?
        /// The names of the pupils without an order; nil if there are none or too many to list.
        let others: String?
    }

    let meals: [Meal]
    let address: String
    /// Sentences on why the class stays at home, and on pupils whom an order has moved during the day.
    let notes: [String]

    /// When more children than this do not eat, their names are left out.
    private static let maximumNames = 8

    static func answer(_ visit: Visit, _ database: Database, _ pages: Pages) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let places = try await database.read { tx -> Places in
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            return try Places(of: record, on: visit.today, in: tx)
        }
        let home: StayingHome? = places.home(of: schoolClass)
        let today = EatersOfToday(
            meals: places.meals.map { meal in
                let own = places.of(meal)
                let others = own.filter { !$0.isOrdered }.map { $0.child.listedName }
                return Meal(
                    title: visit.tr(meal.title), eaters: visit.tr("%@ of %@", places.portions(of: meal), own.count),
                    absent: places.absentWords(of: meal, visit),
                    others: home != nil || others.isEmpty || others.count > maximumNames ? nil : others.joined(separator: ", "))
            }, address: Routes.address("/canteen/classes/{class}/meals", schoolClass),
            notes: [home?.sentence(visit), places.finishingWords(visit)].compactMap(\.self))
        let text = today.meals.isEmpty ? nil : pages.render(today, template: "requests/eaters", language: visit.language)
        return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
    }
}
