import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes a caterer's meals of one day at a school, unless the school has its own version of that day (CT-7).
struct PublishCateredDay: Sendable {
    enum Outcome: Sendable, CaseIterable {
        /// The school has the caterer's menu now, or had it already.
        case published
        case changedBySchool
        case ofOtherCaterer
        case sold
        case dayOff
        case isOver
    }

    let caterer: UUID
    let day: Day
    let meals: [PublishedMeal]

    /// - Returns: nil if the school does not admit the caterer on the day.
    func run(at id: UUID, now: Date, in tx: borrowing Transaction, outbox: Outbox) throws -> Outcome? {
        guard let school: SchoolRecord = try Directory.school(id, in: tx), school.takesMenu(of: caterer, on: day) else { return nil }
        guard day >= school.zone.day(of: now) else { return .isOver }
        guard try MealCalendar.of(id, on: day, in: tx).hasMeals(day) else { return .dayOff }
        // The cycle's lock orders two presses, and the menu's lock orders a press and the kitchen's publication or withdrawal.
        try CyclicMenu.lock(id, in: tx)
        let menu: UUID? = try tx.first("select id from menu where school_id = \(id) and day = \(day) for update", as: UUID.self)
        let author: CateredDays.Author = try CateredDays(of: caterer, at: [id], from: day, through: day, in: tx).author(at: school, on: day)
        if author == .school { return .changedBySchool }
        if author == .otherCaterer { return .ofOtherCaterer }
        let own: [PublishedMeal] = try spelled(for: id, in: tx)
        if menu == nil {
            guard try claim(at: id, in: tx) else { return .changedBySchool }
        } else {
            if author == .caterer, try MenuOfDay.meals(school: id, day: day, in: tx) == own { return .published }
            if try WithdrawMenu.isSold(at: id, on: day, in: tx) { return .sold }
        }
        try ImportMenu.save(day, own, school: id, caterer: caterer, in: tx, outbox: outbox)
        CanteenNews.ordersChanged.note([id])
        return .published
    }

    /// Inserts the day's row, which `ImportMenu.save` raises to version 1; false if the kitchen has published the day meanwhile.
    private func claim(at school: UUID, in tx: borrowing Transaction) throws -> Bool {
        try tx.execute(
            """
            insert into menu (id, school_id, day, version) values (\(ImportMenu.menuID(of: school, on: day)), \(school), \(day), 0)
            on conflict do nothing
            """) == 1
    }

    /// Returns the meals with the school's spelling of each ration, by which its classes are assigned to it.
    private func spelled(for school: UUID, in tx: borrowing Transaction) throws -> [PublishedMeal] {
        let served: [String] = try ServedRation.all(of: school, around: day, in: tx).map(\.ration)
        let known: [String] = try served + CyclicMenu.of(school, in: tx).rations
        return meals.map {
            PublishedMeal(kind: $0.kind, ration: CyclicMenu.ration(named: $0.ration, among: known), shift: $0.shift, dishes: $0.dishes)
        }
    }
}
