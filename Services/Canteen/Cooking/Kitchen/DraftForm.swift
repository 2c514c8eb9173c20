import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The kitchen's forms for a day's draft menu: fill, edit, publish, withdraw and drop.
struct DraftForm {
    struct CycleFields: Inputs {
        let day = CanteenInputs.day
        /// The day of the cycle to copy; if empty, the one that falls on `day`.
        let number = Input.whole("number", .tr("Day of the cycle"), in: 1...1000)
            .explained(.tr("The cyclic menu has nothing for this day.")).optional
    }

    struct UploadFields: Inputs {
        /// The day whose draft receives an uploaded daily menu; tomorrow if empty.
        let day = CanteenInputs.day.optional
        let ration = Input.line("ration", .tr("Ration"), maximumLength: 80).ifEmpty(.tr("For whom is it? For example: 1-4 классы."))
            .assisted(placeholder: .verbatim("1-4 классы"))
        let list = Self.file(
            hint: .tr(
                "tm2026-sm.xlsx of any school, a day's menu for this draft, or a table (Excel, Word, CSV): day_no, meal, dish, yield_g, price_rub, kcal, recipe_no."
            )
        )

        static func file(hint: Phrase) -> Input<FormFile> {
            Input.file("list", .tr("File"), accept: ".xlsx,.ods,.xls,.docx,.odt,.csv,text/csv", hint: hint).orPasted
        }
    }

    static let cycle = CycleFields()
    static let meal = MealInputs()
    static let upload = UploadFields()
    let database: Database
    let outbox: Outbox

    /// Replaces the day's draft with a day of the cyclic menu.
    func compose(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        guard let day = reader[Self.cycle.day] else { throw Problem.badRequest }
        let chosen = try reader.read(Self.cycle.number)
        let none = FieldErrors(["form": visit.tr("The cyclic menu has nothing for this day.")])
        try await database.transaction { tx in
            let school = try visit.kitchen(in: tx)
            let cycle = try CyclicMenu.of(school.id, in: tx)
            let number = chosen ?? cycle.number(of: day) ?? 0
            let meals = cycle.meals(of: number)
            guard !meals.isEmpty else { throw none }
            try MenuDraft(meals: meals).save(school.id, on: day, by: visit.viewer.personID, in: tx, at: visit.now)
        }
        return .seeOther(Routes.address("/canteen/kitchen/day", query: ["day": day]))
    }

    /// Saves one meal in the day's draft; the first change to a published day creates the draft.
    func save(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.meal
        guard let day = reader[inputs.day], reader.has(inputs.key), let key = reader[inputs.key] else { throw Problem.badRequest }
        let sent = try SentMeal(key: key, reader)
        let isDishReplaced = try await database.transaction { tx -> Bool in
            let school = try visit.kitchen(in: tx)
            var draft =
                try MenuDraft.of(school.id, on: day, in: tx)
                ?? MenuDraft(meals: MenuOfDay.meals(school: school.id, day: day, in: tx).map(DraftMeal.init))
            let known = try KnownDishes(of: school.id, CyclicMenu.of(school.id, in: tx), before: day, in: tx)
            let isDishReplaced = try sent.put(into: &draft.meals, known: known)
            try draft.save(school.id, on: day, by: visit.viewer.personID, in: tx, at: visit.now)
            return isDishReplaced
        }
        return .seeOther(Routes.address("/canteen/kitchen/day", query: ["day": day, "saved": "1", "replaced": isDishReplaced ? "1" : nil]))
    }

    func publish(_ visit: Visit) async throws -> Answer {
        guard let day = try await visit.formReader()[CanteenInputs.day] else { throw Problem.badRequest }
        do {
            try await database.transaction { [outbox] tx in
                try PublishMenu(school: visit.kitchen(in: tx).id, day: day).run(in: tx, outbox: outbox, at: visit.now)
            }
        } catch let refused as PublishMenu.Refused {
            switch refused {
            // Pressed twice: it is published.
            case .noDraft: return .seeOther(Routes.address("/canteen/kitchen/day", query: ["day": day]))
            case .isOver: throw FieldErrors(["form": visit.tr("The day is over; its menu stays as it was.")])
            case .unfinished: throw FieldErrors(["form": visit.tr("Not published: a dish has no price yet. A day is published whole.")])
            }
        }
        await CanteenNews.ordersChanged.tell(database)
        return .seeOther(Routes.address("/canteen/kitchen/day", query: ["day": day, "published": "1"]))
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        guard let day = Day(try visit.parameter("day")) else { throw Problem.notFound }
        do {
            try await database.transaction { [outbox] tx in
                try WithdrawMenu(school: visit.kitchen(in: tx).id, day: day, by: visit.viewer.personID)
                    .run(in: tx, outbox: outbox, at: visit.now)
            }
        } catch WithdrawMenu.Refused.isOver {
            throw Problem(.conflict, "The day is over; its menu stays as it was.")
        } catch WithdrawMenu.Refused.isSold {
            throw Problem(.conflict, "Meals of this day are sold already: its menu can be corrected, but not withdrawn.")
        }
        await CanteenNews.ordersChanged.tell(database)
        return .seeOther(Routes.address("/canteen/kitchen/day", query: ["day": day, "withdrawn": "1"]))
    }

    func drop(_ visit: Visit) async throws -> Answer {
        guard let day = Day(try visit.parameter("day")) else { throw Problem.notFound }
        try await database.transaction { tx in try MenuDraft.drop(visit.kitchen(in: tx).id, on: day, in: tx) }
        return .seeOther(Routes.address("/canteen/kitchen/day", query: ["day": day]))
    }
}

extension Visit {
    /// Returns the school in whose kitchen the user works.
    func kitchen(in tx: borrowing Transaction) throws -> SchoolRecord {
        try school(.editMenu, in: tx)
    }
}
