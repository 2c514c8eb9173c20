import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A register of certificates, which covers a municipality's schools or one school outside any municipality.
struct CertificateRegister: Sendable {
    let id: UUID
    let name: String
    let zone: SchoolZone
    let schools: [SchoolRecord]

    /// Reads the register with this ID; nil for a school in a municipality, which has no register of its own.
    static func read(_ id: UUID, in tx: borrowing Transaction) throws -> CertificateRegister? {
        guard let record = try Directory.school(id, in: tx), record.municipalityID == nil else { return nil }
        let schools = record.isMunicipality ? try Directory.schools(ofMunicipality: id, in: tx) : [record]
        return CertificateRegister(id: id, name: record.name, zone: record.zone, schools: schools)
    }

    /// Returns the register in the request's path, or throws `Problem.notFound`.
    static func of(_ visit: Visit, in tx: borrowing Transaction) throws -> CertificateRegister {
        guard let register = try read(visit.uuid("school"), in: tx) else { throw Problem.notFound }
        return register
    }

    /// Returns the child with this ID, or nil if the child is not in this register.
    func child(_ id: UUID, in tx: borrowing Transaction) throws -> RegisteredChild? {
        try children(where: "u.person_id = \(id)", in: tx).first
    }

    /// Finds children by parts of a name, or by a present, former or requested number; four digits are enough.
    func search(_ text: String, limit: Int, in tx: borrowing Transaction) throws -> [RegisteredChild] {
        let words = FindPeople.words(of: text)
        guard !words.isEmpty else { return [] }
        let number = text.groupedDigits.flatMap { $0.count >= 4 ? "%\($0)%" : nil } ?? FindPeople.literal(text)
        return try children(
            where: """
                (p.search_name like all (\(words.map { "%\(FindPeople.literal($0))%" })::text[]) or a.number like \(number)
                    or a.requested_number like \(number)
                    or exists (select from jsonb_array_elements(a.claims) claim where claim ->> 'number' like \(number)))
                """, limit: limit, in: tx)
    }

    /// The children that meet a condition on the tables of ``pupils``.
    func children(
        where condition: SQL, order: SQL = .nameOrder(of: "p"), limit: Int? = nil, in tx: borrowing Transaction
    ) throws -> [RegisteredChild] {
        try tx.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, p.birth_on, u.school_id, a.number, a.state, a.requested_number, a.requested_on,
                a.declined_reason, a.declined_on, a.claims, a.is_number_shared,
                d.action, d.number as decided_number, d.sent_at, d.is_answered, d.refusal
            from \(pupils) and \(condition) order by \(order), p.id limit \(limit)
            """, as: RegisteredChild.self)
    }

    /// The SQL after `from` that selects the register's pupils.
    ///
    /// It joins the pupil `u`, the person `p`, the certificate `a` and the last decision `d`.
    var pupils: SQL {
        """
        pupil u join person p on p.id = u.person_id
            left join certificate_account a on a.child_id = u.person_id left join certificate_decision d on d.child_id = u.person_id
        where u.school_id = any(\(schools.map(\.id))) and not u.ended
        """
    }

    /// Returns a condition on ``pupils``: the child is under 18 and has no number, own or asked for, and no
    /// pending decision.
    ///
    /// A child whose family's request names a number is skipped when a whole school gets certificates.
    static func lacksCertificate(on day: Day) -> SQL {
        """
        (a.number is null and coalesce(a.requested_number, '') = '' and d.is_answered is not false
            and coalesce(p.birth_on > \(day)::date - interval '18 years', true))
        """
    }

    func schoolName(of child: RegisteredChild) -> String { schools.first { $0.id == child.schoolID }?.name ?? "" }

    var address: String { Routes.address("/identity/schools/{school}/certificates", id) }

    func address(of child: UUID) -> String { Routes.address("/identity/schools/{school}/certificates/{child}", id, child) }
}
