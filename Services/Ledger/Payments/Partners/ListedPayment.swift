import Foundation
import Kernel
import Postgres

/// A line of a register or a statement as its school's accountant settles it.
struct ListedPayment: Sendable, Equatable {
    /// What a person decided about a payment that could not be credited as it was written.
    enum Outcome: String, Sendable {
        case assigned, returned, notOurs
    }

    let school: UUID
    let partnerID: UUID
    let partnerName: String
    let partnerTitle: String
    /// The number under which it is stored.
    let number: String
    /// The number as its payer or partner knows it.
    let shownNumber: String
    let day: Day
    /// The account as it was written, or the one that a former number surely means; empty where none was.
    let account: String
    /// The accounts that it fits, if it names a number of the school's former system.
    let formerAccounts: [String]
    /// Whether `account` was found by a former number.
    let isByFormerNumber: Bool
    /// Whether it is on no account and names the former number of a row that a list of opening balances has set aside.
    let namesSetAsideRow: Bool
    let amount: Money
    let words: PayerWords
    let payerDigest: String
    let payee: StatementPayee
    /// The caterer whose statement has brought it.
    let caterer: UUID?
    /// The account to which it was credited first.
    let paidAccount: String?
    /// The accounts that have its money now.
    let holders: [String]
    let isCancelled: Bool
    /// Whether it was set aside as an ``AcquirerTransfer``.
    let isOfAcquirer: Bool
    /// Whether it was set aside as a ``CashDeposit``.
    let isDeposit: Bool
    /// Whether it is the money of a standing order between holders or to a supplier; see ``OwnTransfers``.
    var paysOrder: Bool { paysHolder || paysSupplier }
    let paysHolder: Bool
    let paysSupplier: Bool
    /// What it has brought beyond the sum of the order between holders that it pays.
    let beyondOrder: Money
    /// By how much its statement exceeds the bank's own total; nil unless it is held for that. See ``HeldPayments``.
    let excess: Money?
    /// Whether that statement has the same document twice.
    let isRepeat: Bool
    /// Whether it names no account and comes from the operator who held the opening balances.
    let isFromFormerOperator: Bool
    let outcome: Outcome?
    /// The number of the order by which it was returned.
    let paper: String?
    /// Whether it waits while its account has got the same sum at about that time from another source. Registers and
    /// statements number one payment differently, so only a person can tell whether it is the same money.
    let hasTwin: Bool

    var waits: Bool { paidAccount == nil && outcome == nil }
    /// Whether it names a former number that fits several accounts, or is not dated after the opening day.
    var hasDoubtfulFormerNumber: Bool { !formerAccounts.isEmpty && !isByFormerNumber }
    /// Whether it is the second copy of a held document. No page proposes an account for it.
    var isHeldRepeat: Bool { isRepeat && excess != nil }
    var canBeAllocated: Bool { waits || paidAccount != nil && !isCancelled }

    /// Joins a line `l` to its decision `d`. A register that says another day or sum speaks of another payment.
    static let decision: SQL = """
        left join register_decision d
            on d.partner_id = l.partner_id and d.number = l.number and d.day = l.day and d.amount = l.amount
        """

    /// A line `l` less the standing order between holders that its decision `d` names; null without one.
    static let beyondOrder: SQL = "(select l.amount - o.amount from holder_order o where o.id = d.order_id and o.cancelled_at is null)"

    /// Returns a school's payments that wait, oldest first.
    static func waiting(at school: UUID, in tx: borrowing Transaction) throws -> [ListedPayment] {
        try all(at: school, "p.number is null and d.number is null order by l.day, l.number", in: tx)
    }

    /// Returns SQL for the number of those payments, where the school is an SQL expression.
    static func countOfWaiting(at school: SQL) -> SQL {
        """
        (select count(*) from register_line l
        left join partner_payment p on p.partner_id = l.partner_id and p.number = l.number
        left join statement_payment s on s.partner_id = l.partner_id and s.number = l.number and s.amount = l.amount
        \(decision)
        where l.school_id = \(school) and p.number is null and d.number is null)
        """
    }

    /// Returns the lines of statements with one of these sums that wait, or were marked as not ours for no stated reason.
    static func unexplained(of amounts: [Money], since: Day, at school: UUID, in tx: borrowing Transaction) throws -> [ListedPayment] {
        let condition: SQL = """
            l.day >= \(since) and l.amount = any(\(amounts)) and s.number is not null and p.number is null
                and (d.number is null or d.outcome = 'notOurs' and not d.is_of_acquirer and d.deposit_id is null and d.order_id is null)
            order by l.day, l.number
            """
        return try all(at: school, condition, in: tx)
    }

    /// Returns the payments that a school has decided about since a moment, the latest first.
    static func decided(at school: UUID, since: Date, in tx: borrowing Transaction) throws -> [ListedPayment] {
        try all(at: school, "d.school_id = \(school) and d.decided_at >= \(since) order by d.decided_at desc", in: tx)
    }

