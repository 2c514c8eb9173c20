import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The menu of a school on any day (CA-01).
enum MenuOfDay {
    /// A meal with the identifier under which it is sold.
    struct Served: Sendable, Equatable {
        let id: UUID
        let meal: PublishedMeal
    }

    static func served(school: UUID, day: Day, in transaction: borrowing Transaction) throws -> [Served] {
        try served(school: school, from: day, until: day, in: transaction)[day] ?? []
    }

    /// The menus of several days at once, by day; a day without one is missing.
    static func served(
        school: UUID, from first: Day, until last: Day, in transaction: borrowing Transaction
    ) throws -> [Day: [Served]] {
        try served(schools: [school], from: first, until: last, in: transaction)[school] ?? [:]
    }

    /// The meals of some schools and days, as `menu` and `meal`. Each is found from its menu: joined plainly, all schools' are read.
    static func meals(of schools: [UUID], from first: Day, until last: Day) -> SQL {
        """
        (select * from menu where school_id = any(\(schools)) and day between \(first) and \(last)) menu
        cross join lateral (select * from meal where menu_id = menu.id offset 0) meal
        """
    }

    /// The same with each meal's `dish`.
    static func dishes(of schools: [UUID], from first: Day, until last: Day) -> SQL {
        "\(meals(of: schools, from: first, until: last)) cross join lateral (select * from dish where meal_id = meal.id offset 0) dish"
    }

    /// The menus of several schools and days, by school and day.
    static func served(
        schools: [UUID], from first: Day, until last: Day, in transaction: borrowing Transaction
    ) throws -> [UUID: [Day: [Served]]] {
        let rows = try transaction.records(
            """
            select school_id, day, meal.id, meal.meal, ration, shift, dish.name, yield_grams, kilocalories, protein_grams,
                fat_grams, carbohydrate_grams, recipe, price_kopecks, allergens, section
            from \(dishes(of: schools, from: first, until: last))
            order by day, meal.position, dish.position
            """
        ) { row in
            let dish = try PublishedDish(
                name: row["name"], yieldGrams: row["yield_grams"], kilocalories: DraftDish.possible(row["kilocalories"]),
                protein: DraftDish.possible(row["protein_grams"]), fat: DraftDish.possible(row["fat_grams"]),
                carbohydrates: DraftDish.possible(row["carbohydrate_grams"]), recipe: row["recipe"], price: row["price_kopecks"],
                allergens: row["allergens"], section: row["section"])
            return try DishOfMeal(dish, row: row)
        }
        var dishesOf: [UUID: [PublishedDish]] = [:]
        for row in rows { dishesOf[row.mealID, default: []].append(row.dish) }
        var served: [UUID: [Day: [Served]]] = [:]
        for row in rows {
            // The first row of a meal brings all its dishes.
            guard let own = dishesOf.removeValue(forKey: row.mealID) else { continue }
            served[row.schoolID, default: [:]][row.day, default: []].append(row.served(own))
        }
        return served
    }

    /// What each meal of some days gives as a whole, by school and day: one dish stands for all of them, with their sums and no name.
    static func nutrition(
        schools: [UUID], from first: Day, until last: Day, in transaction: borrowing Transaction
    ) throws -> [UUID: [Day: [Served]]] {
        let rows = try transaction.records(
            """
            select school_id, day, meal.id, meal.meal, ration, shift, kilocalories, protein_grams, fat_grams, carbohydrate_grams
            from \(meals(of: schools, from: first, until: last))
            cross join lateral (
                select sum(kilocalories) as kilocalories, sum(protein_grams) as protein_grams, sum(fat_grams) as fat_grams,
                    sum(carbohydrate_grams) as carbohydrate_grams
                from dish where meal_id = meal.id having count(*) > 0) sums
            order by day, meal.position
            """
        ) { row in
            let dish = try PublishedDish(
                name: "", yieldGrams: "", kilocalories: DraftDish.possible(row["kilocalories"]),
                protein: DraftDish.possible(row["protein_grams"]), fat: DraftDish.possible(row["fat_grams"]),
                carbohydrates: DraftDish.possible(row["carbohydrate_grams"]), recipe: "", price: .zero)
            return try DishOfMeal(dish, row: row)
        }
        var served: [UUID: [Day: [Served]]] = [:]
        for row in rows { served[row.schoolID, default: [:]][row.day, default: []].append(row.served([row.dish])) }
        return served
    }

