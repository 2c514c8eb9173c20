import Directory
import Foundation
import Kernel
import Postgres

/// One reason why a holder of the parents' money owes another.
struct HolderClaim: Sendable, Equatable {
    enum Ground: Sendable, Equatable {
        /// An account's money has passed between two schools; `kind` is that of `school_crossing`.
        case crossing(kind: String, account: String)
        /// The school's holder has changed, with all its balances.
        case handover
        /// A day's transfers have reached the debtor's bank account while the creditor was the holder.
        case strayTransfers
        /// Families paid a month's services from money that the school does not hold, and the school pays their providers.
        case services
        /// The school's own desk took a month's cash for accounts whose money the creditor holds.
        case deskCash
        /// The creditor's cash was taken from the desk to the debtor's bank account.
        case depositedCash
        /// An agent has paid the supplier by the order of this number, and has turned out not to be the holder then.
        case paidInstead(order: Int)
        /// The debtor held the balances that the list with the act of this day has brought in or corrected.
        case opening(act: Day)
        /// The same for the list's rows that are on no account. A row that it posts lessens the sum.
        case setAside(act: Day)
        /// The debtor has paid a set-aside row to its family himself.
        case setAsidePaid
        /// The school's holder has changed, with the set-aside money.
        case setAsideHandover

        var isOfSetAsideMoney: Bool {
            switch self {
            case .setAside, .setAsidePaid, .setAsideHandover: true
            default: false
            }
        }
    }

    let debtor: MoneyHolder
    let creditor: MoneyHolder
    let day: Day
    let ground: Ground
    /// Below zero if the debt goes the other way.
    let amount: Money
}

/// Computes a school's claims from the books, so that they follow a late sale, and a holder who is entered late or cancelled.
struct HolderClaims {
    private struct Crossing: Record {
        let from: UUID
        let to: UUID
        let account: String
        let kind: String
        let amount: Money
        /// The day at the school that the money leaves, so that both schools find the same holders. Without books there, the account's.
        let day: Day

        init(row: DatabaseRow) throws {
            from = try row["from_school_id"]
            to = try row["to_school_id"]
            account = try row["number"]
            kind = try row["kind"]
            amount = try row["amount"]
            day = try row["day"]
        }
    }

    let terms: SupplyTerms
    let today: Day

    private var school: UUID { terms.school }

    private var handoverDays: [Day] {
        terms.changes.filter { $0 <= today && terms.holder(on: $0 - 1).organisation != terms.holder(on: $0).organisation }
    }

    func all(in tx: borrowing Transaction) throws -> [HolderClaim] {
        let crossings: [Crossing] = try tx.records(
            """
            select c.from_school_id, c.to_school_id, c.kind, c.amount,
                (select m.number from meals_account m where m.id = c.account_id) as number,
                (c.made_at at time zone coalesce(
                    (select time_zone from school_books where school_id = c.from_school_id),
                    (select time_zone from meals_account where id = c.account_id)))::date as day
            from school_crossing c where (c.from_school_id = \(school) or c.to_school_id = \(school)) and c.amount <> 0 order by c.number
            """, as: Crossing.self)
        var claims: [HolderClaim] = try betweenSchools(crossings, in: tx) + paidInstead(in: tx) + openingBalances(in: tx)
        claims += try depositedCash(in: tx)
        if terms.hasOutsideHolder {
            let zone: SchoolZone = try Directory.zone(of: school, in: tx)
            claims += try handovers(crossings, zone, in: tx) + services(zone, in: tx) + StrayTransfers(terms: terms).claims(in: tx)
            claims += try DeskOwner.claims(under: terms, zone, in: tx)
        }
        return claims.filter { $0.amount != .zero && $0.debtor.organisation != $0.creditor.organisation }
    }

