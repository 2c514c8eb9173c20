import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// What the parents pay of a contract: a paid service of the child, provided by the organisation (CE-6, ID-35).
///
/// The service is closed from its first moment and the subscription has its end, so nobody can join it, change its price or leave it,
/// and `ChargeSubscriptions` only tries again what could not be paid. The contract alone says what is owed.
struct ParentsPart {
    let funding: Funding

    static func serviceID(of contract: UUID) -> UUID { .derived(from: contract, "ledger.service") }
    private static func subscriptionID(of contract: UUID) -> UUID { .derived(from: contract, "ledger.subscription") }

    /// Creates the paid service and the subscription for a contract's parents' part.
    ///
    /// - Throws: `NotYet` until Ledger knows the child and the organisation.
    static func open(for request: FundingRequested, _ split: Funding.Split, in transaction: borrowing Transaction, at now: Date) throws {
        let contract = request.contractID
        let service = serviceID(of: request.contractID)
        guard let account = try transaction.account(of: request.personID, at: now),
            let organisation = try Directory.school(request.organisationID, in: transaction)
        else { throw NotYet("the child or the organisation of contract \(contract.text) is not known") }
        _ = try transaction.lock(accounts: [account.id])
        let provider = try transaction.openProvider(organisation.name, of: account.schoolID, at: now)
        try transaction.execute(
            """
            insert into paid_service (id, school_id, provider_id, title, about, rhythm, offered_from, offered_until, entered_by, entered_at,
                closed_by, closed_at, contract_id)
            values (\(service), \(account.schoolID), \(provider), \(request.programme.isEmpty ? organisation.name : request.programme), '',
                'month', \(split.from), \(split.until), \(organisation.id), \(now), \(organisation.id), \(now), \(contract))
            """)
        try transaction.execute(
            """
            insert into subscription (id, service_id, account_id, school_id, starts_on, ends_on, subscribed_by, subscribed_at, ended_at)
            values (\(subscriptionID(of: contract)), \(service), \(account.id), \(account.schoolID), \(split.from), \(split.until),
                \(request.guardianID ?? organisation.id), \(now), \(now))
            """)
    }

    /// Charges the months whose day has come, and gives back what was paid for more than is owed (CE-9, CE-10).
    func settle(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        _ = try transaction.lock(accounts: [Account.id(of: funding.child)])
        guard let account = try transaction.account(of: funding.child, at: now) else { return }
        try noteEnd(today: account.today, in: transaction)
        let dues = try transaction.serviceDues(.service(Self.serviceID(of: funding.contractID), of: account.id))
        let writtenOff: [UUID] = try transaction.rows(
            "select id from service_due where id = any(\(dues.map(\.id))) and write_off_id is not null", as: UUID.self)
        for month in funding.months where month.isPaid {
            let ofMonth = dues.filter { $0.period == Month(of: month.month).iso }
            if ofMonth.contains(where: { writtenOff.contains($0.id) }) { continue }
            let owed = month.parentsOwed
            if let due = ofMonth.first(where: { $0.state != .lapsed }) {
                if due.state == .paid { try giveBack(due.amount - due.refunded - owed, of: due, in: transaction, outbox, at: now) }
                guard due.state == .due, due.amount > owed else { continue }
                // What is owed never changes: a lower sum is owed in its place.
                try UnpaidDues.cancel(where: "id = \(due.id)", of: account.id, in: transaction, outbox, at: now)
            }
            if owed > .zero { try charge(month, number: ofMonth.count + 1, account, in: transaction, outbox, at: now) }
        }
    }

    private func noteEnd(today: Day, in transaction: borrowing Transaction) throws {
        guard funding.endsOn != nil else { return }
        let last = funding.standingMonths.last?.lastDay ?? min(funding.split.from, today) - 1
        try transaction.execute(
            """
            update subscription set ends_on = \(last), version = version + 1
            where id = \(Self.subscriptionID(of: funding.contractID)) and ends_on > \(last)
            """)
        try transaction.execute(
            "update paid_service set offered_until = greatest(offered_from, \(last)) where id = \(Self.serviceID(of: funding.contractID))")
    }

    private func charge(
        _ month: FundingMonth, number: Int, _ account: Account, in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        let subscription = Self.subscriptionID(of: funding.contractID)
        let period = Month(of: month.month).iso
        let due = UUID.derived(from: subscription, "due.\(period).\(number)")
        try transaction.execute(
            """
            insert into service_due (id, subscription_id, service_id, account_id, period, first_on, last_on, amount, what, made_at)
            values (\(due), \(subscription), \(Self.serviceID(of: funding.contractID)), \(account.id), \(period), \(month.firstDay),
                \(month.lastDay), \(month.parentsOwed), \(PaidService.words(funding.programme, inMonthOf: month.month)), \(now))
            """)
        _ = try ChargeDue(due: due, by: nil, notesRefusal: false).run(in: transaction, outbox, at: now)
    }

    private func giveBack(
        _ amount: Money, of due: ServiceDue, in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        let giveBack = GiveBackDue(due: due, amount: amount, child: funding.child, by: funding.organisationID)
        guard let id = try giveBack.run(in: transaction, outbox, at: now) else { return }
        try transaction.execute("insert into funding_refund (id, contract_id, amount) values (\(id), \(funding.contractID), \(amount))")
    }
}
