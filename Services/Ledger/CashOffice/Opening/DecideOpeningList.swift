import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

extension AdvisoryLock {
    /// Orders the decisions on one school's lists of opening balances. It comes before any account's lock.
    static let openingBalances: AdvisoryLock = AdvisoryLock("opening balances")
}

/// The accountant's decision on a list of opening balances. Deciding twice in the same way changes nothing.
struct DecideOpeningList: Sendable {
    enum Decision: Sendable, Equatable {
        /// `formerOperator` is nil if the money lay with the school's own holder.
        case confirm(formerOperator: BankParty?)
        case decline
    }

    enum Refusal: Error, Equatable {
        case noList, decidedOtherwise, ownList, unknownAccounts, paidOut
    }

    let list: UUID
    let school: UUID
    let decision: Decision
    let by: UUID

    /// - Throws: ``Refusal``.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        try tx.lock(.openingBalances, of: school)
        let lists: [OpeningList] = try OpeningList.all(of: school, in: tx)
        guard let found = lists.first(where: { $0.id == list }) else { throw Refusal.noList }
        if let earlier = found.decision {
            let made: Decision = earlier.isConfirmed ? .confirm(formerOperator: found.formerOperator) : .decline
            guard made == decision else { throw Refusal.decidedOtherwise }
            return
        }
        if case .confirm(let formerOperator) = decision {
            guard found.sentBy != by else { throw Refusal.ownList }
            guard try !SetAsideMoney(lists, in: tx).isPaidAgain(by: found) else { throw Refusal.paidOut }
            let posted: Money = try post(found, in: tx, outbox, at: now)
            let today: Day = try Directory.zone(of: school, in: tx).day(of: now)
            try tx.execute(
                """
                update opening_list set posted = \(posted), posted_on = \(today), operator = \(formerOperator.map { JSON($0) })
                where id = \(list)
                """)
        }
        try tx.execute(
            "update opening_list set is_confirmed = \(decision != .decline), decided_by = \(by), decided_at = \(now) where id = \(list)")
        try OpeningList.publish(list, in: tx, outbox)
    }

    /// Posts each line's difference to the account's opening balance, wherever the account is now, and returns their sum.
    private func post(_ list: OpeningList, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Money {
        let lines: [OpeningList.Line] = try list.lines(in: tx)
        guard lines.allSatisfy({ $0.number != nil }) else { throw Refusal.unknownAccounts }
        let changes: [UUID: OpeningList.Line] = Dictionary(
            uniqueKeysWithValues: lines.filter { $0.difference != .zero }.map { ($0.personID, $0) })
        let people: [UUID] = Array(changes.keys)
        let source: UUID = try tx.open(.formerSystem, of: school, at: now)
        _ = try tx.lock(accounts: people.map(Account.id(of:)))
        for account in try tx.accounts(.children(people), at: now) {
            guard let line = changes[account.personID] else { continue }
            let entry: Correction = Correction(
                id: .derived(from: list.id, "opening.\(account.id.text)"), subject: .opening, schoolID: school, aboutID: account.id,
                accountID: account.id, day: list.day, month: Month(of: account.today), amount: line.difference,
                cause: line.known == nil ? nil : Correction.laterListCause, reason: "Акт от \(list.day.dotted)", by: by)
            try entry.post(
                [.meals(account.id, line.difference), .organisation(source, -line.difference)], today: account.today, in: tx, at: now)
            if line.difference < .zero { try tx.pauseAutoTopUps(of: account.id, because: .topUpCancelled) }
            if line.difference > .zero {
                try WrittenOffDebt.cover(
                    from: (list.id, account.id.text, line.difference), on: account.number, by: by, in: tx, outbox, at: now)
            }
        }
        // Only the accounts' states are published: an opening balance is no top-up, so nobody is alerted (IN-2).
        for account in try tx.accounts(.children(people), at: now) { try outbox.publish(AccountChanged(account: account.state), in: tx) }
        try tx.execute(
            """
            insert into opening_balance as known (account_id, school_id, amount, day, former_number, sent_at)
            select m.id, \(school)::uuid, l.amount, \(list.day)::date,
                (select named.former_number from opening_line named
                    cross join lateral (select id, school_id, sent_at, is_confirmed from opening_list where id = named.list_id offset 0) o
                    where named.person_id = l.person_id and named.former_number is not null and o.school_id = \(school)
                        and (o.is_confirmed or o.id = \(list.id))
                    order by o.sent_at desc, o.id = \(list.id) desc limit 1),
                \(list.sentAt)::timestamptz
            from opening_line l join meals_account m on m.person_id = l.person_id where l.list_id = \(list.id)
            on conflict (account_id, school_id) do update
            set amount = case when excluded.sent_at >= known.sent_at then excluded.amount else known.amount end,
                day = greatest(known.day, excluded.day), sent_at = greatest(known.sent_at, excluded.sent_at),
                former_number = coalesce(excluded.former_number, known.former_number)
            """)
        return changes.values.map(\.difference).total
    }
}
