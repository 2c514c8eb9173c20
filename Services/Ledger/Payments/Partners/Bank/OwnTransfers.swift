import Foundation
import Kernel
import Postgres

/// Recognises the orders between holders, and the schools' payments to their supplier, among a statement's incoming lines.
///
/// None of this money is a top-up. Such a line is therefore set aside, and pays its order if the sum is right.
struct OwnTransfers {
    private struct Order: Record {
        let id: UUID
        let number: Int
        let day: Day
        let amount: Money
        let payerINN: String
        let payee: StatementPayee
        let stands: Bool
        let isToSupplier: Bool
        var hasLine: Bool

        init(row: DatabaseRow) throws {
            id = try row["id"]
            number = try row["number"]
            day = try row["day"]
            amount = try row["amount"]
            payerINN = try row["payer_inn"]
            payee = try StatementPayee(account: row["account"], inn: row["inn"])
            stands = try row["stands"]
            isToSupplier = try row["is_to_supplier"]
            hasLine = try row["has_line"]
        }
    }

    /// What every order between holders says that it pays for.
    static let subject: String = "Перечисление средств родителей с лицевых счетов обучающихся"
    /// How many days after its own an order may be sent.
    private static let daysToSend: Int = 30

    let lines: [BankStatement.Line]
    let keys: [StatementNumbers.Key]
    /// The lines that no earlier statement has had.
    let added: Set<StatementNumbers.Key>
    let bringer: RegisterBringer

    static func isNamed(in purpose: String) -> Bool { purpose.foldedWords.joined().contains(subject.foldedWords.joined()) }

    /// Looks for the line of an order that was recorded after its statement. The caller holds `lockRegisters`.
    ///
    /// - Parameter school: the school whose holder or supplier the order pays.
    static func claimStored(
        forOrderOf day: Day, to school: UUID, by person: UUID, in tx: borrowing Transaction, at now: Date
    ) throws {
        let caterers: SQL = "array(select caterer_id from \(SupplyTerms.links) link where school_id = \(school))"
        let stored: [(StatementNumbers.Key, BankStatement.Line)] = try tx.records(
            """
            select s.partner_id, s.number, s.document, s.day, s.dated, s.account_number, s.amount, coalesce(s.purpose, '') as purpose,
                s.payee_account, s.payee_inn, s.payer_inn
            from statement_payment s join register_line l using (partner_id, number)
            where (l.school_id = \(school) or s.school_id = \(school) or s.caterer_id = any(\(caterers)))
                and s.dated between \(day) and \(day + daysToSend)
                and not exists (select from partner_payment p where p.partner_id = s.partner_id and p.number = s.number)
            order by s.day, s.number
            """
        ) { row in
            let line: BankStatement.Line = try BankStatement.Line(
                number: row["document"], day: row["day"], account: row["account_number"], amount: row["amount"],
                dated: row["dated", as: Day.self], words: PayerWords(purpose: row["purpose"]),
                payee: StatementPayee(account: row["payee_account"], inn: row["payee_inn"]), payerINN: row["payer_inn"])
            return try (StatementNumbers.Key(partnerID: row["partner_id"], number: row["number"]), line)
        }
        let bringer: RegisterBringer = RegisterBringer(school: school, desks: [school], person: person)
        try OwnTransfers(lines: stored.map(\.1), keys: stored.map(\.0), added: [], bringer: bringer).claim(in: tx, at: now)
    }

    func claim(in tx: borrowing Transaction, at now: Date) throws {
        var orders: [Order] = try candidates(in: tx)
        if !orders.isEmpty, bringer.school == nil { try TendRegisters.placeLines(in: tx) }
        // Lines that have an order's number and day take their orders first.
        for isByNumber in [true, false] {
            for (line, key) in zip(lines, keys) {
                // The accountant may have let the line of a cancelled order wait again.
                let found: Int? = orders.firstIndex { ($0.stands || added.contains(key)) && matches(line, $0, isByNumber: isByNumber) }
                guard let found, try setAside(key, for: orders[found], in: tx, at: now) else { continue }
                orders[found].hasLine = true
                guard line.amount == orders[found].amount, !orders[found].isToSupplier else { continue }
                try tx.execute(
                    """
                    update holder_order set marked_by = \(bringer.person)::uuid, marked_at = \(now)
                    where id = \(orders[found].id) and marked_at is null and cancelled_at is null
                    """)
            }
        }
    }

