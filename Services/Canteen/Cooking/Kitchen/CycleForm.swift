import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The forms of a kitchen or a caterer for editing the cyclic menu; drafts and menus already made from it do not change.
struct CycleForm {
    struct RationFields: Inputs {
        let name = DraftForm.upload.ration
        /// The ration whose cycle is copied to the new one; without it the new cycle starts empty.
        let original = CanteenInputs.offered("original", .tr("Begin with a copy of"))
    }

    struct MealFields: Inputs {
        let number = Input.whole("number", in: 1...1000).checked(.tr("Choose one.")) { number, _ in
            let (week, weekday) = CyclicMenu.day(of: number)
            return CyclicMenu.number(week: week, weekday: weekday) == number
        }
        let ration = DraftForm.upload.ration
        let key = DraftForm.meal.key
        let drop = DraftForm.meal.drop
        let kind = DraftForm.meal.kind
        let shift = DraftForm.meal.shift
        let dish = DraftForm.meal.dish
    }

    static let ration = RationFields()
    static let meal = MealFields()
    let database: Database

    /// Starts a cycle for another ration, empty or as a copy, and redirects to its page.
    func begin(_ visit: Visit) async throws -> Answer {
        let (typed, original) = try await visit.formReader().read(Self.ration.name, Self.ration.original)
        let name = try await database.transaction { tx -> String in
            let school: UUID = try MenuOwner(of: visit).id(visit, in: tx)
            try CyclicMenu.lock(school, in: tx)
            let cycle = try CyclicMenu.of(school, in: tx)
            let name = cycle.ration(named: typed)
            guard !original.isEmpty else { return name }
            guard !cycle.rations.contains(name) else {
                throw FieldErrors(Self.ration.name, visit.tr("«%@» has a cyclic menu already.", name))
            }
            let copy = cycle.of(ration: original).days.mapValues { meals in
                meals.map { DraftMeal(kind: $0.kind, ration: name, shift: $0.shift, dishes: $0.dishes) }
            }
            guard !copy.isEmpty else { throw FieldErrors(Self.ration.original, visit.tr("Choose one.")) }
            try CyclicMenu.replace(name, with: copy, school: school, in: tx)
            return name
        }
        return .seeOther(MenuOwner(of: visit).cycle(of: name))
    }

    /// Saves one meal of a day, or takes it off; a day without meals leaves the cycle.
    func save(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.meal
        guard let number = reader[inputs.number], let typed = reader[inputs.ration], reader.has(inputs.key), let key = reader[inputs.key]
        else { throw Problem.badRequest }
        let sent = try SentMeal(key: key, reader)
        let (ration, isDishReplaced) = try await database.transaction { tx -> (String, Bool) in
            let school: UUID = try MenuOwner(of: visit).id(visit, in: tx)
            try CyclicMenu.lock(school, in: tx)
            let cycle = try CyclicMenu.of(school, in: tx)
            let ration = cycle.ration(named: typed)
            var sent = sent
            var days = cycle.of(ration: ration).days
            sent.meal?.ration = ration
            var meals = days[number] ?? []
            let isDishReplaced = try sent.put(into: &meals, known: KnownDishes(of: school, cycle, before: visit.today, in: tx))
            days[number] = meals.isEmpty ? nil : meals.sorted { $0.kind.position < $1.kind.position }
            try CyclicMenu.replace(ration, with: days, school: school, in: tx)
            return (ration, isDishReplaced)
        }
        return .seeOther(MenuOwner(of: visit).day(of: ration, number, saved: 1, replaced: isDishReplaced ? 1 : nil))
    }

    /// Deletes the cycle of the ration that the address names.
    func end(_ visit: Visit) async throws -> Answer {
        guard let ration = visit.query(CyclePage.query.ration) else { throw Problem.badRequest }
        let owner: MenuOwner = MenuOwner(of: visit)
        try await database.transaction { try CyclicMenu.replace(ration, with: [:], school: owner.id(visit, in: $0), in: $0) }
        return .seeOther(owner.cycle())
    }
}
