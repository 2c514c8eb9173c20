import Directory
import Events
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// A school's menus, prices, rations and categories of free meals as a ZIP of CSV, for its head (EX-3).
///
/// Of single children it has only their documents of free meals: the head may not read purchases, diets or bans.
/// Menus and prices have the columns that their imports expect.
struct ExportCanteen {
    let database: Database

    func answer(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let name = "canteen-\(visit.today.iso)"
        let files = try await database.read { tx -> [(name: String, content: Data)] in
            let documents: ExportTable = try Self.documents(of: school, in: tx)
            return try [
                ("README.txt", Data(Self.readme(documents.entry).utf8)), documents.csv, documents.xlsx(),
                ("menus.csv", Self.menus(of: school, in: tx).data),
                ("prices.csv", Self.prices(of: school, in: tx).data), ("categories.csv", Self.categories(of: school, visit, in: tx).data),
                ("rations.csv", Self.rations(of: school, in: tx).data),
            ]
        }
        let bytes = try await ZipWriter.zip(files)
        return .zipFile(bytes, name: name)
    }

    private static func menus(of school: UUID, in tx: borrowing Transaction) throws -> CSV {
        let rows = try tx.records(
            """
            select menu.day, meal.meal, meal.ration, meal.shift, d.section, d.name, d.yield_grams, d.price_kopecks, d.kilocalories,
                d.protein_grams, d.fat_grams, d.carbohydrate_grams, d.recipe, d.allergens
            from menu cross join lateral (select * from meal where menu_id = menu.id offset 0) meal
            cross join lateral (select * from dish where meal_id = meal.id offset 0) d
            where menu.school_id = \(school) order by menu.day, meal.position, d.position
            """
        ) { row -> [String] in
            let served: [String] = try [row["day", as: Day.self].iso, word(row["meal"]), row["ration"], row["shift"]]
            let dish: [String] = try [row["section"], row["name"], row["yield_grams"], cell(row["price_kopecks"])]
            let figures: [Double?] = try [row["kilocalories"], row["protein_grams"], row["fat_grams"], row["carbohydrate_grams"]]
            let notes: [String] = try [row["recipe"], row["allergens"]]
            return served + dish + figures.map { $0.map { "\($0)".replacing(".", with: ",") } ?? "" } + notes
        }
        let columns = [
            "Дата", "Приём пищи", "Рацион", "Смена", "Раздел", "Блюдо", "Выход, г", "Цена", "Калорийность", "Белки", "Жиры", "Углеводы",
            "№ рецептуры", "Аллергены",
        ]
        return CSV(.spreadsheet, columns: columns, rows: rows)
    }

    private static func prices(of school: UUID, in tx: borrowing Transaction) throws -> CSV {
        let rows = try tx.rows(
            "select name, product_group, price_kopecks, allergens from product where school_id = \(school) and not ended order by product_group, name",
            as: String.self, String.self, Money.self, String.self)
        return CSV(.spreadsheet, columns: ["Название", "Группа", "Цена", "Аллергены"], rows: rows.map { [$0.0, $0.1, cell($0.2), $0.3] })
    }

