import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Makes, changes and deletes a municipality's category, and sets its rates. The fields are those of a school's category.
struct TownCategoryForm {
    let database: Database
    let outbox: Outbox

    func make(_ visit: Visit) async throws -> Answer {
        let municipality: UUID = try visit.uuid("municipality")
        let reader: FormReader = try await visit.formReader()
        let town = TownCategory(terms: try CategoryForm.made(reader, of: municipality, visit))
        try await database.transaction { tx in
            try TownCategory.lock(municipality, in: tx)
            // Sent again, it leaves alone what has become of the category since.
            let isEdited: SQL = "select true from town_category where id = \(town.id) and version > 1"
            guard try tx.first(isEdited, as: Bool.self) == nil else { return }
            var known: TownCategory? = try TownCategory.one(town.id, of: municipality, in: tx)
            known?.terms.version = town.terms.version
            if try visit.isRepeat(of: known, by: town, beside: CategoryForm.inputs.title.name) { return }
            try save(town, ratesChanged: false, visit, in: tx)
            try FormTokens.note(reader.form, made: town.id, as: "category", visit, in: tx)
        }
        return .seeOther(town.address)
    }

    func change(_ visit: Visit) async throws -> Answer { try await update(visit, CategoryForm.editOfTerms(visit)) }

    func setRate(_ visit: Visit) async throws -> Answer { try await update(visit, CategoryForm.editOfRates(visit)) }

    func delete(_ visit: Visit) async throws -> Answer {
        _ = try await update(visit) { $0.isDeleted = true }
        return .seeOther(Routes.address("/canteen/municipalities/{municipality}/categories", try visit.uuid("municipality")))
    }

    private func update(_ visit: Visit, _ edit: @escaping CategoryForm.Edit) async throws -> Answer {
        let municipality: UUID = try visit.uuid("municipality")
        let id: UUID = try visit.uuid("category")
        try await database.transaction { tx in
            try TownCategory.lock(municipality, in: tx)
            guard var town = try TownCategory.one(id, of: municipality, in: tx) else { throw Problem.notFound }
            let begins: Day? = town.terms.rates.first?.from
            try edit(&town.terms)
            try save(town, ratesChanged: town.terms.rates.first?.from != begins, visit, in: tx)
        }
        return .seeOther(
            Routes.address("/canteen/municipalities/{municipality}/categories/{category}", municipality, id, query: ["saved": "1"]))
    }

    private func save(_ town: TownCategory, ratesChanged: Bool, _ visit: Visit, in tx: borrowing Transaction) throws {
        let inputs: CategoryInputs = CategoryForm.inputs
        do {
            try SaveTownCategory(category: town, now: visit.now).run(in: tx, outbox: outbox)
        } catch SaveCategory.Refused.titleTaken {
            throw FieldErrors(inputs.title, visit.tr("The municipality has a category of this title."))
        } catch let refused as SaveCategory.Refused {
            throw CategoryForm.errors(refused, ratesChanged: ratesChanged, visit)
        } catch let refused as SaveTownCategory.RefusedAtSchool {
            throw switch refused.reason {
            case .titleTaken: FieldErrors(inputs.title, visit.tr("«%@» has its own category of this title.", refused.school))
            default: CategoryForm.errors(refused.reason, ratesChanged: ratesChanged, visit)
            }
        }
    }
}