    private func betweenSchools(_ crossings: [Crossing], in tx: borrowing Transaction) throws -> [HolderClaim] {
        var known: [UUID: SupplyTerms] = [school: terms]
        for other in Set(crossings.flatMap { [$0.from, $0.to] }) where other != school { known[other] = try SupplyTerms(of: other, in: tx) }
        return crossings.compactMap { crossing in
            guard let from = known[crossing.from], let to = known[crossing.to] else { return nil }
            // Until both have said who holds their money, schools whose families pay into one account have one holder.
            if from.holders.isEmpty || to.holders.isEmpty, let one = from.paidInto, let other = to.paidInto,
                one.inn == other.inn, one.account == other.account
            {
                return nil
            }
            return HolderClaim(
                debtor: from.holder(on: crossing.day), creditor: to.holder(on: crossing.day), day: crossing.day,
                ground: .crossing(kind: crossing.kind, account: crossing.account), amount: crossing.amount)
        }
    }

    /// Whoever held the opening balances owes them to the holder of the day on which they were posted (IN-3).
    /// A later handover passes them on with all other balances. So it is with the set-aside money.
    private func openingBalances(in tx: borrowing Transaction) throws -> [HolderClaim] {
        let lists: [OpeningList] = try OpeningList.all(of: school, in: tx).confirmed
        guard let first = lists.first else { return [] }
        let former: MoneyHolder? = lists.last?.formerOperator.map { MoneyHolder(school: school, kind: .agent, name: $0.name, details: $0) }
        let debtor: MoneyHolder = former ?? terms.holder(on: first.day)
        let aside: SetAsideMoney = try SetAsideMoney(lists, in: tx)
        func claim(_ ground: HolderClaim.Ground, _ amount: Money?, on day: Day?) -> HolderClaim? {
            guard let day, let amount, debtor.inn == nil || debtor.inn != terms.holder(on: day).inn else { return nil }
            return HolderClaim(debtor: debtor, creditor: terms.holder(on: day), day: day, ground: ground, amount: amount)
        }
        var claims: [HolderClaim?] = []
        for list in lists {
            claims.append(claim(.opening(act: list.day), list.posted, on: list.postedOn))
            claims.append(claim(.setAside(act: list.day), aside.changes[list.id], on: list.postedOn))
        }
        claims += aside.paid.values.filter(\.isByOperator).sorted { $0.rowID < $1.rowID }
            .map { claim(.setAsidePaid, -$0.amount, on: $0.paidOn) }
        for day in handoverDays {
            claims.append(
                HolderClaim(
                    debtor: terms.holder(on: day - 1), creditor: terms.holder(on: day), day: day, ground: .setAsideHandover,
                    amount: aside.total(before: day)))
        }
        return claims.compactMap(\.self)
    }

    /// Whoever has received another's cash owes it, even if his entry as the holder was cancelled later.
    private func depositedCash(in tx: borrowing Transaction) throws -> [HolderClaim] {
        let present: [CashPassage] = CashPassage.all(under: terms)
        return try CashDeposit.passed(at: school, in: tx).compactMap { deposit in
            guard let stored = deposit.passage else { return nil }
            // A payment order for the rest of the debt needs the holder's present details.
            let holder: MoneyHolder = (present.first { $0.key == stored.key } ?? stored).holder
            let (debtor, creditor) = stored.isToSchool ? (terms.itself, holder) : (holder, terms.itself)
            return HolderClaim(debtor: debtor, creditor: creditor, day: deposit.day, ground: .depositedCash, amount: deposit.amount)
        }
    }

    private func paidInstead(in tx: borrowing Transaction) throws -> [HolderClaim] {
        try SupplierAccount(acts: [], payments: tx.supplierPayments(under: terms)).standing.compactMap { payment in
            guard let debtor = payment.dueFrom, let payer = payment.payer?.details else { return nil }
            return HolderClaim(
                debtor: debtor, creditor: MoneyHolder(school: school, kind: .agent, name: payer.name, details: payer),
                day: payment.paidOn, ground: .paidInstead(order: payment.number), amount: payment.amount)
        }
    }

