import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A day's menu while the kitchen writes it: made from the cyclic menu, corrected, and published whole.
struct DraftPage: Page {
    struct DishRow: Encodable, Sendable, Equatable {
        let number: Int
        let name: String
        let grams: String
        let price: String
        let kilocalories: String
        /// Proteins, fats and carbohydrates.
        let nutrients: String
        let recipe: String
        let allergens: String
        /// What is wrong with the price that was typed.
        let wrong: String?
        let wrongNutrients: String?
    }

    struct Block: Encodable, Sendable, Equatable {
        let id: String
        /// As it stood when the page was made.
        let key: String
        let title: String
        let price: String
        /// What keeps it from being served.
        let flaw: String?
        let isOpen: Bool
        let kind: Field
        let ration: Field
        let shift: Field
        let dishes: [DishRow]
        let isNew: Bool
        let wrong: String?
    }

    static let template = "draft/show"
    let title: String
    let section = "menu"
    let day: String
    let days: Pager
    let dayField: Field
    /// «Черновик», or that families read it already.
    let state: Tag
    let blocks: [Block]
    /// Dishes that the kitchen has written before.
    let known: [String]
    let hasMeals: Bool
    /// A day that is over is history.
    let isOver: Bool
    let cycle: Field?
    let hint: String?
    let canPublish: Bool
    let discards: Confirmation?
    let saved: String?
    let alarm: String?
    let upload: [Field]
    let list: Field
}

extension DraftPage {
    init(for visit: Visit, _ database: Database, wrong: FieldErrors? = nil) async throws {
        let typed: Form? = try await wrong == nil ? nil : visit.form()
        let asked = typed?["day"].flatMap { Day($0) } ?? visit.day("day")
        let read = try await database.read { tx in try Reading(asked, visit, in: tx) }
        let (day, today) = (read.day, read.school.zone.day(of: visit.now))
        title = visit.tr("Menu of the day")
        self.day = day.iso
        // A draft may be written for any day.
        days = Pager(
            visit.tr("Day"), visit.format.longDate(day), before: "\(Self.path)?day=\(day - 1)", visit.tr("The day before"),
            after: "\(Self.path)?day=\(day + 1)", visit.tr("The day after"))
        dayField = .day("day", visit.tr("Another day"), value: day.iso)
        isOver = day < today
        let meals = read.draft?.meals ?? read.published
        hasMeals = !meals.isEmpty
        state =
            read.draft != nil
            ? .wait(visit.tr("draft: only the kitchen sees it"))
            : meals.isEmpty ? .plain(visit.tr("no menu")) : .plain(visit.tr("published"))
        let edited = typed?["key"]
        blocks =
            meals.enumerated().map { index, meal in
                Self.block(meal, index, edited == meal.key ? typed : nil, edited == meal.key ? wrong : nil, visit)
            }
            + (isOver ? [] : [Self.block(nil, meals.count, edited == "" ? typed : nil, edited == "" ? wrong : nil, visit)])
        known = isOver ? [] : read.known
        let number = read.cycle.number(of: day)
        cycle = number.map { number in
            .choice(
                "number", visit.tr("Day of the cycle"),
                read.cycle.days.keys.sorted().map { one in
                    .init("\(one)", visit.tr("week %@, day %@", (one - 1) / 5 + 1, (one - 1) % 5 + 1), isChosen: one == number)
                })
        }
        let unequal = read.draft?.unequalPrices ?? []
        hint = unequal.isEmpty ? nil : visit.tr("The same portion has different prices: %@.", unequal.joined(separator: ", "))
        canPublish = !isOver && read.draft != nil && hasMeals
        discards =
            read.draft == nil || read.published.isEmpty
            ? nil
            : Confirmation(
                id: "discard", button: visit.tr("Drop the draft"), heading: visit.tr("Drop what was changed?"),
                sentence: visit.tr("The published menu stays as it is."), action: "\(Self.path)/\(day)/end", decision: visit.tr("Drop"))
        saved =
            visit.query("published") == nil
            ? visit.query("saved") == nil ? nil : visit.tr("Saved in the draft") : visit.tr("Published: families and classes see it")
        alarm = wrong?["form"]
        upload = [
            .text(
                "ration", visit.tr("Ration"), value: typed?["ration"] ?? "", wrong: edited == nil ? wrong?["ration"] : nil,
                placeholder: "1-4 классы", most: 80, isRequired: true, id: "cycle-ration")
        ]
        list = .file(
            "list", visit.tr("File"), accept: ".xlsx,.ods,.xls,.csv,text/csv",
            hint: visit.tr(
                "tm2026-sm.xlsx of any school, a day's menu for this draft, or a table: day_no, meal, dish, yield_g, price_rub, kcal, recipe_no."
            ), wrong: wrong?["list"],
            isRequired: true)
    }

