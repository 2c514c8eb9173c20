import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres

/// Brings a debit forward: sends it, finds out what became of it, and draws the consequences.
///
/// Only the copy that commits `sent` asks the acquirer, and only once. Whatever dies after that commit, the debit is
/// looked for in the acquirer's list and never sent again, so nothing depends on how long a key is remembered.
struct MakeDebit: Sendable {
    let settle: SettleCardPayment

    /// A debit with its consent and its locked account.
    private struct Locked {
        let debit: AutoDebit
        let topUp: AutoTopUp
        let account: Account
    }

    private enum Step: Sendable {
        case send(CardDebit, any Acquirer)
        case search(since: Date, any Acquirer)
    }

    private var database: Database { settle.database }

    func run(_ id: UUID, at now: Date) async throws {
        let step: Step? = try await database.transaction { try begin(id, in: $0, at: now) }
        switch step {
        case .send(let debit, let acquirer): try await send(debit, acquirer, at: now)
        case .search(let since, let acquirer): try await search(for: id, since: since, acquirer, at: now)
        case nil: break
        }
        try await database.transaction { try conclude(id, in: $0, at: now) }
    }

    private func locked(_ id: UUID, in tx: borrowing Transaction, at now: Date) throws -> Locked? {
        guard let seen = try AutoDebit.one(id, in: tx),
            let (topUp, account) = try AutoTopUp.one(seen.topUpID, in: tx)?.locked(in: tx, at: now)
        else { return nil }
        // Notifier's answer and a loss of the database change a debit without the account's lock.
        try tx.execute("select from auto_debit where id = \(id) for update")
        return try AutoDebit.one(id, in: tx).map { Locked(debit: $0, topUp: topUp, account: account) }
    }

    // MARK: Sending

    private func begin(_ id: UUID, in tx: borrowing Transaction, at now: Date) throws -> Step? {
        guard try tx.isHistoryChecked(), let held = try locked(id, in: tx, at: now) else { return nil }
        switch held.debit.state {
        case .announced, .warned: return held.debit.dueAt <= now ? try release(held, in: tx, at: now) : nil
        case .sent:
            let since: Date = held.debit.sentAt ?? now
            let pause: TimeInterval = min(1800, max(15, now.timeIntervalSince(since)))
            let isTaken: Bool =
                try tx.execute("update auto_debit set next_at = \(now + pause) where id = \(id) and next_at <= \(now)")
                == 1
            guard isTaken, let shop = try settle.shops.shop(numbered: held.topUp.shop, in: tx) else { return nil }
            return .search(since: since, shop.acquirer)
        case .made, .paid, .refused, .dropped: return nil
        }
    }

    /// Checks everything once more, and either drops the debit or marks it as sent.
    private func release(_ held: Locked, in tx: borrowing Transaction, at now: Date) throws -> Step? {
        let debit: AutoDebit = held.debit
        let topUp: AutoTopUp = held.topUp
        let account: Account = held.account
        let review = ReviewAutoTopUps(shops: settle.shops, outbox: settle.outbox)
        if topUp.stands, try !review.settle(topUp, of: account, in: tx, at: now) { return nil }
        let terms: CardTerms = try tx.cardTerms(of: account.schoolID)
        let fee: Money = min(debit.fee, CardRules.fee(of: debit.amount, at: terms.fee))
        let obstacle: String? = try obstacle(to: held, total: debit.amount + fee, in: tx, at: now)
        guard obstacle == nil, topUp.state == .active, let method = topUp.method,
            let shop = try settle.shops.shop(ofSchool: account.schoolID, in: tx)
        else {
            try tx.execute(
                "update auto_debit set state = 'dropped', reason = \(obstacle), next_at = null where id = \(debit.id)")
            return nil
        }
        try tx.execute(
            """
            update auto_debit set state = 'sent', fee = \(fee), sent_at = \(now),
                month = \(Month(of: account.today).first), next_at = \(now + 15)
            where id = \(debit.id)
            """)
        let order = CardDebit(
            id: debit.id, total: debit.amount + fee, description: "Автопополнение лицевого счёта \(account.number)",
            method: method, receipt: topUp.receipt(for: account, terms),
            shares: [CardShare(accountID: account.id, amount: debit.amount, fee: fee)])
        return .send(order, shop.acquirer)
    }

    /// Why a debit that is due is not sent; nil if nothing speaks against it.
    private func obstacle(to held: Locked, total: Money, in tx: borrowing Transaction, at now: Date) throws -> String? {
        guard held.debit.state == .warned else { return "not_warned" }
        guard now <= held.debit.dueAt + AutoTopUpRules.warningLasts else { return "late" }
        guard held.account.free < held.topUp.sums.below else { return "not_low" }
        guard try !Departure.isAway(held.account, on: held.account.today, in: tx) else { return "away" }
        let taken: Money = try AutoDebit.taken(from: held.topUp.payer, for: held.account, in: tx)
        return taken + total > held.topUp.sums.cap ? "cap" : nil
    }

