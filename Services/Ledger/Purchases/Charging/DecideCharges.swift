import Events
import Foundation
import Kernel
import Messaging
import Postgres

extension Transaction {
    /// Decides many charges in one round trip (AC-10, AC-11, AC-07, AC-08; `charge_refusal.sql` and its like has the rules). One by itself has a
    /// way of its own, which costs little more than its writes.
    ///
    /// - Parameter now: Ledger's clock: it decides the business day (D-01) and what came too late.
    /// - Returns: one outcome for each charge, in their order; nil where another copy is deciding the same id at
    ///   this moment.
    /// - Throws: `RunAgain` when one by itself is known, or waits for another attempt of its sale: run again it is decided as among many.
    func decide(_ charges: [Charge], at now: Date) throws -> [ChargeOutcome?] {
        if charges.count == 1, let outcome = try post(charges[0], at: now) { return [outcome] }
        var outcomes: [ChargeOutcome?] = Array(repeating: nil, count: charges.count)
        try openBudgets(for: charges, at: now)
        let rows = try records(
            """
            select place, outcome, state, reason, available, limit_left, business_on, decided_at, used_allowance,
                account_id, version, school_id, number, balance, daily_limit, spent_today, today, is_open, low_below, month, subsidised, budget
            from decide_charges(
                \(charges.map(\.chargeID)), \(charges.map(\.saleID)), \(charges.map { Int32(clamping: $0.attempt) }),
                \(charges.map(\.personID)), \(charges.map(\.amount)), \(charges.map(\.kind.rawValue)),
                \(charges.map(\.what)), \(charges.map(\.tillID)), \(charges.map(\.by)), \(charges.map(\.soldAt)),
                \(charges.map(\.expiresAt)), \(charges.map(\.offlineDay)), \(charges.map(\.allowanceID)), \(now),
                \(charges.map { JSON(ChargeDetails($0)) }))
            """, as: DecidedCharge.self)
        let reversed = rows.filter { $0.state == .reversed }.map { charges[$0.index].chargeID }
        let givenBack = try givenBack(by: reversed)
        let reversals = try reversals(of: reversed)
        let leaving = try leaving(rows.compactMap(\.account?.id))
        for row in rows {
            let charge = charges[row.index]
            outcomes[row.index] = ChargeOutcome(
                verdict: row.verdict, state: row.state, reason: row.reason.flatMap(DeclineReason.init),
                amount: givenBack[charge.chargeID] ?? charge.amount, kind: charge.kind,
                available: row.reason == nil ? nil : row.available, limitLeft: row.reason == nil ? nil : row.limitLeft,
                day: row.businessDay, at: row.decidedAt, usedAllowance: row.usedAllowance, lowBelow: row.lowBelow,
                account: row.account?.state(of: charge.personID, leaving: leaving),
                booking: row.state == .posted ? row.booking : reversals[charge.chargeID] ?? Booking())
        }
        return outcomes
    }

    /// Posts a charge that is plain (`PostCharge.swift`); nil when it is not, and then nothing was done.
    ///
    /// - Throws: `RunAgain` when its row would be a duplicate: the way of many says what follows of that.
    private func post(_ charge: Charge, at now: Date) throws -> ChargeOutcome? {
        guard charge.allowanceID == nil, charge.benefit == nil, !isRepeat else { return nil }
        do {
            return try record(.posting(charge, at: now)) { row in
                let today: Day = try row["today"]
                return try ChargeOutcome(
                    verdict: .new, state: .posted, reason: nil, amount: charge.amount, kind: charge.kind, available: nil, limitLeft: nil,
                    day: row["business_on", as: Day.self], at: row["decided_at", as: Date.self], usedAllowance: nil,
                    lowBelow: row["low_below"],
                    account: AccountState(
                        accountID: row["id"], version: row["version"], personID: charge.personID, schoolID: row["school_id"],
                        accountNumber: row["number"], balance: row["balance"], held: .zero, dailyLimit: row["daily_limit"],
                        spentToday: row["spent_today"], day: today, isOpen: true),
                    booking: Booking(month: Month(of: today).first))
            }
        } catch let error as PostgresError where error.isDuplicate {
            throw RunAgain()
        }
    }

    /// What reversals of charges gave back: what refunds had left of them. Whoever repeats such a charge hears the same sum as
    /// whoever withdrew it.
    private func givenBack(by charges: [UUID]) throws -> [UUID: Money] {
        guard !charges.isEmpty else { return [:] }
        let rows = try rows(
            "select id, amount - refunded from charge where id = any(\(charges)) and state = 'reversed'", as: UUID.self, Money.self)
        return Dictionary(rows, uniquingKeysWith: { first, _ in first })
    }

