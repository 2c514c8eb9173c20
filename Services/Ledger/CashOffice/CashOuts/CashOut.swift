import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Where a request to pay money out of an account stands (BY-04).
enum CashOutState: String, Encodable, Sendable {
    case asked, paid, refused, withdrawn
}

/// How a guardian wants his money.
enum CashOutWay: String, CaseIterable, Encodable, Sendable {
    case cashDesk, bank
}

/// The day by which a request must be answered: ten days, as consumers' law gives for money paid in advance.
enum CashOutDeadline {
    static let days = 10
    /// The fewest working days that ten days hold without holidays; holidays do not shorten them.
    static let workingDays: Int = 6

    static func due(askedOn day: Day) -> Day { max(day + days, day.adding(workingDays: workingDays)) }
}

/// Why money was not held, paid or given free.
enum CashOutRefused: Error, Equatable {
    case noAccount
    case notAnAmount
    /// What can be asked for; what is held already does not count.
    case notEnough(Money)
    /// One request of an account at a time.
    case waitsAlready
    case noDetails
    case repeatedWithOtherContents
    /// Another movement has its id: it can be refused only.
    case idTaken
    case noRequest
    /// It has been paid, refused or withdrawn before.
    case hasEnded
    /// Its payment order is made, and may be at the bank already.
    case isOrdered
    /// The person who asked has lost his rights to the child.
    case hasLapsed
    case noPaper
    case noReason
    /// A sale without a connection has left less than was held.
    case noLongerThere(Money)
    /// The desk has been counted and closed for today.
    case dayClosed
}

/// A guardian asks for money of the account; it is held from this moment, so it is never spent meanwhile (BY-04).
struct AskCashOut {
    let id: UUID
    let child: UUID
    let amount: Money
    let way: CashOutWay
    /// Where a bank is to send it; not needed at the cash desk.
    let details: String
    let by: UUID

    static let longestDetails = 500

    /// - Throws: `CashOutRefused`.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        guard amount > .zero, amount <= TransferInFamily.most else { throw CashOutRefused.notAnAmount }
        guard way != .bank || !details.isEmpty, details.count <= Self.longestDetails else { throw CashOutRefused.noDetails }
        let accountID = Account.id(of: child)
        guard try transaction.lock(accounts: [accountID]).contains(accountID) else { throw CashOutRefused.noAccount }
        if let (account, sum, kind, words) = try transaction.first(
            "select account_id, amount, way, details from cash_out where id = \(id)",
            as: UUID.self, Money.self, String.self, String.self)
        {
            guard account == accountID, sum == amount, kind == way.rawValue, words == details else {
                throw CashOutRefused.repeatedWithOtherContents
            }
            return
        }
        guard let account = try transaction.account(of: child, at: now) else { throw CashOutRefused.noAccount }
        guard amount <= account.available else { throw CashOutRefused.notEnough(account.available) }
        guard try !transaction.isPosted(id) else { throw CashOutRefused.repeatedWithOtherContents }
        guard
            try transaction.execute(
                """
                insert into cash_out (id, account_id, school_id, amount, way, details, asked_by, asked_at, due_on)
                values (\(id), \(accountID), \(account.schoolID), \(amount), \(way.rawValue), \(details), \(by), \(now),
                    \(CashOutDeadline.due(askedOn: account.today)))
                on conflict (account_id) where state = 'asked' do nothing
                """) == 1
        else { throw CashOutRefused.waitsAlready }
        try outbox.publish(ReportWeakening(.payoutRequested, child: child, by: by, amount: amount, at: now), in: transaction)
        try transaction.pauseAutoTopUps(of: accountID, because: .cashOut)
        try transaction.execute(
            "update meals_account set held = held + \(amount), version = version + 1 where id = \(accountID)")
        try transaction.tell(child, outbox, at: now)
    }
}

/// How a request ends: the accountant pays or refuses, the guardian takes it back. What was held is free or gone.
struct EndCashOut {
    enum End: Equatable {
        /// With the number of the order by which it was paid.
        case paid(paper: String)
        case refused(String)
        case withdrawn
    }

    let id: UUID
    let end: End
    let by: UUID
    /// The school that the accountant answers for; nil for the guardian, who names the child.
    var school: UUID?
    var child: UUID?
    /// Whether the accountant states that the bank had the order before the request lapsed.
    var wasSent: Bool = false
    /// Whether the money was paid before a restore took its entry away. It is then booked whatever has become of the request.
    var wasLost: Bool = false

