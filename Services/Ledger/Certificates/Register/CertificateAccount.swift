import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A child's certificate in one financial year, locked with its register's terms, for deciding on a reserve.
struct CertificateAccount {
    let certificate: CertificateAccountChanged
    let terms: CertificateTerms
    /// The certificate's balance as it stood when the locks were taken.
    let balance: CertificateBalance
    private let day: Day

    /// The register of the child's present school.
    var registerID: UUID { terms.registerID }

    /// Locks the terms of the child's register, and then his certificate. A child without one gets the state `notIssued`.
    ///
    /// - Parameter day: by which the nominal is counted (D-06).
    /// - Returns: nil until Ledger has heard of the pupil.
    static func locked(_ child: UUID, _ year: Int, on day: Day, in transaction: borrowing Transaction) throws -> CertificateAccount? {
        guard let place = try CertificatePlace.of(child, in: transaction) else { return nil }
        let terms = try CertificateTerms.locked(place.registerID, year, in: transaction)
        try lock(child, in: transaction)
        guard let certificate = try CertificateStates.of([child], in: transaction).first?.event else { return nil }
        let all = CertificateTermsChanged(registerID: terms.registerID, version: 0, years: [terms.ofYear])
        return CertificateAccount(
            certificate: certificate, terms: terms, balance: certificate.balance(of: year, on: day, terms: all), day: day)
    }

    /// Locks the certificate alone, for money that moves under the terms of the register that reserved it.
    static func lock(_ child: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("insert into certificate_account (person_id) values (\(child)) on conflict do nothing")
        try transaction.execute("select from certificate_account where person_id = \(child) for no key update")
    }

    /// Whether the certificate is active on a day, and the child under eighteen.
    func isActive(on day: Day) -> Bool { certificate.isActive(on: day) }

    /// Freezes the nominal at the year's first reserve, so it stops shrinking (CE-7); later calls change nothing.
    ///
    /// `tell` publishes the change.
    func freeze(in transaction: borrowing Transaction) throws {
        let year = balance.year
        guard let first = Day(year: year, month: 1, day: 1), let last = Day(year: year, month: 12, day: 31) else { return }
        try transaction.execute(
            """
            insert into chosen_programme as known (person_id, year, chosen_on, frozen)
            values (\(certificate.personID), \(year), \(max(first, min(balance.chosenOn ?? day, day, last))), \(balance.nominal))
            on conflict (person_id, year) do update set frozen = excluded.frozen, chosen_on = least(known.chosen_on, excluded.chosen_on)
            where known.frozen is null
            """)
    }

    /// Publishes a child's certificate. Call it under its lock, after his reserved or paid sums have changed.
    static func tell(_ child: UUID, in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        try CertificateNews.tell([child], in: transaction, outbox, at: now)
    }
}
