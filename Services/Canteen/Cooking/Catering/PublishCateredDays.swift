import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes a caterer's meals of some days of a week at his schools, except where a school has its own version of a day (CT-7).
struct PublishCateredDays: Sendable {
    enum Outcome: Sendable, CaseIterable {
        /// The school has the caterer's menu now, or had it already.
        case published
        case changedBySchool
        case ofOtherCaterer
        case sold
        case dayOff
        case isOver
    }

    /// The schools' names, by day and by what happened at them.
    typealias Results = [Day: [Outcome: [String]]]

    let plan: CatererPlan
    /// In their order. Each has meals, and all their dishes have prices.
    let days: [Day]

    /// Publishes each school in a transaction of its own. A second run finishes what an interrupted one has left.
    func run(at schools: [SchoolRecord], now: Date, _ database: Database, _ outbox: Outbox) async throws -> Results {
        var results: Results = [:]
        for school in schools where days.contains(where: { school.takesMenu(of: plan.caterer, on: $0) }) {
            let outcomes: [Day: Outcome] = try await database.transaction { try publish(at: school.id, now: now, in: $0, outbox) }
            await CanteenNews.ordersChanged.tell(database)
            for (day, outcome) in outcomes { results[day, default: [:]][outcome, default: []].append(school.name) }
        }
        return results
    }

    /// - Returns: no entry for a day on which the school does not admit the caterer.
    private func publish(at id: UUID, now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws -> [Day: Outcome] {
        guard let first = days.first, let last = days.last, let school = try Directory.school(id, in: tx) else { return [:] }
        // The cycle's lock orders two presses, and the menus' locks order a press and the kitchen's publication or withdrawal.
        try CyclicMenu.lock(id, in: tx)
        let existing: [Day] = try tx.rows(
            "select day from menu where school_id = \(id) and day = any(\(days)) order by day for update", as: Day.self)
        // A dish that was changed since the press must not be written over.
        var plan: CatererPlan = self.plan
        try plan.readChanges(in: tx)
        let calendar: MealCalendar = try MealCalendar.of(id, from: first, through: last, in: tx)
        let written: CateredDays = try CateredDays(of: plan.caterer, at: [id], from: first, through: last, in: tx)
        let served: [Day: [MenuOfDay.Served]] = try MenuOfDay.served(school: id, from: first, until: last, in: tx)
        let rations: [String] = try ServedRation.all(of: id, around: first, in: tx).map(\.ration) + CyclicMenu.of(id, in: tx).rations
        var outcomes: [Day: Outcome] = [:]
        for day in days where school.takesMenu(of: plan.caterer, on: day) {
            let planned: [DraftMeal] = plan.meals(on: day)
            let meals: [PublishedMeal] = planned.compactMap(\.served).spelled(like: rations)
            guard !meals.isEmpty, meals.count == planned.count else { continue }
            let author: CateredDays.Author = written.author(at: school, on: day)
            let isReplacing: Bool = existing.contains(day)
            if day < school.zone.day(of: now) {
                outcomes[day] = .isOver
            } else if !calendar.hasMeals(day) {
                outcomes[day] = .dayOff
            } else if author == .otherCaterer {
                outcomes[day] = .ofOtherCaterer
            } else if author == .caterer, served[day]?.map(\.meal) == meals {
                outcomes[day] = .published
            } else if try author == .school || !isReplacing && !ImportMenu.claim(day, at: id, in: tx) {
                outcomes[day] = .changedBySchool
            } else if try isReplacing && WithdrawMenu.isSold(at: id, on: day, in: tx) {
                outcomes[day] = .sold
            } else {
                try ImportMenu.save(day, meals, school: id, caterer: plan.caterer, in: tx, outbox: outbox)
                if isReplacing { try dropFormerDishes(of: day, at: school, now: now, in: tx) }
                CanteenNews.ordersChanged.note([id])
                outcomes[day] = .published
            }
        }
        return outcomes
    }

    /// A count reads all the school's pupils. So a single day is counted at once, and a week is left to the job.
    private func dropFormerDishes(of day: Day, at school: SchoolRecord, now: Date, in tx: borrowing Transaction) throws {
        if days.count == 1 {
            try CountPortions.recount(day, of: school, at: now, in: tx)
        } else {
            try CountPortions.forget(day, of: school.id, in: tx)
        }
    }
}

extension [PublishedMeal] {
    /// Returns the meals with the known spelling of each ration. A school's classes are assigned to a ration by that spelling.
    func spelled(like rations: [String]) -> [PublishedMeal] {
        map {
            PublishedMeal(kind: $0.kind, ration: CyclicMenu.ration(named: $0.ration, among: rations), shift: $0.shift, dishes: $0.dishes)
        }
    }
}
