import Events
import Foundation
import Kernel
import Postgres

/// One line of an account: a movement, or an attempt that was refused (AC-05, BY-05).
struct StatementLine: Equatable {
    enum Happening: Equatable {
        case charge(Purchase)
        /// A charge that the budget and subsidies paid as a whole: nothing moved on this account (AC-08).
        case subsidised(Purchase)
        case reversal(Purchase)
        /// Confirmed by a tutor after somebody asked (AC-12).
        case refund(Purchase, askedBy: UUID?)
        case topUp(TopUpMethod)
        /// To or from another child of the family (AC-09); the sign of the amount says which.
        case transfer(other: UUID)
        /// Paid out of the account (BY-04).
        case payout
        /// A top-up went back the way it came: to the card, or out of the terminal's payment (AC-02, AC-03).
        case returned(TopUpMethod)
        case correction(Correction.Subject)
        case refusal(Purchase, DeclineReason)
    }

    let id: UUID
    let happening: Happening
    let at: Date
    /// When a purchase was made, as the till and the child's other pages say it; the books may have heard of it later.
    var soldAt: Date?
    /// The business day it counts for; another than that of `at` when it was sold without a connection.
    let day: Day
    let what: String
    let receipt: String?
    let by: UUID?
    let device: UUID?
    /// What that till is called; nil for one that Ledger has not heard of.
    var till: String?
    /// The payment system's own number of a payment, as on the paper that the payer has.
    var payment: String?
    /// The number at the cash desk of whoever took or gave the cash; Ledger keeps no names (D-05).
    var keeper: Int?
    let saleID: UUID?
    /// The charge that a reversal or refund gives back, or the top-up that a return does.
    var chargeID: UUID?
    /// Whose account the other one of a transfer is.
    var otherChild: UUID?
    let isOffline: Bool
    /// True for a charge that was given back later as a whole, before it was delivered.
    let isReversed: Bool
    /// What subsidies paid of a charge.
    var subsidised = Money.zero
    /// What the budget paid of a charge, and by which categories.
    var budget = Money.zero
    var categories: String?
    /// What of a charge was refunded.
    var refunded = Money.zero
    /// What moved, with its sign; for a refusal what was asked.
    let amount: Money
    /// The balance after it; nil for a refusal.
    let balance: Money?
    /// Whether a paid service was charged for one lesson, by whoever noted that the child was there.
    var isForLesson = false
    /// What a correction or a meal's refund is about and why it was made. A refund has a reason only if the accountant decided it.
    var corrected: Corrected?
    /// What tells a movement of card money from an ordinary payment or refund.
    var cardOrigin: CardOrigin?

    enum CardOrigin: String {
        case debit, chargeback, undoneChargeback
    }

    struct Corrected: Codable, Sendable, Equatable {
        let subject: String
        let day: Day
        let cause: String?
        let reason: String
    }

    /// What a charge came to, whoever paid it.
    var price: Money { budget + subsidised - amount }

    /// Whether it is a class's meal that a tutor confirmed. He may do so hours later, so its moment is not when the child ate.
    var isConfirmedMeal: Bool {
        switch happening {
        case .charge(.collective), .subsidised(.collective), .refusal(.collective, _): device == nil
        default: false
        }
    }
}

/// What may be left out of a statement.
enum StatementKind: String, CaseIterable, Encodable, Sendable {
    case all, topUps = "top-ups", collective, personal, services, back, transfers, refused

    func shows(_ line: StatementLine) -> Bool {
        switch (self, line.happening) {
        case (.all, _), (.topUps, .topUp), (.topUps, .returned), (.transfers, .transfer), (.transfers, .payout), (.refused, .refusal): true
        case (.collective, .subsidised(.collective)), (.personal, .subsidised(.personal)): true
        case (.collective, .charge(.collective)), (.collective, .reversal(.collective)): true
        case (.collective, .refusal(.collective, _)), (.collective, .refund(.collective, _)): true
        case (.personal, .charge(.personal)), (.personal, .reversal(.personal)): true
        case (.personal, .refusal(.personal, _)), (.personal, .refund(.personal, _)): true
        case (.services, .charge(.service)), (.services, .refusal(.service, _)), (.services, .refund(.service, _)): true
        case (_, .correction(.payment)), (_, .correction(.till)): self == .topUps
        case (_, .correction(.opening)): false
        case (.back, .reversal), (.back, .refund), (.back, .correction): true
        default: false
        }
    }
}

