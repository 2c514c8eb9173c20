import Foundation
import Kernel
import Postgres

/// Recognises the orders between holders among a statement's incoming lines.
///
/// Their money is on the pupils' accounts already. Such a line is therefore set aside, and pays its order if the sum is right.
struct OwnTransfers {
    private struct Order: Record {
        let id: UUID
        let number: Int
        let day: Day
        let amount: Money
        let payerINN: String
        let payee: StatementPayee
        let stands: Bool
        var hasLine: Bool

        init(row: DatabaseRow) throws {
            id = try row["id"]
            number = try row["number"]
            day = try row["day"]
            amount = try row["amount"]
            payerINN = try row["payer_inn"]
            payee = try StatementPayee(account: row["account"], inn: row["inn"])
            stands = try row["stands"]
            hasLine = try row["has_line"]
        }
    }

    /// What every order between holders says that it pays for.
    static let subject: String = "Перечисление средств родителей с лицевых счетов обучающихся"
    /// How many days after its own an order may be sent.
    private static let daysToSend: Int = 30

    let lines: [PartnerRegister.Line]
    let keys: [StatementNumbers.Key]
    /// The lines that no earlier statement has had.
    let added: Set<StatementNumbers.Key>
    let bringer: RegisterBringer

    static func isNamed(in purpose: String) -> Bool { purpose.foldedWords.joined().contains(subject.foldedWords.joined()) }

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
                guard line.amount == orders[found].amount else { continue }
                try tx.execute(
                    """
                    update holder_order set marked_by = \(bringer.person)::uuid, marked_at = \(now)
                    where id = \(orders[found].id) and marked_at is null and cancelled_at is null
                    """)
            }
        }
    }

    private func matches(_ line: PartnerRegister.Line, _ order: Order, isByNumber: Bool) -> Bool {
        let dated: Day = line.dated ?? line.day
        guard !line.payee.contradicts(order.payee) else { return false }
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

    /// Returns the orders to the bringer's schools, or for the operator those to the statement's bank accounts.
    private func candidates(in tx: borrowing Transaction) throws -> [Order] {
        let days: [Day] = lines.map { $0.dated ?? $0.day }
        guard let first = days.min(), let last = days.max() else { return [] }
        let schools: [UUID]? = bringer.desks ?? bringer.school.map { [$0] }
        let accounts: [String] = Array(Set(lines.map(\.payee.account)))
        let reach: SQL = schools.map { "other_school_id = any(\($0))" } ?? "payee ->> 'account' = any(\(accounts))"
        return try tx.records(
            """
            select id, number, day, amount, coalesce(debtor #>> '{details,inn}', '') as payer_inn, payee ->> 'account' as account,
                payee ->> 'inn' as inn, cancelled_at is null as stands,
                exists (select from register_decision d where d.order_id = o.id) as has_line
            from holder_order o where \(reach) and day between \(first - Self.daysToSend) and \(last)
            order by stands desc, day, made_at
            """, as: Order.self)
    }

    /// - Returns: whether the line was waiting, or belonged to an order that is cancelled.
    private func setAside(_ key: StatementNumbers.Key, for order: Order, in tx: borrowing Transaction, at now: Date) throws -> Bool {
        try tx.execute(
            """
            insert into register_decision (partner_id, number, day, account_number, amount, school_id, outcome, order_id, decided_at)
            select l.partner_id, l.number, l.day, l.account_number, l.amount, l.school_id, 'notOurs', \(order.id), \(now)
            from register_line l
            where l.partner_id = \(key.partnerID) and l.number = \(key.number) and l.school_id is not null
                and not exists (select from partner_payment p where p.partner_id = l.partner_id and p.number = l.number)
            on conflict (partner_id, number) do update set order_id = excluded.order_id
            where \(order.stands) and exists (
                select from holder_order o where o.id = register_decision.order_id and o.cancelled_at is not null)
            """) == 1
    }
}
