import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The forms of a caterer's manager: he publishes a day for all his schools, and keeps his price list.
struct CatererMenuForm {
    static let publishing: any Inputs = CanteenInputs.day.and(CatererMenuPage.week)
    /// The kitchen's field for a menu's file, with a hint that offers no daily menu.
    static let file = DraftForm.UploadFields.file(
        hint: .tr("tm2026-sm.xlsx of any school, or a table (Excel, Word, CSV): day_no, meal, dish, yield_g, price_rub, kcal, recipe_no."))
    let database: Database
    let outbox: Outbox

    /// Publishes each school in a transaction of its own. A second press finishes what an interrupted one has left.
    func publish(_ visit: Visit) async throws -> Answer {
        let caterer: UUID = try visit.uuid("caterer")
        let (day, week) = try await visit.formReader().read(CanteenInputs.day, CatererMenuPage.week)
        let (cycle, schools) = try await database.read { tx in
            (try CyclicMenu.of(caterer, in: tx), try Directory.schools(ofCaterer: caterer, in: tx))
        }
        func refusal(_ text: String) -> FieldErrors { FieldErrors(["form": text]) }
        guard (week ?? 0) <= cycle.weeks else { throw refusal(visit.tr("The cyclic menu has no such week.")) }
        let planned: [DraftMeal] = cycle.number(of: day, inWeek: week).map(cycle.meals(of:)) ?? []
        guard !planned.isEmpty else { throw refusal(visit.tr("The cyclic menu has nothing for this day.")) }
        guard planned.allSatisfy(\.flaws.isEmpty) else {
            throw refusal(visit.tr("Nothing was published: a price is missing on %@.", visit.format.date(day)))
        }
        let publication: PublishCateredDay = PublishCateredDay(caterer: caterer, day: day, meals: planned.compactMap(\.served))
        var names: [PublishCateredDay.Outcome: [String]] = [:]
        for school in schools where school.takesMenu(of: caterer, on: day) {
            let outcome: PublishCateredDay.Outcome? = try await database.transaction { [outbox] tx in
                try publication.run(at: school.id, now: visit.now, in: tx, outbox: outbox)
            }
            await CanteenNews.ordersChanged.tell(database)
            if let outcome { names[outcome, default: []].append(school.name) }
        }
        guard !names.isEmpty else { throw refusal(visit.tr("No school admits you on this day.")) }
        return .page(try await CatererMenuPage(for: visit, database, report: CatererMenuPage.Report(names, on: day, visit)), .ok)
    }

    func put(_ visit: Visit) async throws -> Answer {
        let caterer: UUID = try visit.uuid("caterer")
        let (name, group, price, allergens) = try await visit.formReader()
            .read(KitchenInputs.name, KitchenInputs.group, KitchenInputs.price, KitchenInputs.allergens)
        let product: UUID? = try await database.transaction { tx in
            _ = try Product.put(name, group: group, price: price, allergens: allergens, school: caterer, in: tx)
            return try Product.all(of: caterer, in: tx).first { $0.name.foldedLine == name.foldedLine }?.id
        }
        return Self.row(of: product, caterer)
    }

    /// Takes a product off the price list, or puts it back.
    func set(isEnded: Bool, _ visit: Visit) async throws -> Answer {
        let caterer: UUID = try visit.uuid("caterer")
        let id: UUID = try visit.uuid("product")
        try await database.transaction { tx in
            guard let known: Product = try Product.all(of: caterer, and: id, in: tx).first(where: { $0.id == id }) else {
                throw Problem.notFound
            }
            if isEnded {
                try Product.end(id, school: caterer, in: tx)
            } else {
                _ = try Product.put(known.name, group: known.group, price: known.price, school: caterer, in: tx)
            }
        }
        return Self.row(of: id, caterer)
    }

    private static func row(of product: UUID?, _ caterer: UUID) -> Answer {
        .seeOther(Routes.address("/canteen/caterers/{caterer}/menu", caterer, query: ["changed": product], fragment: "changed"))
    }
}
