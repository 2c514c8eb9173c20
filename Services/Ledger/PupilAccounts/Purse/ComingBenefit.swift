import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A child's right to free meals with its days, so that a forecast counts one that has just begun or ended.
struct ComingBenefit: Codable, Sendable {
    /// A recent purchase, as it was paid.
    struct Sale: Codable, Sendable {
        let id: UUID
        let day: Day
        let amount: Money
        let budget: Money
        let subsidised: Money
        /// What the family got back.
        let refunded: Money
        let portions: [SoldPortions]?
        let isClassMeal: Bool
        /// Whether all of it was refunded, so that it takes nothing of the day's rate.
        var isReturned: Bool = false
    }

    let categoryID: UUID
    /// The pupil's present grade.
    let grade: Int
    let rates: [MealRate]
    let isByGrade: Bool
    let isWithdrawn: Bool
    let from: Day?
    let until: Day?

    /// A JSON list of the past, present and coming rights of the pupil `p` with the account `m`.
    static let list: SQL = """
        (select coalesce(jsonb_agg(jsonb_build_object(
            'categoryID', c.id, 'grade', p.grade, 'rates', dated_rates(c), 'isByGrade', c.kind = 'grade', 'from', e.valid_from,
            'until', least(e.valid_until, c.valid_until), 'isWithdrawn', c.ended or e.ended is true)), '[]')
        from meal_category c left join meal_entitlement e on e.person_id = m.person_id and e.category_id = c.id and c.kind <> 'grade'
        where c.school_id = m.school_id and c.kind <> 'home' and (c.kind = 'grade' or e.id is not null) and exists (
            select from jsonb_array_elements(dated_rates(c)) rate
            where p.grade between (rate #>> '{terms,gradeFrom}')::integer and (rate #>> '{terms,gradeTo}')::integer))
        """

    /// Returns what the family would pay for each sale with the rights of a day. Where no right is known, that is what it has paid.
    static func reprice(_ sales: [Sale], by benefits: [ComingBenefit], on day: Day) -> [MoneyForecast.Purchase] {
        let categories: [BudgetDay.Category] = benefits.compactMap { $0.category(on: day) }
        return Dictionary(grouping: sales, by: \.day).values.flatMap { ofDay -> [MoneyForecast.Purchase] in
            let sold: [BudgetDay.Sale] = ofDay.filter { !$0.isReturned }.map {
                // The meal with the class is the one that the budget pays, and a second portion is the family's.
                BudgetDay.Sale(
                    id: $0.id, soldAt: $0.isClassMeal ? .distantPast : .distantFuture, portions: $0.portions ?? [], left: $0.amount,
                    refunded: [])
            }
            let parts: [UUID: [BudgetPart]] = categories.isEmpty ? [:] : BudgetDay(sales: sold, categories: categories).parts
            return ofDay.map { sale in
                let isAsPaid: Bool = benefits.isEmpty || sale.portions == nil || sale.isReturned
                let budget: Money = isAsPaid ? sale.budget : parts[sale.id]?.amount ?? .zero
                let meals: Money = sale.isClassMeal ? sale.amount : (sale.portions ?? []).map { $0.price * $0.quantity }.total
                return MoneyForecast.Purchase(
                    day: sale.day, share: max(.zero, sale.amount - budget - sale.subsidised), buffet: sale.amount - meals,
                    refunded: sale.isReturned ? sale.amount : sale.refunded, isClassMeal: sale.isClassMeal)
            }
        }
    }

    private func category(on day: Day) -> BudgetDay.Category? {
        guard !isWithdrawn, from ?? day <= day, day <= until ?? day else { return nil }
        return rates.category(categoryID, isByGrade: isByGrade, inGrade: grade, on: day)
    }
}
