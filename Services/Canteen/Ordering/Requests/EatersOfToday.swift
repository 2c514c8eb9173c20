import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Who of a class eats today: a fragment of the class's page.
struct EatersOfToday: Encodable, Sendable {
    struct Pupil: Encodable, Sendable, Equatable {
        let name: String
        /// The address of his page; nil where the reader may not open it.
        let profile: String?
        let isLast: Bool
    }

    struct Meal: Encodable, Sendable, Equatable {
        let title: String
        /// A text with the portions ordered and the number of pupils: «24 of 26».
        let eaters: String
        let absent: String?
        /// The pupils without an order; empty if there are too many to list.
        let others: [Pupil]
    }

    let meals: [Meal]
    /// The address of the class's request; nil for a reader who does not order its meals.
    let address: String?
    /// Sentences on why the class stays at home, and on pupils whom an order has moved during the day.
    let notes: [String]

    /// When more children than this do not eat, their names are left out.
    private static let maximumNames = 8

    static func answer(_ visit: Visit, _ database: Database, _ pages: Pages) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let (places, links, school) = try await database.read { tx -> (Places, StaffLinks, UUID) in
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            let places: Places = try Places(of: record, on: visit.today, in: tx)
            let pupils: [UUID] = places.meals.flatMap { places.of($0).map(\.child.id) }
            return (places, try StaffLinks(visit, pupils: pupils, in: tx), record.schoolID)
        }
        let mayOrder: Bool = links.powers.may(.requestClassMeals, at: school, inClass: schoolClass)
        let home: StayingHome? = places.home(of: schoolClass)
        let today = EatersOfToday(
            meals: places.meals.map { meal in
                let own = places.of(meal)
                let idle: [ChildRecord] = own.filter { !$0.isOrdered }.map(\.child)
                let others: [Pupil] = idle.map { Pupil(name: $0.listedName, profile: links.pupil($0.id), isLast: $0.id == idle.last?.id) }
                return Meal(
                    title: visit.tr(meal.title), eaters: visit.tr("%@ of %@", places.portions(of: meal), own.count),
                    absent: places.absentWords(of: meal, visit),
                    others: home != nil || others.count > maximumNames ? [] : others)
            }, address: mayOrder ? Routes.address("/canteen/classes/{class}/meals", schoolClass) : nil,
            notes: [home?.sentence(visit), places.finishingWords(visit)].compactMap(\.self))
        let text = today.meals.isEmpty ? nil : pages.render(today, template: "requests/eaters", language: visit.language)
        return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
    }
}