    /// The old holder hands over today's balances, less all that later holders have taken in and spent.
    ///
    /// A meal counts by its own day, whenever it was booked, because that day's holder pays for it.
    private func handovers(_ crossings: [Crossing], _ zone: SchoolZone, in tx: borrowing Transaction) throws -> [HolderClaim] {
        let days: [Day] = handoverDays
        guard !days.isEmpty else { return [] }
        let served: [ServedMeals] = try ServedMeals.all(under: terms, in: tx)
        var claims: [HolderClaim] = []
        for day in days {
            let eaten: Money = served.filter { dayOfPayer(of: $0) >= day }.map(\.shares.parents).total
            let arrived: Money = crossings.filter { $0.day >= day && $0.kind != "statement" }
                .map { $0.to == school ? $0.amount : -$0.amount }.total
            let amount: Money = try balances(withoutPaymentsSince: day, zone, in: tx) + eaten - arrived
            claims.append(
                HolderClaim(debtor: terms.holder(on: day - 1), creditor: terms.holder(on: day), day: day, ground: .handover, amount: amount)
            )
        }
        return claims
    }

    /// Returns a day of the holder who pays for these meals. Of two agents, the later pays the agents' whole part of an act.
    private func dayOfPayer(of meals: ServedMeals) -> Day {
        guard terms.holders.kind(on: meals.since) == .agent else { return meals.since }
        return max(meals.since, terms.startOfAgent(in: meals.month) ?? meals.since)
    }

    /// Returns today's balances without what has moved since a day, other than for meals.
    ///
    /// An earlier payment stays the old holder's, also if its statement is loaded, it is taken off or it goes back to its card later.
    private func balances(withoutPaymentsSince day: Day, _ zone: SchoolZone, in tx: borrowing Transaction) throws -> Money {
        let start: Date = zone.start(of: day)
        let sum: Money? = try tx.first(
            """
            select coalesce(sum(amount), 0)::bigint from (
                select balance as amount from meals_account where school_id = \(school)
                union all
                select l.moved from account a
                cross join lateral (select id, kind, moved from organisation_line where line_of = a.id and made_at >= \(start) offset 0) l
                where a.school_id = \(school) and a.person_id is null and a.kind not in ('supplier', 'municipality', 'till')
                    and (l.kind <> 'correction' or (select subject <> 'payment' or day >= \(day) from correction where id = l.id))
                    and case when a.kind <> 'acquiring' then true else not exists (
                        select from transfer paid where paid.made_at < \(start) and paid.id = (
                            select returns from transfer where id = case when l.kind = 'return' then l.id
                                else (select return_id from chargeback_reversal where transfer_id = l.id) end)
                        offset 0) end
                union all
                select p.amount from statement_payment s
                cross join lateral (select * from partner_payment where partner_id = s.partner_id and number = s.number offset 0) p
                where s.school_id = \(school) and s.day < \(day) and s.day >= \(day - 366) and p.received_at >= \(start)
            ) parts
            """, as: Money.self)
        return sum ?? .zero
    }

    private func services(_ zone: SchoolZone, in tx: borrowing Transaction) throws -> [HolderClaim] {
        let sums: [(Day, Money)] = try tx.rows(
            """
            select greatest(date_trunc('month', l.day::timestamp)::date,
                (\(terms.changes)::date[])[width_bucket(l.day, \(terms.changes)::date[])]), sum(l.moved)::bigint
            from provider p cross join lateral (
                select (made_at at time zone \(zone.identifier))::date as day, moved from organisation_line
                where line_of = p.account_id offset 0
            ) l
            where p.school_id = \(school) group by 1 order by 1
            """, as: Day.self, Money.self)
        // A holder who is entered as the school's payer pays the providers himself.
        return sums.map { HolderClaim(debtor: terms.holder(on: $0), creditor: terms.itself, day: $0, ground: .services, amount: $1) }
            .filter { $0.debtor.inn == nil || $0.debtor.inn != $0.creditor.inn }
    }
}