    static let path = "/canteen/kitchen/day"

    private static func block(_ meal: DraftMeal?, _ index: Int, _ typed: Form?, _ wrong: FieldErrors?, _ visit: Visit) -> Block {
        let kind = typed?["kind"].flatMap(MealKind.init(rawValue:)) ?? meal?.kind ?? .lunch
        let known = meal?.dishes ?? []
        let count = max(known.count + (meal == nil ? 6 : 2), typed == nil ? 0 : DraftForm.rows)
        let rows = (0..<min(count, DraftForm.rows)).map { row -> DishRow in
            let dish = row < known.count ? known[row] : nil
            func value(_ field: String, _ now: String) -> String { typed?["\(field)-\(row)"] ?? now }
            return DishRow(
                number: row, name: value("dish", dish?.name ?? ""), grams: value("grams", dish?.yieldGrams ?? ""),
                price: value("price", dish?.price.map { visit.format.amount($0) } ?? ""),
                kilocalories: value("kcal", DraftDish.possible(dish?.kilocalories).map { "\(Int($0.rounded()))" } ?? ""),
                nutrients: value("nutrients", dish?.nutrients ?? ""), recipe: value("recipe", dish?.recipe ?? ""),
                allergens: value("allergens", dish?.allergens ?? ""), wrong: wrong?["price-\(row)"],
                wrongNutrients: wrong?["nutrients-\(row)"])
        }
        let flaws = meal?.flaws ?? []
        let unpriced = flaws.compactMap { flaw -> String? in if case .noPrice(let name) = flaw { name } else { nil } }
        return Block(
            id: "meal-\(index)", key: meal?.key ?? "",
            title: meal.map {
                [visit.tr($0.kind.title), ServedRation(ration: $0.ration, shift: $0.shift).title].filter { !$0.isEmpty }.joined(
                    separator: ", ")
            }
                ?? visit.tr("One more meal"),
            price: meal.map { visit.format.money($0.price) } ?? "",
            flaw: flaws.isEmpty
                ? nil : unpriced.isEmpty ? visit.tr("no dishes") : visit.tr("no price: %@", unpriced.joined(separator: ", ")),
            isOpen: typed != nil || !flaws.isEmpty,
            kind: .choice(
                "kind", visit.tr("Meal"), MealKind.allCases.map { .init($0.rawValue, visit.tr($0.title), isChosen: $0 == kind) },
                id: "kind-\(index)"),
            ration: .text(
                "ration", visit.tr("Ration"), value: typed?["ration"] ?? meal?.ration ?? "", placeholder: "1-4 классы", most: 80,
                id: "ration-\(index)"),
            shift: .text("shift", visit.tr("Shift"), value: typed?["shift"] ?? meal?.shift ?? "", most: 80, id: "shift-\(index)"),
            dishes: rows,
            isNew: meal == nil, wrong: wrong?["meal"])
    }

    private struct Reading: Sendable {
        let school: SchoolRecord
        let day: Day
        let draft: MenuDraft?
        let published: [DraftMeal]
        let cycle: CyclicMenu
        let known: [String]

        init(_ asked: Day?, _ visit: Visit, in tx: borrowing Transaction) throws {
            guard let school = try Directory.schools(of: visit.viewer, .editMenu, in: tx).first else { throw Problem.notFound }
            self.school = school
            day = asked ?? school.zone.day(of: visit.now) + 1
            draft = try MenuDraft.of(school.id, on: day, in: tx)
            published = try MenuOfDay.meals(school: school.id, day: day, in: tx).map(DraftMeal.init)
            cycle = try CyclicMenu.of(school.id, in: tx)
            known = try KnownDishes(of: school.id, cycle, before: day, in: tx).names
        }
    }
}
