import Foundation
import Kernel
import Lists
import Postgres
import Web

/// One of a school's payment orders, beside what its statements say of it.
///
/// Lines and orders are paired on every reading, so an order that is recorded late or recorded anew finds its line.
struct BankOrder: Sendable, Record {
    let id: UUID
    let kind: RecordedOrder.Kind
    /// The provider's account for an order to him, else the order's own id.
    let about: UUID
    let number: Int
    let day: Day
    let amount: Money
    /// False once it is cancelled, reversed or refused.
    let stands: Bool
    let isMarked: Bool
    /// The bank account whose statement must show it; empty if the order does not say.
    let account: String
    /// The sum of its lines; nil without one.
    let paid: Money?
    /// Whether a line has set its mark before.
    let wasMarkedByLine: Bool

    var needsMark: Bool { stands && !isMarked && paid == amount && !wasMarkedByLine && kind != .incoming }

    init(row: DatabaseRow) throws {
        id = try row["id"]
        kind = try RecordedOrder.Kind(rawValue: row["kind"]) ?? .supplier
        about = try row["about"]
        number = try row["number"]
        day = try row["day"]
        amount = try row["amount"]
        stands = try row["stands"]
        isMarked = try row["is_marked"]
        account = try row["account"]
        paid = try row["paid"]
        wasMarkedByLine = try row["was_marked_by_line"]
    }

    func address(at school: UUID) -> String {
        switch kind {
        case .supplier: Routes.address("/ledger/schools/{school}/supplier/payments/{order}", school, id)
        case .provider: Routes.address("/ledger/schools/{school}/providers/{payee}", school, about)
        case .payout where stands: Routes.address("/ledger/schools/{school}/payouts/{payout}", school, id)
        case .payout: Routes.address("/ledger/schools/{school}/payouts", school)
        case .certificates: Routes.address("/ledger/schools/{school}/certificate-money", school)
        case .holder, .incoming: Routes.address("/ledger/schools/{school}/holders", school)
        }
    }