/// Which lines a reader asked for: days, a kind, a way in which money came (AC-05).
struct StatementFilter: Equatable {
    let first: Day
    /// The last day, included.
    let last: Day
    /// Set when the days are those of a calendar month.
    let month: Month?
    let kind: StatementKind
    let method: TopUpMethod?

    /// The longest period of one statement, in days.
    static let longest = 400

    /// Days that are no days, or in the wrong order, give the month; a period that is too long ends earlier.
    init(month asked: Month?, first: Day?, last: Day?, kind: StatementKind?, method: TopUpMethod?, today: Day) {
        self.kind = kind ?? .all
        self.method = method
        let to = last ?? today
        if asked == nil, let from = first, from <= to {
            self.first = from
            self.last = min(to, from + Self.longest)
            self.month = nil
        } else {
            let month = asked ?? Month(of: today)
            self.first = month.first
            self.last = month.next.first - 1
            self.month = month
        }
    }

    func shows(_ line: StatementLine) -> Bool {
        guard kind.shows(line) else { return false }
        guard let method else { return true }
        return line.happening == .topUp(method) || line.happening == .returned(method)
    }
}

/// A period of an account, every movement and refusal in it, newest first.
///
/// A movement keeps only the number of the till, payment or desk. What these are called is looked up when a statement is read, in the same
/// statement of SQL, so a charge looks nothing up.
struct AccountStatement: Equatable {
    let opening: Money
    let lines: [StatementLine]

    /// The ids of what was paid for in it.
    var charges: [UUID] {
        lines.compactMap { line in
            switch line.happening {
            case .charge, .subsidised: line.id
            default: nil
            }
        }
    }

    /// The balance at the end of the period.
    var closing: Money { lines.lazy.compactMap(\.balance).first ?? opening }
}

