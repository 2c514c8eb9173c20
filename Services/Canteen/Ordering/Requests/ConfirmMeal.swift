import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Charges each pupil of a class whom the tutor marks as having eaten a meal, one sale each (CA-07, AC-13, D-02).
///
/// A sale's id is derived from child, meal and day, so confirming again, from any page or instance, charges nobody
/// twice. No till waits, so the charge never expires: Ledger posts or declines it on arrival. A declined charge is
/// retried at the tutor's request as a new attempt of the same sale; an undone charge is followed by a new sale. A
/// child who bought the meal at a till is charged only for a second portion.
///
/// A child who has not eaten pays nothing, unless the school charges for meals cooked and not eaten. That rule spares a
/// meal that a category covers: the budget pays only for what was eaten (SM-5), and the family does not owe its part.
struct ConfirmMeal {
    enum Refused: Error, Equatable {
        /// The day has not come, is too long ago, or is after the school's closing.
        case notNow
        /// The ticks add up to this sum, which differs from the one that the tutor was shown.
        case otherSum(Money)
    }

    /// For how many days a meal can still be confirmed.
    static let daysToConfirm = 7

    let schoolClass: UUID
    let day: Day
    let meal: MealKind
    let ticks: MealTicks
    let by: UUID
    /// The sum on the tutor's button; nil for a program, which charges in one step.
    var shownSum: Money?

    /// Returns the deterministic id of the sale for a child's meal on a day.
    ///
    /// - Parameter takenBack: how many earlier charges for this meal were undone.
    static func saleID(of child: UUID, _ meal: MealKind, on day: Day, takenBack: Int = 0) -> UUID {
        .derived(from: child, "meal \(day) \(meal.rawValue)" + (takenBack == 0 ? "" : " after \(takenBack)"))
    }

    /// - Returns: how many charges were asked for.
    /// - Throws: `Refused`.
    @discardableResult
    func run(in transaction: borrowing Transaction, outbox: Outbox, at now: Date) throws -> Int {
        guard let record = try Directory.schoolClass(schoolClass, in: transaction) else { return 0 }
        let school: SchoolRecord? = try Directory.school(record.schoolID, in: transaction)
        let today = (school?.zone ?? .moscow).day(of: now)
        guard day <= today, day > today - Self.daysToConfirm, school?.isClosed(on: day) != true else { throw Refused.notNow }
        let roll: MealRoll = try MealRoll(of: [record], at: record.schoolID, on: day, in: transaction)
        try Serving.lock(roll.pupils.map(\.id), in: transaction)
        let places = try Places(of: roll, in: transaction).of(meal)
        let charged = ticks.charged(among: places, try OrderRules.of(record.schoolID, in: transaction))
        let sum = charged.map(\.price).total
        // A form that is sent twice has nothing left to charge, and needs no question.
        if let shownSum, shownSum != sum, !charged.isEmpty { throw Refused.otherSum(sum) }
        try UneatenMeals.save(
            places.filter { $0.box == .eaten && !ticks.isTicked($0) }.map(\.child.id), eaten: places.filter(ticks.isTicked).map(\.child.id),
            meal, on: day, in: transaction)
        let attempts =
            try sell(charged.filter { $0.bill?.state != .refused }, school: record.schoolID, in: transaction, at: now)
            + AskedMeal.retry(charged.filter { $0.bill?.state == .refused }.compactMap(\.bill?.sale), by: by, in: transaction)
        let meals = try describe(attempts, among: charged, school: record.schoolID, in: transaction)
        let charges = zip(attempts, meals).map { charge($0, $1, school: record.schoolID, today: today, at: now) }
        try outbox.publish(charges, in: transaction)
        CanteenNews.ordersChanged.note([record.schoolID])
        return charges.count
    }

    private func sell(_ places: [Place], school: UUID, in transaction: borrowing Transaction, at now: Date) throws -> [AskedMeal] {
        guard !places.isEmpty else { return [] }
        let places = places.sorted { $0.child.id.uuidString < $1.child.id.uuidString }
        let ids = places.map { Self.saleID(of: $0.child.id, meal, on: day, takenBack: $0.bills.count) }
        let items = places.map { place in
            [
                SoldItem(
                    name: title(of: place.child.id), quantity: 1, price: place.served.meal.price,
                    parts: place.served.meal.dishes.map { SoldPart(name: $0.name, quantity: 1) })
            ]
        }
        let asked: [UUID] = try transaction.rows(
            """
            with sold as (
                insert into sale (id, school_id, till_name, person_id, kind, meal, amount_kopecks, items, basket, sold_by, sold_at, day, state,
                    class_id)
                select id, \(school), '', child, \(PurchaseKind.collective.rawValue), \(meal.rawValue), amount, items, basket, \(by), \(now),
                    \(day), 'pending', \(schoolClass)
                from unnest(\(ids), \(places.map(\.child.id)), \(places.map(\.served.meal.price)), \(items.map { JSON($0) }),
                    \(places.map { JSON([Basket.Line(item: $0.served.id, quantity: 1)]) })) as eaten (id, child, amount, items, basket)
                on conflict (id) do nothing
                returning id)
            insert into attempt (charge_id, sale_id, number, state)
            select a.charge, sold.id, 1, 'asked' from unnest(\(ids), \(ids.map { Attempt.chargeID(of: $0, number: 1) })) as a (id, charge)
            join sold using (id)
            returning sale_id
            """, as: UUID.self)
        let isAsked = Set(asked)
        return zip(ids, places).filter { id, _ in isAsked.contains(id) }.map { id, place in
            AskedMeal(sale: id, number: 1, child: place.child.id, amount: place.served.meal.price)
        }
    }

    /// Returns the name of a child's sale and charge.
    private func title(of child: UUID, saysDay: Bool = false) -> String {
        let isEaten: Bool = [ticks.eaten, ticks.again, ticks.second].contains { $0.contains(child) }
        return AskedMeal.title(of: meal, on: saysDay ? day : nil, isEaten: isEaten)
    }

    /// Stores with each sale, and returns, the portions and the budget's benefit for its attempt.
    ///
    /// Categories are looked up for every attempt, since a child may get one after a refusal.
    private func describe(_ attempts: [AskedMeal], among places: [Place], school: UUID, in transaction: borrowing Transaction)
        throws -> [SoldMeals]
    {
        guard !attempts.isEmpty else { return [] }
        let coverage = try Coverage.of(attempts.map(\.child), at: school, on: day, in: transaction)
        let meals = attempts.map { asked in
            let place = places.first { $0.child.id == asked.child }
            let portions = [SoldPortions(meal: meal.rawValue, ration: place?.served.meal.ration ?? "", price: asked.amount, quantity: 1)]
            let isFirstEaten = place.map { ticks.isTicked($0) && $0.box != .second } ?? false
            return SoldMeals(portions: portions, benefit: isFirstEaten ? coverage[asked.child]?.benefit(for: portions) : nil)
        }
        try AskedMeal.store(meals, of: attempts, in: transaction)
        return meals
    }

    /// Builds the charge command for an attempt.
    private func charge(_ asked: AskedMeal, _ meals: SoldMeals, school: UUID, today: Day, at now: Date) -> Charge {
        Charge(
            chargeID: asked.chargeID, saleID: asked.sale, attempt: asked.number, personID: asked.child, amount: asked.amount,
            kind: .collective, what: title(of: asked.child, saysDay: day != today), by: by, soldAt: now, mealDay: day,
            portions: meals.portions, benefit: meals.benefit, schoolID: school)
    }
}
