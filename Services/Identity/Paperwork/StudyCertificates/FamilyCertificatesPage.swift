import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A parent's children, each with the button that orders a certificate of study and what became of the last order.
struct FamilyCertificatesPage: Page {
    static let template = "study-certificates/family"

    struct Child: Encodable, Sendable {
        let id: UUID
        let name: String
        let place: String
        let tag: Tag?
        let state: String?
        /// Nil while an order is open, and on the day of the last one.
        let order: String?
    }

    let title: String
    let section = "family-study"
    let children: [Child]
    let nothing: StateBlock

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let own: [UUID] = try Directory.children(of: visit.viewer, .representChild, at: visit.now, in: tx).map(\.id)
        title = visit.tr("Certificate of study")
        nothing = .empty(
            visit.tr("Nobody to order it for"), visit.tr("Parents can order it for a child who is enrolled now."))
        children = try tx.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, k.grade, k.letter, s.name as school,
                r.asked_on, r.ready_on
            from pupil u join person p on p.id = u.person_id join class k on k.id = u.class_id
                join school s on s.id = u.school_id
                left join lateral (
                    select asked_on, ready_on from study_certificate_request r
                    where person_id = p.id and school_id = s.id and not \(CertificateRequests.hasLapsed)
                    order by asked_on desc limit 1) r on true
            where u.person_id = any(\(own)) and not u.ended order by k.grade desc, \(SQL.nameOrder(of: "p")), p.id
            """
        ) { try Self.child($0, visit) }
    }

    private static func child(_ row: DatabaseRow, _ visit: Visit) throws -> Child {
        let id: UUID = try row["id"]
        let asked: Day? = try row["asked_on"]
        let ready: Day? = try row["ready_on"]
        var tag: Tag?
        var state: String?
        if let ready, ready + 30 >= visit.today {
            tag = .plain(visit.tr("certificate ready"))
            state = visit.tr("Ready since %@. Collect it from the school's secretary.", visit.format.date(ready))
        } else if let asked, ready == nil {
            tag = .wait(visit.tr("certificate ordered"))
            state = visit.tr("Ordered on %@. The home page will say when it is ready.", visit.format.date(asked))
        }
        let mayOrder: Bool = asked.map { ready != nil && $0 < visit.today } ?? true
        let place: [String?] = try [row.optionalClassName()?.text, row["school", as: String.self]]
        return try Child(
            id: id, name: row.name().listed, place: place.compactMap(\.self).joined(separator: ", "), tag: tag,
            state: state, order: mayOrder ? Routes.address("/identity/children/{child}/study-certificate", id) : nil)
    }
}
