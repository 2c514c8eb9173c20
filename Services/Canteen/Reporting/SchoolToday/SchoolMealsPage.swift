import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A school's meals of today in counts, for its heads. It names no child and no diet.
struct SchoolMeals: Encodable, Sendable, Equatable {
    struct Count: Encodable, Sendable, Equatable {
        let title: String
        /// The portions that the kitchen cooks.
        let ordered: Int
        /// How many children were charged for the meal, with their class or at a till.
        let eaten: Int
    }

    struct ClassRow: Encodable, Sendable, Equatable {
        let name: String
        let counts: [Count]
    }

    struct Offered: Encodable, Sendable, Equatable {
        let count: Int
        let address: String
    }

    let address: String
    let isDayOff: Bool
    let meals: [Count]
    /// The counts for lunch, or for the first meal of a day without lunch; nil without a menu.
    let chief: Count?
    /// The label beside the number of `chief`, such as «lunches are ordered».
    let unit: String
    /// Sentences on the other meals and on the classes that have ordered nothing.
    let note: String
    let classes: [ClassRow]
    /// Sentences on who stays at home and why, and on pupils whom an order has moved during the day.
    let notes: [String]
    /// The documents that moved pupils have brought, and that wait to be confirmed; nil for none.
    let offered: Offered?

    /// More classes without a request than this are counted, not named.
    private static let maximumNamed = 4

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let day = visit.today
        let (records, places, offers) = try await database.read { tx in
            let record: SchoolRecord? = try Directory.school(school, in: tx)
            guard record?.has(module: "canteen") != false else { throw Problem.notFound }
            var offers: Int = 0
            if let record { offers = try OfferedDocument.all(to: record, on: day, in: tx).count }
            let roll: MealRoll = try MealRoll(ofSchool: school, on: day, in: tx)
            return (roll.classes, try Places(of: roll, in: tx), offers)
        }
        let categories: String = Routes.address("/canteen/schools/{school}/categories", school, fragment: "offered")
        offered = offers == 0 ? nil : Offered(count: offers, address: categories)
        let kinds = places.meals
        func counts(_ some: [Place]) -> [Count] {
            kinds.map { kind in
                let own = some.filter { $0.meal == kind }
                return Count(
                    title: visit.tr(kind.title), ordered: own.count(where: \.isOrdered),
                    eaten: own.count { $0.bill?.isPaid == true || $0.atTill != nil })
            }
        }
        let byClass = Dictionary(grouping: places.all, by: \.schoolClass?.id)
        let all = counts(places.all)
        let first = kinds.firstIndex(of: .lunch) ?? 0
        address = Routes.address("/canteen/schools/{school}/today", school)
        isDayOff = places.isDayOff && all.isEmpty
        meals = all
        chief = all.isEmpty ? nil : all[first]
        unit =
            kinds.contains(.lunch)
            ? visit.trn(all[first].ordered, "lunch is ordered", "lunches are ordered")
            : visit.trn(all.first?.ordered ?? 0, "portion is ordered", "portions are ordered")
        classes = records.compactMap { record in byClass[record.id].map { ClassRow(name: record.name.text, counts: counts($0)) } }
        let remarks: [String?] = [places.finishingWords(visit), places.rationWords(of: records, visit)]
        notes = places.homeWords(of: records, visit) + remarks.compactMap(\.self)
        let attended = places.attendedClasses.subtracting(places.classesOnTrip)
        let awaited = records.filter { attended.contains($0.id) && places.awaitsRequest(of: $0.id) }
        let silent = awaited.filter { byClass[$0.id]?.contains(where: \.isOrdered) != true }
        let others = all.indices.filter { $0 != first || all[$0].eaten > 0 }.map { all[$0] }.map {
            $0.eaten > 0 ? visit.tr("%@: %@ have eaten.", $0.title, $0.eaten) : visit.tr("%@: %@ ordered.", $0.title, $0.ordered)
        }
        let unordered =
            silent.count > Self.maximumNamed
            ? visit.trn(silent.count, "No request from %d class.", "No request from %d classes.")
            : visit.tr("No request from %@.", silent.map(\.name.text).joined(separator: ", "))
        let unserved: String =
            places.published.isEmpty ? visit.tr("There is no menu for today.") : visit.tr("The menu has no ration for today's pupils.")
        note = all.isEmpty ? unserved : (others + (silent.isEmpty ? [] : [unordered])).joined(separator: " ")
    }
}

/// Today's portions, class by class.
struct SchoolMealsPage: Page {
    static let template = "school/today"
    let title: String
    let section = "school"
    let day: String
    let back: String
    let today: SchoolMeals

    init(for visit: Visit, _ database: Database) async throws {
        title = visit.tr("Meals today")
        day = visit.format.longDate(visit.today)
        back = Routes.address("/journal/schools/{school}/today", try visit.uuid("school"))
        today = try await SchoolMeals(for: visit, database)
    }
}

/// Today's portions in one line: a fragment of the head's first page.
struct SchoolMealsLine: Page {
    static let template = "school/line"
    let title: String
    let section = "school"
    let today: SchoolMeals

    init(for visit: Visit, _ database: Database) async throws {
        title = visit.tr("Meals")
        today = try await SchoolMeals(for: visit, database)
    }
}
