import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Suspends, resumes or ends the automatic top-ups of an account by what holds today, and announces a debit if its balance is low.
struct ReviewAutoTopUps: Sendable {
    let shops: CardShops
    let outbox: Outbox

    /// Has the top-ups of these payers reviewed in the next round.
    static func request(forPayers payers: [UUID], in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update auto_top_up set check_at = agreed_at
            where by_id = any(\(payers)) and state in ('active', 'paused')
            """)
    }

    /// Has the top-ups of a child who is erased ended in the next round, without waiting for an order to be undone.
    static func requestEnd(forChild child: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update auto_top_up set check_at = agreed_at, suspended_until = agreed_at
            where person_id = \(child) and state in ('active', 'paused')
            """)
    }

    /// The condition that the top-up `a` should announce a debit for the account `m`.
    ///
    /// An account has one debit at a time and one paid a day, and nobody pays for a balance that another payer's debit
    /// has left.
    private static func wantsDebit(at now: Date) -> SQL {
        """
        a.state = 'active' and a.suspended_until is null and m.is_open and m.balance - m.held < a.below
        and m.balance - \(Holds.cashOutsOfAccount) - \(Holds.cardReturnsOfAccount) < a.below
        and (a.not_before is null or a.not_before <= \(now))
        and a.capped_in is distinct from date_trunc('month', \(now) at time zone m.time_zone)::date
        and not exists (select from auto_top_up lost where lost.account_id = m.id and lost.lost_from is not null)
        and not exists (
            select from auto_debit d
            where d.account_id = m.id and (d.next_at is not null or d.state = 'paid' and (
                (d.sent_at at time zone m.time_zone)::date >= (\(now) at time zone m.time_zone)::date
                or d.by_id <> a.by_id and d.position = m.position)))
        """
    }

    /// The accounts that need a review, with their children.
    func due(at now: Date, in tx: borrowing Transaction) throws -> [(account: UUID, child: UUID)] {
        try tx.rows(
            """
            select distinct m.id, m.person_id
            from auto_top_up a join meals_account m on m.id = a.account_id
                left join school_shop s on s.school_id = m.school_id
            where a.state in ('active', 'paused') and (
                a.check_at <= \(now)
                or a.suspended_until is null and (not m.is_open or a.shop <> coalesce(s.shop, \(shops.installation?.number)))
                or \(Self.wantsDebit(at: now)))
            union
            select account_id, person_id from auto_top_up where is_untold and state <> 'linking'
            order by 1
            """, as: UUID.self, UUID.self
        ).map { (account: $0.0, child: $0.1) }
    }

    /// Returns how many top-ups it has ended or suspended, and debits it has announced.
    func run(for child: UUID, in tx: borrowing Transaction, at now: Date) throws -> Int {
        guard let account = try tx.lockedAccount(.child(child), at: now) else { return 0 }
        // Before the rights are read: a change of them that comes later asks for another review.
        try tx.execute(
            """
            update auto_top_up set check_at = \(account.zone.start(of: account.today + 1))
            where account_id = \(account.id) and state in ('active', 'paused')
            """)
        var changed = 0
        for topUp in try AutoTopUp.all(where: "account_id = \(account.id) and state in ('active', 'paused')", in: tx) {
            if try !settle(topUp, of: account, in: tx, at: now), topUp.suspendedUntil == nil { changed += 1 }
        }
        try AutoTopUp.tellInterventions(on: account, in: tx, outbox, at: now)
        // Payers take turns.
        let willing: [UUID] = try tx.rows(
            """
            select a.id from auto_top_up a join meals_account m on m.id = a.account_id
            where a.account_id = \(account.id) and \(Self.wantsDebit(at: now))
            order by (select max(d.announced_at) from auto_debit d where d.account_id = m.id and d.by_id = a.by_id)
                nulls first, a.agreed_at, a.id
            """, as: UUID.self)
        for id in willing {
            guard let topUp = try AutoTopUp.one(id, in: tx) else { continue }
            if try announce(topUp, of: account, in: tx, at: now) { return changed + 1 }
        }
        return changed
    }

    /// Ends, suspends or resumes a consent that stands, and returns whether it holds. Its account must be locked.
    func settle(_ topUp: AutoTopUp, of account: Account, in tx: borrowing Transaction, at now: Date) throws -> Bool {
        let found: Obstacle? = try obstacle(to: topUp, of: account, in: tx)
        if found?.mayBeUndone == false || topUp.suspendedUntil.map({ $0 <= now }) == true {
            try topUp.end(found?.cause ?? .accountClosed, of: account, in: tx, outbox, at: now)
            return false
        }
        if let found {
            try topUp.suspend(found.cause, of: account, in: tx, outbox, at: now)
            return false
        }
        if topUp.suspendedUntil != nil {
            try tx.execute("update auto_top_up set suspended_until = null, is_untold = intervention is not null where id = \(topUp.id)")
        }
        return true
    }

    /// Whether an order for a later day ends the pupil's stay at his school, or the payer's rights, by that day.
    static func lapses(_ topUp: AutoTopUp, of account: Account, by day: Day, in tx: borrowing Transaction) throws -> Bool {
        try Departure.isAway(account, on: day, in: tx)
            || !Directory.rights(ofGivers: [topUp.payer], in: tx).hold(of: topUp.payer, about: topUp.child, on: day)
    }

    /// Why a consent does not hold.
    private struct Obstacle {
        let cause: AutoTopUpCause
        /// Whether it comes from an order about the pupil or the payer, which the office can cancel.
        let mayBeUndone: Bool
    }

    /// Nil while the consent holds. A shop that takes no payments just now is no obstacle.
    private func obstacle(to topUp: AutoTopUp, of account: Account, in tx: borrowing Transaction) throws -> Obstacle? {
        let grants = try Directory.grants(of: [topUp.payer], on: account.today, in: tx)
        guard grants.contains(where: { $0.childID == topUp.child && $0.topics.contains(.money) }) else {
            let rights: GiverRights = try Directory.rights(ofGivers: [topUp.payer], in: tx)
            return Obstacle(cause: .guardianshipEnded, mayBeUndone: !rights.hold(of: topUp.payer, about: topUp.child, on: account.today))
        }
        guard account.isOpen, try Directory.school(account.schoolID, in: tx)?.isClosed(on: account.today) != true else {
            return Obstacle(cause: .accountClosed, mayBeUndone: true)
        }
        let isMoved: Bool = account.schoolID != topUp.schoolID
        let terms: CardTerms = try tx.cardTerms(of: account.schoolID)
        let shop: String? = try tx.ownShop(of: account.schoolID)?.number ?? shops.installation?.number
        guard terms.isOpen, shop == nil || shop == topUp.shop else { return Obstacle(cause: .shopChanged, mayBeUndone: isMoved) }
        guard CardRules.fee(of: topUp.sums.amount, at: terms.fee) <= topUp.fee,
            !terms.receipts || topUp.receiptEmail != nil
        else { return Obstacle(cause: .termsChanged, mayBeUndone: isMoved) }
        return nil
    }

    private func announce(_ topUp: AutoTopUp, of account: Account, in tx: borrowing Transaction, at now: Date) throws
        -> Bool
    {
        let due: Date = AutoTopUpRules.due(announcedAt: now, in: account.zone)
        guard try tx.schoolShop(of: account.schoolID, among: shops)?.takesPayments == true,
            try !Self.lapses(topUp, of: account, by: account.zone.day(of: due), in: tx)
        else {
            try tx.execute("update auto_top_up set not_before = \(now + 600) where id = \(topUp.id)")
            return false
        }
        let fee: Money = CardRules.fee(of: topUp.sums.amount, at: try tx.cardTerms(of: account.schoolID).fee)
        let total: Money = topUp.sums.amount + fee
        guard try AutoDebit.taken(from: topUp.payer, for: account, in: tx) + total <= topUp.sums.cap else {
            let month = Month(of: account.today)
            try tx.execute("update auto_top_up set capped_in = \(month.first) where id = \(topUp.id)")
            let id: UUID = .derived(from: topUp.id, "cap of \(month.iso)")
            try outbox.publish(topUp.news(.capReached, id: id, of: account, amount: topUp.sums.cap, at: now), in: tx)
            return false
        }
        let id: UUID = .v7(at: now)
        try tx.execute(
            """
            insert into auto_debit (id, top_up_id, account_id, by_id, amount, fee, state, announced_at, due_at, next_at)
            values (\(id), \(topUp.id), \(account.id), \(topUp.payer), \(topUp.sums.amount), \(fee), 'announced',
                \(now), \(due), \(due))
            """)
        try outbox.publish(topUp.news(.warning, id: id, of: account, amount: total, dueAt: due, at: now), in: tx)
        return true
    }
}
