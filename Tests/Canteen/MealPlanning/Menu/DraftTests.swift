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

/// A day's menu on the kitchen's page: from the cyclic menu to what families read.
@Suite("Menu of the day", .serialized, .database(CanteenService.migrations)) struct DraftTests {
    let canteen = CanteenOfTests()

    private static func cycle() -> String {
        (1...10).reduce(into: "day_no,meal,dish,yield_g,price_rub,kcal,recipe_no\n") { text, day in
            text +=
                "\(day),Завтрак,Каша \(day),205,\(20 + day).50,316.6,257/1996\n\(day),Обед,Борщ \(day),250,\(day == 1 ? "" : "40"),110,ПР\n"
        }
    }

    @Test("Which day of the cycle a date is: five to a week, from the week of 1 September on")
    func numbers() throws {
        let cycle = CyclicMenu(days: Dictionary(uniqueKeysWithValues: (1...10).map { ($0, []) }))
        for (day, number) in [
            ("2026-09-01", 2), ("2026-09-07", 6), ("2026-09-14", 1), ("2026-12-21", 1), ("2026-12-26", 5), ("2027-01-11", 6),
        ] {
            expectEqual(cycle.number(of: try #require(Day(day))), number, "\(day)")
        }
        expect(CyclicMenu(days: [:]).number(of: try #require(Day("2026-09-01"))) == nil)
    }

    @Test("A day is made from the cycle, corrected and published whole; nothing of it is seen before, nor while a price is missing")
    func day() async throws {
        let list = CycleList(try NamedRows(text: Self.cycle()), ration: "1-4 классы")
        expect(list.bad.isEmpty && list.days.count == 10)
        try await canteen.database.transaction { [school = canteen.school] in
            try CyclicMenu.replace("1-4 классы", with: list.days, school: school, in: $0)
        }
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let (day, path) = (canteen.today + 3, "/canteen/kitchen/day")
            let cook = try await counter.reader(canteen.cook, sections: ["menu"])
            PagesTests.isWhole(try await cook.get("\(path)?day=\(day)"))
            try await expectEqual(cook.post("\(path)/cycle", ["day": day.iso, "number": "1"]).status, .seeOther)
            let draft = try await cook.get("\(path)?day=\(day)")
            PagesTests.isWhole(draft)
            #expect(draft.body.contains("Каша 1") && draft.body.contains("нет цены: Борщ 1"))
            func isSeen() async throws -> Bool { try await counter.mother().get("/canteen/meals?day=\(day)").body.contains("Борщ 1") }
            try await expectEqual(cook.post("\(path)/publication", ["day": day.iso]).status, .unprocessableContent)
            try await expect(!isSeen())
            let meal = ["day": day.iso, "key": "lunch|1-4 классы|", "kind": "lunch", "ration": "1-4 классы", "dish-0": "Борщ 1"]
            let wrong = try await cook.post("\(path)/meals", meal.merging(["price-0": "дорого", "dish-1": "Хлеб"]) { $1 })
            expect(wrong.status == .unprocessableContent && wrong.body.contains("дорого") && wrong.body.contains("Хлеб"))
            try await expectEqual(cook.post("\(path)/meals", meal.merging(["price-0": "41,50"]) { $1 }).status, .seeOther)
            for _ in 1...2 { try await expectEqual(cook.post("\(path)/publication", ["day": day.iso]).status, .seeOther) }
            try await expect(isSeen())
            try await expect(counter.mother().get("/canteen/meals?day=\(day)").body.contains("41,50\u{a0}₽"))
            // A change of what is published is a draft again, and can be dropped.
            try await expectEqual(cook.post("\(path)/meals", meal.merging(["price-0": "50"]) { $1 }).status, .seeOther)
            try await expect(cook.get("\(path)?day=\(day)").body.contains("черновик"))
            try await expectEqual(cook.post("\(path)/\(day)/end", [:]).status, .seeOther)
            try await expect(cook.get("\(path)?day=\(day)").body.contains("опубликовано"))
        }
    }

    @Test("A dish that was served before is known by its name; what it gives stays when only its price is corrected")
    func known() async throws {
        let day = canteen.today + 3
        let menu = ImportMenu(
            try NamedRows(
                text: """
                    ration,date,meal,dish,yield_g,price_rub,kcal,protein_g,fat_g,carbs_g,recipe_no,allergens
                    1-4 классы,\(day),Обед,Плов,200,90,310,14.2,12,36.4,265,
                    """), school: canteen.school)
        _ = try await canteen.database.transaction { [outbox = canteen.outbox] in try menu.run(in: $0, outbox: outbox) }
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let path = "/canteen/kitchen/day"
            let cook = try await counter.reader(canteen.cook, sections: ["menu"])
            let meal = ["day": (day + 1).iso, "key": "", "kind": "lunch", "ration": "1-4 классы", "dish-0": "плов", "price-0": "95"]
            try await expectEqual(cook.post("\(path)/meals", meal).status, .seeOther)
            let page = try await cook.get("\(path)?day=\(day + 1)")
            PagesTests.isWhole(page)
            for value in ["200", "14,2/12/36,4", "265", "95"] { #expect(page.body.contains("value=\"\(value)\""), "\(value)") }
            #expect(page.body.contains("<option value=\"Плов\">"))

            // The page sends what stands on it; the cook has typed another price.
            let shown = ["key": "lunch|1-4 классы|", "price-0": "96", "grams-0": "200", "kcal-0": "310", "recipe-0": "265"]
            let again = meal.merging(shown) { $1 }
            let wrong = try await cook.post("\(path)/meals", again.merging(["nutrients-0": "14,2/12"]) { $1 })
            expect(wrong.status == .unprocessableContent && wrong.body.contains("Три числа через черту"))
            try await expectEqual(cook.post("\(path)/meals", again.merging(["nutrients-0": "14,2/12/36,4"]) { $1 }).status, .seeOther)
            try await expectEqual(cook.post("\(path)/publication", ["day": (day + 1).iso]).status, .seeOther)
            let dish = try await canteen.database.read {
                try MenuOfDay.meals(school: canteen.school, day: day + 1, in: $0).first?.dishes.first
            }
            expect(dish?.protein == 14.2 && dish?.carbohydrates == 36.4 && dish?.price == Money(kopecks: 9_600))
        }
    }

    @Test("A product has one price, however its name is typed")
    func onePrice() async throws {
        try await canteen.open()
        let prices = try await canteen.database.transaction { [school = canteen.school] tx -> [Money] in
            try tx.execute(
                """
                insert into product (id, school_id, name, product_group, price_kopecks)
                values (\(UUID.v7()), \(school), 'чай ', 'Напитки', 1300)
                """)
            try expect(Product.put("ЧАЙ", group: "Напитки", price: Money(kopecks: 1_400), school: school, in: tx))
            try expect(!Product.put("Чай", group: "Напитки", price: Money(kopecks: 1_400), school: school, in: tx))
            return try Product.all(of: school, in: tx).filter { $0.name.lowercased().contains("чай") }.map(\.price)
        }
        expectEqual(prices, [Money(kopecks: 1_400)])
    }

    @Test("BY-19: the federal file of a day is read without signing in, each number where its form has it")
    func federalFile() async throws {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let nobody = Browser(counter.client)
            let bytes = try await nobody.bytes("/canteen/food/\(canteen.school.text)/\(canteen.today)-sm.xlsx")
            let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).xlsx")
            defer { try? FileManager.default.removeItem(at: file) }
            try bytes.write(to: file)
            let said = try await ChildProcess.run("/usr/bin/python3", ["-c", Self.reader, file.path])
            for text in [
                "A1=Школа", "B1=Школа № 7", "J3=Углеводы", "A4=Завтрак", "B4=гор.блюдо", "D4=Каша", "E4=200", "F4=50", "A6=Обед",
                "B6=1 блюдо",
            ] {
                #expect(said.contains(text), "\(text) in \(said)")
            }
            for name in ["2020-01-01-sm.xlsx", "findex.xlsx", "x"] {
                try await expectEqual(nobody.get("/canteen/food/\(canteen.school.text)/\(name)").status, .notFound)
            }
        }
    }

    /// Reads the cells of the first sheet by the standard library alone.
    private static let reader = """
        import re, sys, zipfile
        book = zipfile.ZipFile(sys.argv[1])
        plain = lambda text: re.sub('<[^>]+>', '', text)
        words = [plain(one) for one in re.findall('<si>(.*?)</si>', book.read('xl/sharedStrings.xml').decode(), re.S)]
        sheet = book.read('xl/worksheets/sheet1.xml').decode()
        for place, kind, value in re.findall(r'<c r="([A-Z]+[0-9]+)"([^>]*)><v>(.*?)</v>', sheet):
            print(place + '=' + (words[int(value)] if 't="s"' in kind else value))
        """
}
