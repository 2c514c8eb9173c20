import Events
import Foundation
import Kernel
import Postgres
import Web

extension Visit {
    /// Returns the URL of the form for a new order about one pupil.
    func newOrder(_ kind: OrderKind, about pupil: UUID, at school: UUID) -> String {
        Routes.address("/identity/schools/{school}/orders/new", school, query: ["kind": kind.rawValue, "pupil": pupil])
    }

    /// Returns the URL of the form that issues a pupil's certificate of study and answers with its PDF.
    func newCertificate(for pupil: UUID, at school: UUID) -> String {
        Routes.address("/identity/schools/{school}/pupils/{pupil}/study-certificates", school, pupil)
    }

    /// Returns the links that move a pupil to another class or withdraw the pupil from the school.
    func movements(of pupil: UUID, at school: UUID) -> [ProfileSafety.Link] {
        [
            .init(title: tr("Move into another class"), address: newOrder(.otherClass, about: pupil, at: school)),
            .init(title: tr("Withdraw from the school"), address: newOrder(.leaving, about: pupil, at: school)),
        ]
    }
}

/// The orders section of a pupil's page: pending or unnumbered lines, and links to new orders.
struct PupilOrders: Encodable, Sendable {
    let acts: [ProfileSafety.Link]
    let lines: [LineRow]
    /// The sentence about an accepted transfer that waits for its first day.
    let transfer: String?
    let entry: ProfileSafety.Link?
    let certificate: String

    /// Nil for somebody who is no pupil of these schools.
    init?(of pupil: UUID, at schools: [UUID], _ visit: Visit, in tx: borrowing Transaction) throws {
        let found = try tx.first(
            """
            select u.school_id, b.letter || '-' || b.number,
                (select min(t.accepted_from) from transfer t where t.child_id = u.person_id and t.state = 'asked')
            from pupil u left join book_entry b on b.person_id = u.person_id and b.school_id = u.school_id
            where u.person_id = \(pupil) and u.school_id = any(\(schools)) and not u.ended
            """, as: UUID.self, String?.self, Day?.self)
        guard let (school, file, firstDay) = found else { return nil }
        transfer = firstDay.map { visit.tr("Moves from %@ at the family's request.", visit.fullDate($0)) }
        acts = visit.movements(of: pupil, at: school)
        certificate = visit.newCertificate(for: pupil, at: school)
        let open: SQL = "l.person_id = \(pupil) and (l.state = 'ahead' or \(ListedLine.waiting))"
        lines = try ListedLine.all(of: school, where: open, in: tx).map { LineRow($0, visit, namesOrder: true) }
        let address = Routes.address("/identity/schools/{school}/alphabetical-book/{person}", school, pupil)
        entry = file.map { ProfileSafety.Link(title: visit.tr("Personal file %@", $0), address: address) }
    }
}
