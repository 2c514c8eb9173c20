import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Reads and publishes what could not be charged to an account and waits for money.
enum UnpaidDues {
    /// A JSON list of an account's ``UnpaidDue``s, in the order in which the job of paid services tries them.
    static func list(of account: SQL) -> SQL {
        """
        (select coalesce(jsonb_agg(jsonb_build_object(
            'dueID', d.id, 'serviceID', s.id, 'tripPlaceID', s.trip_place_id, 'what', d.what, 'amount', d.amount, 'day', d.first_on,
            'owedUntil', case when coalesce(s.contract_id, s.trip_place_id) is null then d.last_on end,
            'isAutomatic', s.rhythm <> 'visit') order by d.id), '[]')
        from service_due d cross join lateral (select * from paid_service where id = d.service_id offset 0) s
        where d.account_id = \(account) and d.state = 'due' and d.attempts > 0)
        """
    }

    /// Publishes the list of a locked account, after a due has joined or left it.
    static func publish(of account: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try outbox.publish(try states(where: "m.id = \(account)", in: tx), in: tx)
    }

    /// Ends the unpaid dues that meet a condition without charging them. The account must be locked.
    static func cancel(where condition: SQL, of account: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let count: Int = try tx.execute(
            "update service_due set state = 'lapsed', ended_at = \(now) where account_id = \(account) and state = 'due' and \(condition)")
        if count > 0 { try publish(of: account, in: tx, outbox) }
    }

    /// Returns the lists of the accounts that ever had a due, for republishing.
    static func told(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [UnpaidDuesChanged] {
        try states(where: "exists (select from service_due d where d.account_id = m.id) and \(page.rows(by: "m.person_id"))", in: tx)
    }

    /// A due is first tried once, ends once and is never deleted, so the count of these steps serves as the version.
    private static func states(where condition: SQL, in tx: borrowing Transaction) throws -> [UnpaidDuesChanged] {
        try tx.records(
            """
            select m.person_id, \(list(of: "m.id")) as dues,
                (select count(*) filter (where d.attempts > 0) + count(d.ended_at) from service_due d where d.account_id = m.id) as version
            from meals_account m where \(condition)
            """
        ) { row in
            try UnpaidDuesChanged(personID: row["person_id"], version: row["version"], dues: row["dues", as: JSON<[UnpaidDue]>.self].value)
        }
    }
}
