import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Tables
import Web

/// What the kitchen does with a day's draft.
struct DraftForm {
    /// More dishes than this has no meal.
    static let rows = 14

    let database: Database
    let outbox: Outbox

    /// Takes a day of the cyclic menu; what the draft had is replaced.
    func compose(_ visit: Visit) async throws -> Answer {
        let form = try await visit.form()
        guard let day = form["day"].flatMap({ Day($0) }) else { throw Problem.badRequest }
        let none = FieldErrors(["form": visit.tr("The cyclic menu has nothing for this day.")])
        try await database.transaction { tx in
            let school = try self.school(visit, in: tx)
            let cycle = try CyclicMenu.of(school.id, in: tx)
            let number = form["number"].flatMap { Int($0) } ?? cycle.number(of: day) ?? 0
            guard let meals = cycle.days[number], !meals.isEmpty else { throw none }
            try MenuDraft(meals: meals).save(school.id, on: day, by: visit.viewer.personID, in: tx, at: visit.now)
        }
        return .seeOther("\(DraftPage.path)?day=\(day)")
    }

    /// Saves one meal in the draft; the first change of a published day makes one.
    func save(_ visit: Visit) async throws -> Answer {
        let form = try await visit.form()
        guard let day = form["day"].flatMap({ Day($0) }), let key = form["key"] else { throw Problem.badRequest }
        let isDropped = form["drop"] != nil
        let typed = isDropped ? nil : try Self.meal(form, visit)
        let twice = FieldErrors(["meal": visit.tr("This ration has this meal already.")])
        try await database.transaction { tx in
            let school = try self.school(visit, in: tx)
            var draft =
                try MenuDraft.of(school.id, on: day, in: tx)
                ?? MenuDraft(meals: MenuOfDay.meals(school: school.id, day: day, in: tx).map(DraftMeal.init))
            let known = try KnownDishes(of: school.id, CyclicMenu.of(school.id, in: tx), before: day, in: tx)
            // What stood there and was emptied stays empty.
            let before = Set((draft.meals.first { $0.key == key }?.dishes ?? []).map { Ban.key($0.name) })
            let meal = typed.map { typed -> DraftMeal in
                var meal = typed
                meal.dishes = typed.dishes.map { before.contains(Ban.key($0.name)) ? $0 : known.completed($0) }
                return meal
            }
            let others = draft.meals.filter { $0.key != key }
            if let meal, others.contains(where: { $0.key == meal.key }) { throw twice }
            if let at = draft.meals.firstIndex(where: { $0.key == key }) {
                if let meal { draft.meals[at] = meal } else { draft.meals.remove(at: at) }
            } else if let meal {
                draft.meals.append(meal)
            }
            try draft.save(school.id, on: day, by: visit.viewer.personID, in: tx, at: visit.now)
        }
        return .seeOther("\(DraftPage.path)?day=\(day)&saved=1")
    }