    /// Returns the payments that a caterer's accountant has kept and that meet a condition, whoever has them now.
    static func all(ofCaterer caterer: UUID, _ condition: SQL, in tx: borrowing Transaction) throws -> [ListedPayment] {
        try all(at: nil, "s.caterer_id = \(caterer) and l.school_id is not null and \(condition)", in: tx)
    }

    /// Returns one payment; nil if it is not this school's.
    static func one(
        _ number: String, of partner: String, at school: UUID, in tx: borrowing Transaction
    ) throws -> ListedPayment? {
        try all(at: school, "partner.name = \(partner) and l.number = \(number)", in: tx).first
    }

    /// The same, or else a payment that a partner has sent online to this school's books and no register lists yet.
    static func listedOrSent(
        _ number: String, of partner: String, at school: UUID, in tx: borrowing Transaction
    ) throws -> ListedPayment? {
        if let listed = try one(number, of: partner, at: school, in: tx) { return listed }
        return try all(among: unlisted, at: school, "partner.name = \(partner) and l.number = \(number)", in: tx).first
    }

    /// Returns a school's latest credited payments that an account has or had, listed or not.
    static func credited(to account: Account, at school: UUID, limit: Int, in tx: borrowing Transaction) throws -> [ListedPayment] {
        let condition: SQL = """
            (l.partner_id, l.number) in (
                select partner_id, number from partner_payment where account_number = \(account.number)
                union select partner_id, number from payment_part where account_id = \(account.id))
            order by l.day desc, l.number limit \(limit)
            """
        let found: [ListedPayment] = try all(at: school, condition, in: tx) + all(among: unlisted, at: school, condition, in: tx)
        return Array(found.sorted { $0.day > $1.day }.prefix(limit))
    }

    /// Returns the latest credited payments of a school, of one sum and one day where these are given.
    static func credited(
        _ amount: Money?, on day: Day?, at school: UUID, limit: Int, in tx: borrowing Transaction
    ) throws -> [ListedPayment] {
        let ofSum: SQL = amount.map { "and l.amount = \($0)" } ?? ""
        let ofDay: SQL = day.map { "and l.day = \($0)" } ?? ""
        let latest: SQL = "p.number is not null \(ofSum) \(ofDay) order by l.day desc, l.number limit \(limit)"
        var found: [ListedPayment] = try all(at: school, latest, in: tx)
        for source in [OrganisationAccount.terminal, .bankRegister] {
            let sent: SQL = """
                (l.partner_id, l.number) in (
                    select l.partner_id, l.number from organisation_entry e cross join lateral (
                        select partner_id, number, amount, partner_day as day from partner_payment where transfer_id = e.transfer_id offset 0
                    ) l
                    where e.account_id = \(source.id(of: school)) \(ofSum) \(ofDay) order by e.made_at desc limit \(limit))
                """
            found += try all(among: unlisted, at: school, "\(sent) and \(latest)", in: tx)
        }
        return Array(found.sorted { $0.day > $1.day }.prefix(limit))
    }

    /// Returns the latest other payments that were credited under this payer's name.
    func ofSamePayer(limit: Int, in tx: borrowing Transaction) throws -> [ListedPayment] {
        guard !payerDigest.isEmpty else { return [] }
        let condition: SQL = """
            s.payer_digest = \(payerDigest) and s.payer_digest <> '' and p.number is not null
                and not (l.partner_id = \(partnerID) and l.number = \(number))
            order by l.day desc, l.number limit \(limit)
            """
        return try Self.all(at: school, condition, in: tx)
    }

    /// Whether it would have a twin if it named this account.
    func hasTwin(on account: String, in tx: borrowing Transaction) throws -> Bool {
        try tx.first(
            """
            select \(Self.twin(on: "\(account)::text")) from register_line l
            left join statement_payment s on s.partner_id = l.partner_id and s.number = l.number and s.amount = l.amount
            where l.partner_id = \(partnerID) and l.number = \(number)
            """, as: Bool.self) ?? false
    }

    /// The condition that an account has got the money of line `l`, whose statement is `s`, from another source.
    ///
    /// A statement shows a payment up to two weeks after its register, as over the New Year, or a weekend before it.
    /// A payment that a statement has recognised after it was credited has both its sources, and is no other day's twin.
    static func twin(on account: SQL) -> SQL {
        """
        exists (
            select from (
                select * from partner_payment where account_number = \(account) and partner_day between l.day - 14 and l.day + 14
                union all
                select moved.* from payment_part x join partner_payment moved using (partner_id, number)
                where x.account_id = (select id from meals_account where number = \(account))
            ) t
            left join statement_payment ts on ts.partner_id = t.partner_id and ts.number = t.number
            where t.amount = l.amount and (t.partner_id, t.number) <> (l.partner_id, l.number)
                and case
                    when s.number is not null then ts.number is null and l.day - t.partner_day between -3 and 14
                    when ts.number is null then t.partner_id <> l.partner_id and t.partner_day = l.day
                    else t.partner_day = l.day or ts.brought_at <= t.received_at and t.partner_day - l.day between -3 and 14
                end
                and not exists (select from partner_cancel c where c.partner_id = t.partner_id and c.number = t.number))
        """
    }

