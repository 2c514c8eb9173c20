import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// A file that the kitchen uploads on a day's page: a ration's cyclic menu, or a daily menu for the draft.
struct MenuFile: Sendable {
    let days: FederalMenu.Days
    let ration: String
    private(set) var date: Day?
    let bad: [ListOutcome.BadRow]
    private(set) var account: CellAccount
    /// Whether the file is a plain list, stored whole or not at all; of a federal form the readable rows are stored.
    let isList: Bool
    /// The kind of table used when the user is asked what the file's columns mean.
    let question: ColumnQuestion.Kind
    /// Remarks on where two columns could fill one field, or one column two fields.
    let doubts: [Sentence]

    /// Reads a file on a background thread.
    static func read(_ file: TableFile, ration: String, names: ColumnNames) async throws -> MenuFile {
        try await BackgroundThread.run { try MenuFile(file, ration: ration, names: names) }
    }

    /// - Throws: ``FileRefused`` with the cause.
    init(_ file: TableFile, ration: String, names: ColumnNames = ColumnNames()) throws(FileRefused) {
        let table = Result { () throws(FileRefused) in try Table(file, as: [names.callsColumns(of: CycleList.kind)]) }
        let isTable = (try? table.get()) != nil
        self.ration = ration
        // A text that names its days in a column is a list, and so is a workbook without prices.
        if !isTable || file.form != .text,
            let menu = FederalMenu(try file.grids(), ration: ration, said: names.said(of: FederalHeader.kind)), menu.hasPrices || !isTable
        {
            (days, date, isList, account) = (menu.days, menu.date, false, file.accountOfGrids)
            bad = menu.bad.map { .init(line: $0.line.line, why: $0.line.why, subject: $0.dish) }
            question = .init(FederalHeader.kind.calling(menu.rivals), "Menu", doubts: menu.doubts)
            doubts = menu.doubts
            account.add(menu.account)
            if case .day = days { date = date ?? Day(String(file.name.prefix(10))) }
            return
        }
        let rows: Table
        do { rows = try table.get() } catch {
            guard file.form != .text, !error.isTooLarge else { throw error }
            throw FileRefused(
                Sentence("This is neither a cyclic menu nor a day's menu: no row names the columns «Приём пищи» and «Блюдо»."))
        }
        let list = CycleList(NamedRows(rows), ration: ration)
        let cells = Dictionary(rows.rows.map { ($0.line, $0["dish"]) } + rows.damage.map { ($0.line, rows.subject(of: $0.cells)) }) { $1 }
        (days, isList, account) = (.cycle(list.days), true, list.account)
        bad = list.bad.map { .init(line: $0.line, why: $0.why, subject: cells[$0.line]) }
        (question, doubts) = (.init(CycleList.kind, "Menu"), rows.doubts.map(\.sentence))
    }

    private var meals: [(number: Int?, meal: DraftMeal)] {
        switch days {
        case .day(let meals): meals.map { (nil, $0) }
        case .cycle(let days): CyclicMenu(days: days).numbers.flatMap { number in days[number, default: []].map { (number, $0) } }
        }
    }

    var canBeStored: Bool { !meals.isEmpty && (bad.isEmpty || !isList) }

    /// Returns a report of what the file stores, what it leaves out, and what was guessed.
    ///
    /// - Parameters:
    ///   - day: the day whose draft receives a daily menu.
    ///   - title: names a day of the cycle in a preview, which lists the dishes.
    func outcome(for day: Day, listing title: ((Int) -> String)? = nil) -> ListOutcome {
        let meals = meals
        let dishes = meals.flatMap(\.meal.dishes)
        var remarks: [Sentence] = []
        if let date, date != day {
            remarks.append(
                Sentence(
                    "The file is the menu of %@, but it goes into the draft of %@, the day that was shown.", CellValue.day.shown(date.iso),
                    CellValue.day.shown(day.iso)))
        }
        if !bad.isEmpty {
            remarks.append(
                canBeStored
                    ? Sentence("Meals stay without the dishes of the refused rows: check their prices.")
                    : Sentence("Nothing can be loaded: mend the rows below and bring the file again."))
        }
        let counts: [ListOutcome.Count] = [
            .init("days in the file", Set(meals.map(\.number)).count), .init("dishes", dishes.count),
            .init("of them without a price", dishes.count { $0.price == nil }),
        ]
        let stored = title.map { title in
            meals.flatMap { ListOutcome.Stored.dishes(of: $0.meal, on: $0.number.map(title) ?? CellValue.day.shown(day.iso)) }
        }
        return ListOutcome(
            counts.filter { $0.value > 0 }, isNews: canBeStored, bad: bad, remarks: remarks, account: account, stored: stored)
    }

    /// Replaces the ration's cycle, or its meals in the draft of a day.
    func store(_ school: UUID, on day: Day, by person: UUID, in transaction: borrowing Transaction, at now: Date) throws {
        switch days {
        case .cycle(let days): try CyclicMenu.replace(ration, with: days, school: school, in: transaction)
        case .day(let meals):
            let known =
                try MenuDraft.of(school, on: day, in: transaction)?.meals
                ?? MenuOfDay.meals(school: school, day: day, in: transaction).map(DraftMeal.init)
            try MenuDraft(meals: known.filter { $0.ration != ration } + meals).save(school, on: day, by: person, in: transaction, at: now)
        }
    }
}

extension ListOutcome.Stored {
    /// Formats a price with a decimal comma: `16,13`.
    static func shown(_ price: Money) -> String { "\(price.kopecks / 100),\(price.kopecks % 100 / 10)\(price.kopecks % 10)" }

    /// Returns a preview row for each dish of a meal.
    static func dishes(of meal: DraftMeal, on day: String) -> [ListOutcome.Stored] {
        meal.dishes.map { dish in
            let kilocalories = dish.kilocalories.map { $0 == $0.rounded() ? "\(Int($0))" : CellValue.decimal.shown("\($0)") }
            return ListOutcome.Stored([
                ("Day", day), ("Meal", SellGoods.russianTitle(meal.kind)), ("Ration", meal.ration), ("Shift", meal.shift),
                ("Dish", dish.name), ("Portion, g", dish.yieldGrams), ("Price", dish.price.map(shown) ?? ""), ("kcal", kilocalories ?? ""),
                ("P/F/C, g", dish.nutrients), ("Recipe no.", dish.recipe), ("Section", dish.section ?? ""),
                ("Allergens", dish.allergens ?? ""),
            ])
        }
    }
}