    private static func categories(of school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> CSV {
        let counts = try Dictionary(
            tx.rows(
                """
                select category_id, count(*) from entitled
                where school_id = \(school) and \(visit.today) between from_on and until_on group by category_id
                """, as: UUID.self, Int.self), uniquingKeysWith: { $1 })
        var table = CSV(
            .spreadsheet,
            columns: [
                "Категория", "Основание", "С класса", "По класс", "Приёмы пищи", "Бюджет", "Последний день", "Детей сегодня", "Ставка с",
                "Ставка", "Доля федерального бюджета, %", "Доля регионального бюджета, %", "Доля муниципального бюджета, %",
            ])
        for one in try MealCategory.all(of: school, in: tx) {
            for rate in one.rates {
                let terms: MealTerms = one.terms(on: rate.from)
                let named: [String] = [
                    one.title, word(one.kind.rawValue), "\(terms.gradeFrom)", "\(terms.gradeTo)",
                    terms.meals.map { word($0) }.joined(separator: ", "), word(terms.budget.rawValue), one.validUntil?.iso ?? "",
                    "\(counts[one.id] ?? 0)", rate.from.iso, cell(rate.amount),
                ]
                table.add(named + (terms.percentages?.all.map(BudgetPercentages.text) ?? ["", "", ""]))
            }
        }
        return table
    }

    private static func documents(of school: UUID, in tx: borrowing Transaction) throws -> ExportTable {
        let columns: [ExportTable.Column] = [
            .text("Категория", "c.title"), .text("Документ", "e.document_kind"), .text("Номер", "e.document_number"),
            .day("С", "e.valid_from"), .day("По", "e.valid_until"), .flag("Прекращена досрочно", "e.is_stopped"),
        ]
        let source: SQL = """
            meal_category c join meal_entitlement e on e.category_id = c.id
            where c.school_id = \(school) and not e.ended order by e.valid_from, e.id
            """
        let about = "документы детей на льготное питание, действующие и прежние."
        return try ExportTable("free-meals", about: about, of: "e.person_id", columns, from: source, in: tx)
    }

    private static func rations(of school: UUID, in tx: borrowing Transaction) throws -> CSV {
        let chosen = try tx.rows(
            "select class_id, ration, shift from class_ration where school_id = \(school)", as: UUID.self, String.self, String.self)
        let ofClasses = try Directory.classes(ofSchool: school, in: tx).flatMap { record in
            chosen.filter { $0.0 == record.id }.map { [record.name.description, "", $0.1, $0.2] }
        }
        let ofCategories = try tx.rows(
            "select title, ration from subsidy_ration where school_id = \(school) order by title", as: String.self, String.self)
        return CSV(
            .spreadsheet, columns: ["Класс", "Категория или дотация", "Рацион", "Смена"],
            rows: ofClasses + ofCategories.map { ["", $0.0, $0.1, ""] })
    }

    private static func cell(_ sum: Money) -> String { sum.description.replacing(".", with: ",") }

    private static func word(_ stored: String) -> String { words[stored] ?? stored }

    /// Russian words for stored values, since the files are in the language of the school's documents.
    private static let words: [String: String] = [
        "breakfast": "завтрак", "secondBreakfast": "второй завтрак", "lunch": "обед", "snack": "полдник", "dinner": "ужин",
        "secondDinner": "второй ужин", "grade": "по классу", "document": "по документу", "home": "обучение на дому",
        "federal": "федеральный", "regional": "региональный", "municipal": "муниципальный",
    ]

    private static func readme(_ documents: String) -> String {
        """
        Столовая школы. Таблицы в UTF-8, разделитель «;», цены в рублях.

        menus.csv: все опубликованные меню, строка на блюдо.
          Дата, Приём пищи, Рацион, Смена, Раздел, Блюдо, Выход в граммах, Цена, Калорийность, Белки, Жиры, Углеводы, № рецептуры, Аллергены.
        prices.csv: товары буфета, которые сейчас в продаже.
          Название, Группа, Цена, Аллергены (пусто: не проверены).
        categories.csv: категории льготного питания, строка на каждую ставку.
          Категория, Основание, С класса, По класс, Приёмы пищи, Бюджет, Последний день, Детей сегодня, Ставка с (первый день), Ставка за день.
        rations.csv: рационы, выбранные для классов и для категорий. Остальные едят рацион, названный по их классу.
          Класс, Категория или дотация, Рацион, Смена.
        \(documents)
        \(ExportTable.aboutWorkbooks)
        Покупок, диет и запретов здесь нет. Диеты и аллергии выгружает медсестра со своей страницы.
        Табели питания скачивают в разделе «Питание за месяц», счета и проводки выгружает бухгалтер.

        """
    }
}
