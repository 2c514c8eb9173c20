import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A meal that a tutor confirmed and Ledger declined, and that the child has not paid for at a till either.
struct DeclinedMeal: Sendable {
    let sale: UUID
    /// The charge of its last attempt. A form names it, so that it decides only the refusal that its reader saw.
    let chargeID: UUID
    let attempt: Int
    let child: UUID
    let day: Day
    let meal: MealKind
    let amount: Money
    let reason: DeclineReason?
    let portions: [SoldPortions]?
    /// False for a meal that the school's rule charges although it was not eaten; the budget pays nothing of it.
    let isEaten: Bool
    /// Whether the accountant has decided not to charge it.
    let isDismissed: Bool
    /// What the budget would pay of it now. Only `priced` finds it.
    var fromBudget: Money = .zero

    /// Returns the declined meals of an open month, by day. The first open month has those too that were confirmed after their own
    /// month was closed.
    static func all(of booked: BookedMonth, in tx: borrowing Transaction) throws -> [DeclinedMeal] {
        guard !booked.isClosed else { return [] }
        let month: Month = booked.month
        let first: Day = booked.isFirstOpen ? month.first - ConfirmMeal.daysToConfirm : month.first
        return try tx.records(
            """
            select d.id, tried.charge_id, tried.number, d.person_id, d.day, d.meal, d.amount_kopecks, d.reason, d.portions,
                d.items -> 0 ->> 'name' as name, coalesce(d.dismissed_attempt = tried.number, false) as is_dismissed
            from sale d
            cross join lateral (select charge_id, number from attempt where sale_id = d.id order by number desc limit 1) tried
            where d.school_id = \(booked.school) and d.day between \(first) and \(month.last) and d.state = 'refused'
                and d.class_id is not null and not \(Serving.exists(like: "d"))
                and (d.day >= \(month.first) or d.sold_at >= (select max(closed_at) from booked_month where school_id = \(booked.school)))
            order by d.day, d.id
            """, as: DeclinedMeal.self)
    }

    /// Returns the declined meals of an open month with the budget's parts by today's documents and rates.
    static func priced(of booked: BookedMonth, in tx: borrowing Transaction) throws -> [DeclinedMeal] {
        var priced: [DeclinedMeal] = []
        for (day, meals) in try Dictionary(grouping: all(of: booked, in: tx), by: \.day).sorted(by: { $0.key < $1.key }) {
            let coverage: [UUID: Coverage] = try Coverage.of(meals.map(\.child), at: booked.school, on: day, in: tx)
            for var one in meals {
                if one.isEaten { one.fromBudget = coverage[one.child]?.budgetParts(of: [one.meal: one.amount])[one.meal] ?? .zero }
                priced.append(one)
            }
        }
        return priced
    }

    /// Charges meals by a new attempt of their sales, whatever the accounts hold. The caller has read them under `Serving.lock`.
    ///
    /// Categories are looked up anew, since a document or a rate may have come after the refusal.
    static func charge(
        _ meals: [DeclinedMeal], of booked: BookedMonth, by accountant: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws -> Int {
        let attempts: [AskedMeal] = try AskedMeal.retry(meals.map(\.sale), by: accountant, in: tx)
        let asked: [UUID: AskedMeal] = Dictionary(attempts.map { ($0.sale, $0) }) { $1 }
        for (day, own) in Dictionary(grouping: meals, by: \.day).sorted(by: { $0.key < $1.key }) {
            let coverage: [UUID: Coverage] = try Coverage.of(own.map(\.child), at: booked.school, on: day, in: tx)
            let named: Day? = day == booked.zone.day(of: now) ? nil : day
            let retried: [(DeclinedMeal, AskedMeal)] = own.compactMap { one in asked[one.sale].map { (one, $0) } }
            let sold: [SoldMeals] = retried.map { $0.0.soldMeals(coverage[$0.0.child]) }
            try AskedMeal.store(sold, of: retried.map(\.1), in: tx)
            let charges: [Charge] = zip(retried, sold).map { pair, sold in
                let (one, attempt): (DeclinedMeal, AskedMeal) = pair
                // Ledger posts a charge with an `offlineDay` whatever the balance.
                return Charge(
                    chargeID: attempt.chargeID, saleID: one.sale, attempt: attempt.number, personID: one.child, amount: one.amount,
                    kind: .collective, what: AskedMeal.title(of: one.meal, on: named, isEaten: one.isEaten), by: accountant, soldAt: now,
                    offlineDay: day, mealDay: day, portions: sold.portions, benefit: sold.benefit, schoolID: booked.school)
            }
            try outbox.publish(charges, in: tx)
        }
        return asked.count
    }

    /// Records that meals are not to be charged. They stay refused, so they can still be charged while their month is open.
    static func dismiss(_ meals: [DeclinedMeal], by accountant: UUID, in tx: borrowing Transaction, at now: Date) throws -> Int {
        let open: [DeclinedMeal] = meals.filter { !$0.isDismissed }
        return try tx.execute(
            """
            update sale set dismissed_attempt = seen.attempt, dismissed_by = \(accountant), dismissed_at = \(now)
            from unnest(\(open.map(\.sale))::uuid[], \(open.map(\.attempt))::bigint[]) as seen (id, attempt)
            where sale.id = seen.id and sale.id = any(\(open.map(\.sale)))
            """)
    }

    private func soldMeals(_ coverage: Coverage?) -> SoldMeals {
        let sold: [SoldPortions] = portions ?? [SoldPortions(meal: meal.rawValue, ration: "", price: amount, quantity: 1)]
        return SoldMeals(portions: sold, benefit: isEaten ? coverage?.benefit(for: sold) : nil)
    }
}

extension DeclinedMeal: Record {
    init(row: DatabaseRow) throws {
        let meal: MealKind = try row["meal", as: String?.self].flatMap(MealKind.init) ?? .lunch
        try self.init(
            sale: row["id"], chargeID: row["charge_id"], attempt: row["number"], child: row["person_id"], day: row["day"], meal: meal,
            amount: row["amount_kopecks"], reason: row["reason", as: String?.self].flatMap(DeclineReason.init),
            portions: row["portions", as: JSON<[SoldPortions]>?.self]?.value,
            isEaten: row["name", as: String?.self] != AskedMeal.title(of: meal, on: nil, isEaten: false), isDismissed: row["is_dismissed"])
    }
}