    /// Ending twice the same way changes nothing.
    /// - Throws: `CashOutRefused`.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        guard
            let (accountID, person, wanted, desk) = try transaction.first(
                """
                select c.account_id, m.person_id, c.way, c.school_id from cash_out c join meals_account m on m.id = c.account_id
                where c.id = \(id) and (\(school)::uuid is null or c.school_id = \(school))
                    and (\(child)::uuid is null or m.person_id = \(child))
                """, as: UUID.self, UUID.self, String.self, UUID.self)
        else { throw CashOutRefused.noRequest }
        if case .paid = end, wanted == CashOutWay.cashDesk.rawValue {
            try transaction.numberAtDesk(by, of: OrganisationAccount.cashDesk.id(of: desk))
        }
        _ = try transaction.lock(accounts: [accountID])
        guard
            let request = try transaction.record(
                """
                select c.state, c.amount, c.way, c.school_id, c.asked_by, c.paper, c.answer,
                    c.state = 'withdrawn' and c.has_lapsed or c.state = 'asked' and \(LapseCashOuts.lacksRights(at: now))
                        and not exists (select from payout_order o where o.id = c.id) as is_void
                from cash_out c join meals_account m on m.id = c.account_id where c.id = \(id)
                """, as: StoredCashOut.self),
            let account = try transaction.account(of: person, at: now)
        else { throw CashOutRefused.noRequest }
        let (amount, way, schoolID) = (request.amount, request.way, request.schoolID)
        let isHeld: Bool = request.state == CashOutState.asked.rawValue
        let isPaidLate: Bool = paper != nil && (request.isVoid || wasLost && request.state != CashOutState.paid.rawValue)
        guard !isPaidLate || wasLost || wasSent && way == CashOutWay.bank.rawValue else { throw CashOutRefused.hasLapsed }
        guard isHeld || isPaidLate else {
            guard isSame(request.state, request.paper, request.answer) else { throw CashOutRefused.hasEnded }
            return
        }
        switch end {
        case .paid(let paper):
            guard !paper.isEmpty, paper.count <= 40 else { throw CashOutRefused.noPaper }
            // What has been paid is booked even if the released money has been spent.
            guard amount <= account.balance || isPaidLate else { throw CashOutRefused.noLongerThere(account.balance) }
            guard try !transaction.isPosted(id) else { throw CashOutRefused.idTaken }
            if way == CashOutWay.cashDesk.rawValue {
                // A closing that is under way is waited for.
                try transaction.execute("select from school_books where school_id = \(schoolID) for share")
                guard try !transaction.isDeskDayClosed(account.today, of: schoolID) else { throw CashOutRefused.dayClosed }
            }
            let source =
                way == CashOutWay.cashDesk.rawValue
                ? OrganisationAccount.cashDesk.id(of: schoolID) : try transaction.open(.payouts, of: schoolID, at: now)
            try transaction.post(
                Posting(
                    id: id, kind: .payout, accountID: accountID, amount: amount, day: account.today, by: by, askedBy: request.askedBy,
                    receipt: paper, legs: [.meals(accountID, -amount), .organisation(source, amount)]),
                at: now)
        case .refused(let words):
            guard !words.isEmpty, words.count <= AskRefund.longestReason else { throw CashOutRefused.noReason }
        case .withdrawn:
            guard try transaction.first("select id from payout_order where id = \(id)", as: UUID.self) == nil else {
                throw CashOutRefused.isOrdered
            }
        }
        try transaction.execute(
            """
            update cash_out set state = \(ending(end).rawValue), ended_by = \(by), ended_at = \(now), paper = \(self.paper),
                answer = \(self.answer)
            where id = \(id)
            """)
        try transaction.execute(
            "update meals_account set held = held - \(isHeld ? amount : Money.zero), version = version + 1 where id = \(accountID)")
        if case .paid = end { try transaction.say(.payout, id, of: person, -amount, by: by, outbox, at: now) }
        try transaction.tell(person, outbox, at: now)
    }

    private var paper: String? { if case .paid(let paper) = end { paper } else { nil } }
    private var answer: String? { if case .refused(let words) = end { words } else { nil } }

    private func ending(_ end: End) -> CashOutState {
        switch end {
        case .paid: .paid
        case .refused: .refused
        case .withdrawn: .withdrawn
        }
    }

    private func isSame(_ state: String, _ paper: String?, _ answer: String?) -> Bool {
        state == ending(end).rawValue && paper == self.paper && answer == self.answer
    }
}

extension Transaction {
    /// Says how a child's account stands now.
    func tell(_ child: UUID, _ outbox: Outbox, at now: Date) throws {
        guard let account = try account(of: child, at: now) else { return }
        try outbox.publish(AccountChanged(account: account.state), in: self)
    }
}

/// A request for money as it stands once its account is locked.
private struct StoredCashOut: Record {
    let state: String
    let amount: Money
    let way: String
    let schoolID: UUID
    let askedBy: UUID
    let paper: String?
    let answer: String?
    /// Whether it has lapsed with its author's rights, or is about to.
    let isVoid: Bool

    init(row: DatabaseRow) throws {
        state = try row["state"]
        amount = try row["amount"]
        way = try row["way"]
        schoolID = try row["school_id"]
        askedBy = try row["asked_by"]
        paper = try row["paper"]
        answer = try row["answer"]
        isVoid = try row["is_void"]
    }
}
