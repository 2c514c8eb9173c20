import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A child's latest purchases, his ordered meals and his rights to free meals, from which the forecast of his balance is made.
struct MealHabits: Codable, Sendable {
    private struct Sale: Codable, Sendable {
        let id: UUID
        let day: Day
        let school: UUID?
        let share: Money
        let budget: Money
        let isClassMeal: Bool
        let meal: String?
        /// The price of one portion; nil unless the bill shows which of its lines is the meal.
        let price: Money?
        /// The price of the lines that are no meal.
        let goods: Money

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
        /// The pupil's present grade.
        let grade: Int
        /// The meals of a rate without terms, which is for the pupil's grade.
        let meals: [String]
        let rates: [MealRate]
        let isByGrade: Bool
        let isWithdrawn: Bool
        let from: Day?
        let until: Day?

        func category(on day: Day) -> BudgetDay.Category? {
            guard !isWithdrawn, from ?? day <= day, day <= until ?? day, let rate = rates.rate(on: day) else { return nil }
            guard rate.terms?.grades.contains(grade) != false else { return nil }
            return BudgetDay.Category(id: categoryID, meals: rate.terms?.meals ?? meals, rate: rate.amount, isByGrade: isByGrade)
        }
    }

    private struct Refund: Codable, Sendable {
        let saleID: UUID
        let amount: Money
    }

    private struct Place: Codable, Sendable {
        let pupil: UUID
        let school: UUID
        let schoolClass: UUID?
        /// Whether the school has a closing day.
        let isClosing: Bool
    }

    /// The habits that a read has already priced, by the day of the forecast and the child.
    final class Priced: ReadMemory {
        var diners: [Day: [UUID: MoneyForecast.Diner]] = [:]
    }

    /// The calendars that a read has got with the lessons, by school. They lack the day on which a school closes.
    final class Calendars: ReadMemory {
        var bySchool: [UUID: SchoolDays] = [:]
    }

    private let sales: [Sale]
    private let rights: [Right]
    private let refunds: [Refund]
    private let orders: [OrderedMeals]?
    /// Nil for a child who has left: he buys nothing more, so his balance has no forecast.
    private let place: Place?

    /// Returns the expression that reads them as JSON.
    static func json(of child: SQL, upTo day: Day) -> SQL {
        """
        jsonb_build_object('sales', \(StoredFacts.recentPurchases(of: child, upTo: day)),
            'refunds', \(StoredFacts.recentRefunds(of: child, upTo: day)),
            'orders', (select periods from coming_meals where child_id = \(child)),
            'place', (
                select jsonb_build_object('pupil', enrolled.person_id, 'school', enrolled.school_id,
                    'isClosing', enrolled.closed_on is not null, 'schoolClass', (
                    select seated.class_id from \(Directory.pupilsInClasses) seated where seated.person_id = \(child)))
                from \(Directory.pupilsWithZones) enrolled where enrolled.person_id = \(child)),
            'rights', (
            select coalesce(jsonb_agg(jsonb_build_object(
                'categoryID', category.id, 'grade', pupil.grade, 'meals', category.meals,
                'rates', category.rates, 'isByGrade', category.kind = 'grade', 'isWithdrawn', category.ended, 'from', held.valid_from,
                'until', least(held.valid_until, category.valid_until))), '[]')
            from \(Directory.pupilsInClasses) pupil
            join \(Directory.pupilsWithZones) place on place.person_id = pupil.person_id
            cross join lateral (select * from meal_category where school_id = place.school_id offset 0) category
            left join meal_entitlement held on held.child_id = \(child) and held.category_id = category.id and category.kind <> 'grade'
            where pupil.person_id = \(child) and category.kind <> 'home' and (category.kind = 'grade' or held.id is not null) and exists (
                select from jsonb_array_elements(category.rates) rate
                where pupil.grade between coalesce((rate #>> '{terms,gradeFrom}')::integer, category.grade_from)
                    and coalesce((rate #>> '{terms,gradeTo}')::integer, category.grade_to))))
        """
    }

    /// Returns what the forecast needs of him, as Ledger's pages count it.
    ///
    /// It takes no statement if the school is among the read's `Calendars`, unless the school closes.
    func diner(on today: Day, in tx: borrowing Transaction) throws -> MoneyForecast.Diner {
        guard let place else { return MoneyForecast.Diner() }
        guard !place.isClosing, let calendar = tx.memory(Calendars.self).bySchool[place.school] else {
            return try MoneyForecast.Diner(
                pupil: place.pupil, of: place.schoolClass, at: place.school, orders: orders ?? [], today: today, in: tx,
                purchases: purchases)
        }
        let ahead: ClosedRange<Day> = (today + 1)...(today + MoneyForecast.horizon)
        let next: Day = ahead.first { calendar.eats(on: $0, in: place.schoolClass, pupil: place.pupil) } ?? today + 1
        return MoneyForecast.Diner(
            purchases: purchases(asOf: next), orders: orders ?? [], calendar: calendar, schoolClass: place.schoolClass, pupil: place.pupil)
    }

    /// Returns the purchases at what the family would pay on a day. Where no right is known, a purchase costs what was paid.
    private func purchases(asOf day: Day) -> [MoneyForecast.Purchase] {
        let refunded: [UUID: Money] = Dictionary(
            refunds.map { (WhenSomethingHappens.purchase(of: $0.saleID), $0.amount) }, uniquingKeysWith: +)
        let categories: [BudgetDay.Category] = rights.compactMap { $0.category(on: day) }
        // What he ate at a former school says nothing about this one.
        let own: [Sale] = sales.filter { $0.school == nil || $0.school == place?.school }
        return Dictionary(grouping: own, by: \.day).values.flatMap { ofDay -> [MoneyForecast.Purchase] in
            // A meal that was refunded takes nothing of the day's rate. One that was then charged again counts once.
            let kept: [Sale] = ofDay.filter { sale in refunded[sale.id].map { $0 < sale.share } ?? true }
            let standing: [Sale] = kept.filter { sale in
                rights.isEmpty || !sale.isClassMeal || sale.portion == nil
                    || kept.first { $0.isClassMeal && $0.meal == sale.meal }?.id == sale.id
            }
            let parts: [UUID: [BudgetPart]] =
                categories.isEmpty ? [:] : BudgetDay(sales: standing.compactMap(\.portion), categories: categories).parts
            return ofDay.map { sale in
                guard sale.portion == nil || standing.contains(where: { $0.id == sale.id }) else {
                    return MoneyForecast.Purchase(day: sale.day, share: sale.share, refunded: sale.share, isClassMeal: sale.isClassMeal)
                }
                let budget: Money = parts[sale.id]?.amount ?? .zero
                let share: Money = rights.isEmpty || sale.portion == nil ? sale.share : max(.zero, sale.share + sale.budget - budget)
                let buffet: Money = sale.isClassMeal ? .zero : sale.meal ?? "buffet" == "buffet" ? share : sale.goods
                return MoneyForecast.Purchase(
                    day: sale.day, share: share, buffet: buffet, refunded: refunded[sale.id] ?? .zero, isClassMeal: sale.isClassMeal)
            }
        }
    }
}
