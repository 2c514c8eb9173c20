import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A pupil's allergies, today's meals and free meals: a fragment of his page for staff. Each part has its own permission.
struct PupilAtMeals: Page {
    struct Category: Encodable, Sendable, Equatable {
        let name: String
        /// The address of his document, or of the form that gives him the category; nil for one that his grade has.
        let address: String?
    }

    static let template: String = "school/pupil"
    let title: String
    let section: String = ""
    private(set) var diets: [Tag] = []
    /// Why there are none; nil for a reader who may not know.
    private(set) var noDiets: String? = nil
    /// The address of his diets.
    private(set) var diet: String? = nil
    /// A line for each meal on today's menu: «Обед: заказано».
    private(set) var meals: [String] = []
    /// The categories of free meals that he has today.
    private(set) var held: [Category] = []
    /// The categories that a document could give him.
    private(set) var offered: [Category] = []

    private(set) var isHidden: Bool = true

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let id: UUID = try visit.uuid("child")
        let powers: Powers = try Directory.powers(of: visit.viewer, about: [id], at: visit.now, on: visit.today, in: tx)
        guard let child = try Directory.child(id, in: tx) else { throw Problem.notFound }
        title = visit.tr("Meals")
        guard try Directory.school(child.schoolID, in: tx)?.has(module: "canteen") != false else { return }
        if powers.may(.seeDiet, id) {
            diets = (try Diet.of([id], on: visit.today, in: tx)[id] ?? []).map { Tag.alarm($0.words(visit)) }
            diet = Routes.address("/canteen/children/{child}/diet", id)
            if diets.isEmpty {
                let isWithheld: Bool = try HealthConsent.isTakenBack(for: id, in: tx)
                noDiets = isWithheld ? DietPage.noConsent(visit) : visit.tr("No allergy or diet is recorded.")
            }
        }
        if powers.may(.seeMeals, id) {
            meals = try Places(of: child, on: visit.today, in: tx).all.map { Self.line(about: $0, visit) }
        }
        if powers.may(.giveMealCategories, at: child.schoolID) { try readCategories(of: child, visit, in: tx) }
        isHidden = diet == nil && meals.isEmpty && held.isEmpty && offered.isEmpty
    }

    private static func line(about place: Place, _ visit: Visit) -> String {
        let meal: String = visit.tr(place.meal.title)
        if place.bill?.isPaid == true || place.atTill != nil { return visit.tr("%@ today: served", meal) }
        return place.isOrdered ? visit.tr("%@ today: ordered", meal) : visit.tr("%@ today: not ordered", meal)
    }

    private mutating func readCategories(of child: ChildRecord, _ visit: Visit, in tx: borrowing Transaction) throws {
        guard let grade = child.className?.grade else { return }
        let today: Day = visit.today
        let documents: [MealEntitlement] = try MealEntitlement.all(of: child.id, at: child.schoolID, in: tx)
        for category in try MealCategory.all(of: child.schoolID, in: tx) where category.isFor(grade: grade, since: today) {
            let own: MealEntitlement? = documents.first { $0.categoryID == category.id && $0.validFrom <= today && today <= $0.lastDay }
            if category.kind == .grade || own != nil {
                let isHeld: Bool = category.rate(on: today) != nil && category.terms(on: today).grades.contains(grade)
                if isHeld { held.append(Category(name: category.title, address: own?.address)) }
            } else if today <= category.validUntil ?? today {
                let form: String = Routes.address(
                    "/canteen/schools/{school}/categories/{category}", child.schoolID, category.id, query: ["pupil": child.id],
                    fragment: "give")
                offered.append(Category(name: category.title, address: form))
            }
        }
    }
}
