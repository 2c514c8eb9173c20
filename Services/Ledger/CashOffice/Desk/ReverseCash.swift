import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// An accountant takes back cash that was put on the wrong account, or with the wrong sum: all of it, and once (AC-04, BY-02).
///
/// The reversal is a movement of its own and counts for today, so a closed day stays as it was counted. It takes the money
/// from the accounts where it lies, into debt if they have spent it.
struct ReverseCash {
    enum Refused: Error, Equatable {
        case noReceipt
        /// The account is kept by another school now.
        case moved
        case dayClosed
    }

    let topUp: UUID
    let school: UUID
    let by: UUID

    /// Posts the reversal; a repeat changes nothing.
    ///
    /// - Throws: `Refused`.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        guard let receipt = try DeskReceipt.of(topUp, at: school, in: tx) else { throw Refused.noReceipt }
        let desk = OrganisationAccount.cashDesk.id(of: school)
        try tx.numberAtDesk(by, of: desk)
        try DirectPayment.lock([topUp], in: tx)
        guard let account = try tx.lockedAccount(.child(receipt.child), at: now), let standing = try DirectPayment.of(topUp, in: tx)
        else { throw Refused.noReceipt }
        let id = UUID.derived(from: topUp, "ledger.desk.reversal")
        guard try !tx.isPosted(id) else { return }
        // Waits for a closing of the day that is under way.
        try tx.execute("select from school_books where school_id = \(school) for share")
        if let refusal = try Self.refusal(of: receipt, account, in: tx) { throw refusal }
        let back = DirectPayment.Return(id: id, amount: receipt.amount, reason: "Сторно чека № \(receipt.number)", by: by)
        let own: Money = try standing.collect(back, as: .reversed, in: tx, outbox, at: now)
        try tx.post(
            Posting(
                id: id, kind: .return, accountID: account.id, amount: receipt.amount, day: account.today, by: by, receipt: receipt.number,
                returned: .init(topUpID: topUp, method: .cashDesk),
                legs: [.meals(account.id, -receipt.amount), .organisation(desk, receipt.amount)]),
            at: now)
        if own > .zero {
            try tx.pauseAutoTopUps(of: account.id, because: .topUpCancelled)
            try tx.say(.cancelledTopUp, id, of: receipt.child, -own, by: by, outbox, at: now)
        }
        try tx.tell(receipt.child, outbox, at: now)
    }

    /// Why a receipt cannot be reversed now; nil when it can.
    static func refusal(of receipt: DeskReceipt, _ account: Account, in tx: borrowing Transaction) throws -> Refused? {
        guard account.schoolID == receipt.school else { return .moved }
        return try tx.isDeskDayClosed(account.today, of: receipt.school) ? .dayClosed : nil
    }

    /// Reverses the receipt of the route and leads back to its page.
    static func answer(_ visit: Visit, _ database: Database, _ outbox: Outbox) async throws -> Answer {
        let reverse = try ReverseCash(topUp: visit.uuid("receipt"), school: visit.uuid("school"), by: visit.viewer.personID)
        do {
            try await database.once { try reverse.run(in: $0, outbox, at: visit.now) }
        } catch Refused.noReceipt {
            throw Problem.notFound
        } catch let refusal as Refused {
            throw FieldErrors(["form": visit.words(refusal)])
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/receipts/{receipt}", reverse.school, reverse.topUp))
    }
}

extension Visit {
    func words(_ refusal: ReverseCash.Refused) -> String {
        switch refusal {
        case .noReceipt: tr("The desk has no such receipt.")
        case .moved: tr("The account has moved to another school, so the receipt cannot be reversed here.")
        case .dayClosed: tr("The day of this desk is closed already. Reverse the receipt tomorrow.")
        }
    }
}
