import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The forms of a caterer's manager: he publishes a day or a week for all his schools, and keeps his price list.
struct CatererMenuForm {
    /// Publishes the rest of the day's week instead of the day.
    static let wholeWeek: Input<Bool> = Input.tick("whole-week")
    static let publishing: any Inputs = CanteenInputs.day.and(CatererMenuPage.week, wholeWeek)
    /// The kitchen's field for a menu's file, with a hint that offers no daily menu.
    static let file = DraftForm.UploadFields.file(
        hint: .tr("tm2026-sm.xlsx of any school, or a table (Excel, Word, CSV): day_no, meal, dish, yield_g, price_rub, kcal, recipe_no."))
    let database: Database
    let outbox: Outbox

    func publish(_ visit: Visit) async throws -> Answer {
        let caterer: UUID = try visit.uuid("caterer")
        let (day, week, isWeek) = try await visit.formReader().read(CanteenInputs.day, CatererMenuPage.week, Self.wholeWeek)
        let (plan, schools): (CatererPlan, [SchoolRecord]) = try await database.read { tx in
            (try CatererPlan(of: caterer, around: day, cycleWeek: week, in: tx), try Directory.schools(ofCaterer: caterer, in: tx))
        }
        func refusal(_ text: String) -> FieldErrors { FieldErrors(["form": text]) }
        func isComing(_ day: Day) -> Bool { schools.contains { $0.takesMenu(of: caterer, on: day) && day >= $0.zone.day(of: visit.now) } }
        guard (week ?? 0) <= plan.cycle.weeks else { throw refusal(visit.tr("The cyclic menu has no such week.")) }
        let days: [Day] = (isWeek ? plan.days.filter(isComing) : [day]).filter { !plan.meals(on: $0).isEmpty }
        guard !days.isEmpty else {
            throw refusal(isWeek ? visit.tr("This week has no day to publish.") : visit.tr("The cyclic menu has nothing for this day."))
        }
        if let unpriced: Day = days.first(where: { !plan.meals(on: $0).allSatisfy(\.flaws.isEmpty) }) {
            throw refusal(visit.tr("Nothing was published: a price is missing on %@.", visit.format.date(unpriced)))
        }
        let results: PublishCateredDays.Results = try await PublishCateredDays(plan: plan, days: days)
            .run(at: schools, now: visit.now, database, outbox)
        guard !results.isEmpty else { throw refusal(visit.tr("No school admits you on this day.")) }
        let report: PublicationReport = isWeek ? PublicationReport(ofWeek: results, visit) : PublicationReport(results, on: day, visit)
        return .page(try await CatererMenuPage(for: visit, database, report: report), .ok)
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
