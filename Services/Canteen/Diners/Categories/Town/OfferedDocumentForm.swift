import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Confirms an `OfferedDocument`: the new school gets a document of its own, and the former school's stays as it is.
struct OfferedDocumentForm {
    static let document: Input<UUID> = Input.identifier("document")
    let database: Database
    let outbox: Outbox

    func confirm(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("school")
        let asked: UUID = try await visit.formReader().read(Self.document)
        try await database.transaction { tx in
            try MealCategory.lock(id, in: tx)
            guard let school: SchoolRecord = try Directory.school(id, in: tx) else { throw Problem.notFound }
            let today: Day = school.zone.day(of: visit.now)
            let offers: [OfferedDocument] = try OfferedDocument.all(to: school, on: today, in: tx)
            guard let offer = offers.first(where: { $0.document.id == asked }) else {
                throw FieldErrors(Self.document, visit.tr("This document is not on offer: it is already confirmed, or has ended."))
            }
            // No document of the school overlaps an offer, so none is corrected or ended.
            try MealEntitlement(
                id: .v7(at: visit.now), categoryID: offer.category.id, schoolID: id, personID: offer.document.personID,
                documentKind: offer.document.documentKind, documentNumber: offer.document.documentNumber, validFrom: offer.from,
                validUntil: offer.document.validUntil
            ).save(by: visit.viewer.personID, in: tx, outbox: outbox)
        }
        return .seeOther(Routes.address("/canteen/schools/{school}/categories", id, query: ["saved": "1"]))
    }
}