    /// Notes that a line has set the mark, so that it stays off if the accountant takes it off.
    func noteMark(at school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            with o as (\(Self.sent(by: school))), paired as (\(Self.pairs(at: school)))
            update bank_debit d set marked_order_id = p.order_id from paired p where p.id = d.id and p.order_id = \(id)
            """)
    }

    /// Returns the orders that have no line although they are not older than the first statement, and those that differ from their lines.
    static func unsettled(of school: UUID, in tx: borrowing Transaction) throws -> [BankOrder] {
        let condition: SQL = """
            case when paid is null then stands and day >= (select min(first_on) from bank_period where school_id = \(school))
                else paid <> amount or not stands or not is_marked end
            """
        return try compared(of: school, condition, in: tx)
    }

    /// Returns the orders for which the bank has paid another sum than the books count. Without a statement's line it compares nothing.
    static func paidOtherwise(of school: UUID, in tx: borrowing Transaction) throws -> [BankOrder] {
        let hasStatements: SQL = """
            (exists (select from bank_period where school_id = \(school))
                or exists (select from holder_order h where h.other_school_id = \(school)
                    and exists (select from register_decision d where d.order_id = h.id offset 0)))
            """
        return try compared(of: school, "\(hasStatements) and paid is not null and (paid <> amount or not stands)", in: tx)
    }

    /// Returns the order of each of these outgoing lines that has one.
    static func orders(ofDebits debits: [UUID], at school: UUID, in tx: borrowing Transaction) throws -> [UUID: UUID] {
        let found: [(UUID, UUID)] = try tx.rows(
            """
            with o as (\(sent(by: school))), paired as (\(pairs(at: school)))
            select id, order_id from paired where id = any(\(debits))
            """, as: UUID.self, UUID.self)
        return Dictionary(found) { first, _ in first }
    }

    /// Names the difference for the pages that show this order; nil unless the bank has paid another sum.
    func warning(_ visit: Visit) -> String? {
        guard let paid, let sentence = BankAgreement.otherSum(of: self) else { return nil }
        let difference: String = visit.money((stands ? paid - amount : paid).absolute)
        return visit.tr(sentence) + " " + visit.tr("The difference of %@ is not booked: check it before the next payment.", difference)
    }

    private static func compared(of school: UUID, _ condition: SQL, in tx: borrowing Transaction) throws -> [BankOrder] {
        try tx.records(
            """
            with o as (\(sent(by: school))), paired as (\(pairs(at: school))), compared as (
                select o.id, o.kind, o.about, o.number, o.day, o.amount, o.stands, o.is_marked, p.paid,
                    coalesce(o.payer, (
                        select account from supply_party where school_id = \(school) and side = 'payer' order by number desc limit 1
                    ), '') as account,
                    coalesce(p.has_marked, false) as was_marked_by_line
                from o left join (
                    select order_id, sum(amount)::bigint as paid, bool_or(marked_order_id = order_id) as has_marked from paired group by 1
                ) p on p.order_id = o.id
                union all
                select h.id, 'incoming', h.id, h.number, h.day, h.amount, h.cancelled_at is null, h.marked_at is not null,
                    (select sum(d.amount)::bigint from register_decision d where d.order_id = h.id), h.payee ->> 'account', false
                from holder_order h where h.other_school_id = \(school)
            )
            select * from compared where \(condition) order by day, number, kind
            """, as: BankOrder.self)
    }

    /// Gives each outgoing line its order among `o`. The number must be the same; the day may be near if the payee's account agrees.
    private static func pairs(at school: UUID) -> SQL {
        """
        select distinct on (d.id) d.id, d.amount, d.marked_order_id, o.id as order_id
        from bank_debit d join o on o.number = d.document
        where d.school_id = \(school) and case
            when d.payee_ending <> '' and o.payee <> '' then right(o.payee, 4) = d.payee_ending and abs(d.dated - o.day) <= 10
            else d.dated = o.day and (d.amount = o.amount or not exists (
                select from bank_debit e
                where (e.school_id, e.document, e.dated, e.amount) = (d.school_id, d.document, d.dated, o.amount))) end
        order by d.id, o.stands desc, abs(d.dated - o.day), o.amount <> d.amount, o.id
        """
    }

    /// A payment to the supplier or from a register of certificates counts once it is recorded, and has no mark.
    ///
    /// The order of a caterer, an agent or a former operator leaves his own account, so it counts only if the school loads his statements.
    private static func sent(by school: UUID) -> SQL {
        """
        select p.id, 'supplier' as kind, p.id as about, p.number, p.paid_on as day, p.amount,
            not exists (select from supplier_payment r where r.reverses = p.id) as stands, true as is_marked,
            p.payer #>> '{details,account}' as payer, p.payee #>> '{details,account}' as payee
        from supplier_payment p where p.school_id = \(school) and p.reverses is null and not p.is_return
        union all
        select id, 'holder', id, number, day, amount, cancelled_at is null, marked_at is not null,
            coalesce(loaded.account, debtor #>> '{details,account}', ''), payee ->> 'account'
        from holder_order h left join lateral (
            select b.account from bank_period b
            where h.debtor ->> 'kind' <> 'school' and b.school_id = \(school) and case
                when h.debtor #>> '{details,account}' <> '' then b.account = h.debtor #>> '{details,account}'
                else b.inn <> '' and b.inn = h.debtor #>> '{details,inn}' end
            order by b.last_on desc, b.account limit 1
        ) loaded on true
        where h.school_id = \(school) and (h.debtor ->> 'kind' = 'school' or loaded.account is not null)
        union all
        select id, 'provider', provider_id, number, day, amount, cancelled_at is null, marked_at is not null,
            payer #>> '{details,account}', account
        from provider_order where school_id = \(school) and not is_return
        union all
        select p.id, 'payout', p.id, p.number, p.day, p.amount, coalesce(s.stands, true), coalesce(s.is_marked, false),
            p.payer #>> '{details,account}', p.account
        from payout_order p left join lateral (
            select state in ('asked', 'paid') as stands, state = 'paid' as is_marked from cash_out where id = p.id
            union all select paper is distinct from '', paid is not null from compensation where id = p.id
            union all select paper is distinct from '', paid is not null from compensation_rest where id = p.id
        ) s on true
        where p.school_id = \(school)
        union all
        select p.id, 'certificates', p.id, p.number, p.paid_on, p.amount,
            not exists (select from register_payment r where r.reverses = p.id), true,
            (select account from register_party where register_id = \(school) and organisation_id is null order by number desc limit 1),
            null
        from register_payment p where p.register_id = \(school) and p.reverses is null and p.amount > 0
        """
    }
}
