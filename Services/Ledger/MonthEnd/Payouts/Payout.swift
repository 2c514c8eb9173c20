import Foundation
import Kernel
import Postgres
import Web

/// Money that a school owes, or has paid, to a family's own bank account.
struct Payout: Sendable, Equatable {
    enum Ground: Sendable, Equatable {
        /// A month's list of compensation at home. Nothing that is shown of it leads to the child's account (D-05).
        case compensation(Month)
        /// A request for the balance of a meal account, with the bank details as the family wrote them.
        case cashOut(account: String, details: String)
    }

    /// What the accountant has entered for the bank.
    struct Order: Sendable, Equatable {
        let number: Int
        let day: Day
        let amount: Money
        let payee: BankParty
        /// Nil if the payer's details were not stored with the order.
        let payer: SupplyParty?
        let madeAt: Date
    }

    let id: UUID
    let child: UUID
    let ground: Ground
    /// What was paid or ordered; until then what is owed.
    var amount: Money
    let order: Order?
    /// The number of the order by which it was paid; nil until then, and empty if it was closed without payment.
    let paper: String?
    /// The sum of the list or of the request; zero for a further payout.
    var listed: Money = .zero
    /// What a compensation's own days come to after corrections; nil if Canteen does not say it.
    var owed: Money?
    /// Whether it pays what corrections have added after all of the child's lists were ordered.
    var isRest: Bool = false
    /// Whether it is a request that waits although its author has lost his rights.
    var lacksRights: Bool = false

    var isPaid: Bool { paper != nil }
    /// Whether it was closed without payment, because later corrections took it back.
    var isWaived: Bool { paper == "" }
}

extension Payout: Record {
    init(row: DatabaseRow) throws {
        let month: Day? = try row["month"]
        let ground: Ground =
            try month.map { .compensation(Month(of: $0)) }
            ?? .cashOut(account: row["account_number"], details: row["details"])
        let order: Order? = try row["number", as: Int?.self].map { number in
            try Order(
                number: number, day: row["day"], amount: row["ordered"], payee: BankParty(row: row),
                payer: row["payer", as: JSON<SupplyParty>?.self]?.value, madeAt: row["made_at"])
        }
        let listed: Money = try row["listed"]
        try self.init(
            id: row["id"], child: row["person_id"], ground: ground,
            amount: row["paid", as: Money?.self] ?? order?.amount ?? listed, order: order, paper: row["paper"], listed: listed,
            owed: row["owed"], isRest: row["is_rest"])
    }
}

extension Transaction {
    /// Locks a school's compensation, so that a sum does not change between its check and its mark.
    func lockPayouts(of school: UUID) throws {
        try execute("select pg_advisory_xact_lock(hashtextextended(\("payouts of \(school.text)"), 0))")
    }

    /// Returns a school's compensation, oldest first.
    func compensations(of school: UUID) throws -> [Payout] {
        let stored: [Payout] = try payouts(
            among: """
                select id, person_id, month, amount as listed, paid, paper, '' as account_number, '' as details, owed, false as is_rest
                from compensation where school_id = \(school) and (amount > 0 or paid is not null)
                union all
                select id, person_id, month, 0, paid, paper, '', '', 0, true from compensation_rest where school_id = \(school)
                """)
        let settled: [Payout] = Dictionary(grouping: stored, by: \.child).values.flatMap(Payout.settled)
        return settled.sorted { ($0.month?.iso ?? "", $0.id.text) < ($1.month?.iso ?? "", $1.id.text) }
    }

    /// Returns a school's cash-outs by bank that wait or were paid by an order made here; or the one of an id.
    func bankCashOuts(of school: UUID, id: UUID? = nil) throws -> [Payout] {
        try payouts(
            among: """
                select c.id, m.person_id, null::date as month, c.amount as listed, null::bigint as paid, c.paper,
                    m.number as account_number, c.details, null::bigint as owed, false as is_rest
                from cash_out c join meals_account m on m.id = c.account_id
                where c.school_id = \(school) and c.way = 'bank' and c.state in ('asked', 'paid') and coalesce(
                    c.id = \(id)::uuid, c.state = 'asked' or exists (select from payout_order made where made.id = c.id))
                """)
    }

    /// Returns one payout; throws `Problem.notFound` for another school's, and for a request refused or withdrawn.
    func payout(_ id: UUID, of school: UUID) throws -> Payout {
        if var cashOut = try bankCashOuts(of: school, id: id).first {
            let lacksRights: SQL = """
                select c.state = 'asked' and \(LapseCashOuts.lacksRights(at: Date()))
                from cash_out c join meals_account m on m.id = c.account_id where c.id = \(id)
                """
            cashOut.lacksRights = try first(lacksRights, as: Bool.self) ?? false
            return cashOut
        }
        guard let found = try compensations(of: school).first(where: { $0.id == id }) else { throw Problem.notFound }
        return found
    }

    private func payouts(among due: SQL) throws -> [Payout] {
        try records(
            """
            select d.id, d.person_id, d.month, d.listed, d.paid, d.paper, d.account_number, d.details, d.owed, d.is_rest, o.payer, o.made_at,
                o.number, o.day, o.amount as ordered, o.name, o.inn, '' as kpp, o.account, o.bank, o.city, o.bic,
                o.correspondent, '' as kbk, '' as oktmo
            from (\(due)) d left join payout_order o on o.id = d.id order by d.month, o.day, d.id
            """, as: Payout.self)
    }
}

extension Visit {
    func title(of payout: Payout) -> String {
        switch payout.ground {
        case .compensation(let month) where payout.isRest: tr("Further compensation after the list for %@", monthWithYear(month))
        case .compensation(let month): tr("Compensation for %@", monthWithYear(month))
        case .cashOut(let account, _): tr("Money back from account %@", account.spacedNumber)
        }
    }

    func state(of payout: Payout) -> String {
        if payout.isWaived { return tr("closed without payment") }
        if let paper = payout.paper { return tr("paid by order no. %@", paper) }
        if let order = payout.order { return tr("order no. %@ is made", order.number) }
        return payout.isWaiting ? tr("not paid yet") : tr("taken back by corrections")
    }
}
