import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Takes what is owed for a period from the child's own money, or notes that it is not there (AC-10, AC-11).
///
/// A subsidy pays for meals only, and the daily limit is for what a child buys himself (AC-07): neither counts here. A month of a
/// contract never lapses: the organisation has taught, so it is owed until it is paid, at whatever school the child is by then (CE-9).
/// Nor does the price of a trip.
struct ChargeDue {
    let due: UUID
    /// The teacher or guardian; nil for the schedule.
    let by: UUID?
    /// Whether a refusal is noted also when one was before.
    let notesRefusal: Bool

    enum Outcome: Equatable {
        case paid
        /// There is not enough: what could have been paid.
        case noMoney(Money)
        /// Nothing is owed any more.
        case lapsed
    }

    /// However often it runs and whoever runs it, what is owed is paid once: the row of the child's account is the lock.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> Outcome {
        guard
            let (child, accountID) = try transaction.first(
                "select m.person_id, m.id from service_due d join meals_account m on m.id = d.account_id where d.id = \(due)",
                as: UUID.self, UUID.self)
        else { return .lapsed }
        _ = try transaction.lock(accounts: [accountID])
        guard
            let owed = try transaction.record(
                """
                select d.state, d.amount, d.what, d.first_on, d.last_on, d.attempts, s.id as service_id, s.provider_id, s.school_id,
                    s.rhythm, s.contract_id is not null as is_of_contract, s.trip_place_id, p.name as provider,
                    s.contract_id is null and coalesce(\(PaidService.closingDay) <= d.first_on, false) as is_after_closing
                from service_due d join paid_service s on s.id = d.service_id join provider p on p.account_id = s.provider_id
                where d.id = \(due)
                """, as: OwedPeriod.self),
            let account = try transaction.account(of: child, at: now)
        else { return .lapsed }
        guard owed.state == ServiceDue.State.due.rawValue else { return owed.state == ServiceDue.State.paid.rawValue ? .paid : .lapsed }
        let isOwed: Bool = !owed.lapses || account.isOpen && account.schoolID == owed.schoolID && account.today <= owed.lastDay
        guard isOwed, !owed.isAfterClosing else {
            try UnpaidDues.cancel(where: "id = \(due)", of: accountID, in: transaction, outbox, at: now)
            return .lapsed
        }
        let (amount, what) = (owed.amount, owed.what)
        let attempt = owed.attempts + 1
        let charge = UUID.derived(from: due, "attempt.\(attempt)")
        let isEnough = amount <= account.available
        let reason: DeclineReason = account.isOpen ? .notEnoughMoney : .accountClosed
        if !isEnough, owed.attempts > 0, !notesRefusal { return .noMoney(account.available) }
        // The settlement of the school that has the account must show where its money went.
        let payee =
            account.schoolID == owed.schoolID ? owed.providerID : try transaction.openProvider(owed.provider, of: account.schoolID, at: now)
        // What is posted moves the account to its balance, and the money to who provides the service (`post_charge.sql`).
        try transaction.execute(
            """
            insert into charge (id, sale_id, attempt, person_id, account_id, payee_id, amount, purchase, what, by_id, sold_at, decided_at,
                business_on, state, reason, available, position, balance)
            select \(charge), \(due), \(attempt), \(child), m.id, \(isEnough ? payee : nil), \(amount), 'service', \(what), \(by), \(now),
                \(now), \(account.today), \(isEnough ? "posted" : "declined"),
                \(isEnough ? String?.none : reason.rawValue), \(isEnough ? Money?.none : account.available),
                case when \(isEnough) then m.position + 1 end, m.balance - case when \(isEnough) then \(amount) else 0 end
            from meals_account m where m.id = \(accountID)
            """)
        guard isEnough else {
            try transaction.execute("update service_due set attempts = \(attempt) where id = \(due)")
            if owed.attempts == 0 { try UnpaidDues.publish(of: accountID, in: transaction, outbox) }
            try outbox.publish(
                ServiceDeclined(
                    chargeID: charge, dueID: due, serviceID: owed.serviceID, personID: child, amount: amount, what: what,
                    reason: reason, available: account.available,
                    triedUntil: !owed.lapses || owed.rhythm == ServiceRhythm.visit.rawValue ? nil : owed.lastDay, by: by, at: now,
                    account: account.state),
                in: transaction)
            return .noMoney(account.available)
        }
        try transaction.execute(
            """
            update service_due set state = 'paid', attempts = \(attempt), charge_id = \(charge), ended_at = \(now) where id = \(due)
            """)
        if owed.attempts > 0 { try UnpaidDues.publish(of: accountID, in: transaction, outbox) }
        if let place = owed.tripPlaceID { try TripPlace.publishPayment(of: place, in: transaction, outbox, at: now) }
        guard let after = try transaction.account(of: child, at: now) else { return .paid }
        try outbox.publish(
            ServiceCharged(
                chargeID: charge, dueID: due, serviceID: owed.serviceID, personID: child, amount: amount, what: what,
                firstDay: owed.firstDay,
                lastDay: owed.lastDay, by: by, postedAt: now, account: after.state),
            in: transaction)
        try outbox.publish(AccountChanged(account: after.state), in: transaction)
        if let low = try transaction.lowBelow(of: child), account.balance >= low, after.balance < low {
            try outbox.publish(
                BalanceLow(chargeID: charge, personID: child, below: low, at: now, account: after.state), in: transaction)
        }
        return .paid
    }
}

