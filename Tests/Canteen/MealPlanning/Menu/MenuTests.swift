import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Canteen

@Suite("Menus", .database(CanteenService.migrations)) struct MenuTests {
    let canteen = CanteenOfTests()

    private static func kaspiysk() throws -> NamedRows {
        let root = Repository.root
        return try NamedRows(
            text: String(
                contentsOf: root.appendingPathComponent("deploy/demo/data/menu-kaspiysk-2026-04/menu.csv"), encoding: .utf8))
    }

    @Test("a name that is too long makes a bad line") func longNames() async throws {
        let (long, school) = (String(repeating: "я", count: 201), canteen.school)
        let menu = try NamedRows(text: "date,ration,shift,meal,dish,price_rub\n2026-11-20,\(long),,Обед,Суп,40\n2026-11-23,,\(long),Обед,Суп,40\n")
        let lines: [Int] = try await bring(menu).bad.map(\.line)
        #expect(lines == [2, 3])
        let products = ImportProducts(try NamedRows(text: "name,price,group\n\(long),35,Выпечка\n"), school: school)
        let (changed, bad) = try await canteen.database.transaction { try products.run(in: $0) }
        #expect(changed == 0 && bad.count == 1)
    }

    private func bring(_ table: NamedRows, movedBy days: Int = 0) async throws -> ImportMenu.Report {
        let menu = ImportMenu(table, school: canteen.school, movedBy: days)
        return try await canteen.database.transaction { [canteen] in try menu.run(in: $0, outbox: canteen.outbox) }
    }

    private func announced() async throws -> Int {
        try await canteen.database.rows("select count(*) from outbox where type = 'canteen.menu.published.v1'", as: Int.self).first ?? 0
    }

    @Test("CA-01: the real menu of a town comes in whole, sums as its kitchens added them, and a second time changes nothing")
    func realMenu() async throws {
        let first = try await bring(try Self.kaspiysk())
        #expect(first.dishes == 342)
        #expect(first.bad.isEmpty)
        let sums = try await canteen.database.read { [canteen] tx in
            try ["2026-04-01", "2026-04-02"].map { text -> Money? in
                guard let day = Day(text) else { return nil }
                return try MenuOfDay.meals(school: canteen.school, day: day, in: tx).first?.price
            }
        }
        #expect(sums == [Money(kopecks: 7_747), Money(kopecks: 9_295)])
        try await expectEqual(announced(), first.days)
        let second = try await bring(try Self.kaspiysk())
        #expect(second.days == 0)
        #expect(second.unchangedDays == first.days)
        try await expectEqual(announced(), first.days)
    }

    @Test("A dish keeps what a repeated menu has no column for; an empty cell clears it")
    func lackingColumns() async throws {
        func dishes(after text: String) async throws -> [String] {
            _ = try await bring(try NamedRows(text: text))
            return try await canteen.database.rows(
                "select concat_ws('|', yield_grams, allergens, price_kopecks) from dish", as: String.self)
        }
        let head: String = "date,meal,dish,price_rub"
        try await expectEqual(dishes(after: "\(head),yield_g,allergens\n2026-11-20,Обед,Суп,40,250,молоко\n"), ["250|молоко|4000"])
        try await expectEqual(dishes(after: "\(head)\n2026-11-20,Обед,Суп,45\n"), ["250|молоко|4500"])
        try await expectEqual(dishes(after: "\(head),allergens\n2026-11-20,Обед,Суп,45,\n"), ["250||4500"])
    }

    @Test("A product comes back on sale in its group by a list without groups")
    func lackingGroups() async throws {
        for text in ["name,price,group\nКекс,25,Выпечка\n", "name,price\nКекс,30\n"] {
            try await canteen.database.execute("update product set ended = true")
            let list: ImportProducts = ImportProducts(try NamedRows(text: text), school: canteen.school)
            try await expectEqual(canteen.database.transaction { try list.run(in: $0).changed }, 1)
            try await expectEqual(canteen.database.rows("select product_group from product where not ended", as: String.self), ["Выпечка"])
        }
    }

    @Test("A menu of last spring is served again on other days")
    func moved() async throws {
        _ = try await bring(try Self.kaspiysk(), movedBy: 233)
        let served = try await canteen.database.read { [canteen] in
            try MenuOfDay.served(school: canteen.school, day: canteen.today, in: $0)
        }
        #expect(!served.isEmpty)
    }

    @Test("Bad lines are named; their day stays as it was, and the others come in")
    func badLines() async throws {
        let report = try await bring(
            try NamedRows(
                text: """
                ration,shift,date,meal,dish,yield_g,price_rub
                1-4 классы,первая смена,2026-04-01,Обед,Борщ,250,"34,36"
                1-4 классы,первая смена,1 апреля,Обед,Хлеб,30,2
                1-4 классы,первая смена,2026-04-01,Банкет,Каша,200,20
                1-4 классы,первая смена,2026-04-01,Обед,Чай,200,дорого
                1-4 классы,первая смена,2026-04-01,Обед,,200,5
                1-4 классы,первая смена,2026-04-02,Обед,Борщ,250,"34,36"
                """))
        #expect(report.bad.map(\.line) == [3, 4, 5, 6])
        #expect(report.days == 1 && report.dishes == 1)
        try await expectEqual(bring(NamedRows(text: "a,b\n1,2\n")).bad.count, 1)
    }

    /// A kitchen's file, as it comes.
    private func bring(file text: String) async throws -> ImportMenu.Report {
        try await bring(try NamedRows(Data(text.utf8), name: "menu.csv", as: MenuLists.menu))
    }

    private func meals(_ day: String) async throws -> [PublishedMeal] {
        let day = try #require(Day(day))
        return try await canteen.database.read { [canteen] in try MenuOfDay.meals(school: canteen.school, day: day, in: $0) }
    }

    private static let columns = "ration;shift;date;meal;dish;yield_g;kcal;price_rub\n"

    @Test("A lunch without the price of its main dish is not sold for the rest of it: the day is reported and stays as it was")
    func unpriced() async throws {
        func lunch(_ pilaf: String) -> String {
            Self.columns + """
                1-4 классы;;2027-01-21;Обед;Борщ;200;110;18,40
                1-4 классы;;2027-01-21;Обед;Плов с курицей;200;330;\(pilaf)
                1-4 классы;;2027-01-21;Обед;Хлеб;30;70;2,10

                """
        }
        let first = try await bring(file: lunch(""))
        #expect(first.days == 0 && first.bad.map(\.line) == [3])
        try await expectEqual(meals("2027-01-21"), [])
        try await expectEqual(bring(file: lunch("41,00")).days, 1)
        let before = try await meals("2027-01-21")
        #expect(before.map(\.price) == [Money(kopecks: 6_150)])
        try await expectEqual(bring(file: lunch("")).bad.map(\.line), [3])
        try await expectEqual(meals("2027-01-21"), before)
    }

    @Test("A meal's name holds for its whole block: breakfast is three dishes; calories have a comma")
    func blocks() async throws {
        let block = """
            1-4 классы;;2027-01-20;Завтрак;Каша гречневая;150;220;16,13
            1-4 классы;;2027-01-20;;Тефтели;90;190;34,36
            1-4 классы;;2027-01-20;;Компот;200;84;10,98
            1-4 классы;;2027-01-22;Завтрак;Омлет;150;220,5;41,20

            """
        try await expect(bring(file: Self.columns + block).bad.isEmpty)
        let breakfast = try await meals("2027-01-20")
        #expect(breakfast.map(\.kind) == [.breakfast] && breakfast.map(\.price) == [Money(kopecks: 6_147)])
        #expect(breakfast.first?.dishes.map(\.name) == ["Каша гречневая", "Тефтели", "Компот"])
        try await expectEqual(meals("2027-01-22").first?.dishes.first?.kilocalories, 220.5)
    }

    @Test("A changed day is announced again with a higher version, and republishing tells the newest")
    func changed() async throws {
        func table(_ price: Int) throws -> NamedRows {
            try NamedRows(text: "ration,shift,date,meal,dish,yield_g,price_rub\nвсе,,2026-04-01,Обед,Борщ,250,\(price)\n")
        }
        _ = try await bring(table(30))
        _ = try await bring(table(31))
        let published = try await canteen.database.read { try MenuOfDay.published(KeysetPage(limit: 10), in: $0) }
        #expect(published.map(\.version) == [2])
        #expect(published.first?.meals.map(\.price) == [Money(kopecks: 3_100)])
        try await expectEqual(announced(), 2)
        let last = published.first?.menuID
        try await expect(canteen.database.read { try MenuOfDay.published(KeysetPage(after: last, limit: 10), in: $0) }.isEmpty)
    }

    @Test("CA-03: a meal is sold as one bundle that unfolds into its dishes")
    func bundle() async throws {
        try await canteen.open()
        _ = try await bring(
            try NamedRows(
                text: """
                ration,shift,date,meal,dish,yield_g,price_rub
                все,,\(canteen.today),Обед,Борщ,250,30.50
                все,,\(canteen.today),Обед,Чай,200,10
                """))
        let meal = try await canteen.database.read { [canteen] in
            try MenuOfDay.served(school: canteen.school, day: canteen.today, in: $0).first?.id
        }
        let sale = try await canteen.sell(.v7(), of: [(try #require(meal), 1)])
        #expect(sale.amount == Money(kopecks: 4_050))
        #expect(sale.meal == "lunch")
        #expect(sale.items.first?.parts.map(\.name) == ["Борщ", "Чай"])
    }
}