    static func meals(school: UUID, day: Day, in transaction: borrowing Transaction) throws -> [PublishedMeal] {
        try served(school: school, day: day, in: transaction).map(\.meal)
    }

    /// The nearest days with a menu around a day, for the links before and after it.
    static func neighbours(
        school: UUID, day: Day, in transaction: borrowing Transaction
    ) throws -> (before: Day?, after: Day?) {
        try transaction.first(
            "select \(neighbourColumns(of: day)) from (select \(school)::uuid as id) school", as: Day?.self, Day?.self) ?? (nil, nil)
    }

    /// The same for a statement with the column `school.id`.
    static func neighbourColumns(of day: Day) -> SQL {
        """
        (select max(day) from menu where school_id = school.id and day < \(day)) as day_before,
            (select min(day) from menu where school_id = school.id and day > \(day)) as day_after
        """
    }

    /// The menu as everyone else hears of it; that of a day off has ended, and so has a withdrawn one, which has no meals.
    static func told(
        _ menu: UUID, version: Int64, school: UUID, day: Day, meals: [PublishedMeal], in transaction: borrowing Transaction
    ) throws -> MenuPublished {
        let zone = try Directory.zone(of: school, in: transaction)
        return MenuPublished(
            menuID: menu, version: version, schoolID: school, day: day,
            meals: meals.map {
                MenuMeal(meal: $0.kind.rawValue, name: $0.ration, price: $0.price, dishes: $0.dishes.map(\.name))
            }, orderUntil: try OrderRules.of(school, in: transaction).deadline(for: day, in: zone),
            ended: try meals.isEmpty || MealCalendar.of(school, on: day, in: transaction).isDayOff(day))
    }

    /// The kitchen takes orders until another hour: whoever knows the menus that are to come hears them anew.
    static func tellAgain(of school: UUID, from day: Day, in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        let menus = try transaction.rows(
            "update menu set version = version + 1 where school_id = \(school) and day >= \(day) returning id, version, day", as: UUID.self,
            Int64.self, Day.self)
        var again: [MenuPublished] = []
        for (menu, version, day) in menus {
            let meals = try meals(school: school, day: day, in: transaction)
            again.append(try told(menu, version: version, school: school, day: day, meals: meals, in: transaction))
        }
        try outbox.publish(again, in: transaction)
    }

    /// A page of all menus, for republishing.
    static func published(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [MenuPublished] {
        try transaction.rows(
            """
            select id, version, school_id, day from (
                select id, version, school_id, day from menu
                union all select id, version, school_id, day from withdrawn_menu w where not exists (select from menu where menu.id = w.id)
            ) every_menu where \(page.rows(by: "id"))
            """, as: UUID.self, Int64.self, UUID.self, Day.self
        ).map { menu, version, school, day in
            try told(
                menu, version: version, school: school, day: day, meals: meals(school: school, day: day, in: transaction), in: transaction)
        }
    }
}

/// A dish with the meal and the day that it belongs to.
private struct DishOfMeal {
    let schoolID: UUID
    let day: Day
    let mealID: UUID
    let kind: MealKind
    let ration: String
    let shift: String
    let dish: PublishedDish

    init(_ dish: PublishedDish, row: DatabaseRow) throws {
        schoolID = try row["school_id"]
        day = try row["day"]
        mealID = try row["id"]
        kind = try MealKind(rawValue: row["meal"]) ?? .lunch
        ration = try row["ration"]
        shift = try row["shift"]
        self.dish = dish
    }

    /// Its meal, made of these dishes.
    func served(_ dishes: [PublishedDish]) -> MenuOfDay.Served {
        MenuOfDay.Served(id: mealID, meal: PublishedMeal(kind: kind, ration: ration, shift: shift, dishes: dishes))
    }
}
