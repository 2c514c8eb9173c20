import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("A caterer's menus outside his admission", .database(CanteenService.migrations)) struct FollowAdmissionsTests {
    private let canteen: CanteenOfTests = CanteenOfTests()
    private let former: UUID = .v7()
    private let successor: UUID = .v7()
    private var monday: Day { canteen.today + 3 }

    /// Applies the school's admissions, and returns how many days follow them.
    @discardableResult
    private func admit(_ admissions: [CatererAdmission], version: Int64) async throws -> Int {
        let school: SchoolChanged = SchoolChanged(
            schoolID: canteen.school, version: version, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [],
            admissions: admissions)
        return try await canteen.database.transaction { tx in
            try Directory.apply([Told(school)], in: tx)
            return try FollowAdmissions.run(at: [canteen.school], now: canteen.now, in: tx, canteen.outbox)
        }
    }

    @discardableResult
    private func serve(_ dish: String, allergens: String = "нет", on day: Day, by caterer: UUID?) async throws -> [PublishedMeal] {
        let lunch: DraftMeal = DraftMeal(
            kind: .lunch, ration: "все", shift: "", dishes: [DraftDish(name: dish, price: Money(roubles: 40), allergens: allergens)])
        let meals: [PublishedMeal] = [try #require(lunch.served)]
        try await canteen.database.transaction {
            try ImportMenu.save(day, meals, school: canteen.school, caterer: caterer, in: $0, outbox: canteen.outbox)
        }
        return meals
    }

    private func meals(on day: Day) async throws -> [PublishedMeal] {
        try await canteen.database.read { try MenuOfDay.meals(school: canteen.school, day: day, in: $0) }
    }

    @Test("CT-7, BY-07: the kitchen is told of a withdrawn day, whose orders then get the successor's dishes with their warnings")
    func succession() async throws {
        try await Counter.story(canteen) { counter in
            try await admit([CatererAdmission(catererID: former, first: canteen.today - 30)], version: 2)
            try await serve("Солянка", on: monday, by: former)
            try await canteen.order(monday, at: canteen.morning)
            let nurse: Browser = try await counter.reader(canteen.nurse, sections: ["diets"])
            let allergy: [String: String] = ["kind": "allergy", "what": "молоко"]
            try await expectEqual(nurse.post("/canteen/children/\(canteen.masha.text)/diet", allergy).status, .seeOther)
            let cook: Browser = try await counter.reader(canteen.cook)
            let notice: String = "оно снято"
            try await expect(!cook.get("/canteen/kitchen/portions").body.contains(notice))

            let count: PortionDay = PortionDay(school: canteen.school, day: monday, state: .counted, countedAt: canteen.now)
            try await canteen.database.transaction { try count.save(in: $0) }
            try await expectEqual(admit([CatererAdmission(catererID: successor, first: canteen.today + 1)], version: 3), 1)
            try await expect(canteen.database.rows("select state from portion_day", as: String.self).isEmpty)
            let first: String = try await cook.get("/canteen/kitchen/portions").body
            expect(first.contains(notice) && first.contains("/canteen/kitchen/day?day=\(monday.iso)"))
            let author: CateredDays.Author? = try await canteen.database.read { tx in
                let days: CateredDays = try CateredDays(of: successor, at: [canteen.school], from: monday, through: monday, in: tx)
                return try Directory.school(canteen.school, in: tx).map { days.author(at: $0, on: monday) }
            }
            expectEqual(author, .nobody)

            let puree: [PublishedMeal] = try await serve("Пюре", allergens: "молоко", on: monday, by: successor)
            let portions: String = try await cook.get("/canteen/kitchen/portions.json?day=\(monday.iso)").body
            #expect(portions.contains(/"dishes":"[^"]*Пюре/), "the child with the allergy is listed with the new dish")
            try await expect(!cook.get("/canteen/kitchen/portions").body.contains(notice))
            let both: [CatererAdmission] = [former, successor].map { CatererAdmission(catererID: $0, first: canteen.today) }
            try await expectEqual(admit(both, version: 4), 0)
            try await expectEqual(meals(on: monday), puree)
        }
    }

    @Test("CT-7: his days after today come and go with the admission, whole and with rising versions", arguments: Seeds.of(0..<4))
    func slips(seed: Int) async throws {
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        try await canteen.open()
        let days: [Day] = (-1...5).map { canteen.today + $0 }
        let own: Day = canteen.today + Int.random(in: 1...5, using: &dice)
        var served: [Day: [PublishedMeal]] = [:]
        for day in days { served[day] = try await serve("Суп \(day.iso)", allergens: "сельдерей", on: day, by: day == own ? nil : former) }
        var versions: [Day: Int64] = [:]
        for version in Int64(2)...7 {
            let ends: [Day] = (0..<2).map { _ in canteen.today + Int.random(in: -2...6, using: &dice) }.sorted()
            let admission: CatererAdmission = CatererAdmission(catererID: former, first: ends[0], last: ends[1])
            try await admit([admission], version: version)
            try await expectEqual(admit([admission], version: version), 0)
            for day in days {
                let stays: Bool = day <= canteen.today || day == own || admission.holds(on: day)
                try await expectEqual(meals(on: day), stays ? served[day, default: []] : [])
            }
            let stored: [(Day, Int64)] = try await canteen.database.read {
                try $0.rows("select day, version from menu union all select day, version from withdrawn_menu", as: Day.self, Int64.self)
            }
            expect(stored.allSatisfy { $0.1 >= versions[$0.0] ?? 0 })
            versions = Dictionary(stored) { $1 }
        }
    }

    @Test("CT-7: his menu returns after the successor's is withdrawn, in any order of the edits", arguments: 0..<3)
    func undoneChange(order: Int) async throws {
        try await canteen.open()
        let old: CatererAdmission = CatererAdmission(catererID: former, first: canteen.today - 30)
        let new: CatererAdmission = CatererAdmission(catererID: successor, first: canteen.today + 1)
        let soup: [PublishedMeal] = try await serve("Суп", on: monday, by: former)
        try await admit([new], version: 2)
        let pilaf: [PublishedMeal] = try await serve("Плов", on: monday, by: successor)
        let between: [[CatererAdmission]] = [[], [old, new], [new]]
        try await admit(between[order], version: 3)
        try await admit([old], version: 4)
        try await expectEqual(meals(on: monday), soup)
        try await admit([new], version: 5)
        try await expectEqual(meals(on: monday), pilaf)
    }

    @Test("CT-7: a family sees and cancels an order whose menu is withdrawn, and is told of a meal that the new menu lacks")
    func keptOrders() async throws {
        try await Counter.story(canteen) { counter in
            try await serve("Солянка", on: monday, by: former)
            for meal in [MealKind.breakfast, .lunch] { try await canteen.order(monday, meal, at: canteen.morning) }
            try await admit([CatererAdmission(catererID: successor, first: canteen.today + 1)], version: 2)
            let mother: Browser = try await counter.reader(canteen.mother)
            func count(_ words: String) async throws -> Int {
                try await mother.get("/canteen/meals?day=\(monday.iso)").body.components(separatedBy: words).count - 1
            }
            try await expectEqual([count("Заказ сохранён"), count("Отменить на этот день"), count("школа закрыта")], [2, 2, 0])

            let orders: String = "/canteen/children/\(canteen.masha.text)/orders"
            let cancelling: [String: String] = ["day": monday.iso, "meal": "lunch", "wanted": "no", "until": "day"]
            let back: String = try await #require(mother.post(orders, cancelling).location)
            try await expect(mother.get(String(back.prefix { $0 != "#" })).body.contains("\(orders)/undoing"))
            try await expectEqual(count("Заказ сохранён"), 1)

            try await serve("Плов", on: monday, by: successor)
            try await expectEqual([count("Заказ сохранён"), count("такого приёма пищи нет")], [0, 1])
            try await expectEqual(canteen.places(monday).filter(\.isOrdered).count, 0)
        }
    }

    @Test("CT-7: a day with a sale keeps its menu") func sold() async throws {
        try await canteen.open()
        let soup: [PublishedMeal] = try await serve("Суп", on: monday, by: former)
        _ = try await canteen.sell(.v7())
        try await canteen.database.execute("update sale set day = \(monday), meal = 'lunch'")
        try await admit([], version: 2)
        try await expectEqual(meals(on: monday), soup)
    }
}
