import Directory
import Foundation
import Kernel
import Postgres

/// The class teacher orders for his class (CA-06), or a family for its child, until the kitchen begins to cook.
///
/// An order for one day on which a child may stay at home also says that he comes.
struct OrderMeals {
    struct Choice: Sendable, Hashable {
        let child: UUID
        let meal: MealKind
        let isWanted: Bool
    }

    enum Refused: Error, Equatable {
        /// The day's ordering deadline has passed.
        case closed
    }

    let school: UUID
    let day: Day
    /// Whether the order applies to every day from `day` on.
    let isStanding: Bool
    let side: OrderSide
    let choices: Set<Choice>
    let by: UUID
    /// For a request that is made ahead: the class that the children come to, and the scheduled change of year if that brings them.
    var prepared: (change: UUID?, schoolClass: UUID)?

    /// - Throws: `Refused`.
    func run(in transaction: borrowing Transaction, at now: Date) throws {
        // In one order, so that two who change the same class never wait in a ring.
        let choices = choices.sorted { ($0.child.uuidString, $0.meal.position) < ($1.child.uuidString, $1.meal.position) }
        guard !choices.isEmpty else { return }
        let children = choices.map(\.child)
        let meals = choices.map(\.meal.rawValue)
        let record: SchoolRecord? = try Directory.school(school, in: transaction)
        guard record?.isClosed(on: day) != true else { throw Refused.closed }
        let zone: SchoolZone = record?.zone ?? .moscow
        let rules: OrderRules = try OrderRules.of(school, in: transaction)
        let days: SchoolDays = try Directory.schoolDays(of: school, in: transaction)
        let places: [UUID: [Day: DiningPlace]] = try DiningPlace.of(Array(Set(children)), on: [day], in: transaction)
        let classes: [UUID?] = children.map { places[$0]?[day]?.schoolClass }
        guard Set(classes).allSatisfy({ rules.of($0, on: day, by: days).isOpen(day, at: now, in: zone) }) else { throw Refused.closed }
        let comes: [Bool] = zip(choices, classes).map { choice, schoolClass in
            let learning: LearningDay = days.learningDay(day, of: schoolClass ?? SchoolDays.noClass, pupil: choice.child)
            return !isStanding && choice.isWanted && StayingHome.Cooking(learning) == .forThoseWhoCome
        }
        try MealWishes.keepReplaced(
            where: """
                w.person_id = any(\(children)) and (w.person_id, w.meal) in (select * from unnest(\(children), \(meals)))
                    and w.side = \(side.rawValue) and w.from_on = \(day) and (\(isStanding) or not w.is_standing)
                """, at: school, by: by, in: transaction)
        if isStanding {
            // What holds from today on holds today too.
            try transaction.execute(
                """
                delete from meal_wish w using unnest(\(children), \(meals)) as said (child, meal)
                where w.person_id = said.child and w.meal = said.meal and w.side = \(side.rawValue) and w.from_on = \(day)
                    and not w.is_standing
                """)
        }
        let coverage: [UUID: Coverage] = try Coverage.of(Array(Set(children)), at: school, on: day, in: transaction)
        let areFree: [Bool] = choices.map { choice in
            coverage[choice.child]?.categories.contains { $0.meals.contains(choice.meal) } ?? false
        }
        try transaction.execute(
            """
            insert into meal_wish (person_id, school_id, meal, side, from_on, is_standing, is_wanted, said_by, said_at,
                was_free, prepared_in, prepared_for, says_he_comes)
            select child, \(school), meal, \(side.rawValue), \(day), \(isStanding), wanted, \(by), \(now),
                free, \(prepared?.change)::uuid, \(prepared?.schoolClass)::uuid, comes
            from unnest(\(children), \(meals), \(choices.map(\.isWanted)), \(areFree), \(comes))
                as said (child, meal, wanted, free, comes)
            on conflict (person_id, meal, side, is_standing, from_on) do update set school_id = excluded.school_id,
                is_wanted = excluded.is_wanted, said_by = excluded.said_by, said_at = excluded.said_at,
                was_free = excluded.was_free, free_counts_from = null, prepared_in = excluded.prepared_in,
                prepared_for = excluded.prepared_for, is_dormant = false, says_he_comes = excluded.says_he_comes
            """)
        try StaleOrders.note(pupils: children, in: transaction)
        CanteenNews.ordersChanged.note([school])
    }
}
