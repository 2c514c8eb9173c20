import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Tables
import Web

/// Gives one child a category by his document, corrects the document, or deletes it.
struct DocumentForm {
    static let inputs = DocumentInputs()
    static let correcting: any Inputs = inputs.kind.and(inputs.number, inputs.from, inputs.until)
    let database: Database
    let outbox: Outbox

    func give(_ visit: Visit) async throws -> Answer {
        let inputs = Self.inputs
        let (child, kind, number, from, until) = try await visit.formReader().read(
            inputs.child, inputs.kind, inputs.number, inputs.from, inputs.until)
        let given = try await change(visit) { category, today, tx in
            guard let child = try Directory.child(child, in: tx), child.schoolID == category.schoolID, !child.hasLeft else {
                throw FieldErrors(inputs.child, visit.tr("Choose one."))
            }
            return try GiveCategory(
                category: category, child: child, documentKind: kind, documentNumber: MealEntitlement.bare(number), validFrom: from,
                validUntil: until,
                by: visit.viewer.personID
            ).run(on: today, in: tx, outbox: outbox).given
        }
        return Self.back(to: given)
    }

    /// Corrects a document; moving its last day back to today or earlier marks it as stopped.
    func correct(_ visit: Visit) async throws -> Answer {
        let inputs = Self.inputs
        let (kind, number, from, until) = try await visit.formReader().read(inputs.kind, inputs.number, inputs.from, inputs.until)
        let corrected = try await change(visit) { category, today, tx in
            let stored = try Self.document(in: category, visit, in: tx)
            var one = stored
            (one.documentKind, one.documentNumber, one.validFrom, one.validUntil) = (kind, MealEntitlement.bare(number), from, until)
            one.isStopped = one.lastDay <= today && (stored.isStopped || one.lastDay < stored.lastDay)
            guard one != stored else { return one }
            let held = try MealEntitlement.all(in: category.id, of: one.personID, in: tx)
            try GiveCategory.put(one, among: held, by: visit.viewer.personID, in: tx, outbox: outbox)
            return one
        }
        return Self.back(to: corrected)
    }

    func delete(_ visit: Visit) async throws -> Answer {
        let deleted = try await change(visit) { category, _, tx in
            var one = try Self.document(in: category, visit, in: tx)
            one.isDeleted = true
            try one.save(by: visit.viewer.personID, in: tx, outbox: outbox)
            return one
        }
        return Self.back(to: deleted)
    }

    static func document(in category: MealCategory, _ visit: Visit, in tx: borrowing Transaction) throws -> MealEntitlement {
        guard let one = try MealEntitlement.one(try visit.uuid("document"), in: category.id, in: tx) else { throw Problem.notFound }
        return one
    }

    private func change(
        _ visit: Visit, _ act: @escaping @Sendable (MealCategory, Day, borrowing Transaction) throws -> MealEntitlement
    ) async throws -> MealEntitlement {
        let school = try visit.uuid("school")
        let id = try visit.uuid("category")
        do {
            return try await database.transaction { tx in
                try MealCategory.lock(school, in: tx)
                guard let category = try MealCategory.one(id, of: school, in: tx) else { throw Problem.notFound }
                return try act(category, try Directory.zone(of: school, in: tx).day(of: visit.now), tx)
            }
        } catch let refused as GiveCategory.Refused {
            let field =
                switch refused {
                case .needsNoDocument, .otherGrade: Self.inputs.child.name
                case .endsBeforeItBegins: Self.inputs.until.name
                case .overlaps, .wasStopped: Self.inputs.from.name
                }
            throw FieldErrors([field: refused.sentence.filled(visit.tr(refused.sentence.text))])
        }
    }

    private static func back(to one: MealEntitlement) -> Answer {
        .seeOther(
            Routes.address(
                "/canteen/schools/{school}/categories/{category}", one.schoolID, one.categoryID,
                query: ["saved": "1", "given": one.isDeleted ? nil : one.id]))
    }
}
