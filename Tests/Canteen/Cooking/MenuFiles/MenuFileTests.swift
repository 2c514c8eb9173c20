import Foundation
import Kernel
import Lists
import Support
import Tables
import Testing

@testable import Canteen

@Suite("Cyclic menus and a day's menu from files") struct MenuFileTests {
    static let cycle = "Неделя;День недели;Прием пищи;Раздел меню;Блюда;Вес блюда, г;Калорийность;Цена\n"
    static let daily = "Прием пищи;Раздел;Блюдо;Выход, г;Цена\n"

    private static func read(_ book: SampleBook, name: String = "menu.xlsx") throws -> MenuFile {
        try MenuFile(TableFile(book.xlsx, name: name), ration: "все")
    }

    private static func read(text: String) throws -> MenuFile { try MenuFile(TableFile(text: text), ration: "все") }

    /// `week.weekday meal shift: dishes` for each meal; a day's menu names no day.
    private static func meals(_ file: MenuFile) -> [String] {
        func line(_ day: String, _ meal: DraftMeal) -> String {
            [day, meal.kind.rawValue, meal.shift].filter { !$0.isEmpty }.joined(separator: " ") + ": "
                + meal.dishes.map(\.name).joined(separator: ", ")
        }
        switch file.days {
        case .day(let meals): return meals.map { line("", $0) }
        case .cycle(let days):
            return CyclicMenu(days: days).numbers.flatMap { number in
                days[number, default: []].map { line("\(CyclicMenu.day(of: number).week).\(CyclicMenu.day(of: number).weekday)", $0) }
            }
        }
    }

    private static func account(_ file: MenuFile) -> String { file.account.lines.joined(separator: "\n") }

    @Test("A dish's figures are read as spreadsheets spell them") func spelledFigures() {
        var account: CellAccount = CellAccount()
        let cells: [String: String] = ["dish": "Каша", "yield_g": "150.0", "recipe_no": "54.0", "kcal": "1.105E+02"]
        let dish: DraftDish = DraftDish(cells: { cells[$0] ?? "" }, row: 2, noting: &account)
        expect(dish.yieldGrams == "150" && dish.recipe == "54" && dish.kilocalories == 110.5)
        expectEqual(WrittenPrice.read("1.250,25", noting: &account), Money(kopecks: 125_025))
        expectNil(WrittenPrice.read("1.25E+03", noting: &account))
    }

    @Test("A meal is known however it is numbered, with its shift") func mealNames() {
        let known: [(String, MealKind, String)] = [
            ("ЗАВТРАК", .breakfast, ""), ("2-й завтрак", .secondBreakfast, ""), ("Завтрак II", .secondBreakfast, ""),
            ("Второй завтрак", .secondBreakfast, ""), ("Обед (2 смена)", .lunch, "2 смена"), ("Обед для первой смены", .lunch, "1 смена"),
            ("Завтрак 2 (1 см.)", .secondBreakfast, "1 смена"), ("Уплотнённый полдник", .snack, ""), ("Ужин:", .dinner, ""),
            ("Ужин 2", .secondDinner, ""), ("Сонник", .secondDinner, ""),
        ]
        for (text, kind, shift) in known { expect(WrittenMeal(text)?.kind == kind && WrittenMeal(text)?.shift == shift, "\(text)") }
        for text in ["", "Банкет", "3 завтрак", "Обед и полдник", "Обед, смена", "Завтрак ОВЗ"] {
            expectNil(WrittenMeal(text), "\(text)")
        }
        for kind in MealKind.allCases {
            expect(WrittenMeal(DailyMenuFile.title(kind))?.kind == kind && WrittenMeal(SellGoods.russianTitle(kind))?.kind == kind)
        }
    }