extension Transaction {
    /// Everything that happened to an account from one moment until before another.
    ///
    /// A period begins after the last entry that was made before it: so every entry is in one period and the balances
    /// follow one another, also where the clocks of two copies differ. The entries are found by their place in the
    /// account, so that a month is read as quickly in the tenth year as in the first, and the first as the last.
    func statement(of accountID: UUID, from: Date, until: Date) throws -> AccountStatement {
        let edges = try lastEntries(of: accountID, before: [from, until])
        let (before, last) = (edges.first ?? nil, edges.last ?? nil)
        let opening = before?.balance ?? .zero
        let lines = try records(
            """
            select t.id, t.kind, t.purchase, t.method, null::text as reason, t.made_at, t.business_on, t.what, t.receipt, t.by_id,
                t.device_id, t.sale_id,
                -- A sale with a share in cash, and a class's meal that may overdraw, are posted like one without a connection.
                case when t.offline and (t.purchase <> 'collective' or t.device_id is not null)
                    then not exists (select from correction c where c.about_id = t.sale_id and c.subject = 'till' offset 0)
                    else false end as offline,
                r.id is not null as is_reversed, t.moved, t.balance, t.position,
                case when t.other_id = t.line_of then t.account_id else t.other_id end as other_account_id, t.asked_by_id,
                coalesce(t.reverses, t.refunds, t.returns) as original_id,
                -- What both say of a charge stands in its movements too, and those are read anyway.
                case when t.kind = 'charge'
                    then coalesce((select sum(back.amount)::bigint from transfer back where back.refunds = t.id), 0) else 0 end as refunded,
                case when t.kind = 'charge' then t.amount + t.moved - coalesce(paid.budget, 0) else 0 end as subsidised,
                case when t.other_id is not null then (
                    select m.person_id from meals_account m
                    where m.id = case when t.other_id = t.line_of then t.account_id else t.other_id end) end as other_child_id,
                -- Where it was done (AC-05): the till's name, the payment system's number, the number at the cash desk.
                case when t.device_id is not null then (select k.name from known_till k where k.id = t.device_id) end as till_name,
                case when t.method in ('terminal', 'bankRegister')
                    then (select p.number from partner_payment p where p.transfer_id = coalesce(t.returns, t.id)) end as payment_number,
                case when t.method = 'cashDesk' or t.kind = 'payout' then (
                    select k.number from entry desk join desk_keeper k on k.desk_id = desk.account_id and k.person_id = t.by_id
                    where desk.transfer_id = t.id and desk.position is null) end as keeper_number,
                case when t.kind = 'charge' then (select k.sold_at from charge k where k.id = t.id) end as sold_at,
                -- The period of one lesson is its day.
                case when t.kind = 'charge' and t.purchase = 'service'
                    then exists (select from service_due d where d.id = t.sale_id and d.period like '____-__-__') else false end as is_for_lesson,
                coalesce(paid.budget, 0) as budget, paid.categories,
                case when t.kind = 'correction' then (select to_jsonb(c) from correction c where c.id = t.id)
                    when t.kind = 'refund' and t.purchase <> 'service' then (
                        select jsonb_build_object('subject', 'refund', 'day', coalesce(k.meal_on, k.business_on), 'reason',
                            coalesce((select q.reason from refund_request q where q.id = t.id and q.group_id is not null), ''))
                        from charge k where k.id = t.refunds)
                end as corrected,
                case when t.method = 'bankCard' then \(Self.cardOrigin) end as card_origin
            from account_line t
            left join lateral (\(Self.budget(of: "t.id", when: "t.kind = 'charge' and t.amount + t.moved > 0"))) paid on true
            left join transfer r on r.reverses = t.id
            where t.line_of = \(accountID) and t.position > \(before?.position ?? 0) and t.position <= \(last?.position ?? 0)
            union all
            select c.id, 'refusal', c.purchase, null, c.reason, c.decided_at,
                coalesce(c.business_on, c.decided_at::date), c.what, null, c.by_id, c.device_id, c.sale_id, false, false,
                c.amount, null, null, null, null, null, 0, 0, null,
                (select k.name from known_till k where k.id = c.device_id), null, null, c.sold_at, false, 0, null, null, null
            from charge c
            where c.account_id = \(accountID) and c.payee_id is null and c.state = 'declined'
                and c.decided_at >= \(from) and c.decided_at < \(until)
            union all
            select c.id, 'subsidised', c.purchase, null, null, c.decided_at, c.business_on, c.what, null, c.by_id, c.device_id,
                c.sale_id, false, false, 0, null, null, null, null, null, c.refunded, c.subsidised, null,
                (select k.name from known_till k where k.id = c.device_id), null, null, c.sold_at, false, c.budget, paid.categories, null,
                null
            from charge c
            left join lateral (\(Self.budget(of: "c.id", when: "c.budget > 0"))) paid on true
            where c.account_id = \(accountID) and c.state = 'posted' and c.payee_id is null and c.subsidised + c.budget = c.amount
                and c.decided_at >= \(from) and c.decided_at < \(until)
            order by 6 desc, 17 desc nulls first
            """
        ) { row -> StatementLine? in
            let purchase = try row["purchase", as: String?.self].flatMap(Purchase.init) ?? .personal
            let method = try row["method", as: String?.self].flatMap(TopUpMethod.init)
            let corrected = try row["corrected", as: JSON<StatementLine.Corrected>?.self]?.value
            let happening: StatementLine.Happening? =
                switch try row["kind", as: String.self] {
                case "charge": .charge(purchase)
                case "subsidised": .subsidised(purchase)
                case "reversal": .reversal(purchase)
                case "refund": .refund(purchase, askedBy: try row["asked_by_id"])
                case "topUp": .topUp(method ?? .cashDesk)
                case "familyTransfer": try row["other_account_id", as: UUID?.self].map { .transfer(other: $0) }
                case "payout": .payout
                case "correction": corrected.flatMap { Correction.Subject(rawValue: $0.subject) }.map { .correction($0) }
                case "return": .returned(method ?? .bankCard)
                case "refusal": try row["reason", as: String?.self].flatMap(DeclineReason.init).map { .refusal(purchase, $0) }
                default: nil
                }
            guard let happening else { return nil }
            return try StatementLine(
                id: row["id"], happening: happening, at: row["made_at"], soldAt: row["sold_at"], day: row["business_on"], what: row["what"],
                receipt: row["receipt"], by: row["by_id"], device: row["device_id"], till: row["till_name"], payment: row["payment_number"],
                keeper: row["keeper_number"], saleID: row["sale_id"], chargeID: row["original_id"], otherChild: row["other_child_id"],
                isOffline: row["offline"], isReversed: row["is_reversed"], subsidised: row["subsidised"], budget: row["budget"],
                categories: row["categories"], refunded: row["refunded"], amount: row["moved"], balance: row["balance"], isForLesson: row["is_for_lesson"],
                corrected: corrected, cardOrigin: row["card_origin", as: String?.self].flatMap(StatementLine.CardOrigin.init))
        }.compactMap(\.self)
        return AccountStatement(opening: opening, lines: lines)
    }

