import Foundation
import HTTPTypes
import Kernel
import Logging
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Canteen

/// The files that the federal monitoring reads, read back by an independent reader (BY-19).
@Suite("Federal files", .serialized, .database(CanteenService.migrations)) struct FederalFilesTests {
    let canteen = CanteenOfTests()

    /// Ten days of the cycle as a real school wrote them.
    private func loadCycle() async throws {
        let root = Repository.root
        let text = try String(
            contentsOf: root.appendingPathComponent("deploy/demo/data/menu-federal-tm2025/cycle10.csv"), encoding: .utf8)
        let list = CycleList(try NamedRows(text: text), ration: "1-4 классы")
        expect(list.bad.isEmpty && list.days.count == 10)
        try await canteen.database.transaction { [school = canteen.school] in
            try CyclicMenu.replace("1-4 классы", with: list.days, school: school, in: $0)
        }
    }

    private func cells(_ name: String, _ reader: Browser) async throws -> String {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).xlsx")
        defer { try? FileManager.default.removeItem(at: file) }
        try await reader.bytes("/canteen/food/\(canteen.school.text)/\(name)").write(to: file)
        return try await ChildProcess.run(try TestServers.python, ["-c", Self.reader, file.path])
    }

    @Test("BY-19: the cyclic menu, its calendar and the index are read as the forms of the monitoring have them")
    func filesOfTheYear() async throws {
        try await loadCycle()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cook = try await counter.reader(canteen.cook, sections: ["menu"])
            let nobody = Browser(counter.client)
            let page = "/canteen/kitchen/federal"
            try await expectEqual(cook.post("\(page)/breaks", ["from": "2026-11-30", "until": "2026-11-01"]).status, .unprocessableContent)
            try await expectEqual(cook.post("\(page)/breaks", ["from": "2026-11-23", "until": "2026-11-24"]).status, .seeOther)
            let answers = ["position": "директор", "valid": "2026-09-01", "C6": "+7 495 000-01-07", "waste": "29", "C99": "лишнее"]
            try await expectEqual(cook.post("\(page)/index", answers).status, .seeOther)

            let menu = try await self.cells("tm2026-sm.xlsx", nobody)
            for words in [
                "A1=Школа", "C1=Школа № 7", "H1=директор", "E3=7-11 лет", "H3=1", "I3=9", "J3=2026", "J5=Калорийность", "A6=1", "B6=1",
                "C6=Завтрак",
                "D6=гор.блюдо", "E6=Каша пшеничная молочная с маслом 200/5", "F6=205", "J6=316.6", "K6=257/1996", "L6=20.67", "D12=итого",
                "L12=85",
                "=Итого за день:", "=Среднее значение за период:",
            ] { #expect(menu.contains(words + "\n"), "\(words)") }

            let calendar = try await self.cells("kp2026.xlsx", nobody)
            // November is the ninth month of the form: the 4th is a holiday, the 23rd and 24th were said to be without meals, the 25th is a Wednesday.
            for words in ["L1=Календарь питания", "AD1=2026", "A3=Месяц", "AF3=31", "A12=ноябрь", "U12=10", "Z12=3"] {
                #expect(calendar.contains(words + "\n"), "\(words) in \(calendar)")
            }
            for place in ["E12", "V12", "X12", "Y12", "B4"] { #expect(!calendar.contains("\n\(place)="), "\(place)") }

            let index = try await self.cells("findex.xlsx", nobody)
            for words in ["B1=Школа № 7", "A2=Перечень ресурсов раздела Питание", "C6=+7 495 000-01-07", "B29=0.3", "C29=+"] {
                #expect(index.contains(words + "\n"), "\(words)")
            }
            #expect(!index.contains("лишнее") && !index.contains("C28="))
            for name in ["tm2026.xlsx", "kp2026-sm.xlsx", "kp26.xlsx"] {
                try await expectEqual(nobody.get("/canteen/food/\(canteen.school.text)/\(name)").status, .notFound, "\(name)")
            }
        }
    }

    @Test("BY-19: the files are read back, also as the table that another school's menu is")
    func readBack() async throws {
        try await loadCycle()
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cook = try await counter.reader(canteen.cook, sections: ["menu"])
            let nobody = Browser(counter.client)
            let folder = "/canteen/food/\(canteen.school.text)"
            let path = "/canteen/kitchen/cycle"
            let form = ["ration": "1 классы", "day": (canteen.today + 4).iso]
            let cycle = try await nobody.bytes("\(folder)/tm2026-sm.xlsx")
            try await expectEqual(cook.post(path, form, file: "list", named: "tm2026-sm.xlsx", cycle).status, .seeOther)
            let read = try await canteen.database.read { try CyclicMenu.of(canteen.school, in: $0) }
            expectEqual(read.days.count, 10)
            for (number, meals) in read.days {
                let own = meals.filter { $0.ration == "1-4 классы" }
                let other = meals.filter { $0.ration == "1 классы" }
                expect(own.map(\.kind) == other.map(\.kind) && own.map(\.price) == other.map(\.price), "day \(number)")
                expectEqual(own.flatMap(\.dishes).map(\.name), other.flatMap(\.dishes).map(\.name), "day \(number)")
            }
            let day = try await nobody.bytes("\(folder)/\(canteen.today)-sm.xlsx")
            try await expectEqual(cook.post(path, form, file: "list", named: "2026-11-20-sm.xlsx", day).status, .seeOther)
            let draft = try await canteen.database.read { try MenuDraft.of(canteen.school, on: canteen.today + 4, in: $0) }
            expectEqual(draft?.meals.map(\.kind), [.breakfast, .lunch])
            expectEqual(draft?.meals.map(\.price), [Money(kopecks: 5_000), Money(kopecks: 8_000)])
            let index = try await cook.post(path, form, file: "list", named: "kp.xlsx", try await nobody.bytes("\(folder)/kp2026.xlsx"))
            expect(index.status == .unprocessableContent && index.body.contains("Это не цикличное меню"))
        }
    }

    @Test("BY-19: the kitchen sees which days the monitoring misses, and until when the next menu has to be there")
    func gaps() async throws {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            let page = try await cook.get("/canteen/kitchen/federal")
            PagesTests.isWhole(page)
            // Friday and Saturday have a menu; of the two weeks before no weekday has.
            #expect(page.body.contains("\(counter.canteen.today)-sm.xlsx") && page.body.contains("файл готов"))
            #expect(page.body.contains("10 дней остались без меню"))
            #expect(page.body.contains("срок: сегодня, 18:00"))
            let kitchen = try await cook.get("/canteen/kitchen")
            // Saturday has one; Monday's has to be there today.
            #expect(kitchen.body.contains("Меню ещё не опубликовано") && kitchen.body.contains("23\u{a0}ноября"))
            try await expectEqual(counter.mother().get("/canteen/kitchen/federal").status, .notFound)
        }
    }

    @Test("BY-19: a menu that is missing three hours before its deadline is told once, and its coming too")
    func reminder() async throws {
        try await canteen.open()
        try await canteen.serve()
        let remind = RemindOfMenu(context: JobContext(canteen.database, canteen.outbox))
        let afternoon = SchoolZone.moscow.date(canteen.today, try #require(TimeOfDay("15:01")))
        func said() async throws -> [String] {
            try await canteen.database.rows(
                """
                select (body->'data'->>'day') || ' ' || (body->'data'->>'ended')
                from (select convert_from(body, 'UTF8')::jsonb as body, seq from outbox where type = 'canteen.menu.due.v1') told
                order by seq
                """, as: String.self)
        }
        // Saturday has a menu, Monday has none.
        try await expectEqual(remind.round(at: canteen.now), 0)
        try await expectEqual(remind.round(at: afternoon), 1)
        try await expectEqual(remind.round(at: afternoon + 60), 0)
        let monday = canteen.today + 3
        try await expectEqual(said(), ["\(monday) false"])
        let menu = ImportMenu(
            try NamedRows(text: "ration,shift,date,meal,dish,yield_g,price_rub\n1-4 классы,,\(monday),Обед,Плов,250,80"),
            school: canteen.school)
        _ = try await canteen.database.transaction { [canteen] in try menu.run(in: $0, outbox: canteen.outbox) }
        try await expectEqual(said(), ["\(monday) false", "\(monday) true"])
        try await expectEqual(remind.round(at: afternoon + 120), 0)
    }

    @Test("CA-01: a family sees what the week's meals give its child, in a picture and in words")
    func weekOfFood() async throws {
        let lines = [("Борщ", 110, 4, 5, 12), ("Плов", 410, 18, 16, 47)].map {
            "1-4 классы,,\(canteen.today),Обед,\($0.0),250,80,\($0.1),\($0.2),\($0.3),\($0.4)"
        }
        let head = "ration,shift,date,meal,dish,yield_g,price_rub,kcal,protein_g,fat_g,carbs_g\n"
        let menu = ImportMenu(try NamedRows(text: head + lines.joined(separator: "\n")), school: canteen.school)
        _ = try await canteen.database.transaction { [outbox = canteen.outbox] in try menu.run(in: $0, outbox: outbox) }
        try await Counter.story(canteen) { counter in
            let page = try await counter.mother().get("/canteen/children/\(counter.canteen.masha.text)/menu")
            PagesTests.isWhole(page)
            #expect(page.body.contains("Пятница: 520 ккал, белки 22 г, жиры 21 г, углеводы 59 г."))
            #expect(page.body.contains("aria-labelledby=\"week-0-title week-0-words\""))
        }
        expectNil(WeekOfFood([.init(canteen.today, [])]))
    }

    /// Every cell with something in it, a line each.
    private static let reader = """
        import sys, openpyxl
        sheet, = openpyxl.load_workbook(sys.argv[1])
        for row in sheet.iter_rows():
            for cell in row:
                if cell.value is not None:
                    print(f"{cell.coordinate}={cell.value:g}" if isinstance(cell.value, float) else f"{cell.coordinate}={cell.value}")
        """
}
