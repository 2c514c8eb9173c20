import Foundation
import Kernel
import Postgres

/// A correcting entry: the difference between what is owed by the facts as known now and what was posted.
///
/// Whoever corrects shows the difference in a `CorrectionPreview`, computes it again under his locks, and posts it.
struct Correction: Sendable, Equatable {
    enum Subject: String, Sendable {
        /// Who pays a meal.
        case meal
        /// A month of a certificate's contract.
        case certificate
        /// A debt is written off.
        case debt
        /// Which child a payment is for.
        case payment
        /// The family's share of a sale is paid in cash at the till, and not with the account's money.
        case till
        /// What the account had in the school's former system.
        case opening
    }

    /// The cause of an entry by which a later list corrects an opening balance.
    static let laterListCause: String = "laterList"

    /// The key of idempotence, and the id of its movement.
    let id: UUID
    let subject: Subject
    /// The school, or the register of certificates.
    let schoolID: UUID
    /// The charge, contract or account that is corrected.
    let aboutID: UUID
    /// The child's account, which the caller has locked.
    let accountID: UUID?
    /// The day that is corrected.
    let day: Day
    /// The accounting month in which it stands: that of its day, or the first open one.
    let month: Month
    /// What the child's account gains; where no account moves, what the payee gains. Below zero for a loss.
    let amount: Money
    /// The subject's own word for what has changed, which the family is told.
    var cause: String?
    /// In the author's words, which may name the grounds of a benefit.
    let reason: String
    let by: UUID

    /// Stores the entry without a movement, for money that has books of its own.
    ///
    /// - Returns: false if it was stored before.
    @discardableResult
    func record(in transaction: borrowing Transaction, at now: Date) throws -> Bool {
        try transaction.execute(
            """
            insert into correction
                (id, subject, school_id, about_id, account_id, day, month, amount, cause, reason, made_by, made_at)
            values (\(id), \(subject.rawValue), \(schoolID), \(aboutID), \(accountID), \(day), \(month.first),
                \(amount), \(cause), \(reason), \(by), \(now))
            on conflict (id) do nothing
            """) == 1
    }

    /// Stores the entry and posts its legs, which sum to zero. They may take the child's account below zero.
    ///
    /// - Parameter today: the business day of the child's account.
    /// - Returns: false if it was posted before; nothing moves then.
    @discardableResult
    func post(_ legs: [Posting.Leg], today: Day, in transaction: borrowing Transaction, at now: Date) throws -> Bool {
        guard try record(in: transaction, at: now) else { return false }
        let moved: Money = legs.map(\.amount).filter { $0 > .zero }.total
        guard let accountID, moved > .zero else { return true }
        try transaction.post(
            Posting(id: id, kind: .correction, accountID: accountID, amount: moved, day: today, by: by, legs: legs),
            at: now)
        return true
    }
}
