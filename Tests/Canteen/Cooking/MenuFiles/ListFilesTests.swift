import ArgumentParser
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Canteen

@Suite("Files of lists", .serialized, .database(CanteenService.migrations)) struct ListFilesTests {
    let canteen = CanteenOfTests()

    @Test("import-products and import-menu refuse a file over the limit before they open the database")
    func overLimit() async throws {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).csv")
        defer { try? FileManager.default.removeItem(at: file) }
        try Data(("name;price\n" + String(repeating: "Булочка с маком и изюмом большая;35,00\n", count: 330_000)).utf8).write(to: file)
        let refused = await #expect(throws: FileRefused.self) { try await ImportProductsCommand.parse([file.path]).run() }
        expectEqual(refused?.isTooLarge, true)
        try Data(("date;meal;dish;price_rub\n" + String(repeating: "1;2;3;4\n", count: TableLimits.rows + 1)).utf8).write(to: file)
        let long = await #expect(throws: FileRefused.self) { try await ImportMenuCommand.parse([file.path]).run() }
        expectEqual(long?.isTooLarge, true)
    }

    @Test("A cyclic menu is read with Russian headings and in UTF-16; a missing column is named")
    func cycle() async throws {
        try await Counter.story(canteen) { counter in
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            let path = "/canteen/kitchen/cycle"
            let form = ["ration": "1-4 классы"]
            let text = "\u{feff}Меню на осень\nДень\tПриём пищи\tБлюдо\tЦена\n1\tОбед\tБорщ\t41,50\n2\tЗавтрак\tКаша\t20\n"
            let file = try #require(text.data(using: .utf16LittleEndian))
            try await expectEqual(cook.post(path, form, file: "list", named: "menu.txt", file).status, .seeOther)
            let lacking = try await cook.post(path, form, file: "list", named: "menu.csv", Data("День;Приём пищи\n1;Обед\n".utf8))
            expect(lacking.status == .unprocessableContent && lacking.body.contains("«блюдо»"))
            let school = counter.canteen.school
            let cycle = try await counter.canteen.database.read { try CyclicMenu.of(school, in: $0) }
            expectEqual(cycle.days.mapValues { $0.flatMap(\.dishes).map(\.name) }, [1: ["Борщ"], 2: ["Каша"]])
            expectEqual(cycle.days[1]?.first?.price, Money(kopecks: 4_150))
        }
    }

    @Test("Of two portions the question shows the one that is read, and the answer is remembered")
    func portions() async throws {
        try await Counter.story(canteen) { counter in
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            let book = SampleBook("Неделя;День;Приём пищи;Блюдо;Выход 7-11 лет;Выход 12-18 лет;Цена\n1;1;Завтрак;Каша;150;200;25")
            func bring() async throws -> String {
                try #require(try await cook.post(MenuFileForms.path, ["ration": "все"], file: "list", named: "m.xlsx", book.xlsx).location)
            }
            let columns = try await bring()
            let question = try await cook.get(columns).body
            expect(question.ranges(of: "value=\"yield_g\" selected").count == 1 && question.ranges(of: "Читается первый").count == 1)
            let keys = ["week", "day_no", "meal", "dish", "yield_g", "", "price_rub"].enumerated().map {
                ("column-\($0.offset)", $0.element)
            }
            try await expectEqual(cook.post(columns, Dictionary(uniqueKeysWithValues: keys + [("kind", "federal")])).status, .seeOther)
            try await expect(!bring().hasSuffix("/columns"))
        }
    }

    @Test("A cyclic menu waits in its preview, after the question about two prices; its Saturday's dinner is published")
    func preview() async throws {
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            func cycle() async throws -> CyclicMenu { try await canteen.database.read { try CyclicMenu.of(canteen.school, in: $0) } }
            let book = SampleBook("Неделя;День недели;Прием пищи;Блюда;Цена;Стоимость;Повар\n1;6;Ужин;Сырники <с> мёдом;30;44;Ильина")
            let sent = try await cook.post(MenuFileForms.path, ["ration": "все"], file: "list", named: "tm.xlsx", book.xlsx)
            let columns = try #require(sent.location)
            let question = try await cook.get(columns)
            PagesTests.isWhole(question)
            #expect(columns.hasSuffix("/columns") && question.body.contains("«Стоимость»"))
            let keys = ["week", "day_no", "meal", "dish", "", "price_rub", ""].enumerated().map { ("column-\($0.offset)", $0.element) }
            let address = try #require(
                try await cook.post(columns, Dictionary(uniqueKeysWithValues: keys + [("kind", "federal")])).location)
            let preview = try await cook.get(address)
            PagesTests.isWhole(preview)
            for words in ["Сырники &lt;с&gt; мёдом", "Ужин", "44,00", "Ильина"] { #expect(preview.body.contains(words), "\(words)") }
            try await expect(cycle().days.isEmpty)
            for _ in 1...2 { try await expectEqual(cook.post(address, [:]).location, address) }
            try await expectEqual(cycle().days.mapValues { $0.map(\.price) }, [106: [Money(kopecks: 4_400)]])

            let saturday = canteen.today + 8
            for step in ["cycle", "publication"] {
                try await expectEqual(cook.post("/canteen/kitchen/day/\(step)", ["day": saturday.iso]).status, .seeOther)
            }
            let served = try await canteen.database.read { try MenuOfDay.meals(school: canteen.school, day: saturday, in: $0) }
            expectEqual(served.map(\.kind), [.dinner])
            try await expect(cook.get("/canteen/kitchen?day=\(saturday)").body.contains("Ужин"))
        }
    }

    @Test("A day's menu that a program sends is stored at once, and the page names its date and its refused row") func atOnce() async throws
    {
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            let day = canteen.today + 3
            let book = SampleBook("День;04.03.2027\n" + MenuFileTests.daily + "Обед;;Щи;;24\n;;Плов;;nan")
            let sent = try await cook.post(
                "/canteen/kitchen/cycle", ["ration": "все", "day": day.iso], file: "list", named: "m.xlsx", book.xlsx)
            let page = try await cook.get(try #require(sent.location))
            PagesTests.isWhole(page)
            #expect(page.body.contains("04.03.2027") && page.body.contains("«nan»"))
            let draft = try await canteen.database.read { try MenuDraft.of(canteen.school, on: day, in: $0) }
            expectEqual(draft?.meals.flatMap(\.dishes).map(\.name), ["Щи"])
        }
    }
}
