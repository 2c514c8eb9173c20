import Foundation
import Kernel
import Postgres

/// A payment to the supplier, or the reversal of one.
struct SupplierPayment: Sendable, Equatable {
    let id: UUID
    /// The sum paid; negative for a reversal.
    let amount: Money
    let paidOn: Day
    /// The number of the payment order.
    let number: Int
    /// The month whose act is paid; nil for an advance.
    let month: Month?
    let reverses: UUID?
    let reason: String
    /// Whose money it is; nil where that was not said.
    var fund: Fund?
}

extension SupplierPayment: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], amount: row["amount"], paidOn: row["paid_on"], number: row["number"],
            month: row["month", as: Day?.self].map(Month.init(of:)), reverses: row["reverses"], reason: row["reason"],
            fund: row["fund", as: String?.self].flatMap(Fund.init(rawValue:)))
    }
}

/// All that a school's supplier has served and was paid.
struct SupplierAccount: Sendable {
    struct Act: Sendable, Equatable {
        let month: Month
        let shares: Shares
        let isClosed: Bool

        /// What he was to be paid, which is without the cash that he took at the till.
        var total: Money { shares.amount - shares.cash }
        /// The act's date in the account: the last day of its month.
        var day: Day { month.next.first - 1 }
    }

    /// What is left to pay of one source's part of an act.
    struct Due: Sendable, Equatable {
        let month: Month
        let fund: Fund
        var left: Money
    }

    /// The acts, oldest first, like `payments`.
    let acts: [Act]
    let payments: [SupplierPayment]

    /// What the supplier is owed at the end of a month, or altogether; below zero when he was paid ahead.
    func debt(after month: Month? = nil) -> Money {
        func counts(_ day: Day) -> Bool { month.map { day < $0.next.first } ?? true }
        return acts.filter { counts($0.day) }.map(\.total).total - payments.filter { counts($0.paidOn) }.map(\.amount).total
    }

    func reversal(of payment: UUID) -> SupplierPayment? { payments.first { $0.reverses == payment } }

    /// The payments that were not reversed, without the reversals.
    var standing: [SupplierPayment] {
        let reversed = Set(payments.compactMap(\.reverses))
        return payments.filter { $0.reverses == nil && !reversed.contains($0.id) }
    }

    /// What is left to pay of each act.
    var unpaid: [(act: Act, left: Money)] {
        let open: [Due] = dues.open
        return acts.map { act in (act, open.filter { $0.month == act.month }.map(\.left).total) }
    }

    /// What the payments of no source have paid of each source's part, in the order in which they pay.
    var paidWithoutSource: [(fund: Fund, amount: Money)] {
        let named = SupplierAccount(acts: acts, payments: standing.filter { $0.fund != nil })
        return Fund.allCases.reversed().map { (fund: $0, amount: named.debt(of: $0) - debt(of: $0)) }
            .filter { $0.amount != .zero }
    }

    /// What a source owes; below zero when it has paid ahead.
    private func debt(of fund: Fund) -> Money {
        let (open, ahead) = dues
        return open.filter { $0.fund == fund }.map(\.left).total - (ahead[fund] ?? .zero)
    }

    /// What each source still owes of each act, and what it has paid ahead; the key nil holds advances of no source.
    ///
    /// A payment goes to the act that it names; advances, and what an act was paid too much, go to the oldest ones.
    /// One source never pays for another. A payment of no source pays the children's accounts' part first.
    var dues: (open: [Due], ahead: [Fund?: Money]) {
        var open: [Due] = []
        var ahead: [Fund?: Money] = [:]
        for act in acts {
            for fund in Fund.allCases.reversed() {
                let part: Money = act.shares.part(of: fund)
                open.append(Due(month: act.month, fund: fund, left: max(.zero, part)))
                if part < .zero { ahead[fund, default: .zero] -= part }
            }
        }
        /// Returns what is not needed of the sum.
        func pay(_ sum: Money, from fund: Fund?, for month: Month?) -> Money {
            var rest: Money = sum
            for place in open.indices where open[place].fund == fund ?? open[place].fund {
                guard open[place].month == month ?? open[place].month else { continue }
                let part: Money = min(rest, open[place].left)
                open[place].left -= part
                rest -= part
            }
            return rest
        }
        let payers: [Fund?] = Fund.allCases.map { Optional($0) } + [nil]
        let made: [SupplierPayment] = standing
        for fund in payers {
            for payment in made where payment.fund == fund {
                let rest: Money = payment.month.map { pay(payment.amount, from: fund, for: $0) } ?? payment.amount
                ahead[fund, default: .zero] += rest
            }
        }
        for fund in payers { ahead[fund] = pay(ahead[fund] ?? .zero, from: fund, for: nil) }
        return (open.filter { $0.left > .zero }, ahead.filter { $0.value > .zero })
    }
}

