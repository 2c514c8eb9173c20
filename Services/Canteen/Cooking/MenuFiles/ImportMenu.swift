import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// A kitchen's daily menus: `ration,shift,date,meal,dish,yield_g,…,recipe_no,price_rub`, one dish a row, in the layout of
/// appendix 8 to SanPiN 2.3/2.4.3590-20.
///
/// Repeatable: a day that is imported again is replaced as a whole if anything differs, and untouched if nothing does. A day is taken whole
/// or not at all: without the line that cannot be read its lunch would be sold for less. The meal may stand in the first row of its block only.
struct ImportMenu {
    struct BadLine: Error, Equatable, Codable {
        let line: Int
        let why: Sentence
        var reason: String { "\(why)" }

        init(line: Int, why: Sentence) {
            self.line = line
            self.why = why
        }

        init(line: Int, reason: String) { self.init(line: line, why: Sentence(reason)) }
    }

    struct Report: Sendable, Equatable, Codable {
        var days = 0
        var unchangedDays = 0
        var dishes = 0
        var bad: [BadLine] = []
    }

    let school: UUID
    /// The meals of each day, in the order of the file.
    let days: [Day: [PublishedMeal]]
    let bad: [BadLine]
    /// The cells that are stored nowhere although their rows are not refused, and what was guessed.
    let account: CellAccount
    /// The keys of the columns about a dish that the file does not have.
    private let lacking: Set<String>

    private init(school: UUID, days: [Day: [PublishedMeal]], bad: [BadLine], account: CellAccount, lacking: Set<String>) {
        self.lacking = lacking
        self.school = school
        self.days = days
        self.bad = bad
        self.account = account
    }

    /// Without the days that are over: their menus stay as they were.
    func beginning(_ first: Day) -> ImportMenu {
        var account = account
        for (day, meals) in days.sorted(by: { $0.key < $1.key }) where day < first {
            account.skip(Self.place(day), cells: meals.flatMap(\.dishes).map(\.name), why: Sentence("The day is over; its menu stays as it was."))
        }
        return ImportMenu(school: school, days: days.filter { $0.key >= first }, bad: bad, account: account, lacking: lacking)
    }

    /// Returns the menus with the stored values in place of the columns that the file lacks.
    func completed(in transaction: borrowing Transaction) throws -> ImportMenu {
        guard !lacking.isEmpty else { return self }
        var whole: [Day: [PublishedMeal]] = [:]
        for (day, meals) in days {
            let stored: [PublishedMeal] = try MenuOfDay.meals(school: school, day: day, in: transaction)
            whole[day] = meals.map { completed($0, from: stored) }
        }
        return ImportMenu(school: school, days: whole, bad: bad, account: account, lacking: [])
    }

    /// A dish is the stored one if it is the only one of its name in the same meal, ration and shift.
    private func completed(_ listed: PublishedMeal, from stored: [PublishedMeal]) -> PublishedMeal {
        guard let before = stored.first(where: { $0.kind == listed.kind && $0.ration == listed.ration && $0.shift == listed.shift })
        else { return listed }
        var meal: PublishedMeal = listed
        meal.dishes = listed.dishes.map { (dish: PublishedDish) -> PublishedDish in
            let namesakes: [PublishedDish] = before.dishes.filter { $0.name == dish.name }
            guard namesakes.count == 1, let old = namesakes.first else { return dish }
            func source(_ column: String) -> PublishedDish { lacking.contains(column) ? old : dish }
            return PublishedDish(
                name: dish.name, yieldGrams: source("yield_g").yieldGrams, kilocalories: source("kcal").kilocalories,
                protein: source("protein_g").protein, fat: source("fat_g").fat, carbohydrates: source("carbs_g").carbohydrates,
                recipe: source("recipe_no").recipe, price: dish.price, allergens: source("allergens").allergens,
                section: source("section").section)
        }
        return meal
    }

    private static func place(_ day: Day) -> Sentence { Sentence("The menu of %@", CellValue.day.shown(day.iso)) }

