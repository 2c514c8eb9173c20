import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Canteen

@Suite("The kitchen's totals", .database(CanteenService.migrations)) struct CookingTotalsTests {
    private struct Shown: Decodable {
        struct Dish: Decodable {
            let name: String
            let amounts: [String]
        }

        struct Meal: Decodable {
            let heads: [String]
            let dishes: [Dish]
        }

        let shifts: [String]
        let totals: [Meal]

        var rows: [String] { totals.flatMap(\.dishes).map { ([$0.name.lowercased()] + $0.amounts).joined(separator: " | ") }.sorted() }
    }

    private let canteen: CanteenOfTests = CanteenOfTests()

    private func shown(to cook: Browser) async throws -> Shown {
        struct Page: Decodable { let now: Shown }
        let json: String = try await cook.get("/canteen/kitchen/portions.json?day=\(canteen.today + 1)").body
        return try JSONDecoder().decode(Page.self, from: Data(json.replacing("\u{a0}", with: " ").utf8)).now
    }

    @Test("A dish is summed across rations, and divided by shift once a second shift eats") func totals() async throws {
        try await Counter.story(canteen) { counter in
            let tomorrow: Day = canteen.today + 1
            let lines: [String] = [
                "ration,shift,date,meal,dish,yield_g,price_rub", "1-4 классы,,\(tomorrow),Обед,Борщ,200,80",
                "5-11 классы,,\(tomorrow),Обед,борщ,250/50,60", "5-11 классы,,\(tomorrow),Обед,Плов,200,35",
            ]
            let menu: ImportMenu = ImportMenu(try NamedRows(text: lines.joined(separator: "\n")), school: canteen.school)
            _ = try await canteen.database.transaction { try menu.run(in: $0, outbox: canteen.outbox) }
            for child in [canteen.masha, canteen.timur] { try await canteen.order(tomorrow, of: child, at: canteen.now) }
            let cook: Browser = try await counter.reader(canteen.cook, sections: ["menu"])
            let together: Shown = try await shown(to: cook)
            expectEqual(together.shifts, [])
            expectEqual(together.rows, ["борщ | 2 порции, 0,5 кг", "плов | 1 порция, 0,2 кг"])

            let event: SchoolDaysChanged = SchoolDaysChanged(
                schoolID: canteen.school, version: 1, terms: [TermDays(first: tomorrow - 30, last: tomorrow + 30)], workingDays: [tomorrow],
                shifts: [ShiftOfClasses(classIDs: [canteen.otherClass], shift: 2, first: tomorrow - 30, last: tomorrow + 30)])
            try await canteen.database.transaction { tx in _ = try Directory.apply([Told(event)], in: tx) }
            let apart: Shown = try await shown(to: cook)
            expectEqual(apart.shifts, ["1-я смена. Обед: 1.", "2-я смена. Обед: 1."])
            expectEqual(apart.totals.map(\.heads), [["1-я смена", "2-я смена", "Всего"]])
            expectEqual(
                apart.rows,
                ["борщ | 1 порция, 0,2 кг | 1 порция, 0,3 кг | 2 порции, 0,5 кг", "плов | – | 1 порция, 0,2 кг | 1 порция, 0,2 кг"])
        }
    }
}
