import Directory
import Foundation
import Kernel
import Postgres
import Web

/// One child's document: corrected, ended early or deleted.
struct DocumentPage: Page {
    static let template = "categories/document"
    let title: String
    let section = "categories"
    let pupilPage: String?
    let category: String
    let back: String
    let address: String
    let document: Field
    let number: Field
    let from: Field
    let until: Field
    let deletion: String
    /// The address of Ledger's count of the charges that the typed days touch.
    let touchedCharges: String
    /// The same for the deletion.
    let touchedByDeletion: String
}

extension DocumentPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = DocumentForm.inputs
        let school = try visit.uuid("school")
        let id = try visit.uuid("category")
        let (category, one, links, child) = try await database.read { tx in
            guard let category = try MealCategory.one(id, of: school, in: tx) else { throw Problem.notFound }
            let one = try DocumentForm.document(in: category, visit, in: tx)
            return try (category, one, StaffLinks(visit, pupils: [one.personID], in: tx), Directory.child(one.personID, in: tx))
        }
        title = child.map { $0.name?.full ?? $0.pupilCode } ?? visit.tr("Document")
        pupilPage = links.pupil(one.personID)
        (self.category, back, address) = (category.title, category.address, one.address)
        document = form.field(inputs.kind, one.documentKind)
        number = form.field(inputs.number, one.documentNumber)
        from = form.field(inputs.from, one.validFrom)
        until = form.field(inputs.until, one.validUntil)
        deletion = Routes.address("/canteen/schools/{school}/categories/{category}/documents/{document}/deletion", school, id, one.id)
        touchedCharges = Routes.address(
            "/ledger/schools/{school}/touched-charges/document", school, query: ["category": id, "document": one.id, "pupil": one.personID])
        touchedByDeletion = Routes.address(
            "/ledger/schools/{school}/touched-charges/document", school, query: ["deleted": one.id, "pupil": one.personID])
    }
}