    @Test("Meals and dishes may share a column") func sharedColumn() throws {
        let rows = [
            "№ рец.;Приём пищи, наименование блюда;Масса порции;Цена", "День 1;;;", ";Завтрак;;", "17;Каша;200/10;25",
            ";Итого за завтрак;;25",
            ";Обед;;", "82;Борщ;250;30", "День 2;;;", ";Завтрак;;", ";Завтрак туриста;100;20",
        ]
        let file = try Self.read(SampleBook(rows.joined(separator: "\n")))
        expect(Self.meals(file) == ["1.1 breakfast: Каша", "1.1 lunch: Борщ", "1.2 breakfast: Завтрак туриста"] && file.bad.isEmpty)
    }

    @Test("A day is known by its number or its name, and may name its week") func dayNames() {
        let known: [(String, Int?, Int)] = [
            ("3", nil, 3), ("3.0", nil, 3), ("День 7", nil, 7), ("7-й день", nil, 7), ("Десятый день", nil, 10), ("Сб.", nil, 6),
            ("День 6 (понедельник)", nil, 6), ("Понедельник, 25 января", nil, 1), ("1 неделя 2 день", 1, 2), ("День 2 неделя 1", 1, 2),
            ("Среда, II неделя", 2, 3), ("чётная неделя, пятница", 2, 5), ("День недели: 4", nil, 4),
        ]
        for (text, week, number) in known {
            let day = WrittenCycleDay(day: text, week: nil)
            expect(day?.week == week && day?.number == number, "\(text)")
        }
        for text in ["", "0", "-1", "1.5", "57", "Неделя 2", "25 января", "завтра", "99999999999999999999"] {
            expectNil(WrittenCycleDay(day: text, week: nil), "\(text)")
        }
        expectEqual(["2", "II", "вторая", "Неделя 2", "День 2", "9"].map(WrittenCycleDay.week), [2, 2, 2, 2, nil, nil])
    }

    @Test("Totals are no dishes; Saturday, second breakfast, shifts and dinner are kept") func federalCycle() throws {
        let rows = """
            1;5;Завтрак;гор.блюдо;Омлет;150;200;31
            ;;;;Всего;150;200;31
            1;6;2 завтрак;фрукты;Груша;100;47;18
            ;;Обед (2 смена);1 блюдо;Щи;250;90;24
            ;;Ужин;;Сырники;120;260;44
            ;;Итого за день:;;;470;397;86
            """
        let file = try Self.read(SampleBook(Self.cycle + rows))
        let saturday = ["1.6 secondBreakfast 2 смена: Груша", "1.6 lunch 2 смена: Щи", "1.6 dinner 2 смена: Сырники"]
        expectEqual(Self.meals(file), ["1.5 breakfast: Омлет"] + saturday)
        #expect(file.bad.isEmpty && Self.account(file).contains("200 · 31): It is a total. It agrees with what was read."))
        #expect(Self.account(file).contains("397 · 86): It is a total. It agrees with what was read."))
        #expect(Self.account(file).contains("A meal that names no shift is served in: 2 смена."))
    }

    @Test("A total's calories are compared beside its price, with room for rounding") func federalCalories() throws {
        func said(_ total: String) throws -> String {
            Self.account(try Self.read(SampleBook(Self.cycle + "1;1;Обед;;Щи;250;90;24\n;;;;Плов;200;310;60\n;;;;Итого;450;\(total);84")))
        }
        try expect(said("401").contains("It agrees with what was read."))
        try expect(said("520").contains("says 520, but what was read comes to 400"))
        let dear: String = Self.account(try Self.read(SampleBook(Self.cycle + "1;1;Обед;;Щи;250;90;24\n;;;;Итого;250;90;30")))
        expect(dear.contains("says 30,00\u{a0}₽, but what was read comes to 24,00\u{a0}₽"))
    }

