import Events
import Foundation
import Kernel
import Postgres

/// A child's account for meals as it stands (AC-01): one row with the balance beside it.
///
/// Each movement on it has its place and the balance after it, so a statement can be checked line by line. The row is also the lock of the
/// child's subsidies: nobody touches them without holding it, so a charge locks one row for each child.
struct Account: Equatable {
    let id: UUID
    let personID: UUID
    let schoolID: UUID
    let number: String
    let pupilCode: String
    let version: Int64
    let balance: Money
    /// Set aside; part of the balance.
    let held: Money
    /// The same by what it is for.
    let holds: Holds
    let dailyLimit: Money?
    /// Spent on personal purchases on `today`.
    let spentToday: Money
    /// The business day in the time zone of the child's school (D-01).
    let today: Day
    let zone: SchoolZone
    let isOpen: Bool
    /// Whether it belongs to a member of staff, and so to no list of pupils and no family.
    var isStaff: Bool = false

    /// What the child can spend: what is on its way out of the account is not his any more. Every page says this number.
    var free: Money { balance - holds.leaving }
    /// What can be given away: a lunch for a day without a connection stays too.
    var available: Money { balance - held }

    var limit: DailyLimit { DailyLimit(limit: dailyLimit, spent: spentToday) }

    /// What others are told of it.
    var state: AccountState {
        AccountState(
            accountID: id, version: version, personID: personID, schoolID: schoolID, accountNumber: number,
            balance: balance, held: holds.leaving, dailyLimit: dailyLimit, spentToday: spentToday, day: today, isOpen: isOpen)
    }

    /// Every child has one account. Its id follows from his, so it is the same one whoever opens it, also again after a loss.
    static func id(of personID: UUID) -> UUID { .derived(from: personID, "ledger.meals") }
}

extension Account: Record {
    init(row: DatabaseRow) throws {
        let held = try row["held", as: Money.self]
        let cashOuts = try row["cash_outs", as: Money.self]
        let cardReturns = try row["card_returns", as: Money.self]
        try self.init(
            id: row["id"], personID: row["person_id"], schoolID: row["school_id"], number: row["number"], pupilCode: row["pupil_code"],
            version: row["version"], balance: row["balance"], held: held,
            holds: Holds(cashOuts: cashOuts, cardReturns: cardReturns, allowances: held - cashOuts - cardReturns),
            dailyLimit: row["daily_limit"], spentToday: row["spent_today"], today: row["day"],
            zone: SchoolZone(row["time_zone", as: String.self]) ?? .moscow, isOpen: row["is_open"],
            isStaff: row["is_staff"])
    }
}

/// Which accounts to read.
enum AccountKey {
    case children([UUID])
    /// The personal account number (ID-31) or the ИДН (ID-33).
    case code(String)
    /// The same as a person types it: the number's digits may stand in groups, and the ИДН may be in either case or keyboard layout.
    case typed(String)
    /// In the order of ids, for republishing: after this one, so many.
    case page(KeysetPage)
}

extension Transaction {
    /// The accounts asked for, as they stand at a moment, in the order of their ids.
    /// - Parameter now: decides which business day is today, in each school's own zone.
    func accounts(_ key: AccountKey, at now: Date) throws -> [Account] {
        let condition: SQL =
            switch key {
            case .children(let children): "m.person_id = any(\(children))"
            case .code(let code): "m.number = \(code) or m.pupil_code = \(code)"
            case .typed(let text): "m.number = \(text.groupedDigits ?? text) or m.pupil_code = any(\(RussianTyping.latinSpellings(of: text)))"
            case .page(let page): page.rows(by: "m.id")
            }
        // Found first and sorted then: to save the sorting, the planner would walk through all accounts in the order of their ids.
        return try records(
            """
            select m.id, m.person_id, m.school_id, m.number, m.pupil_code, m.version, m.balance, m.held, m.daily_limit,
                case when m.spent_on = today.day then m.spent else 0 end as spent_today, today.day, m.time_zone, m.is_open,
                m.is_staff,
                \(Holds.cashOutsOfAccount) as cash_outs, \(Holds.cardReturnsOfAccount) as card_returns
            from (select * from meals_account m where \(condition) offset 0) m
            cross join lateral (select (\(now) at time zone m.time_zone)::date as day) today
            order by m.id
            """, as: Account.self)
    }

    /// The same without the accounts of staff: for what only a pupil can have.
    func pupilsAccounts(_ key: AccountKey, at now: Date) throws -> [Account] {
        try accounts(key, at: now).filter { !$0.isStaff }
    }

    /// One child's account, or nil when none was opened.
    func account(of child: UUID, at now: Date) throws -> Account? {
        try accounts(.children([child]), at: now).first
    }
}
