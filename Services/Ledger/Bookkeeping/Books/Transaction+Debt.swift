import Directory
import Kernel
import Postgres

extension Transaction {
    /// Returns what a family must pay in to clear an account: its balance below zero, and unpaid contracts and trips.
    func debt(of account: Account) throws -> Money {
        let owed: Money? = try first(
            """
            select coalesce(sum(d.amount), 0)::bigint from service_due d join paid_service s on s.id = d.service_id
            where d.account_id = \(account.id) and d.state = 'due'
                and coalesce(s.contract_id, s.trip_place_id) is not null
            """, as: Money.self)
        guard let owed, owed > .zero else { return max(.zero, -account.balance) }
        return max(.zero, owed - account.available)
    }

    /// Whether an account takes a payment without a person's decision. A leaver's takes no more than its debt.
    func takes(_ amount: Money, on account: Account) throws -> Bool {
        try account.isOpen || amount <= debt(of: account)
    }

    /// Whether the account's school is closed, and a new top-up would be more than its debt. Money that is paid already is still taken.
    func closingForbids(_ amount: Money, on account: Account) throws -> Bool {
        try Directory.school(account.schoolID, in: self)?.isClosed(on: account.today) == true && amount > debt(of: account)
    }
}
