import Events
import Foundation
import Kernel
import Postgres

/// Reads children's certificates whole, in the same few statements for any number of them.
enum CertificateStates {
    struct State: Sendable {
        let place: CertificatePlace
        let event: CertificateAccountChanged
    }

    /// Returns the children's certificates, leaving out children without one or unknown to Ledger.
    static func of(_ children: [UUID], in transaction: borrowing Transaction) throws -> [State] {
        guard !children.isEmpty else { return [] }
        let places = try CertificatePlace.of(children, in: transaction)
        let years = try years(of: children, in: transaction)
        let claims = try openClaims(of: children, in: transaction)
        return try transaction.records(
            """
            select \(StoredCertificate.columns), a.version,
                not a.is_erased and exists (
                    select from certificate_account o where o.number = a.number and o.person_id <> a.person_id and not o.is_erased
                ) as is_shared
            from certificate_account a where a.person_id = any(\(children)) order by a.person_id
            """
        ) { row -> State? in
            let stored = try StoredCertificate(row: row)
            guard let place = places[stored.child] else { return nil }
            let open = claims[stored.child] ?? []
            return try State(
                place: place,
                event: CertificateAccountChanged(
                    personID: stored.child, version: row["version"], registerID: place.registerID, number: stored.number,
                    state: stored.state, lastDay: stored.lastDay, activatedOn: stored.activatedOn, request: stored.request(in: place.zone),
                    declined: stored.declined, claims: open.contains { $0.number != stored.number } ? open : [],
                    isNumberShared: row["is_shared"], years: years[stored.child] ?? [], answer: stored.answer, ended: stored.isErased))
        }.compactMap(\.self)
    }

    /// Returns a page of all published certificates, for republishing.
    static func told(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [CertificateAccountChanged] {
        let children = try transaction.rows(
            """
            select person_id from certificate_account
            where version > 0 and \(page.rows(by: "person_id"))
            """, as: UUID.self)
        return try of(children, in: transaction).map(\.event)
    }

    /// Returns each child's undecided claims and those that name the child's number,
    /// the most authoritative source first.
    private static func openClaims(of children: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [CertificateClaim]] {
        let rows = try transaction.rows(
            """
            select c.person_id, c.source, c.number from certificate_claim c join certificate_account a on a.person_id = c.person_id
            where c.person_id = any(\(children)) and c.source <> 'request' and (c.is_open or c.number = a.number)
            order by array_position(array['ledger', 'journal', 'identity'], c.source), c.number
            """, as: UUID.self, String.self, String.self)
        return Dictionary(grouping: rows, by: \.0).mapValues { claims in
            claims.compactMap { _, source, number in
                CertificateSource(rawValue: source).map { CertificateClaim(source: $0, number: number) }
            }
        }
    }

    private static func years(of children: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [CertificateYear]] {
        var sums = try FundingSums.of(children: children, in: transaction)
        var years: [UUID: [CertificateYear]] = [:]
        // The form of entry stores 0 programmes where staff gives no number, which is no limit.
        let rows = try transaction.records(
            """
            select person_id, year, c.nominal, nullif(c.programmes, 0) as programmes, coalesce(c.chosen_on, p.chosen_on) as chosen_on,
                p.frozen
            from (select * from certificate where person_id = any(\(children))) c
                full join (select * from chosen_programme where person_id = any(\(children))) p using (person_id, year)
            """
        ) { row in
            try (
                child: row["person_id", as: UUID.self],
                own: CertificateYear(
                    year: row["year"], nominal: row["nominal"], programmes: row["programmes"], chosenOn: row["chosen_on"],
                    frozen: row["frozen"])
            )
        }
        for (child, own) in rows {
            let sum = sums[child]?.removeValue(forKey: own.year)
            years[child, default: []].append(
                CertificateYear(
                    year: own.year, nominal: own.nominal, programmes: own.programmes, chosenOn: own.chosenOn, frozen: own.frozen,
                    reserved: sum?.reserved ?? .zero, paid: sum?.paid ?? .zero))
        }
        for (child, others) in sums {
            years[child, default: []] += others.map { CertificateYear(year: $0.key, reserved: $0.value.reserved, paid: $0.value.paid) }
        }
        return years.mapValues { $0.sorted { $0.year < $1.year } }
    }
}