    @Test("Days counted through the cycle fall into weeks of five or six days") func countedDays() throws {
        func last(of count: Int) throws -> String? {
            Self.meals(try Self.read(text: "День;Приём пищи;Блюдо\n" + (1...count).map { "\($0);Обед;Суп \($0)\n" }.joined())).last
        }
        try expect(last(of: 10) == "2.5 lunch: Суп 10" && last(of: 12) == "2.6 lunch: Суп 12" && last(of: 20) == "4.5 lunch: Суп 20")
        let through = try Self.read(SampleBook(Self.cycle + "1;5;Обед;;Щи;;;1\n2;6;Обед;;Уха;;;1"))
        expectEqual(Self.meals(through), ["1.5 lunch: Щи", "2.1 lunch: Уха"])
        let named = try Self.read(text: "День;Приём пищи;Блюдо\nПятница;Обед;Щи\nПонедельник;Обед;Уха\n")
        expect(Self.meals(named) == ["1.5 lunch: Щи", "2.1 lunch: Уха"] && Self.account(named).contains("names no weeks"))
    }

    @Test("Titles and the names of sheets say days and weeks") func titles() throws {
        let rows = "День: понедельник\nНеделя: первая\n\(Self.daily)Завтрак\n;;Каша;;20\nНеделя 2\nДень 3\n;;Обед\n;;Уха;;30"
        let titled = try Self.read(SampleBook(rows))
        expect(Self.meals(titled) == ["1.1 breakfast: Каша", "2.3 lunch: Уха"] && titled.account.isEmpty)
        let days = SampleBook([.init("Вторник", Self.daily + "Обед;;Щи;;9"), .init("Среда", Self.daily + "Обед;;Уха;;9")])
        expectEqual(Self.meals(try Self.read(days)), ["1.2 lunch: Щи", "1.3 lunch: Уха"])
        let header = "День;Прием пищи;Блюдо;Цена\n"
        let weeks = try Self.read(
            SampleBook([
                .init("1 неделя", header + "пн;Обед;Щи;9"), .init("2 неделя", header + "пн;Обед;Уха;9"),
                .init("Старшие", header + "пн;Обед;Борщ;9"),
            ]))
        expect(Self.meals(weeks) == ["1.1 lunch: Щи", "2.1 lunch: Уха"] && Self.account(weeks).contains("Sheet «Старшие»"))
        let list = try Self.read(text: header + "Неделя 2;;;\nЧетверг;;;\n;Полдник;;\n;;Кефир;12\n;;Сушка;3\n")
        expectEqual(Self.meals(list), ["2.4 snack: Кефир, Сушка"])
        expectEqual(Self.meals(try Self.read(SampleBook("Вторник\n" + Self.daily + "Обед;;Щи;;9"))), ["lunch: Щи"])
    }

