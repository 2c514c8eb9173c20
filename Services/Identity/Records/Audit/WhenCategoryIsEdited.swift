import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Writes a line to the school's audit log when a child's category of free meals is given, corrected or removed.
///
/// The line names neither the category nor the document: they reveal poverty or illness, and the log is never erased.
enum WhenCategoryIsEdited {
    static let hearing = Hearing(
        queue: "identity.categories",
        [.batch(MealEntitlementChanged.self) { received, tx, _ in for one in received { try record(one.event, in: tx) } }])

    static func record(_ document: MealEntitlementChanged, in tx: borrowing Transaction) throws {
        guard let edit = document.edit else { return }
        let action: AuditAction = edit.takesAway ? .categoryTaken : document.version == 1 ? .categoryGiven : .categoryCorrected
        var term = ["valid from": document.validFrom.iso]
        term["valid until"] = document.validUntil?.iso
        try Audit.note(
            action, by: edit.by, about: document.personID, onlyAt: [document.schoolID], detail: document.ended ? [:] : term, at: edit.at,
            id: edit.editID, in: tx)
    }
}
