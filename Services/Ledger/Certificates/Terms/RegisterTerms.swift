import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Reads and publishes the terms of registers: all years, the Regulation and the contact for families.
enum RegisterTerms {
    /// Returns each register's terms, the oldest year first. A year with nothing set is left out.
    static func years(of registers: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [CertificateYearTerms]] {
        let rows = try transaction.records(
            """
            select register_id, year, t.nominal, t.programmes, t.cap, t.is_cap_reached is true or k.year is not null as is_cap_reached,
                coalesce((
                    select jsonb_agg(jsonb_build_object('direction', r.direction, 'perHour', r.per_hour) order by r.direction)
                    from certificate_rate r where r.register_id = t.register_id and r.year = t.year), '[]') as rates
            from (select * from certificate_terms where register_id = any(\(registers))) t
                full join (select school_id as register_id, year from certificate_cap where school_id = any(\(registers))) k
                    using (register_id, year)
            order by register_id, year
            """
        ) { row in
            try (
                register: row["register_id", as: UUID.self],
                terms: CertificateYearTerms(
                    year: row["year"], nominal: row["nominal"], programmes: row["programmes"], cap: row["cap"],
                    isCapReached: row["is_cap_reached"], rates: row["rates", as: JSON<[CertificateRate]>.self].value)
            )
        }
        return Dictionary(grouping: rows.filter { $0.terms != CertificateYearTerms(year: $0.terms.year) }, by: \.register)
            .mapValues { $0.map(\.terms) }
    }

    /// Publishes the terms of a register.
    ///
    /// - Parameter changesNominals: whether its certificates can pay other sums now;
    ///   `PublishCertificates` then publishes each.
    static func tell(_ register: UUID, changesNominals: Bool, in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        try transaction.execute(
            """
            insert into certificate_register as known (register_id, version, round) values (\(register), 1, \(changesNominals ? 1 : 0))
            on conflict (register_id) do update set version = known.version + 1, round = known.round + excluded.round
            """)
        try outbox.publish(events(where: "g.register_id = \(register)", in: transaction), in: transaction)
    }

    /// Returns a page of all registers' published terms, for republishing.
    static func told(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [CertificateTermsChanged] {
        try events(
            where: "g.version > 0 and \(page.rows(by: "g.register_id"))",
            in: transaction)
    }

    private static func events(where condition: SQL, in transaction: borrowing Transaction) throws -> [CertificateTermsChanged] {
        let registers = try transaction.rows(
            """
            select g.register_id, g.version, coalesce(r.excerpt, ''), coalesce(r.contact, '')
            from certificate_register g left join certificate_regulation r on r.school_id = g.register_id where \(condition)
            """, as: UUID.self, Int64.self, String.self, String.self)
        let years = try years(of: registers.map(\.0), in: transaction)
        return registers.map { register, version, excerpt, contact in
            CertificateTermsChanged(
                registerID: register, version: version, years: years[register] ?? [], regulation: excerpt, contact: contact)
        }
    }
}