    /// The ``StatementLine/CardOrigin`` of the line `t`.
    private static let cardOrigin: SQL = """
        case when t.kind = 'return' then (select r.origin from card_refund r where r.account_id = t.line_of and r.transfer_id = t.id)
            else coalesce(
                (select 'undoneChargeback' from chargeback_reversal u where u.transfer_id = t.id),
                (select (select 'debit' from auto_debit d where d.id = p.id) from card_payment p where p.transfer_id = t.id))
        end
        """

    /// The query of what the budget paid of a charge, and by which categories.
    private static func budget(of charge: SQL, when condition: SQL) -> SQL {
        """
        select sum(p.amount)::bigint as budget,
            string_agg(distinct (select k.title from meal_category k where k.id = p.category_id), ', ') as categories
        from budget_part p where \(condition) and p.movement_id = \(charge)
        """
    }

    /// For each moment the last entry that was made before it; nil where there is none.
    ///
    /// The places of an account's entries are its whole numbers from 1, and time goes with them, so the search halves them:
    /// a dozen looks where thousands of entries are kept, for all moments side by side. Where the clocks of two copies
    /// differ, the times near a boundary may be out of order, and it lies at one of the changes from before to after: at the
    /// same one for the period that ends there and the period that begins there, and never behind the boundary of a later
    /// moment.
    func lastEntries(of accountID: UUID, before moments: [Date]) throws -> [(position: Int64, balance: Money)?] {
        var found: [(position: Int64, balance: Money)?] = Array(repeating: nil, count: moments.count)
        let rows = try rows(
            """
            with recursive search as (
                select asked.place, asked.moment, 0::bigint as low, m.position as high
                from meals_account m cross join unnest(\(moments)) with ordinality as asked(moment, place)
                where m.id = \(accountID)
                union all
                select s.place, s.moment, case when probe.is_before then probe.position else s.low end,
                    case when probe.is_before then s.high else probe.position - 1 end
                from search s
                cross join lateral (
                    select e.position, e.made_at < s.moment as is_before from account_line e
                    where e.line_of = \(accountID) and e.position = (s.low + s.high + 1) / 2
                    offset 0
                ) probe
                where s.low < s.high
            )
            select s.place, e.position, e.balance
            from search s
            cross join lateral (
                select l.position, l.balance from leg l
                where l.account_id = \(accountID) and l.position is not null and l.position = s.low
                offset 0
            ) e
            where s.low = s.high
            """, as: Int.self, Int64.self, Money.self)
        for (place, position, balance) in rows { found[place - 1] = (position, balance) }
        return found
    }
}