    /// The payments that stand in no register, with the columns of `register_line`.
    private static let unlisted: SQL = """
        (select o.partner_id, o.number, o.partner_day as day, o.account_number, o.amount,
                (select a.school_id from entry e join account a on a.id = e.account_id
                    where e.transfer_id = o.transfer_id and e.position is null) as school_id
            from partner_payment o
            where not exists (select from register_line r where r.partner_id = o.partner_id and r.number = o.number))
        """

    private static func all(
        among lines: SQL = "register_line", at school: UUID?, _ condition: SQL, in tx: borrowing Transaction
    ) throws -> [ListedPayment] {
        let ofSchool: SQL = school.map { "l.school_id = \($0) and" } ?? ""
        return try tx.records(
            """
            select l.school_id, l.partner_id, partner.name, partner.title, l.number, l.day, l.amount,
                coalesce(former.account, l.account_number) as account_number, former.accounts as former_accounts,
                former.account is not null as is_by_former_number,
                p.number is null and \(FormerNumber.isSetAside) as names_set_aside_row,
                case when s.number is not null and length(l.number) = 20 then s.document::integer::text
                    else l.number end as shown_number,
                coalesce(s.payer, '') as payer, coalesce(s.purpose, '') as purpose,
                coalesce(s.payer_digest, '') as payer_digest, p.account_number as paid_account, d.outcome, d.paper,
                coalesce(s.payee_account, '') as payee_account, coalesce(s.payee_inn, '') as payee_inn, s.caterer_id,
                coalesce(d.is_of_acquirer, false) as is_of_acquirer, d.deposit_id is not null as is_deposit,
                exists (select from holder_order o where o.id = d.order_id and o.cancelled_at is null offset 0) as pays_holder,
                greatest(\(beyondOrder), 0) as beyond_order, coalesce(s.is_repeat, false) as is_repeat,
                case when p.number is null and \(HeldPayments.isHeld) then s.excess end as excess,
                exists (select from supplier_payment o where o.id = d.order_id
                    and not exists (select from supplier_payment r where r.reverses = o.id offset 0) offset 0) as pays_supplier,
                l.account_number = '' and coalesce(s.payer_inn, '') <> '' and exists (
                    select from opening_list o
                    where o.school_id = any(l.school_id || array(
                            select school_id from \(SupplyTerms.links) link where caterer_id = l.school_id))
                        and o.is_confirmed and o.operator ->> 'inn' = s.payer_inn offset 0) as is_from_former_operator,
                array(select h.number from (\(PaymentAllocation.partsOfPayment)) h order by 1) as holders,
                exists (select from partner_cancel c where c.partner_id = p.partner_id and c.number = p.number offset 0) as is_cancelled,
                p.number is null and \(twin(on: "coalesce(former.account, l.account_number)")) as has_twin
            from \(lines) l
            join partner on partner.id = l.partner_id
            left join partner_payment p on p.partner_id = l.partner_id and p.number = l.number
            left join statement_payment s on s.partner_id = l.partner_id and s.number = l.number and s.amount = l.amount
            \(decision)
            \(FormerNumber.join)
            where \(ofSchool) \(condition)
            """, as: ListedPayment.self)
    }
}

extension ListedPayment: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            school: row["school_id"], partnerID: row["partner_id"], partnerName: row["name"],
            partnerTitle: row["title"], number: row["number"], shownNumber: row["shown_number"], day: row["day"],
            account: row["account_number"], formerAccounts: row["former_accounts"], isByFormerNumber: row["is_by_former_number"],
            namesSetAsideRow: row["names_set_aside_row"], amount: row["amount"],
            words: PayerWords(payer: row["payer"], purpose: row["purpose"]), payerDigest: row["payer_digest"],
            payee: StatementPayee(account: row["payee_account"], inn: row["payee_inn"]), caterer: row["caterer_id"],
            paidAccount: row["paid_account"], holders: row["holders"], isCancelled: row["is_cancelled"],
            isOfAcquirer: row["is_of_acquirer"], isDeposit: row["is_deposit"], paysHolder: row["pays_holder"],
            paysSupplier: row["pays_supplier"], beyondOrder: row["beyond_order"], excess: row["excess"], isRepeat: row["is_repeat"],
            isFromFormerOperator: row["is_from_former_operator"],
            outcome: row["outcome", as: String?.self].flatMap(Outcome.init),
            paper: row["paper"], hasTwin: row["has_twin"])
    }
}
