import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What Journal knows of a child's certificate: Ledger's last word, and what the family has typed that Ledger has not answered yet.
struct CertificateCopy: Sendable, Equatable {
    /// Nil until Ledger has said anything about the child.
    var account: CertificateAccountChanged?
    /// Those of the certificate's register.
    var terms: CertificateTermsChanged?
    /// The number with which the family activated the certificate before there was a register, while Ledger has not answered.
    var activatedNumber: String?
    /// The number of a request that Ledger has not answered.
    var sentNumber: String?

    /// Nil until the certificate is issued.
    var number: String? { account?.number ?? activatedNumber }

    /// The number of the request that waits for the keeper.
    var requestedNumber: String? { sentNumber ?? account?.request?.number }

    /// Whether an organisation can enrol the child on a day (SE-01).
    func isActive(on day: Day) -> Bool {
        guard account?.hasExpired(on: day) != true else { return false }
        return activatedNumber != nil || account?.isActive(on: day) == true
    }

    /// The money of a year as it stands on a day: the free balance, the cap, the number of programmes.
    func balance(of year: Int, on day: Day) -> CertificateBalance {
        account?.balance(of: year, on: day, terms: terms)
            ?? CertificateBalance(own: CertificateYear(year: year), terms: terms?.terms(of: year), isValid: activatedNumber != nil, on: day)
    }

    /// Whether the child has no certificate yet and can still get one.
    var awaitsIssue: Bool { activatedNumber == nil && account.map { $0.state == .notIssued && !$0.ended } != false }

    /// The same as `balance`, but a certificate that awaits its issue counts as issued today: families apply before they have one (SE-01).
    func expectedBalance(of year: Int, on day: Day) -> CertificateBalance {
        awaitsIssue
            ? CertificateBalance(own: CertificateYear(year: year), terms: terms?.terms(of: year), on: day) : balance(of: year, on: day)
    }

    /// The rate per person-hour (CE-4); nil where none is set.
    func rate(of direction: String, in year: Int) -> Money? { terms?.terms(of: year)?.rate(of: direction) }

    /// A copy for each of these children, also for one of whom nothing is known. One statement.
    static func of(_ children: [UUID], in transaction: borrowing Transaction) throws -> [UUID: CertificateCopy] {
        guard !children.isEmpty else { return [:] }
        let copies = try transaction.records(
            """
            select child.id, a.account,
                (select terms from certificate_terms where register_id = coalesce(
                    a.register_id, (select register_id from \(Directory.pupilsOfRegisters) p where p.person_id = child.id))) as terms,
                (select number from typed_certificate where person_id = child.id and was_activated and not is_answered) as activated,
                (select number from typed_certificate where person_id = child.id and not was_activated and not is_answered) as sent
            from unnest(\(children)) child (id)
                left join lateral (select register_id, account from certificate_account where person_id = child.id limit 1) a on true
            """
        ) { row -> (UUID, CertificateCopy) in
            let copy = try CertificateCopy(
                account: row["account", as: JSON<CertificateAccountChanged>?.self]?.value,
                terms: row["terms", as: JSON<CertificateTermsChanged>?.self]?.value, activatedNumber: row["activated"],
                sentNumber: row["sent"])
            return (try row["id"], copy)
        }
        return Dictionary(copies, uniquingKeysWith: { $1 })
    }

    static func of(_ child: UUID, in transaction: borrowing Transaction) throws -> CertificateCopy {
        try of([child], in: transaction)[child] ?? CertificateCopy()
    }

    /// Those of these children whose certificate is active on a day.
    static func active(among children: [UUID], on day: Day, in transaction: borrowing Transaction) throws -> Set<UUID> {
        Set(try of(children, in: transaction).filter { $0.value.isActive(on: day) }.keys)
    }

    /// The children who have this number: two, until the keeper has decided between numbers that were stored before the register.
    static func numbered(_ number: String, in transaction: borrowing Transaction) throws -> [UUID: CertificateCopy] {
        let children = try transaction.rows(
            """
            select person_id from certificate_account where number = \(number)
            union select person_id from typed_certificate where number = \(number) and was_activated and not is_answered
            """, as: UUID.self)
        return try of(children, in: transaction).filter { $0.value.number == number }
    }
}
