import Foundation
import Kernel
import Support
import Tables
import Testing

@testable import Canteen

@Suite("Lists of daily menus and of prices") struct MenuListTests {
    private static let header = "Дата;Приём пищи;Блюдо;Выход;Калорийность;Цена\n"

    private static func menu(_ data: Data) throws -> ImportMenu {
        ImportMenu(try TitledMenu.rows(data, name: "menu"), school: .v7())
    }

    private static func prices(_ data: Data) throws -> ImportProducts {
        ImportProducts(try NamedRows(data, name: "prices", as: MenuLists.products), school: .v7())
    }

    @Test("Dinner is a meal, a total is no dish, units go, and a computed price is rounded") func day() throws {
        let rows = """
            04.03.2027;Ужин;;;;
            04.03.2027;;Сырники;120 г;260 ккал;44,00 руб.
            04.03.2027;;Кефир;200;около ста;12,3366
            04.03.2027;Ужин;Итого;;;56,34
            """
        let menu = try Self.menu(Data((Self.header + rows).utf8))
        let meal = try #require(menu.days.values.first?.first)
        expect(menu.bad.isEmpty && meal.kind == .dinner && meal.price == Money(kopecks: 5_634))
        expect(meal.dishes.map(\.yieldGrams) == ["120", "200"] && meal.dishes.map(\.kilocalories) == [260, nil])
        let account = menu.account.lines.joined()
        for words in ["Row 4 (около ста)", "It is a total.", "are rounded"] { #expect(account.contains(words), "\(words)") }
    }

    @Test("A merged price counts once within a meal, and is refused across meals") func mergedPrice() throws {
        let rows: String = Self.header + "04.03.2027;Обед;Щи;250;90;110\n04.03.2027;Обед;Чай;200;40\n04.03.2027;Ужин;Плов;200;300"
        let within: ImportMenu = try Self.menu(SampleBook(rows + ";70", merges: ["F2:F3"]).xlsx)
        expect(within.bad.isEmpty && within.days.values.first?.map(\.price.kopecks) == [11_000, 7_000])
        let across: ImportMenu = try Self.menu(SampleBook(rows, merges: ["F2:F4"]).xlsx)
        expect(across.days.isEmpty && across.bad.map(\.line) == [4])
    }

    @Test("The name of a meal may say its shift; a day with a refused row, or one that is over, is named") func shifts() throws {
        let rows = """
            04.03.2027;Обед (1 смена);Щи;;;24
            04.03.2027;Обед (2 смена);Уха;;;30
            05.03.2027;Обед;Плов;;;50
            05.03.2027;Обед;Чай;;;1,250
            """
        let menu = try Self.menu(Data((Self.header + rows).utf8))
        expect(menu.days.values.flatMap { $0.map(\.shift) } == ["1 смена", "2 смена"] && menu.bad.map(\.line) == [5])
        #expect(menu.account.lines.joined().contains("The menu of 05.03.2027 (Плов)"))
        expect(menu.beginning(try #require(Day("2027-03-05"))).account.lines.joined().contains("(Щи · Уха): The day is over"))
    }

    @Test("The date may stand in the title alone, unless the list could be of several days") func titled() throws {
        let list = "\nПриём пищи;Блюдо;Цена\nОбед;Щи;24\nОбед;Чай;5"
        for title in ["Меню на 2 февраля 2027 г.", "Меню на вторник, 02.02.2027", "Дата:;02.02.2027"] {
            let menu = try Self.menu(SampleBook(title + list).xlsx)
            let days: [String] = menu.days.keys.map { $0.iso }
            expectEqual(days, ["2027-02-02"], "\(title)")
            expectEqual(menu.days.values.first?.first?.price, Money(kopecks: 2_900))
            #expect(menu.account.lines.joined().contains("дата 02.02.2027"))
        }
        let twoDays = "Меню на 02.02.2027\(list)\n3 февраля 2027\nОбед;Уха;30"
        for text in ["Меню с 1 по 5 февраля 2027\(list)", "Утверждено 11.01.2027\(list)", twoDays] {
            let file = try TableFile(text: text)
            expectNil(TitledMenu.dated(file)?.name, "\(text)")
        }
    }

    @Test("A product's second row is refused and names its first; a column that is not stored is named") func sameName() throws {
        let list = try Self.prices(Data("Товар;Масса;Цена\nМорс;0,2;18\nКекс;50;25 руб.\nморс;0,5;40\n".utf8))
        expectEqual(list.products.map(\.price), [Money(kopecks: 1_800), Money(kopecks: 2_500)])
        expect(list.bad.map(\.line) == [4] && list.bad.first?.reason.contains("row 2") == true)
        #expect(list.account.lines.joined().contains("Column «Масса»"))
    }

    @Test("An added column, row, sheet or merged cell is stored or named") func addedCells() async {
        func said(_ stored: [String], _ account: CellAccount, _ bad: [ImportMenu.BadLine]) -> String {
            (stored + account.lines + bad.map { "row \($0.line) \($0.why)" }).joined(separator: "\n")
        }
        let days = SampleBook(Self.header + "04.03.2027;Обед;Щи;250;90;24\n04.03.2027;Ужин;Сырники;120;260;44")
        let ofMenu = await AddedCells.vanished(from: days) { xlsx in
            let menu = try Self.menu(xlsx)
            return said(menu.days.values.joined().flatMap(\.dishes).map { "\($0)" }, menu.account, menu.bad)
        }
        let ofPrices = await AddedCells.vanished(from: SampleBook("Товар;Цена;Группа\nМорс;18;Напитки\nКекс;25;Выпечка")) { xlsx in
            let list = try Self.prices(xlsx)
            return said(list.products.map { "\($0)" }, list.account, list.bad)
        }
        expect(ofMenu == [] && ofPrices == [])
    }
}
