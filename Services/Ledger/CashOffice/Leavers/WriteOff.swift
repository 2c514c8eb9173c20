import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// What a school can write off of a leaver's debts: his balance below zero, and its own unpaid programmes and trips.
///
/// The school bears it, so the supplier keeps what he was due. A month that is owed to another organisation is that
/// organisation's claim, and stays.
struct WriteOff: Sendable {
    struct UnpaidMonth: Sendable, Record {
        let id: UUID
        let what: String
        let amount: Money

        init(row: DatabaseRow) throws {
            id = try row["id"]
            what = try row["what"]
            amount = try row["amount"]
        }
    }

    let account: Account
    let months: [UnpaidMonth]

    init(of account: Account, in tx: borrowing Transaction) throws {
        self.account = account
        months = try tx.records(
            """
            select d.id, d.what, d.amount
            from service_due d join paid_service s on s.id = d.service_id
            left join funding f on f.contract_id = s.contract_id left join trip_place t on t.id = s.trip_place_id
            where d.account_id = \(account.id) and d.state = 'due'
                and coalesce(f.organisation_id, t.school_id) = \(account.schoolID)
            order by d.first_on, d.id
            """, as: UnpaidMonth.self)
    }

    var overdraft: Money { max(.zero, -account.balance) }
    var total: Money { overdraft + months.map(\.amount).total }

    /// Changes with every movement of the account and every month, so a form writes off only what its page showed.
    var digest: String {
        CorrectionPreview.digest(
            of: ["\(account.id.text) \(account.version) \(overdraft.kopecks)"] + months.map(\.id.text))
    }

    /// Returns the id of the entry that a form with this digest posts.
    static func id(of digest: String, on account: Account) -> UUID { .derived(from: account.id, "write-off.\(digest)") }

    /// Posts the correcting entry; the account must be locked.
    func post(reason: String, by: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let id: UUID = Self.id(of: digest, on: account)
        let loss: UUID = try tx.open(.writeOffs, of: account.schoolID, at: now)
        // Months move no money: the entry says what the account gains, or without a movement what the school loses.
        let correction = Correction(
            id: id, subject: .debt, schoolID: account.schoolID, aboutID: account.id, accountID: account.id,
            day: account.today, month: Month(of: account.today), amount: overdraft > .zero ? overdraft : -total,
            reason: reason, by: by)
        let legs: [Posting.Leg] = [.meals(account.id, overdraft), .organisation(loss, -overdraft)]
        guard try correction.post(legs, today: account.today, in: tx, at: now) else { return }
        try tx.execute(
            """
            update service_due set state = 'lapsed', ended_at = \(now), write_off_id = \(id)
            where id = any(\(months.map(\.id)))
            """)
        if !months.isEmpty { try UnpaidDues.publish(of: account.id, in: tx, outbox) }
        try tx.tell(account.personID, outbox, at: now)
    }
}