    private func send(_ debit: CardDebit, _ acquirer: any Acquirer, at now: Date) async throws {
        let told: AcquirerPayment
        do {
            told = try await acquirer.debit(debit)
        } catch {
            settle.logger.log(
                level: error.isRefusal ? .error : .warning, "a debit got no payment",
                metadata: ["debit": "\(debit.id.text)", "error": "\(error)"])
            if error.isRefusal { try await noteNotMade(debit.id, reason: error.code, at: now) }
            return
        }
        try await adopt(told, as: debit.id, at: now)
    }

    // MARK: An unknown outcome

    private func search(for id: UUID, since: Date, _ acquirer: any Acquirer, at now: Date) async throws {
        let listed: [AcquirerPayment]
        do {
            let skew: TimeInterval = AutoTopUpRules.skew
            listed = try await acquirer.payments(in: (since - skew)..<(since + AutoTopUpRules.search + skew))
        } catch {
            return settle.logger.warning(
                "a debit was looked for in vain", metadata: ["debit": "\(id.text)", "error": "\(error)"])
        }
        if let told = listed.first(where: { $0.order == id }) {
            try await adopt(told, as: id, at: now)
        } else if now >= since + AutoTopUpRules.search {
            try await noteNotMade(id, reason: AutoTopUpRules.neverArrived, at: now)
        }
    }

    private func adopt(_ told: AcquirerPayment, as id: UUID, at now: Date) async throws {
        try await database.transaction { tx in
            guard let held = try locked(id, in: tx, at: now) else { return }
            try AutoDebit.adopt(
                told, as: id, amount: held.debit.amount, fee: held.debit.fee, of: held.topUp, held.account, in: tx,
                at: now)
        }
        try await settle.run(id, at: now)
    }

    // MARK: The consequences

    private func noteNotMade(_ id: UUID, reason: String, at now: Date) async throws {
        try await database.transaction { tx in
            guard let held = try locked(id, in: tx, at: now), held.debit.state == .sent else { return }
            try refuse(held, reason: reason, in: tx, at: now)
        }
    }

    /// Follows the card payment, which ``AskAboutPayments`` brings to its end.
    private func conclude(_ id: UUID, in tx: borrowing Transaction, at now: Date) throws {
        guard try AutoDebit.one(id, in: tx)?.state == .made, let held = try locked(id, in: tx, at: now),
            held.debit.state == .made
        else { return }
        let payment: CardPayment? = try tx.cardPayment(.id(id))
        // Without one of its own, the accountant has credited it first, as a difference of the nightly comparison.
        let state: CardPayment.State = payment?.state ?? .credited
        guard state != .open, state != .asked else {
            try tx.execute("update auto_debit set next_at = \(now + 2) where id = \(id)")
            return
        }
        if state == .cancelled || state == .refused {
            return try refuse(held, reason: payment?.reason ?? "", in: tx, at: now)
        }
        try tx.execute(
            """
            update auto_debit d set state = 'paid', next_at = null, position = m.position
            from meals_account m where d.id = \(id) and m.id = d.account_id
            """)
        guard state == .credited else {
            // The money did not reach the account, and that of a further debit would not either.
            guard state == .disputed else {
                // The account was closed. The next review finds out whether it still is.
                try tx.execute("update auto_top_up set check_at = agreed_at where id = \(held.topUp.id) and state in ('active', 'paused')")
                return
            }
            return try held.topUp.end(.shopRefused, of: held.account, in: tx, settle.outbox, at: now)
        }
        try tx.execute("update auto_top_up set refusals = 0 where id = \(held.topUp.id)")
        let news: AutoTopUpStepped = held.topUp.news(
            .debited, id: .derived(from: id, "debited"), of: held.account, amount: held.debit.total, at: now)
        try settle.outbox.publish(news, in: tx)
    }

    private func refuse(_ held: Locked, reason: String, in tx: borrowing Transaction, at now: Date) throws {
        let topUp: AutoTopUp = held.topUp
        try tx.execute(
            "update auto_debit set state = 'refused', reason = \(reason), next_at = null where id = \(held.debit.id)")
        guard topUp.stands else { return }
        var counted: AutoTopUpCause?
        switch AutoTopUpRules.Refusal(reason) {
        case .soon: return
        case .tomorrow: break
        case .onceMore(let cause) where topUp.refusals == 0: counted = cause
        case .onceMore(let cause), .end(let cause):
            return try topUp.end(cause, of: held.account, in: tx, settle.outbox, at: now)
        }
        try tx.execute(
            """
            update auto_top_up set not_before = \(held.account.zone.start(of: held.account.today + 1)),
                refusals = \(topUp.refusals + (counted == nil ? 0 : 1))
            where id = \(topUp.id)
            """)
        guard topUp.state == .active, topUp.suspendedUntil == nil else { return }
        let news: AutoTopUpStepped = topUp.news(
            .refused, id: .derived(from: held.debit.id, "refused"), of: held.account, amount: held.debit.total,
            cause: counted, at: now)
        try settle.outbox.publish(news, in: tx)
    }
}
