import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes children's certificates: the whole state, and what it can pay this year where that has changed.
enum CertificateNews {
    /// Publishes these children's certificates.
    /// That of a child whom Ledger does not know yet is published once it does.
    static func tell(_ children: [UUID], in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let places = Array(try CertificatePlace.of(children, in: transaction))
        let known = try transaction.rows(
            """
            update certificate_account a
            set version = a.version + 1, school_id = p.school_id, register_id = p.register_id, tell_at = null
            from unnest(\(places.map(\.key)), \(places.map(\.value.schoolID)), \(places.map(\.value.registerID)))
                as p (person_id, school_id, register_id)
            where a.person_id = p.person_id returning a.person_id
            """, as: UUID.self)
        let states = try tellNominals(of: known, in: transaction, outbox, at: now)
        if !states.isEmpty { try outbox.publish(states.map(\.event), in: transaction) }
    }

    /// Publishes `CertificateChanged` for each of these locked certificates whose spending power has changed.
    ///
    /// - Returns: the certificates as they were read.
    @discardableResult
    static func tellNominals(
        of children: [UUID], in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws -> [CertificateStates.State] {
        guard !children.isEmpty else { return [] }
        // Before the terms are read: a change that comes between the two is then followed once more.
        try transaction.execute(
            """
            update certificate_account a
            set terms_round = coalesce((select g.round from certificate_register g where g.register_id = a.register_id), 0)
            where a.person_id = any(\(children))
            """)
        let states = try CertificateStates.of(children, in: transaction)
        let terms = try RegisterTerms.years(of: Array(Set(states.map(\.place.registerID))), in: transaction)
        // The mark of a move stays until `tell` has noted the new school.
        try transaction.execute(
            """
            update certificate_account a set tell_at = n.tell_at
            from unnest(\(states.map(\.event.personID)), \(states.map { nextChange(of: $0, after: now) })) as n (person_id, tell_at)
            where a.person_id = n.person_id and a.tell_at is distinct from n.tell_at and a.tell_at is distinct from 'epoch'
            """)
        let paying = states.compactMap { nominal(of: $0, terms: terms[$0.place.registerID] ?? [], at: now) }
        // The version is a moment in milliseconds, as it has always been.
        let version = Int64(now.timeIntervalSince1970 * 1000)
        let changed = try transaction.records(
            """
            insert into certificate_told as t (person_id, version, school_id, year, nominal, chosen_on, is_usable)
            select person_id, \(version), school_id, year, nominal, chosen_on, is_usable
            from unnest(\(paying.map(\.personID)), \(paying.map(\.schoolID)), \(paying.map(\.year)), \(paying.map(\.nominal)),
                \(paying.map(\.chosenOn)), \(paying.map(\.isUsable))) as n (person_id, school_id, year, nominal, chosen_on, is_usable)
            on conflict (person_id) do update set version = greatest(excluded.version, t.version + 1), school_id = excluded.school_id,
                year = excluded.year, nominal = excluded.nominal, chosen_on = excluded.chosen_on, is_usable = excluded.is_usable
            where (t.school_id, t.year, t.nominal, t.chosen_on, t.is_usable)
                is distinct from (excluded.school_id, excluded.year, excluded.nominal, excluded.chosen_on, excluded.is_usable)
            returning \(columns)
            """, event)
        let stopped = try transaction.records(
            """
            update certificate_told set version = greatest(\(version), version + 1), is_usable = false
            where person_id = any(\(children)) and person_id <> all(\(paying.map(\.personID))) and is_usable returning \(columns)
            """, event)
        if !changed.isEmpty || !stopped.isEmpty { try outbox.publish(changed + stopped, in: transaction) }
        return states
    }

    /// A page of all `CertificateChanged`, for republishing.
    static func nominalsTold(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [CertificateChanged] {
        try transaction.records(
            """
            select \(columns) from certificate_told
            where \(page.rows(by: "person_id"))
            """, event)
    }

    /// What an active certificate can pay this year, or in the nearest coming year that has a nominal. Its version is not set.
    private static func nominal(of state: CertificateStates.State, terms: [CertificateYearTerms], at now: Date) -> CertificateChanged? {
        let certificate = state.event
        let today = state.place.zone.day(of: now)
        guard certificate.isActive(on: today) else { return nil }
        let all = CertificateTermsChanged(registerID: certificate.registerID, version: 0, years: terms)
        for year in (certificate.years.map(\.year) + terms.map(\.year)).sorted() where year >= today.year {
            let balance = certificate.balance(of: year, on: today, terms: all)
            guard let yearly = balance.yearly else { continue }
            return CertificateChanged(
                personID: certificate.personID, version: 0, schoolID: state.place.schoolID, year: year, nominal: yearly,
                chosenOn: balance.chosenOn, isUsable: !balance.isCapReached)
        }
        return nil
    }

    /// When time alone changes what a certificate can pay: at the child's eighteenth birthday, or with the new year.
    private static func nextChange(of state: CertificateStates.State, after now: Date) -> Date? {
        let today = state.place.zone.day(of: now)
        guard state.event.isActive(on: today), let newYear = Day(year: today.year + 1, month: 1, day: 1) else { return nil }
        return state.place.zone.bounds(of: state.event.lastDay.map { min($0 + 1, newYear) } ?? newYear).lowerBound
    }

    private static let columns: SQL = "person_id, version, school_id, year, nominal, chosen_on, is_usable"

    private static func event(_ row: DatabaseRow) throws -> CertificateChanged {
        try CertificateChanged(
            personID: row["person_id"], version: row["version"], schoolID: row["school_id"], year: row["year"], nominal: row["nominal"],
            chosenOn: row["chosen_on"], isUsable: row["is_usable"])
    }
}
