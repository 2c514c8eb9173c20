import Foundation
import Kernel
import Postgres
import Tables
import Web

/// The waiting payments of a statement whose incoming documents exceed the bank's own total. Nothing credits them by itself.
///
/// The accountant releases them together, but decides a repeated document singly. A corrected statement releases its own payments, and
/// withdraws the others.
struct HeldPayments: Sendable {
    struct Notice: Encodable, Sendable, Equatable {
        let id: UUID
        let text: String
    }

    /// The field by which the form that credits all payments first releases these.
    static let input: Input<UUID?> = Input.identifier("held").optional
    /// The condition that the payment of a `statement_payment s` is held.
    static let isHeld: SQL = "(s.excess is not null and s.released_at is null)"

    /// Changes with its payments, so that a form releases only those that its page has counted.
    let id: UUID
    private let excess: Money
    private let payments: [ListedPayment]

    /// Groups the payments that only their statement's total keeps from being credited.
    static func all(among unclear: [ListedPayment]) -> [HeldPayments] {
        let groups: [Money: [ListedPayment]] = Dictionary(grouping: unclear.filter { !$0.isRepeat }) { $0.excess ?? .zero }
        return groups.sorted { $0.key < $1.key }.map { excess, payments in
            let keys: [String] = payments.map { "\($0.partnerID.text) \($0.number)" }.sorted()
            return HeldPayments(id: .derived(from: payments[0].school, keys.joined(separator: " ")), excess: excess, payments: payments)
        }
    }

    func notice(_ visit: Visit) -> Notice {
        let text: String = visit.tr(
            "A statement's payments exceed its own total by %@. Load a corrected one, or check these with the bank: %@, for %@.",
            visit.money(excess), payments.count, visit.money(payments.map(\.amount).total))
        return Notice(id: id, text: text)
    }

    /// The caller holds `lockRegisters`.
    func release(by person: UUID, in tx: borrowing Transaction, at now: Date) throws {
        try tx.execute(
            """
            update statement_payment s set released_by = \(person), released_at = \(now)
            from unnest(\(payments.map(\.partnerID)), \(payments.map(\.number))) as k(partner_id, number)
            where s.partner_id = k.partner_id and s.number = k.number
            """)
    }

    /// Returns how many of a partner's payments are held and wait, at all schools.
    static func count(of partner: Partner, in tx: borrowing Transaction) throws -> Int {
        try tx.first(
            """
            select count(*) from statement_payment s
            left join partner_payment p using (partner_id, number) left join register_decision d using (partner_id, number)
            where s.partner_id = \(partner.id) and \(isHeld) and p.number is null and d.number is null
            """, as: Int.self) ?? 0
    }

    /// Holds the uncredited payments of a statement that exceeds its total, or releases those of one that does not.
    ///
    /// - Parameter keys: those of its lines, in their order.
    static func follow(_ statement: BankStatement, keys: [StatementNumbers.Key], in tx: borrowing Transaction, at now: Date) throws {
        guard statement.statedIncome != nil else { return }
        let own: SQL = """
            from unnest(\(keys.map(\.partnerID)), \(keys.map(\.number)), \(statement.lines.map(\.isRepeat)))
                as k(partner_id, number, is_repeat)
            where s.partner_id = k.partner_id and s.number = k.number
            """
        guard let excess = statement.excess else {
            try tx.execute(
                "update statement_payment s set excess = null, released_at = coalesce(released_at, \(now)) \(own) and s.excess is not null")
            return
        }
        try tx.execute(
            """
            update statement_payment s set excess = \(excess), held_at = \(now), is_repeat = k.is_repeat \(own)
                and (s.excess is not null or s.released_at is null
                    and not exists (select from partner_payment p where p.partner_id = k.partner_id and p.number = k.number))
            """)
    }

    /// Deletes the undecided payments of its accounts and days that are still held after a statement which makes its total.
    ///
    /// A day's payments stay if they make more than the excess, since the statement may then be that of the morning. So does a
    /// payment that another partner's register may have brought.
    static func withdraw(
        lackedBy statement: BankStatement, of partner: Partner, by bringer: RegisterBringer, in tx: borrowing Transaction
    ) throws {
        let periods: [BankPeriod] = statement.periods
        guard statement.statedIncome == statement.lines.map(\.amount).total, !periods.isEmpty else { return }
        let keepers: [UUID]? = bringer.school.map { [$0] + (bringer.desks ?? []) }
        let isOwn: SQL = keepers.map { "array[s.school_id, s.caterer_id] && \($0)::uuid[]" } ?? "true"
        try tx.execute(
            """
            with lacked as (
                select s.partner_id, s.number, sum(s.amount) over (partition by s.held_at, s.excess, s.day) <= s.excess as is_excess
                from statement_payment s
                left join partner_payment p using (partner_id, number) left join register_decision d using (partner_id, number)
                where \(isHeld) and \(isOwn) and p.number is null and (d.number is null or d.is_of_acquirer)
                    and (s.is_repeat or s.partner_id = \(partner.id)) and exists (
                        select from unnest(\(periods.map(\.owner.account)), \(periods.map(\.owner.inn)), \(periods.map(\.first)),
                            \(periods.map(\.last))) as b(account, inn, first_on, last_on)
                        where b.account = s.payee_account and (b.inn = '' or s.payee_inn in ('', b.inn))
                            and s.day between b.first_on and b.last_on)
            ), gone as (select partner_id, number from lacked where is_excess),
            decisions as (delete from register_decision where (partner_id, number) in (select * from gone)),
            lines as (delete from register_line where (partner_id, number) in (select * from gone))
            delete from statement_payment where (partner_id, number) in (select * from gone)
            """)
    }

    /// Returns SQL for the statements of a school whose accepted payments exceed their totals, each with its `excess` and last `day`.
    ///
    /// A payment is accepted unless it waits, a person has marked it as not ours, or it was taken off the accounts.
    static func acceptedBeyondTotals(at school: UUID) -> SQL {
        """
        select (held.excess - refused.amount)::bigint as excess, held.day
        from (
            select held_at, excess, max(day) as day from statement_payment
            where school_id = \(school) and excess is not null and caterer_id is null group by held_at, excess
        ) held cross join lateral (
            select coalesce(sum(s.amount), 0) as amount from statement_payment s
            left join partner_payment p on p.partner_id = s.partner_id and p.number = s.number
            left join register_decision d on d.partner_id = s.partner_id and d.number = s.number
            where s.held_at = held.held_at and s.excess = held.excess and case
                when p.number is not null then not exists (\(PaymentAllocation.partsOfPayment))
                else d.number is null or d.outcome = 'notOurs' and not d.is_of_acquirer and d.deposit_id is null and d.order_id is null end
        ) refused
        where held.excess > refused.amount
        """
    }
}

extension BankStatement {
    /// What its preview and its report say if it exceeds its total.
    var excessRemarks: [Sentence] {
        guard let excess else { return [] }
        return [
            Sentence(
                "The payments exceed the statement's own total by %@ ₽. None is credited until the accountant decides.",
                CellValue.decimal.shown("\(excess)"))
        ]
    }
}