extension Transaction {
    /// Notes that a period is owed; once for a child and service, whoever notes it first. The account must be locked.
    ///
    /// - Returns: its id, also when it was noted before.
    func owe(_ period: ServicePeriod, of service: PaidService, by subscription: Subscription, at now: Date) throws -> UUID? {
        var key: String = period.key
        let month: Month = Month(of: period.first)
        // The rest of a month that was charged only up to a departure, or to the service's former end, is a period of its own.
        if service.rhythm == .month, let covered = try coveredUntil(service.id, subscription.accountID, in: month), covered < period.first {
            key += "+\(period.first.day)"
        }
        var name = "due.\(key)"
        // An unpaid period lapses when its subscription ends, and is owed anew if that goes on.
        if service.rhythm != .visit, subscription.version > 1 { name += ".\(subscription.version)" }
        if service.rhythm != .once {
            // A lesson whose note was taken back can be noted again, and a month is owed anew whenever its last day moves.
            let lapsed: [UUID] = try rows(
                """
                select id from service_due
                where account_id = \(subscription.accountID) and service_id = \(service.id) and period = \(key) and state = 'lapsed'
                """, as: UUID.self)
            if !lapsed.isEmpty { name += service.rhythm == .visit ? ".\(lapsed.count)" : ".anew.\(lapsed.count)" }
        }
        try execute(
            """
            insert into service_due (id, subscription_id, service_id, account_id, period, first_on, last_on, amount, what, made_at)
            values (\(UUID.derived(from: subscription.id, name)), \(subscription.id), \(service.id),
                \(subscription.accountID), \(key), \(period.first), \(period.last), \(period.amount), \(service.words(period)), \(now))
            on conflict do nothing
            """)
        return try first(
            """
            select id from service_due
            where service_id = \(service.id) and account_id = \(subscription.accountID) and period = \(key) and state <> 'lapsed'
            """, as: UUID.self)
    }
}

/// What is owed for a period, with its service.
private struct OwedPeriod: Record {
    let state: String
    let amount: Money
    let what: String
    let firstDay: Day
    let lastDay: Day
    let attempts: Int
    let serviceID: UUID
    let providerID: UUID
    let schoolID: UUID
    let rhythm: String
    let isOfContract: Bool
    let tripPlaceID: UUID?
    let provider: String
    /// Whether the school is closed on its first day. A contract's months are held back earlier, by `Funding.dueMonths`.
    let isAfterClosing: Bool

    /// Whether it is not owed any more once its period is over or the child has left.
    var lapses: Bool { !isOfContract && tripPlaceID == nil }

    init(row: DatabaseRow) throws {
        state = try row["state"]
        amount = try row["amount"]
        what = try row["what"]
        firstDay = try row["first_on"]
        lastDay = try row["last_on"]
        attempts = try row["attempts"]
        serviceID = try row["service_id"]
        providerID = try row["provider_id"]
        schoolID = try row["school_id"]
        rhythm = try row["rhythm"]
        isOfContract = try row["is_of_contract"]
        tripPlaceID = try row["trip_place_id"]
        provider = try row["provider"]
        isAfterClosing = try row["is_after_closing"]
    }
}
