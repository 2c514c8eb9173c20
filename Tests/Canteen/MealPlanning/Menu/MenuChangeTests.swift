import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Canteen

@Suite("Changing and withdrawing a menu", .serialized, .database(CanteenService.migrations)) struct MenuChangeTests {
    let canteen = CanteenOfTests()
    private static let path = "/canteen/kitchen/day"
    private static let cycle = """
        day_no,meal,section,dish,yield_g,price_rub,kcal,protein_g,fat_g,carbs_g,recipe_no,allergens
        1,Обед,2 блюдо,Котлета,90,50,220.4,14,12,9,268,глютен
        1,Обед,соус,Подлива,30,5,20.6,1,1,2,331,нет
        2,Обед,блюдо,Рыба тушёная,100,55,105.2,10,5,4,229,рыба
        """

    private func loadCycle() async throws {
        let list = CycleList(try NamedRows(text: Self.cycle), ration: "1-4 классы")
        try await canteen.database.transaction { [school = canteen.school] in
            try CyclicMenu.replace("1-4 классы", with: list.days, school: school, in: $0)
        }
    }

    /// Saves the first meal as a browser does: every cell as the page shows it, but for the changes.
    private static func save(_ changes: [String: String], on day: Day, _ cook: Browser) async throws -> Browser.Seen {
        var form = ["day": day.iso, "key": "lunch|1-4 классы|", "kind": "lunch", "ration": "1-4 классы"]
        for cell in try await cook.get("\(path)?day=\(day)").body.matches(of: /id="meal-0-[^"]*" name="([^"]*)" value="([^"]*)"/) {
            form[String(cell.output.1)] = String(cell.output.2)
        }
        return try await cook.post("\(path)/meals", form.merging(changes) { $1 })
    }

    @Test("BY-19: a replaced dish has its own figures, recipe and allergens or none; a respelt one keeps them") func replaced() async throws
    {
        try await loadCycle()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            let day = canteen.today + 3
            func first(after changes: [String: String], isReplaced: Bool) async throws -> DraftDish {
                try await expectEqual(cook.post("\(Self.path)/cycle", ["day": day.iso, "number": "1"]).status, .seeOther)
                try await expectEqual(Self.save(changes, on: day, cook).location?.contains("replaced=1"), isReplaced)
                let dishes = try await canteen.database.read { try MenuDraft.of(canteen.school, on: day, in: $0)?.meals.first?.dishes }
                expect(dishes?.last?.kilocalories == 20.6 && dishes?.last?.section == "соус")
                return try #require(dishes?.first)
            }
            let price = Money(kopecks: 5_000)
            let fish = DraftDish(
                name: "Рыба тушёная", yieldGrams: "100", price: price, kilocalories: 105.2, protein: 10, fat: 5, carbohydrates: 4,
                recipe: "229",
                allergens: "рыба", section: "блюдо")
            try await expectEqual(first(after: ["dish-0": fish.name], isReplaced: true), fish)
            let unknown = DraftDish(name: "Гуляш", yieldGrams: "90", price: price, recipe: "260", allergens: "", section: "2 блюдо")
            try await expectEqual(first(after: ["dish-0": "Гуляш", "recipe-0": "260"], isReplaced: true), unknown)
            let respelt = try await first(after: ["dish-0": "Котлеты"], isReplaced: false)
            expect(respelt.kilocalories == 220.4 && respelt.recipe == "268" && respelt.allergens == "глютен")
        }
    }

    @Test("BY-19: the federal files keep the school's sections, also one that the kitchen has edited") func sections() async throws {
        try await loadCycle()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            let day = canteen.today + 3
            func sections(in name: String) async throws -> [String?] {
                let file = try await TableFile.read(cook.bytes("/canteen/food/\(canteen.school.text)/\(name)"), name: name)
                let meals: [DraftMeal] =
                    switch try #require(FederalMenu(try file.grids(), ration: "")).days {
                    case .cycle(let days): days.sorted { $0.key < $1.key }.flatMap(\.value)
                    case .day(let meals): meals
                    }
                return meals.flatMap(\.dishes).map(\.section)
            }
            try await expectEqual(sections(in: "tm2026-sm.xlsx"), ["2 блюдо", "соус", "блюдо"])
            try await expectEqual(cook.post("\(Self.path)/cycle", ["day": day.iso, "number": "1"]).status, .seeOther)
            try await expectEqual(
                Self.save(["section-0": "гор.блюдо", "dish-2": "Компот", "price-2": "9"], on: day, cook).status, .seeOther)
            try await expectEqual(cook.post("\(Self.path)/publication", ["day": day.iso]).status, .seeOther)
            try await expectEqual(sections(in: "\(day)-sm.xlsx"), ["гор.блюдо", "соус", "напиток"])
        }
    }

    @Test("CA-01: a withdrawn menu is a draft again and gone for everybody; published again, it has its orders back") func withdrawn()
        async throws
    {
        try await loadCycle()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            let day = canteen.today + 3
            let path = Self.path
            let mother = try await counter.mother()
            func told() async throws -> [String] {
                try await canteen.database.read { try MenuOfDay.published(KeysetPage(limit: 9), in: $0) }.map {
                    "\($0.version) \($0.ended)"
                }
            }
            try await expectEqual(cook.post("\(path)/cycle", ["day": day.iso, "number": "1"]).status, .seeOther)
            try await expectEqual(cook.post("\(path)/publication", ["day": day.iso]).status, .seeOther)
            try await canteen.order(day, at: canteen.now)
            try await expect(cook.get("\(path)?day=\(day)").body.contains("Заказано порций: 1."))
            for _ in 1...2 { try await expectEqual(cook.post("\(path)/\(day)/withdrawal", [:]).status, .seeOther) }
            try await expectEqual(told(), ["2 true"])
            try await expect(!mother.get("/canteen/meals?day=\(day)").body.contains("Котлета"))
            try await expectEqual(cook.get("/canteen/food/\(canteen.school.text)/\(day)-sm.xlsx").status, .notFound)
            let draft = try await cook.get("\(path)?day=\(day)")
            PagesTests.isWhole(draft)
            expect(draft.body.contains("value=\"Котлета\"") && draft.body.contains("\(day)/end") && !draft.body.contains("/withdrawal"))

            try await expectEqual(cook.post("\(path)/publication", ["day": day.iso]).status, .seeOther)
            try await expectEqual(told(), ["3 false"])
            try await expect(cook.get("\(path)?day=\(day)").body.contains("Заказано порций: 1."))
            for step in ["withdrawal", "end"] { try await expectEqual(cook.post("\(path)/\(day)/\(step)", [:]).status, .seeOther) }
            try await expect(!cook.get("\(path)?day=\(day)").body.contains("id=\"discard\""))
            let events = try await canteen.database.rows(
                "select convert_from(body, 'UTF8')::jsonb->'data'->>'ended' from outbox where type = \(MenuPublished.name) order by seq",
                as: String.self)
            expectEqual(events, ["false", "true", "false", "true"])
        }
    }

    @Test("CA-01: a menu stays once a meal of it is sold or its day is over; a sale of the buffet does not hold it") func stays()
        async throws
    {
        try await canteen.open()
        try await canteen.serve()
        func withdraw(_ day: Day, at now: Date) async throws {
            let withdraw = WithdrawMenu(school: canteen.school, day: day, by: canteen.cook)
            try await canteen.database.transaction { [outbox = canteen.outbox] in try withdraw.run(in: $0, outbox: outbox, at: now) }
        }
        let school = canteen.school
        let today = canteen.today
        let sale = UUID.v7()
        await #expect(throws: WithdrawMenu.Refused.isOver) { try await withdraw(today, at: canteen.now + 86_400) }
        let meal = try #require(try await canteen.database.read { try MenuOfDay.served(school: school, day: today, in: $0) }.first)
        try await canteen.sell(.v7())
        try await canteen.sell(sale, of: [(meal.id, 1)])
        await #expect(throws: WithdrawMenu.Refused.isSold) { try await withdraw(today, at: canteen.now) }
        try await canteen.decline(sale)
        try await withdraw(today, at: canteen.now)
        try await expect(canteen.database.read { try MenuOfDay.served(school: school, day: today, in: $0) }.isEmpty)
    }
}
