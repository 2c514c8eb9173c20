import Foundation
import Postgres
import Web

/// The form of a school's letterhead and of the standing sentences of its papers.
struct WordingPage: Page {
    static let template = "letterhead/show"

    let title: String
    let section = "orders"
    let school: String
    let back: String
    let action: String
    let notice: String?
    let letterhead: [Field]
    let sentences: [Field]

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let (school, stored) = try await database.read { tx -> (SchoolOfOrders, Wording?) in
            let school = try SchoolOfOrders(visit, in: tx)
            return (school, try Wording.of(school.id, in: tx))
        }
        let wording: Wording = stored ?? Wording()
        func field(_ part: Wording.Part, hint: String? = nil) -> Field {
            form.field(WordingForm.inputs[part], wording.text(part, visit), hint: hint)
        }
        title = visit.tr("Letterhead and wording")
        self.school = school.name
        back = school.orders
        action = school.letterhead
        notice = visit.isAsked(.saved) ? visit.tr("Saved. New orders and certificates are printed so.") : nil
        letterhead = [
            field(.authority), field(.name, hint: visit.tr("As in the charter. Left empty: %@.", school.name)),
            field(.details), field(.place, hint: visit.tr("Where papers are issued, with its abbreviation.")),
        ]
        sentences = [
            field(.preamble), field(.admission), field(.leaving), field(.move), field(.control),
            field(
                .certificate,
                hint: visit.tr(
                    "Add the form of study or the licence, if you name them. A leaver's papers take only the letterhead, without these words."
                )),
        ]
    }
}

extension Wording {
    /// Returns what a school has set; nil if it has not.
    static func of(_ school: UUID, in tx: borrowing Transaction) throws -> Wording? {
        try tx.first("select wording from school_wording where school_id = \(school)", as: JSON<[String: String]>.self)
            .map { Wording(texts: $0.value) }
    }
}