    @Test("Units go, computed prices are rounded, and what is no figure is named") func figures() throws {
        let header = "Прием пищи;Наименование блюда;Масса порции;Пищевые вещества;;;Энергетическая ценность;Стоимость\n;;;Б;Ж;У\n"
        let rows = "Обед;Щи;250 г;3,5 г;4;много;1 090 ккал;<c><v>24.3350001</v></c>\n;Чай;200/15;;;-;;4-50\n;Хлеб;;;;;;бесплатно"
        let file = try Self.read(SampleBook(header + rows))
        let dishes = [
            DraftDish(name: "Щи", yieldGrams: "250", price: Money(kopecks: 2_434), kilocalories: 1090, protein: 3.5, fat: 4),
            DraftDish(name: "Чай", yieldGrams: "200/15", price: Money(kopecks: 450)), DraftDish(name: "Хлеб"),
        ]
        expectEqual(file.days, .day([DraftMeal(kind: .lunch, ration: "все", shift: "", dishes: dishes)]))
        for words in ["Row 3 (много)", "Row 5 (бесплатно)", "are rounded"] { #expect(Self.account(file).contains(words), "\(words)") }
    }

    @Test("A row that cannot be read is refused; a form stores the others, a list none") func refusedRows() throws {
        let prices = ["nan", "inf", "1e300", "-5"].map { "1;1;Обед;;Щи;;;\($0)\n" }.joined()
        let form = try Self.read(SampleBook(Self.cycle + prices + "1;1;Банкет;;Торт;;;9\n9;1;Обед;;Уха;;;9\n1;2;Обед;;Плов;;;9"))
        expect(form.bad.map(\.line) == [2, 3, 4, 5, 6, 7] && form.canBeStored && Self.meals(form) == ["1.2 lunch: Плов"])
        let list = try Self.read(text: "day_no,meal,dish\n1,Обед,Щи\n2,Банкет,Торт\n")
        expect(list.bad.map(\.subject) == ["Торт"] && !list.canBeStored)
        #expect(throws: FileRefused.self) { try Self.read(SampleBook("Фамилия;Имя\nЛи;Мэй")) }
    }

    @Test("A day's menu for another date says so, and a second menu in its file is named") func dates() throws {
        let own = try #require(Day("2027-03-04"))
        let other = try #require(Day("2027-03-05"))
        let menu = Self.daily + "Обед;;Щи;;9\n"
        let dated = try Self.read(SampleBook("Школа;№ 7;День;04.03.2027\n\(menu)Школа;№ 7;День;05.03.2027\n\(Self.daily)Обед;;Уха;;9"))
        expect(Self.meals(dated) == ["lunch: Щи"] && Self.account(dated).contains("Rows from 4 on"))
        for file in [dated, try Self.read(SampleBook(menu), name: "2027-03-04-sm.xlsx")] {
            expectEqual(file.outcome(for: own).remarks, [])
            expectEqual(file.outcome(for: other).remarks?.first?.description.contains("04.03.2027"), true)
        }
        let twice = try Self.read(SampleBook(menu + "Полдник;;Кефир;;9\nОбед;;Уха;;9"))
        #expect(Self.account(twice).contains("Row 4 returns to a meal"))
    }

    @Test("A Saturday of the cycle is served on Saturdays and counted in the federal calendar") func saturdays() throws {
        let numbers = (1...2).flatMap { week in (1...6).compactMap { CyclicMenu.number(week: week, weekday: $0) } }
        let cycle = CyclicMenu(days: Dictionary(uniqueKeysWithValues: numbers.map { ($0, []) }))
        let days = ["2026-09-04", "2026-09-05", "2026-09-07", "2026-09-12"].compactMap { Day($0) }
        expect(cycle.weeks == 2 && cycle.numbers == numbers)
        expect(days.map { cycle.number(of: $0) } == [5, 106, 6, 206] && days.map(cycle.place) == [5, 6, 7, 12])
    }

    @Test(
        "An added column, row, sheet or merged cell is stored or named",
        arguments: [
            cycle + "1;1;Завтрак;гор.блюдо;Каша;200;150;20\n;;;напиток;Чай;200;40;5\n1;2;Обед;1 блюдо;Щи;250;90;24",
            "Школа;№ 7;День;04.03.2027\n" + daily + "Завтрак;гор.блюдо;Каша;200;20\n;напиток;Чай;200;5",
            "day_no;meal;dish;price_rub\n1;Завтрак;Каша;20\n2;Обед;Щи;24",
        ])
    func addedCells(_ sample: String) async throws {
        let day = try #require(Day("2027-03-04"))
        let vanished = await AddedCells.vanished(from: SampleBook(sample)) { xlsx in
            let outcome = try MenuFile(TableFile(xlsx, name: "menu.xlsx"), ration: "все").outcome(for: day) { "\($0)" }
            let stored = (outcome.stored ?? []).flatMap(\.cells).map(\.value)
            return (stored + (outcome.account?.lines ?? []) + outcome.bad.map { "row \($0.line) \($0.why)" }).joined(separator: "\n")
        }
        expectEqual(vanished, [])
    }
}