    /// Ends attempts that their sender gave up: reverses what was posted, and makes sure that what was never seen
    /// can never be posted any more.
    func withdraw(_ withdrawals: [WithdrawCharge], at now: Date) throws -> [ChargeOutcome?] {
        var outcomes: [ChargeOutcome?] = Array(repeating: nil, count: withdrawals.count)
        let reversals = withdrawals.map { UUID.derived(from: $0.chargeID, "reversal") }
        let rows = try records(
            """
            select place, outcome, state, reason, amount, purchase, available, limit_left, decided_at,
                account_id, version, school_id, number, balance, daily_limit, spent_today, today, is_open
            from withdraw_charges(
                \(withdrawals.map(\.chargeID)), \(withdrawals.map(\.saleID)),
                \(withdrawals.map { Int32(clamping: $0.attempt) }), \(withdrawals.map(\.personID)),
                \(withdrawals.map(\.reason)), \(reversals), \(now))
            """, as: DecidedWithdrawal.self)
        let booked = try self.reversals(of: rows.filter { $0.state == .reversed }.map { withdrawals[$0.index].chargeID })
        let leaving = try leaving(rows.compactMap(\.account?.id))
        for row in rows {
            outcomes[row.index] = ChargeOutcome(
                verdict: row.verdict, state: row.state, reason: row.reason, amount: row.amount, kind: row.kind,
                available: row.available, limitLeft: row.limitLeft, day: row.today, at: row.decidedAt, usedAllowance: nil,
                account: row.account?.state(of: withdrawals[row.index].personID, leaving: leaving),
                booking: booked[withdrawals[row.index].chargeID] ?? Booking())
        }
        return outcomes
    }
}

extension ChargeVerdict {
    fileprivate static func read(_ text: String) throws -> ChargeVerdict {
        guard let verdict = ChargeVerdict(rawValue: text) else { throw UnknownVerdict(text: text) }
        return verdict
    }
}

/// The database answered with a word this program does not know: their versions differ.
struct UnknownVerdict: Error {
    let text: String
}

/// A row of `decide_charges`.
private struct DecidedCharge {
    /// Which of the charges that were sent it answers, from 0.
    let index: Int
    let verdict: ChargeVerdict
    let state: ChargeState?
    let reason: String?
    let available: Money?
    let limitLeft: Money?
    let businessDay: Day?
    let decidedAt: Date?
    let usedAllowance: UUID?
    let account: DecidedAccount?
    let lowBelow: Money?
    let booking: Booking
}

extension DecidedCharge: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            index: row["place", as: Int.self] - 1, verdict: .read(row["outcome"]),
            state: row["state", as: String?.self].flatMap(ChargeState.init), reason: row["reason"],
            available: row["available"], limitLeft: row["limit_left"], businessDay: row["business_on"], decidedAt: row["decided_at"],
            usedAllowance: row["used_allowance"], account: DecidedAccount(row: row), lowBelow: row["low_below"],
            booking: Booking(
                month: row["month"], budget: row["budget", as: JSON<[BudgetShare]>?.self]?.value.map(\.part),
                subsidised: row["subsidised", as: Money?.self].flatMap { $0 > .zero ? $0 : nil }))
    }
}

/// A row of `withdraw_charges`.
private struct DecidedWithdrawal {
    /// Which of the withdrawals that were sent it answers, from 0.
    let index: Int
    let verdict: ChargeVerdict
    let state: ChargeState?
    let reason: DeclineReason?
    let amount: Money?
    let kind: PurchaseKind?
    let available: Money?
    let limitLeft: Money?
    let decidedAt: Date?
    let today: Day?
    let account: DecidedAccount?
}

extension DecidedWithdrawal: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            index: row["place", as: Int.self] - 1, verdict: .read(row["outcome"]),
            state: row["state", as: String?.self].flatMap(ChargeState.init),
            reason: row["reason", as: String?.self].flatMap(DeclineReason.init), amount: row["amount"],
            kind: row["purchase", as: String?.self].flatMap(PurchaseKind.init), available: row["available"], limitLeft: row["limit_left"],
            decidedAt: row["decided_at"], today: row["today"], account: DecidedAccount(row: row))
    }
}

/// The account after a decision, as both functions answer it.
private struct DecidedAccount {
    let id: UUID
    let version: Int64
    let schoolID: UUID
    let number: String
    let balance: Money
    let dailyLimit: Money?
    let spentToday: Money
    let today: Day
    let isOpen: Bool

    /// - Parameter leaving: what is on its way out, by account.
    func state(of personID: UUID, leaving: [UUID: Money]) -> AccountState {
        AccountState(
            accountID: id, version: version, personID: personID, schoolID: schoolID, accountNumber: number, balance: balance,
            held: leaving[id] ?? .zero, dailyLimit: dailyLimit, spentToday: spentToday, day: today, isOpen: isOpen)
    }
}

extension DecidedAccount {
    /// Nil when the child has no account.
    init?(row: DatabaseRow) throws {
        guard let id = try row["account_id", as: UUID?.self], let version = try row["version", as: Int64?.self],
            let school = try row["school_id", as: UUID?.self], let number = try row["number", as: String?.self],
            let balance = try row["balance", as: Money?.self], let spent = try row["spent_today", as: Money?.self],
            let today = try row["today", as: Day?.self], let isOpen = try row["is_open", as: Bool?.self]
        else { return nil }
        try self.init(
            id: id, version: version, schoolID: school, number: number, balance: balance, dailyLimit: row["daily_limit"],
            spentToday: spent, today: today, isOpen: isOpen)
    }
}
