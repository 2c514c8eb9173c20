import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The children whose certificates one keeper keeps: the pupils of a municipality's schools, or of a school that lies in none.
struct CertificateRegister: Sendable {
    let id: UUID
    let name: String
    let zone: SchoolZone
    let schools: [SchoolRecord]

    /// Nil for a school that lies in a municipality: it is no register.
    static func read(_ id: UUID, in tx: borrowing Transaction) throws -> CertificateRegister? {
        guard let record = try Directory.school(id, in: tx), record.municipalityID == nil else { return nil }
        let schools = record.isMunicipality ? try Directory.schools(ofMunicipality: id, in: tx) : [record]
        return CertificateRegister(id: id, name: record.name, zone: record.zone, schools: schools)
    }

    /// The register that a route was allowed for.
    static func of(_ visit: Visit, in tx: borrowing Transaction) throws -> CertificateRegister {
        guard let register = try read(visit.uuid("school"), in: tx) else { throw Problem.notFound }
        return register
    }

    /// Nil for everybody who is not of this register.
    func child(_ id: UUID, in tx: borrowing Transaction) throws -> RegisteredChild? {
        try children(where: "u.person_id = \(id)", in: tx).first
    }

    /// By pieces of a name, or by a number that a child has, has had or asks for; four of its digits are enough.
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

    /// `from` and `where` of a statement about its pupils `u`, each with the person `p`, the certificate `a` and the last decision `d`.
    var pupils: SQL {
        """
        pupil u join person p on p.id = u.person_id
            left join certificate_account a on a.child_id = u.person_id left join certificate_decision d on d.child_id = u.person_id
        where u.school_id = any(\(schools.map(\.id))) and not u.ended
        """
    }

    /// A condition on those tables: a child under eighteen who has no certificate, and about whom nothing waits.
    ///
    /// A family that asks has a number of its own, so its child gets none with the whole school.
    static func lacksCertificate(on day: Day) -> SQL {
        """
        (a.number is null and a.requested_number is null and d.is_answered is not false
            and coalesce(p.birth_on > \(day)::date - interval '18 years', true))
        """
    }

    func schoolName(of child: RegisteredChild) -> String { schools.first { $0.id == child.schoolID }?.name ?? "" }

    var address: String { Routes.address("/identity/schools/{school}/certificates", id) }

    func address(of child: UUID) -> String { Routes.address("/identity/schools/{school}/certificates/{child}", id, child) }
}