    /// - Parameter shift: days to add to every date, so that a menu of last spring can be served again.
    init(_ table: NamedRows, school: UUID, movedBy shift: Int = 0) {
        self.school = school
        lacking = Set(MenuLists.ofDish.filter { key in table.rows.allSatisfy { $0.lacks(key) } })
        var days: [Day: [DraftMeal]] = [:]
        var account = table.account
        var bad = table.damage.map { BadLine(line: $0.line, why: $0.why) }
        if let missing = ["date", "meal", "dish", "price_rub"].first(where: { !table.columns.contains($0) }) {
            bad.append(BadLine(line: 1, why: Sentence("there is no column «%@»", missing)))
        } else {
            var held: Set<Day> = []
            // The days on which the names of meals say their shifts.
            var divided: Set<Day> = []
            var last: (day: Day, ration: String, shift: String, meal: WrittenMeal)?
            // The meal of the last dish. A price that is merged over two meals says of neither what it costs.
            var pricedMeal: [String] = []
            for row in table.rows {
                let day = Day(row["date"])
                do throws(BadLine) {
                    let block = row["meal"].isEmpty && Self.isSame(row, day, last) ? last?.meal : nil
                    let (day, meal) = try Self.meal(row, in: block)
                    last = (day, row["ration"], row["shift"], meal)
                    // A meal may be named in a row of its own above its dishes.
                    if block == nil, MenuLists.ofDish.allSatisfy({ row[$0].isEmpty }) { continue }
                    let shiftName = try CycleDish.shift(row["shift"], of: meal, line: row.line)
                    let ownMeal: [String] = [day.iso, meal.kind.rawValue, row["ration"], shiftName]
                    let sharesPrice: Bool = row.continued.contains("price_rub") && ownMeal == pricedMeal
                    let dish = try Self.dish(row, sharesPrice: sharesPrice, noting: &account)
                    pricedMeal = ownMeal
                    if shiftName != row["shift"] { divided.insert(day.adding(days: shift)) }
                    days[day.adding(days: shift), default: []].add(dish, to: meal.kind, ration: row["ration"], shift: shiftName)
                } catch {
                    bad.append(error)
                    // A line without a date belongs to the day around it.
                    if let day = day ?? last?.day { held.insert(day.adding(days: shift)) }
                }
            }
            // A row that could not be taken apart belongs to the days around it.
            var next = 0
            for line in table.damage.map(\.line).sorted() {
                while next < table.rows.count, table.rows[next].line < line { next += 1 }
                let around = [next - 1, next].filter(table.rows.indices.contains)
                held.formUnion(around.compactMap { Day(table.rows[$0]["date"])?.adding(days: shift) })
            }
            for day in held.sorted() {
                let dishes = days.removeValue(forKey: day)?.flatMap(\.dishes).map(\.name) ?? []
                account.skip(Self.place(day), cells: dishes, why: Sentence("A day is loaded whole, and one of its rows is refused."))
            }
            for day in divided.sorted() { days[day] = days[day]?.spreadOverShifts(noting: &account) }
        }
        self.days = days.mapValues { $0.compactMap(\.served) }
        self.bad = bad
        self.account = account
    }

    private static func isSame(
        _ row: Table.Row, _ day: Day?, _ last: (day: Day, ration: String, shift: String, meal: WrittenMeal)?
    ) -> Bool {
        last.map { $0.day == day && $0.ration == row["ration"] && $0.shift == row["shift"] } ?? false
    }

    /// - Parameter block: the meal of the rows before, where this one names none.
    private static func meal(_ row: Table.Row, in block: WrittenMeal?) throws(BadLine) -> (Day, WrittenMeal) {
        guard let day = Day(row["date"]) else { throw BadLine(line: row.line, why: Sentence("«%@» is no day: write it like 14.05.2026.", row["date"])) }
        guard let meal = block ?? WrittenMeal(row["meal"]) else { throw BadLine(line: row.line, why: WrittenMeal.refusal(of: row["meal"])) }
        return (day, meal)
    }

