import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A register's terms of one year, read under the lock of its cap (CE-13).
///
/// Locks are taken in this order: these terms, a child's certificate, his account.
struct CertificateTerms: Sendable {
    let registerID: UUID
    let year: Int
    let nominal: Money?
    let programmes: Int?
    let cap: Money?
    let rates: [CertificateRate]
    /// Staff has noted that the money of the year is given out, whatever the sums say (SE-05).
    let isNotedAsReached: Bool
    /// Families are told that the cap is reached, which may be so while a little is left.
    let isToldAsReached: Bool
    /// What the register had reserved and paid when the lock was taken.
    let used: Money

    static func locked(_ register: UUID, _ year: Int, in transaction: borrowing Transaction) throws -> CertificateTerms {
        try transaction.execute("insert into certificate_terms (register_id, year) values (\(register), \(year)) on conflict do nothing")
        try transaction.execute("select from certificate_terms where register_id = \(register) and year = \(year) for no key update")
        return try read(register, year, in: transaction)
    }

    /// Reads a register's terms of a year without the lock, for pages.
    static func read(_ register: UUID, _ year: Int, in transaction: borrowing Transaction) throws -> CertificateTerms {
        let terms = try RegisterTerms.years(of: [register], in: transaction)[register]?.first { $0.year == year }
        return try CertificateTerms(
            registerID: register, year: year, nominal: terms?.nominal, programmes: terms?.programmes, cap: terms?.cap,
            rates: terms?.rates ?? [], isNotedAsReached: !transaction.reachedCaps(of: [register], year: year).isEmpty,
            isToldAsReached: terms?.isCapReached ?? false, used: used(by: register, year, in: transaction))
    }

    private static func used(by register: UUID, _ year: Int, in transaction: borrowing Transaction) throws -> Money {
        try FundingSums.of(registers: [register], in: transaction)[register]?[year].map { $0.reserved + $0.paid } ?? .zero
    }

    /// Returns a direction's rate per person-hour; nil where none is set.
    func rate(of direction: String) -> Money? { rates.first { $0.direction == direction }?.perHour }

    /// The money that can still be reserved under the cap; nil without a cap.
    var room: Money? { isNotedAsReached ? .zero : cap.map { max($0 - used, .zero) } }

    /// Whether the cap allows a new reserve.
    func allows(_ reserve: Money) -> Bool { room.map { reserve <= $0 } ?? true }

    /// These terms in the form that a certificate's balance is computed from.
    var ofYear: CertificateYearTerms {
        CertificateYearTerms(year: year, nominal: nominal, programmes: programmes, cap: cap, isCapReached: room == .zero, rates: rates)
    }

    /// Publishes the terms if the cap has been reached, or is no longer.
    ///
    /// Call it after money of this register and year was reserved or went back, or after a reserve was refused for the
    /// cap. Families see the cap as reached when nothing is left, and while less is left than the last refused reserve
    /// (SE-05).
    func review(refused: Money? = nil, in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        guard cap != nil, try noteWhetherCapIsReached(refused: refused, in: transaction) else { return }
        try RegisterTerms.tell(registerID, changesNominals: true, in: transaction, outbox)
    }

    /// Stores whether the cap is reached, and returns whether that has changed.
    @discardableResult
    func noteWhetherCapIsReached(refused: Money? = nil, in transaction: borrowing Transaction) throws -> Bool {
        let row: SQL = "register_id = \(registerID) and year = \(year)"
        if let refused, !isNotedAsReached { try transaction.execute("update certificate_terms set refused = \(refused) where \(row)") }
        let used = try Self.used(by: registerID, year, in: transaction)
        try transaction.execute("update certificate_terms set refused = null where \(row) and refused <= cap - \(used)")
        let isReached: SQL = "(cap is not null and (cap <= \(used) or refused is not null))"
        return try transaction.execute(
            "update certificate_terms set is_cap_reached = \(isReached) where \(row) and is_cap_reached <> \(isReached)") > 0
    }
}
