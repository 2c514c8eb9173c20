import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Journal's local copy of a child's certificate.
/// It holds Ledger's latest state, and numbers that the family has typed and Ledger has not answered yet.
struct CertificateCopy: Sendable, Equatable {
    /// The certificate's latest state from Ledger; nil until Ledger has published one for the child.
    var account: CertificateAccountChanged?
    /// The terms of the municipal register that the certificate belongs to.
    var terms: CertificateTermsChanged?
    /// The number with which the family activated the certificate before registers existed, until Ledger answers.
    var activatedNumber: String?
    /// The number in an activation request that Ledger has not answered yet.
    var sentNumber: String?

    /// The certificate's number; nil until the certificate is issued.
    var number: String? { account?.number ?? activatedNumber }

    /// The number in the activation request that awaits the register keeper's decision; empty if it names none.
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

    /// Like `balance(of:on:)`, but a certificate that awaits its issue counts as issued on `day`.
    /// Families apply before they have a certificate (SE-01).
    func expectedBalance(of year: Int, on day: Day) -> CertificateBalance {
        awaitsIssue
            ? CertificateBalance(own: CertificateYear(year: year), terms: terms?.terms(of: year), on: day) : balance(of: year, on: day)
    }

    /// The rate per person-hour (CE-4); nil where none is set.
    func rate(of direction: String, in year: Int) -> Money? { terms?.terms(of: year)?.rate(of: direction) }

    /// Returns each child's certificate copy in one query; a child without any data gets an empty copy.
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

    /// Returns the children, among the given ones, whose certificate is active on the day.
    static func active(among children: [UUID], on day: Day, in transaction: borrowing Transaction) throws -> Set<UUID> {
        Set(try of(children, in: transaction).filter { $0.value.isActive(on: day) }.keys)
    }

    /// Returns the certificates with this number, keyed by child.
    /// There can be two until the keeper resolves duplicates that were stored before registers existed.
    static func numbered(_ number: String, in transaction: borrowing Transaction) throws -> [UUID: CertificateCopy] {
        let children = try transaction.rows(
            """
            select person_id from certificate_account where number = \(number)
            union select person_id from typed_certificate where number = \(number) and was_activated and not is_answered
            """, as: UUID.self)
        return try of(children, in: transaction).filter { $0.value.number == number }
    }
}
