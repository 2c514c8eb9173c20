import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A child's latest purchases and his rights to free meals, from which the forecast of his balance is made.
struct MealHabits: Codable, Sendable {
    private struct Sale: Codable, Sendable {
        let id: UUID
        let day: Day
        let share: Money
        let budget: Money
        let isClassMeal: Bool
        let meal: String?
        /// The price of one portion; nil unless the bill shows which of its lines is the meal.
        let price: Money?

        /// The budget pays the meal with the class before one at a till.
        var portion: BudgetDay.Sale? {
            guard let meal, let price else { return nil }
            return BudgetDay.Sale(
                id: id, soldAt: isClassMeal ? .distantPast : .distantFuture,
                portions: [SoldPortions(meal: meal, ration: "", price: price, quantity: 1)], left: price, refunded: [])
        }
    }

    private struct Right: Codable, Sendable {
        let categoryID: UUID
        let schoolID: UUID
        let classID: UUID
        let meals: [String]
        let rates: [MealRate]
        let isByGrade: Bool
        let isWithdrawn: Bool
        let from: Day?
        let until: Day?

        func category(on day: Day) -> BudgetDay.Category? {
            guard !isWithdrawn, from ?? day <= day, day <= until ?? day, let rate = rates.amount(on: day) else { return nil }
            return BudgetDay.Category(id: categoryID, meals: meals, rate: rate, isByGrade: isByGrade)
        }
    }

    /// The purchases that a read has already priced, by the day of the forecast and the child.
    final class Priced: ReadMemory {
        var purchases: [Day: [UUID: [MoneyForecast.Purchase]]] = [:]
    }

    private let sales: [Sale]
    private let rights: [Right]
    /// A child who has left buys nothing more, so his balance has no forecast.
    private let isEnrolled: Bool

    /// Returns the expression that reads them as JSON.
    static func json(of child: SQL, upTo day: Day) -> SQL {
        """
        jsonb_build_object('sales', \(StoredFacts.recentPurchases(of: child, upTo: day)),
            'isEnrolled', exists (select from \(Directory.pupilsWithZones) enrolled where enrolled.person_id = \(child) offset 0),
            'rights', (
            select coalesce(jsonb_agg(jsonb_build_object(
                'categoryID', category.id, 'schoolID', place.school_id, 'classID', pupil.class_id, 'meals', category.meals,
                'rates', category.rates, 'isByGrade', category.kind = 'grade', 'isWithdrawn', category.ended, 'from', held.valid_from,
                'until', least(held.valid_until, category.valid_until))), '[]')
            from \(Directory.pupilsInClasses) pupil
            join \(Directory.pupilsWithZones) place on place.person_id = pupil.person_id
            cross join lateral (select * from meal_category where school_id = place.school_id offset 0) category
            left join meal_entitlement held on held.child_id = \(child) and held.category_id = category.id and category.kind <> 'grade'
            where pupil.person_id = \(child) and category.kind <> 'home' and pupil.grade between category.grade_from and category.grade_to
                and (category.kind = 'grade' or held.id is not null)))
        """
    }

    /// Returns the purchases at what the family would pay on the next school day, as Ledger's pages count them.
    ///
    /// The calendar is read only if a right is about to change. Where no right is known, a purchase costs what was paid.
    func purchases(after today: Day, in tx: borrowing Transaction) throws -> [MoneyForecast.Purchase] {
        guard isEnrolled, !sales.isEmpty else { return [] }
        var day: Day = today + 1
        let ahead: ClosedRange<Day> = day...(day + MoneyForecast.horizon)
        if let changing = rights.first(where: { right in ahead.contains { right.category(on: $0) != right.category(on: day) } }) {
            let calendar: SchoolDays = try Directory.schoolDays(of: changing.schoolID, in: tx)
            day = ahead.first { calendar.learningDay($0, of: changing.classID).isSchoolDay } ?? day
        }
        let categories: [BudgetDay.Category] = rights.compactMap { $0.category(on: day) }
        return Dictionary(grouping: sales, by: \.day).values.flatMap { ofDay -> [MoneyForecast.Purchase] in
            let parts: [UUID: [BudgetPart]] =
                categories.isEmpty ? [:] : BudgetDay(sales: ofDay.compactMap(\.portion), categories: categories).parts
            return ofDay.map { sale in
                let budget: Money = parts[sale.id]?.amount ?? .zero
                let share: Money = rights.isEmpty || sale.portion == nil ? sale.share : max(.zero, sale.share + sale.budget - budget)
                return MoneyForecast.Purchase(day: sale.day, share: share, isClassMeal: sale.isClassMeal)
            }
        }
    }
}