    private static func dish(_ row: Table.Row, sharesPrice: Bool, noting account: inout CellAccount) throws(BadLine) -> DraftDish {
        var dish = DraftDish(cells: { row[$0] }, row: row.line, noting: &account)
        dish.price = sharesPrice ? Money.zero : WrittenPrice.read(row["price_rub"], noting: &account)
        guard dish.hasPrice else {
            throw BadLine(
                line: row.line,
                why: row["price_rub"].isEmpty
                    ? Sentence("The dish has no price, so its day is not loaded.") : Sentence("«%@» is no price.", row["price_rub"]))
        }
        guard !dish.name.isEmpty else { throw BadLine(line: row.line, why: Sentence("The dish has no name.")) }
        guard row["ration"].count <= 80 else {
            throw BadLine(line: row.line, why: Sentence("A ration and a shift are named in up to 80 letters."))
        }
        return dish
    }

    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> Report {
        var report = Report(bad: bad)
        for (day, listed) in days.sorted(by: { $0.key < $1.key }) {
            let stored: [PublishedMeal] = try MenuOfDay.meals(school: school, day: day, in: transaction)
            let meals: [PublishedMeal] = listed.map { completed($0, from: stored) }
            if stored == meals {
                report.unchangedDays += 1
                continue
            }
            try Self.save(day, meals, school: school, in: transaction, outbox: outbox)
            report.days += 1
            report.dishes += meals.reduce(0) { $0 + $1.dishes.count }
        }
        return report
    }

    static func menuID(of school: UUID, on day: Day) -> UUID { UUID.derived(from: school, "menu \(day)") }

    /// Inserts a day's row, which `save` raises to version 1; false if somebody has published the day meanwhile.
    static func claim(_ day: Day, at school: UUID, in tx: borrowing Transaction) throws -> Bool {
        try tx.execute(
            """
            insert into menu (id, school_id, day, version) values (\(menuID(of: school, on: day)), \(school), \(day), 0)
            on conflict do nothing
            """) == 1
    }

    /// Replaces what a day has.
    ///
    /// - Parameter caterer: the caterer whose office publishes the day; nil makes it the school's own (CT-7).
    static func save(
        _ day: Day, _ meals: [PublishedMeal], school: UUID, caterer: UUID? = nil, in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        let saved = try transaction.first(
            """
            insert into menu (id, school_id, day, caterer_id) values (\(menuID(of: school, on: day)), \(school), \(day), \(caterer))
            on conflict on constraint menu_one_per_day do update set version = menu.version + 1, caterer_id = excluded.caterer_id
            returning id, version
            """, as: UUID.self, Int64.self)
        guard let (menu, own) = saved else { return }
        let version = try WithdrawMenu.resume(menu, in: transaction) ?? own
        try transaction.execute("delete from meal where menu_id = \(menu)")
        for (index, meal) in meals.enumerated() {
            let id = UUID.derived(from: menu, "\(meal.kind.rawValue)/\(meal.ration)/\(meal.shift)")
            try transaction.execute(
                """
                insert into meal (id, menu_id, meal, ration, shift, position)
                values (\(id), \(menu), \(meal.kind.rawValue), \(meal.ration), \(meal.shift), \(index))
                """)
            try transaction.execute(
                """
                insert into dish (meal_id, position, name, yield_grams, kilocalories, protein_grams, fat_grams,
                    carbohydrate_grams, recipe, price_kopecks, allergens, section)
                select \(id), position, name, yield_grams, kilocalories, protein, fat, carbohydrates, recipe, price, allergens, section
                from unnest(\(Array(meal.dishes.indices)), \(meal.dishes.map(\.name)), \(meal.dishes.map(\.yieldGrams)),
                    \(meal.dishes.map(\.kilocalories)), \(meal.dishes.map(\.protein)), \(meal.dishes.map(\.fat)),
                    \(meal.dishes.map(\.carbohydrates)), \(meal.dishes.map(\.recipe)), \(meal.dishes.map(\.price)),
                    \(meal.dishes.map(\.allergens)), \(meal.dishes.map(\.section)))
                    as served (position, name, yield_grams, kilocalories, protein, fat, carbohydrates, recipe, price, allergens, section)
                """)
        }
        let told = try MenuOfDay.told(menu, version: version, school: school, day: day, meals: meals, in: transaction)
        try RemindOfMenu.settle(school, day: day, in: transaction, outbox)
        try StaleOrders.note(school: school, in: transaction)
        // What was served on an earlier day is history, and news to nobody.
        let isHistory = try day < Directory.zone(of: school, in: transaction).day(of: Date())
        if isHistory { try outbox.publish(history: [told], in: transaction) } else { try outbox.publish(told, in: transaction) }
    }
}
