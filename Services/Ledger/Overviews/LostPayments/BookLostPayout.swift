import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Books a payout that a restore took away, as its line of the list gives it, and ticks the line off.
///
/// The entry keeps the lost one's ID, which is also its request's, so it is booked once even if the backup has the request.
struct BookLostPayout {
    /// Of the row `l` of `lost_payment`: its account, or else that of the school's only pupil with its roster number.
    static let account: SQL = "lost_payment_account(l.account_id, l.school_id, l.roster_number)"

    let line: UUID
    let school: UUID
    let by: UUID

    /// Changes nothing unless the line is an open payout of this school whose account is known.
    /// - Throws: `CashOutRefused`.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        guard
            let (account, child, paper, isCash) = try tx.first(
                """
                update lost_payment l set checked_at = \(now), checked_by = \(by) from meals_account a
                where l.id = \(line) and l.school_id = \(school) and l.kind = 'payout' and l.checked_at is null and a.id = \(Self.account)
                returning a.id, a.person_id, coalesce(l.receipt, ''), l.method is not distinct from 'cashDesk'
                """, as: UUID.self, UUID.self, String.self, Bool.self),
            try !tx.isPosted(line)
        else { return }
        // The desk comes before the account, as in every movement of cash.
        if isCash { try tx.numberAtDesk(by, of: OrganisationAccount.cashDesk.id(of: school)) }
        guard let today: Day = try tx.lockedAccount(.child(child), at: now)?.today else { throw CashOutRefused.noAccount }
        let way: CashOutWay = isCash ? .cashDesk : .bank
        // A lost request is written as ended: it holds no money, and does not collide with one that the family has made since.
        try tx.execute(
            """
            insert into cash_out (id, account_id, school_id, amount, way, details, asked_by, asked_at, due_on, state, ended_by, ended_at)
            select l.id, \(account), l.school_id, -l.amount, \(way.rawValue), \(isCash ? "" : "—"), \(by), l.made_at,
                \(today), 'withdrawn', \(by), \(now)
            from lost_payment l where l.id = \(line) on conflict (id) do nothing
            """)
        try tx.pauseAutoTopUps(of: account, because: .cashOut)
        try EndCashOut(id: line, end: .paid(paper: paper), by: by, school: school, wasLost: true).run(in: tx, outbox, at: now)
    }
}
