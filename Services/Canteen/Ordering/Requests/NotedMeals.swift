import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// What one absence note or trip does to a child's ordered meals, as `MealsCancelled` publishes it.
struct NotedMeals: Sendable {
    private struct Meals: Codable, Sendable, Equatable {
        var saved: [CancelledMeal] = []
        var late: [CancelledMeal] = []
    }

    let note: UUID
    private let child: UUID
    private let sentAt: Date
    /// What was last published; nil if that is not known.
    private let told: Meals?
    private var meals: Meals = Meals()

    /// Locks these notes and works out their meals, each day's at the school where the child eats on it.
    static func of(notes: [UUID], in tx: borrowing Transaction) throws -> [NotedMeals] {
        guard !notes.isEmpty else { return [] }
        let rows: [(UUID, UUID, Date, JSON<Meals>?)] = try tx.rows(
            "select id, person_id, told_at, told_meals from absence_note where id = any(\(notes)) order by id for update",
            as: UUID.self, UUID.self, Date.self, JSON<Meals>?.self)
        return try rows.map { note, child, sentAt, told in
            try NotedMeals(note: note, child: child, sentAt: sentAt, told: told?.value, meals: meals(of: note, about: child, in: tx))
        }
    }

    /// Publishes anew the running notes about these pupils whose meals have changed with a stay or with a giver's rights.
    static func retell(about pupils: [UUID], at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let running: [UUID] = try tx.rows(
            "select distinct note_id from absence where person_id = any(\(pupils)) and day >= \(SchoolZone.moscow.day(of: now) - 1)",
            as: UUID.self)
        for one in try of(notes: running, in: tx) where one.meals != one.told {
            if one.told != nil, let school = try Directory.child(one.child, in: tx)?.schoolID {
                try one.publish(isRetold: true, at: school, in: tx, outbox)
            } else {
                // An older version has published the note, and the family is not told the same again.
                try tx.execute("update absence_note set told_meals = \(JSON(one.meals)) where id = \(one.note)")
            }
        }
    }

    /// Publishes anew the running notes about a school's pupils whose meals have gone off or come back on some of these days.
    static func retell(at school: UUID, on days: [Day], now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard !days.isEmpty else { return }
        let pupils: [UUID] = try tx.rows(
            """
            select distinct a.person_id from \(Directory.allStays) s join absence a on a.person_id = s.person_id
            where s.school_id = \(school) and a.day = any(\(days)) and \(DiningPlace.stayIncludes("a.day"))
            """, as: UUID.self)
        try retell(about: pupils, at: now, in: tx, outbox)
    }

    /// Publishes the meals and remembers them.
    ///
    /// - Parameter isRetold: This says that the note itself is unchanged, so that the event needs a version beyond the note's.
    func publish(isRetold: Bool, at school: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let version: Int64? = try tx.first(
            """
            update absence_note set told_meals = \(JSON(meals)), times_retold = times_retold + \(isRetold)::boolean::integer
            where id = \(note) returning version + times_retold
            """, as: Int64.self)
        guard let version else { return }
        let day: Day = try Directory.zone(of: school, in: tx).day(of: sentAt)
        try outbox.publish(
            MealsCancelled(
                noteID: note, version: version, personID: child, schoolID: school, at: sentAt, day: day, saved: meals.saved,
                late: meals.late, ended: meals == Meals()), in: tx)
    }

    private static func meals(of note: UUID, about id: UUID, in tx: borrowing Transaction) throws -> Meals {
        guard let child = try Directory.child(id, in: tx) else { return Meals() }
        let days: [(Day, Bool, UUID)] = try tx.rows(
            """
            select a.day, a.is_in_time, m.school_id from absence a
            left join lateral \(DiningPlace.row(of: "a.person_id", on: "a.day")) place on true
            join menu m on m.day = a.day and m.school_id = coalesce(place.school_id, \(child.schoolID))
            where a.person_id = \(id) and a.note_id = \(note) order by a.day
            """, as: Day.self, Bool.self, UUID.self)
        var found: Meals = Meals()
        for (day, isInTime, school) in days {
            let places: [Place] = try Places(of: child, on: day, in: tx).all
            let coverage: Coverage? = try Coverage.of(id, at: school, on: day, in: tx)
            let isSubsidised: Bool = try KnownSubsidy.holds(for: id, on: day, in: tx)
            // A note neither saves nor misses a meal of a day that the child spends at home anyway.
            let meals: [CancelledMeal] = places.filter { $0.order.isWanted && $0.isCookedFor && $0.isAtSchool }.map { place in
                let share: Money = isSubsidised ? .zero : place.familyShare(among: places, coverage)
                return CancelledMeal(day: day, meal: place.meal.rawValue, price: share)
            }
            if isInTime { found.saved += meals } else { found.late += meals }
        }
        return found
    }
}
