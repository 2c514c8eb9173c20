import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Canteen

/// The cyclic menu on its page, a week made from it, and the printed day.
@Suite("Cycle and week", .serialized, .database(CanteenService.migrations)) struct CycleTests {
    let canteen = CanteenOfTests()

    private static func cycle(_ ration: String, days: ClosedRange<Int>) -> [Int: [DraftMeal]] {
        Dictionary(
            uniqueKeysWithValues: days.map { number in
                let soup = DraftDish(name: "Суп \(number)", yieldGrams: "250", price: Money(kopecks: 4_050), kilocalories: 110.5)
                return (number, [DraftMeal(kind: .lunch, ration: ration, shift: "", dishes: [soup])])
            })
    }

    @Test("A ration with fewer weeks begins again, and a typed name finds its ration") func shorter() {
        let cycle = CyclicMenu(
            days: Self.cycle("10-11 классы", days: 1...20).merging(Self.cycle("5-9 классы", days: 1...10), uniquingKeysWith: +))
        expectEqual(cycle.rations, ["5-9 классы", "10-11 классы"])
        expectEqual(cycle.meals(of: 17).flatMap(\.dishes).map(\.name), ["Суп 7", "Суп 17"])
        for number in [-3, 0, 21, 99, 106, 1000] { #expect(cycle.meals(of: number).isEmpty) }
        expect(cycle.ration(named: "5 – 9 Классы") == "5-9 классы" && cycle.ration(named: "ОВЗ") == "ОВЗ")
    }

    @Test("The kitchen writes a cycle on the page, copies it for another age group, and changes one without the other") func editing()
        async throws
    {
        try await Counter.story(canteen) { counter in
            let (canteen, path) = (counter.canteen, "/canteen/kitchen/cyclic-menu")
            let cook = try await counter.reader(canteen.cook, sections: ["menu"])
            func stored() async throws -> CyclicMenu { try await canteen.database.read { try CyclicMenu.of(canteen.school, in: $0) } }
            try await expect(cook.get(path).body.contains("Цикличного меню пока нет"))
            let meal = ["ration": "1-4 классы", "number": "6", "key": "", "kind": "lunch", "dish-0": "Борщ <b>", "price-0": "41,50"]
            let wrong = try await cook.post("\(path)/meals", meal.merging(["price-0": "дорого"]) { $1 })
            expect(wrong.status == .unprocessableContent && wrong.body.contains("дорого") && wrong.body.contains("Неделя 2"))
            try await expectEqual(cook.post("\(path)/meals", meal.merging(["number": "99"]) { $1 }).status, .badRequest)
            PagesTests.isWhole(try await cook.get(try #require(try await cook.post("\(path)/meals", meal).location)))
            try await expectEqual(cook.post("\(path)/meals", meal).status, .unprocessableContent)
            let copy = ["ration": "5-11 классы", "original": "1-4 классы"]
            let page = try await cook.get(try #require(try await cook.post("\(path)/rations", copy).location) + "&week=2")
            PagesTests.isWhole(page)
            #expect(page.body.contains("Борщ &lt;b&gt;") && page.body.contains("41,50"))
            let dearer = ["ration": "5-11 Классы", "key": "lunch|5-11 классы|", "price-0": "55"]
            try await expectEqual(cook.post("\(path)/meals", meal.merging(dearer) { $1 }).status, .seeOther)
            try await expectEqual(cook.post("\(path)/rations", copy).status, .unprocessableContent)
            try await expectEqual(stored().meals(of: 6).map(\.price.kopecks), [4_150, 5_500])
            try await expectEqual(
                cook.post("\(path)/meals", meal.merging(["key": "lunch|1-4 классы|", "drop": "yes"]) { $1 }).status, .seeOther)
            try await expectEqual(stored().rations, ["5-11 классы"])
            let end = Routes.address("/canteen/kitchen/cyclic-menu/end", query: ["ration": "5-11 классы"])
            try await expect(counter.mother().post(end).status != .seeOther)
            try await expectEqual(cook.post(end).status, .seeOther)
            try await expect(stored().days.isEmpty)
        }
    }

    @Test("A week is filled at once, around a holiday, a published day and a draft; its ticked days are published, and one is printed")
    func week() async throws {
        try await Counter.story(canteen) { counter in
            let (canteen, path) = (counter.canteen, "/canteen/kitchen/week")
            let school = canteen.school
            let monday = canteen.today + 3
            try await canteen.database.transaction { tx in
                for ration in ["1-4 классы", "5-11 классы"] {
                    try CyclicMenu.replace(ration, with: Self.cycle(ration, days: 1...10), school: school, in: tx)
                }
                let own = DraftMeal(kind: .lunch, ration: "все", shift: "", dishes: [DraftDish(name: "Плов", price: Money(roubles: 90))])
                try ImportMenu.save(monday + 1, [own].compactMap(\.served), school: school, in: tx, outbox: canteen.outbox)
                try MenuDraft(meals: [own]).save(school, on: monday + 3, by: canteen.cook, in: tx, at: canteen.now)
                try MealCalendar.add(.init(first: monday + 2, last: monday + 2), for: school, by: canteen.cook, in: tx, at: canteen.now)
            }
            let cook = try await counter.reader(canteen.cook, sections: ["menu"])
            func week(of day: Day) async throws -> [MenuWeek.OneDay] {
                try await canteen.database.read { try MenuWeek(of: school, around: day, in: $0).days }
            }
            try await expect(cook.get("\(path)?day=\(monday)").body.contains("не заполняются: все."))
            try await expectEqual(cook.post("\(path)/drafts", ["day": monday.iso, "week": "3"]).status, .unprocessableContent)
            let page = try await cook.get(try #require(try await cook.post("\(path)/drafts", ["day": monday.iso, "week": "2"]).location))
            PagesTests.isWhole(page)
            #expect(page.body.contains("не заполняются: все.") && !page.body.contains("Рационы без меню"))
            #expect(page.body.contains("(черновики): 2.") && page.body.contains("или черновик: 2."))
            try await expectEqual(cook.post("\(path)/drafts", ["day": monday.iso, "week": "1"]).location?.contains("filled=0"), true)
            let drafts = try await week(of: monday).map { ($0.draft?.meals ?? []).flatMap(\.dishes).map(\.name) }
            expectEqual(drafts, [["Суп 6", "Суп 6"], [], [], ["Плов"], ["Суп 10", "Суп 10"], [], []])
            // Of this week only today is left.
            _ = try await cook.post("\(path)/drafts", ["day": canteen.today.iso])
            try await expectEqual(week(of: canteen.today).filter(\.isWritten).map(\.day), [canteen.today])

            try await canteen.database.transaction { tx in
                _ = try MenuDraft(meals: Self.cycle("1-4 классы", days: 1...1)[1] ?? [])
                    .save(school, on: monday + 7, by: canteen.cook, in: tx, at: canteen.now)
            }
            try await expect(cook.get("\(path)?day=\(monday + 7)").body.contains("Рационы без меню: 5-11 классы<"))

            try await expectEqual(cook.get(PrintedMenu.address(of: monday)).status, .notFound)
            try await expectEqual(cook.post("\(path)/publication", ["day": monday.iso]).status, .unprocessableContent)
            for _ in 1...2 {
                try await expectEqual(cook.post("\(path)/publication", ["day": monday.iso, "chosen": monday.iso]).status, .seeOther)
            }
            try await expectEqual(week(of: monday).map(\.published.count), [2, 1, 0, 0, 0, 0, 0])
            let sheets = try await PrintedText.pages(of: cook.bytes(PrintedMenu.address(of: monday)))
            expectEqual(sheets.count, 2)
            for (sheet, ration) in zip(sheets, ["1-4 классы", "5-11 классы"]) {
                for text in [ration, "Школа № 7", "23 ноября 2026", "Суп 6", "111", "40,50", "проверены", "Директор", "Медсестра"] {
                    #expect(sheet.contains(text), "\(text)")
                }
                #expect(sheet.split(whereSeparator: \.isWhitespace).joined(separator: " ").contains("Всего 250 111 40,50"), "\(sheet)")
            }
        }
    }
}
