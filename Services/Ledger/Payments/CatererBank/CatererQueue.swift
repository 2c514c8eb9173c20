import Foundation
import Kernel
import Postgres

/// The payments that wait with a caterer's accountant. Reading them takes as many statements for a hundred schools as for two (CT-8).
struct CatererQueue: Sendable {
    /// Why a payment cannot be credited as it is written.
    enum Doubt: Sendable, Equatable {
        case noAccount
        /// Nobody has the account, or he does not hold its school's money on the payment's day.
        case notHeld
        /// Only the school knows what a leaver owes.
        case closedAccount
        /// See `ListedPayment.hasTwin`.
        case maybeCredited
        /// A former number fits several accounts of the schools whose money he holds on the payment's day,
        /// or an account at one of them and a set-aside row at another.
        case sharedFormerNumber
        /// It names a former number and is not dated after the opening day.
        case beforeOpening
        /// Its former number is that of a row which this school has set aside, and so has no account.
        case setAside(at: UUID)
        /// See ``HeldPayments``.
        case beyondTotal
    }

    private(set) var ready: [(payment: ListedPayment, school: UUID)] = []
    private(set) var unclear: [(payment: ListedPayment, doubt: Doubt)] = []
    /// The present accounts of the payments whose former number fits exactly one.
    private(set) var byFormerNumber: [StatementNumbers.Key: String] = [:]

    var held: [HeldPayments] { HeldPayments.all(among: unclear.filter { $0.doubt == .beyondTotal }.map(\.payment)) }

    init(_ schools: HeldSchools, in tx: borrowing Transaction) throws {
        try self.init(of: ListedPayment.waiting(at: schools.caterer, in: tx), schools, in: tx)
    }

    init(of waiting: [ListedPayment], _ schools: HeldSchools, in tx: borrowing Transaction) throws {
        let former: [StatementNumbers.Key: [FormerFit]] = try FormerFit.all(of: waiting, schools, in: tx)
        let setAside: [StatementNumbers.Key: UUID] = try FormerFit.schoolsOfSetAsideRows(for: waiting, schools, in: tx)
        let numbers: [String] = waiting.map(\.account) + former.values.joined().map(\.account)
        let accounts: [String: HeldSchools.Destination] = try schools.destinations(of: numbers, in: tx)
        for payment in waiting {
            func held(_ number: String) -> HeldSchools.Destination? {
                accounts[number].flatMap { schools.holds($0.school, on: payment.day) ? $0 : nil }
            }
            let fits: [FormerFit] = former[payment.statementKey] ?? []
            let meant: Set<String> = Set(fits.map(\.account) + (held(payment.account) == nil ? [] : [payment.account]))
            // A school's own fit overrules its set-aside row, which a later list may have matched.
            let aside: Set<UUID> = Set(fits.flatMap(\.setAsideAt)).subtracting(fits.map(\.school))
            guard meant.count <= 1, !aside.contains(where: { schools.holds($0, on: payment.day) }) else {
                unclear.append((payment, .sharedFormerNumber))
                continue
            }
            guard let number = meant.first, let account = held(number) else {
                let doubt: Doubt = payment.account.isEmpty ? .noAccount : .notHeld
                unclear.append((payment, setAside[payment.statementKey].map(Doubt.setAside) ?? doubt))
                continue
            }
            if !fits.isEmpty { byFormerNumber[payment.statementKey] = number }
            if !fits.allSatisfy(\.isAfterOpening) {
                unclear.append((payment, .beforeOpening))
            } else if fits.first?.hasTwin ?? payment.hasTwin {
                unclear.append((payment, .maybeCredited))
            } else if !account.isOpen {
                unclear.append((payment, .closedAccount))
            } else if payment.excess != nil {
                unclear.append((payment, .beyondTotal))
            } else {
                ready.append((payment, account.school))
            }
        }
    }
}

extension ListedPayment {
    var statementKey: StatementNumbers.Key { StatementNumbers.Key(partnerID: partnerID, number: number) }

    /// Whether it was marked as not for pupils, and is no transfer that the books know.
    var isDisowned: Bool { paidAccount == nil && outcome == .notOurs && !isOfAcquirer && !isDeposit && !paysOrder }

    /// Whether a caterer's accountant can let it wait with her again: after her own decision, or from a school that has not settled it.
    func canReturn(to caterer: UUID) -> Bool { school == caterer ? !waits && paidAccount == nil && !paysOrder : waits || isDisowned }

    /// Returns one payment; nil unless this caterer's accountant has kept it.
    static func one(_ number: String, of partner: String, ofCaterer caterer: UUID, in tx: borrowing Transaction) throws -> ListedPayment? {
        try all(ofCaterer: caterer, "partner.name = \(partner) and l.number = \(number)", in: tx).first
    }

    /// Returns a caterer's payments that were credited last, since a moment.
    static func credited(ofCaterer caterer: UUID, since: Date, limit: Int, in tx: borrowing Transaction) throws -> [ListedPayment] {
        try all(ofCaterer: caterer, "p.received_at >= \(since) order by p.received_at desc, p.own_number desc limit \(limit)", in: tx)
    }

    /// Returns a caterer's latest payments with a document's number, of which banks keep the last six digits.
    static func numbered(_ typed: String, ofCaterer caterer: UUID, limit: Int, in tx: borrowing Transaction) throws -> [ListedPayment] {
        let digits: String = typed.filter { $0.isASCII && $0.isNumber }
        guard !digits.isEmpty else { return [] }
        let document: String = String(("000000" + digits).suffix(6))
        return try all(ofCaterer: caterer, "s.document = \(document) order by l.day desc, l.number limit \(limit)", in: tx)
    }

    /// Returns a caterer's uncredited payments that wait at a school, that a school has disowned, that exceed their order,
    /// or that were set aside since a moment.
    static func passedOn(byCaterer caterer: UUID, since: Date, in tx: borrowing Transaction) throws -> [ListedPayment] {
        let condition: SQL = """
            s.person_id is null and p.number is null and (d.decided_at >= \(since) or \(beyondOrder) > 0 or l.school_id <> \(caterer)
                and (d.number is null or d.outcome = 'notOurs' and not d.is_of_acquirer and d.deposit_id is null and d.order_id is null))
            order by l.day desc, l.number
            """
        return try all(ofCaterer: caterer, condition, in: tx)
    }
}