    private static func meal(_ form: Form, _ visit: Visit) throws -> DraftMeal {
        func text(_ name: String) -> String { (form[name] ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ") }
        var errors = FieldErrors()
        var dishes: [DraftDish] = []
        for row in 0..<rows {
            let (name, price) = (text("dish-\(row)"), text("price-\(row)"))
            if name.isEmpty {
                if !price.isEmpty { errors["price-\(row)"] = visit.tr("Which dish is it?") }
                continue
            }
            let sum = Money(price)
            if !price.isEmpty, sum.map({ $0 < .zero }) ?? true { errors["price-\(row)"] = visit.tr("A price like 34,50.") }
            var dish = DraftDish(
                name: String(name.prefix(200)), yieldGrams: String(text("grams-\(row)").prefix(20)), price: sum,
                kilocalories: DraftDish.amount(text("kcal-\(row)")), recipe: String(text("recipe-\(row)").prefix(40)),
                allergens: String(text("allergens-\(row)").prefix(120)))
            if !dish.take(nutrients: text("nutrients-\(row)")) {
                errors["nutrients-\(row)"] = visit.tr("Three numbers, like 5,2/7,1/30.")
            }
            dishes.append(dish)
        }
        if dishes.isEmpty { errors["meal"] = visit.tr("A meal has at least one dish.") }
        guard let kind = form["kind"].flatMap(MealKind.init(rawValue:)) else { throw Problem.badRequest }
        try errors.throwIfAny()
        return DraftMeal(kind: kind, ration: String(text("ration").prefix(80)), shift: String(text("shift").prefix(80)), dishes: dishes)
    }

    func publish(_ visit: Visit) async throws -> Answer {
        let form = try await visit.form()
        guard let day = form["day"].flatMap({ Day($0) }) else { throw Problem.badRequest }
        do {
            try await database.transaction { [outbox] tx in
                try PublishMenu(school: self.school(visit, in: tx).id, day: day).run(in: tx, outbox: outbox, at: visit.now)
            }
        } catch let refused as PublishMenu.Refused {
            switch refused {
            // Pressed twice: it is published.
            case .noDraft: return .seeOther("\(DraftPage.path)?day=\(day)")
            case .isOver: throw FieldErrors(["form": visit.tr("The day is over; its menu stays as it was.")])
            case .unfinished: throw FieldErrors(["form": visit.tr("Not published: a dish has no price yet. A day is published whole.")])
            }
        }
        await CanteenService.ordersChanged.tell(database)
        return .seeOther("\(DraftPage.path)?day=\(day)&published=1")
    }

    func drop(_ visit: Visit) async throws -> Answer {
        guard let day = Day(try visit.parameter("day")) else { throw Problem.notFound }
        try await database.transaction { tx in try MenuDraft.drop(self.school(visit, in: tx).id, on: day, in: tx) }
        return .seeOther("\(DraftPage.path)?day=\(day)")
    }

    /// A ration's cyclic menu, as a list.
    func load(_ visit: Visit) async throws -> Answer {
        let form = try await visit.form()
        let ration = (form["ration"] ?? "").trimmingCharacters(in: .whitespaces)
        var errors = FieldErrors()
        if ration.isEmpty { errors["ration"] = visit.tr("For whom is it? For example: 1-4 классы.") }
        if ration.count > 80 { errors["ration"] = visit.tr("A name of up to 80 letters.") }
        let upload = form.file("list")
        let bytes = upload?.content ?? Data()
        if errors.messages.isEmpty, let file = try? await TableFile.read(bytes, name: upload?.name ?? ""), file.form != .text {
            return try await take(file, ration: ration, for: form["day"].flatMap { Day($0) }, visit)
        }
        let text = String(validating: bytes, as: UTF8.self) ?? Windows1251.decode(bytes)
        let list = CycleList(CSVTable(text ?? ""), ration: ration)
        if list.days.isEmpty || !list.bad.isEmpty {
            errors["list"] =
                list.bad.first.map { visit.tr("Line %@ cannot be read. Nothing was changed.", $0.line) } ?? visit.tr("The list is empty.")
        }
        try errors.throwIfAny()
        try await database.transaction { tx in
            try CyclicMenu.replace(ration, with: list.days, school: self.school(visit, in: tx).id, in: tx)
        }
        return .seeOther(DraftPage.path)
    }

    /// A file in a form of the federal monitoring: the cyclic menu, or a day's, which goes into the draft of the day that the page shows.
    private func take(_ file: TableFile, ration: String, for day: Day?, _ visit: Visit) async throws -> Answer {
        guard let menu = FederalMenu((try? file.grids()) ?? [], ration: ration) else {
            throw FieldErrors(["list": visit.tr("This is neither a cyclic menu nor a day's menu in the form of the monitoring.")])
        }
        let target = day ?? visit.today + 1
        try await database.transaction { tx in
            let school = try self.school(visit, in: tx)
            switch menu.days {
            case .cycle(let days): try CyclicMenu.replace(ration, with: days, school: school.id, in: tx)
            case .day(let meals):
                let known =
                    try MenuDraft.of(school.id, on: target, in: tx)?.meals
                    ?? MenuOfDay.meals(school: school.id, day: target, in: tx).map(DraftMeal.init)
                try MenuDraft(meals: known.filter { $0.ration != ration } + meals)
                    .save(school.id, on: target, by: visit.viewer.personID, in: tx, at: visit.now)
            }
        }
        return .seeOther("\(DraftPage.path)?day=\(target)&saved=1")
    }

    private func school(_ visit: Visit, in tx: borrowing Transaction) throws -> SchoolRecord {
        guard let school = try Directory.schools(of: visit.viewer, .editMenu, in: tx).first else { throw Problem.notFound }
        return school
    }
}