    private func matches(_ line: BankStatement.Line, _ order: Order, isByNumber: Bool) -> Bool {
        let dated: Day = line.dated ?? line.day
        guard !line.payee.contradicts(order.payee) else { return false }
        if order.isToSupplier {
            // A school's own statement has lines of the same payers, so nothing may be missing or differ.
            let namesPayee: Bool = !line.payee.account.isEmpty || !line.payee.inn.isEmpty
            guard isByNumber, namesPayee, line.amount == order.amount, !line.payerINN.isEmpty, !order.payerINN.isEmpty else { return false }
        }
        if isByNumber {
            guard dated == order.day, Int(StatementNumbers.ending(of: line.number)) == order.number else { return false }
        } else {
            // An order that was typed into the bank's program has that program's number.
            let isInTime: Bool = (0...Self.daysToSend).contains(order.day.days(until: dated))
            guard order.stands, !order.hasLine, line.amount == order.amount, isInTime else { return false }
            // An agent also passes single payments of parents on, and those name their accounts.
            guard line.account.isEmpty || Self.isNamed(in: line.words.purpose) else { return false }
        }
        return line.payerINN.isEmpty || order.payerINN.isEmpty ? Self.isNamed(in: line.words.purpose) : line.payerINN == order.payerINN
    }

    /// Returns the orders to the bringer's schools and their suppliers, or for the operator those to the statement's bank accounts.
    private func candidates(in tx: borrowing Transaction) throws -> [Order] {
        let days: [Day] = lines.map { $0.dated ?? $0.day }
        guard let first = days.min(), let last = days.max() else { return [] }
        let schools: [UUID]? = bringer.desks ?? bringer.school.map { [$0] }
        let accounts: [String] = Array(Set(lines.map(\.payee.account)))
        let reach: SQL = schools.map { "other_school_id = any(\($0))" } ?? "payee ->> 'account' = any(\(accounts))"
        // A caterer is also paid by schools whose parents' money he does not hold.
        let customers: SQL = "array(select school_id from \(SupplyTerms.links) link where caterer_id = \(bringer.school)::uuid)"
        let paying: SQL =
            schools.map { "school_id = any(\($0)::uuid[] || \(customers))" } ?? "payee #>> '{details,account}' = any(\(accounts))"
        return try tx.records(
            """
            select id, number, day, amount, coalesce(debtor #>> '{details,inn}', '') as payer_inn, payee ->> 'account' as account,
                payee ->> 'inn' as inn, cancelled_at is null as stands, false as is_to_supplier, made_at,
                exists (select from register_decision d where d.order_id = o.id) as has_line
            from holder_order o where \(reach) and day between \(first - Self.daysToSend) and \(last)
            union all
            select id, number, paid_on, amount, coalesce(payer #>> '{details,inn}', ''), payee #>> '{details,account}',
                payee #>> '{details,inn}', true, true, made_at, exists (select from register_decision d where d.order_id = p.id)
            from supplier_payment p
            where \(paying) and paid_on between \(first) and \(last) and payee #>> '{details,account}' <> '' and reverses is null
                and not is_return and not exists (select from supplier_payment r where r.reverses = p.id)
            order by stands desc, day, made_at
            """, as: Order.self)
    }

    /// - Returns: whether the line was waiting, was marked as not ours for no stated reason, or belonged to an order that is taken back.
    private func setAside(_ key: StatementNumbers.Key, for order: Order, in tx: borrowing Transaction, at now: Date) throws -> Bool {
        try tx.execute(
            """
            insert into register_decision (partner_id, number, day, account_number, amount, school_id, outcome, order_id, decided_at)
            select l.partner_id, l.number, l.day, l.account_number, l.amount, l.school_id, 'notOurs', \(order.id), \(now)
            from register_line l
            where l.partner_id = \(key.partnerID) and l.number = \(key.number) and l.school_id is not null
                and not exists (select from partner_payment p where p.partner_id = l.partner_id and p.number = l.number)
            on conflict (partner_id, number) do update set order_id = excluded.order_id
            where \(order.stands) and register_decision.outcome = 'notOurs' and not register_decision.is_of_acquirer
                and register_decision.deposit_id is null
                and (register_decision.order_id is null
                    or exists (select from holder_order o where o.id = register_decision.order_id and o.cancelled_at is not null)
                    or exists (select from supplier_payment r where r.reverses = register_decision.order_id))
            """) == 1
    }
}