extension Transaction {
    func supplierAccount(of school: UUID) throws -> SupplierAccount {
        let budgets = try CategoryBudgets(of: school, in: self)
        let (lastClosed, lastSummed): (Day?, Day?) =
            try first(
                """
                select (select max(month) from closed_month where school_id = \(school)),
                    (select max(month) from told_month where school_id = \(school) and is_closed)
                """, as: Day?.self, Day?.self) ?? (nil, nil)
        // Nothing is added to a closed month, so its sums are those of its closing. Only the later months are counted.
        let beginning: Day = SchoolZone.moscow.day(of: Date(timeIntervalSince1970: 0))
        let counted: Day = lastSummed.map { Month(of: $0).next.first } ?? beginning
        let sums: [(Day, UUID?, Money, Money)] = try rows(
            """
            with line as materialized (
                select movement_id, kind, month, amount, budget from meal_line
                where supplier_id = \(OrganisationAccount.supplier.id(of: school)) and month >= \(counted)
                    and made_at >= \(SchoolZone.moscow.start(of: counted - 1))
            ), closed as materialized (
                select t.month, s."categoryID" as category_id, sum(s.amount)::bigint as amount
                from told_month t, jsonb_to_recordset(t.sums) s ("categoryID" uuid, amount bigint)
                where t.school_id = \(school) and t.is_closed and t.month < \(counted) group by 1, 2
            )
            select month, null::uuid, sum(amount)::bigint, sum(budget)::bigint from line group by month
            union all
            select month, category_id, 0, sum(amount)::bigint from budget_part
            where school_id = \(school) and month >= \(counted)
                and movement_id in (select movement_id from line where budget <> 0 or kind <> 'charge')
            group by month, category_id
            union all
            select month, null, amount, case when category_id is null then 0 else amount end from closed
            union all
            select month, category_id, 0, amount from closed where category_id is not null
            """, as: Day.self, UUID?.self, Money.self, Money.self)
        var months: [Day: Shares] = [:]
        for (first, category, amount, budget) in sums {
            var shares: Shares = months[first] ?? Shares()
            if let category {
                shares.attribute(budget, to: budgets.budget(of: category, in: Month(of: first)))
            } else {
                shares = shares + Shares(amount: amount, budget: budget)
            }
            months[first] = shares
        }
        let inCash: [(Day, Money)] = try rows(
            """
            select c.month,
                coalesce(c.cash, \(StaffAndCash.cashSum(where: "school_id = c.school_id and month = c.month")))
            from closed_month c where c.school_id = \(school) and c.month < \(counted)
            union all
            select month, sum(\(CashSales.signedAmount))::bigint from cash_movement
            where school_id = \(school) and month >= \(counted) group by month
            """, as: Day.self, Money.self)
        for (first, cash) in inCash { months[first] = (months[first] ?? Shares()) + Shares(amount: cash, cash: cash) }
        let acts: [SupplierAccount.Act] = months.filter { $0.value != Shares() }.sorted { $0.key < $1.key }
            .map { first, shares in
                .init(month: Month(of: first), shares: shares, isClosed: lastClosed.map { first <= $0 } ?? false)
            }
        return SupplierAccount(acts: acts, payments: try supplierPayments(of: school))
    }

    /// Counts the closed acts that are not paid in full. It reads the months' published sums instead of every sale.
    func unpaidActs(of school: UUID) throws -> Int {
        let totals: [(Day, Money)] = try rows(
            """
            select month, (select coalesce(sum((s ->> 'amount')::bigint), 0)::bigint from jsonb_array_elements(sums) s)
            from told_month where school_id = \(school) and is_closed order by month
            """, as: Day.self, Money.self)
        guard let last = totals.last.map({ Month(of: $0.0) }) else { return 0 }
        let acts: [SupplierAccount.Act] = totals.map {
            .init(month: Month(of: $0.0), shares: Shares(amount: $0.1), isClosed: true)
        }
        var payments: [SupplierPayment] = try supplierPayments(of: school).filter { ($0.month ?? last) <= last }
        for place in payments.indices { payments[place].fund = nil }
        return SupplierAccount(acts: acts, payments: payments).unpaid.count { $0.left > .zero }
    }

    func supplierPayments(of school: UUID) throws -> [SupplierPayment] {
        try records(
            """
            select id, case target when 'supplier' then amount else -amount end as amount, paid_on, number, month, reverses, reason,
                fund
            from supplier_payment where school_id = \(school) order by paid_on, made_at, reverses is not null, number
            """, as: SupplierPayment.self)
    }
}
