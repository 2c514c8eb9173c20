import Foundation
import Kernel
import Postgres

/// What happened to payers' money at a school in a period, and what the payment agent owes (SC-08, AC-14).
///
/// The payers are the parents, the supplier is the school's caterer, and the payment agent answers to the payers for every
/// kopeck that is on their accounts. A sum is positive when it came to the payers' accounts, negative when it went from them.
struct Settlement: Equatable {
    struct Line: Equatable {
        /// The other side: supplier, cash desk, acquiring …
        let side: String
        /// Who provides services, where it is one of them.
        var provider: String?
        /// What it is called in the books.
        let kind: String
        /// `personal`, `collective` or `service`, where it is a purchase or its way back.
        let purchase: String?
        let count: Int
        let amount: Money

        /// Whether it is what a supplier or provider gave for the money, not where money came from or went to.
        var isSupplied: Bool { side == OrganisationAccount.supplier.rawValue || provider != nil }

        /// Where the line's money went; nil unless it left the accounts for something else than a purchase.
        var outflow: Outflow? {
            guard !isSupplied, amount < .zero else { return nil }
            if side == OrganisationAccount.municipality.rawValue { return .budget }
            let isRefund: Bool = kind == Posting.Kind.return.rawValue && side == OrganisationAccount.acquiring.rawValue
            return isRefund || kind == Posting.Kind.payout.rawValue ? .payers : .corrections
        }
    }

    enum Outflow: CaseIterable {
        /// The budget's part of refunded or recounted meals, and expired subsidies.
        case budget
        /// Balances that were paid out, and card payments that were returned.
        case payers
        /// Top-ups that were reversed or cancelled, and other corrections.
        case corrections
    }

    let lines: [Line]
    /// Owed to the payers when the period began and when it ended: what was on the accounts that the school had then.
    let opening: Money
    let closing: Money
    /// What the payers' accounts paid in the period for other months' meals, less what they paid for its own at another time.
    var ofOtherMonths: Money = .zero

    /// What the supplier is due for the period: what was bought, less what was given back.
    var dueToSupplier: Money { -sum { $0.side == OrganisationAccount.supplier.rawValue } }
    /// What each provider of paid services is due, in their order.
    var dueToProviders: [(name: String, amount: Money)] {
        var dues: [(name: String, amount: Money)] = []
        for line in lines {
            guard let name = line.provider else { continue }
            if dues.last?.name == name { dues[dues.count - 1].amount -= line.amount } else { dues.append((name, -line.amount)) }
        }
        return dues
    }
    /// What came from payers and the municipality.
    var came: Money { sum { !$0.isSupplied && $0.amount > .zero } }
    /// What went back to them.
    var went: Money { -sum { !$0.isSupplied && $0.amount < .zero } }
    /// What refunds of mistaken charges for meals gave back to the accounts, without the budget's part.
    var refundedToAccounts: Money {
        let sides: [String] = [OrganisationAccount.supplier.rawValue, OrganisationAccount.municipality.rawValue]
        return sum { $0.kind == Posting.Kind.refund.rawValue && sides.contains($0.side) }
    }
    /// What pupils who changed the school, or their brothers there, brought or took along, and what staff spent
    /// at another school than their account's.
    var moved: Money { closing - opening - ofOtherMonths - lines.reduce(.zero) { $0 + $1.amount } }

    /// Returns one part of `went`.
    func went(to outflow: Outflow) -> Money { -sum { $0.outflow == outflow } }

    private func sum(_ condition: (Line) -> Bool) -> Money { lines.filter(condition).reduce(.zero) { $0 + $1.amount } }
}

extension Transaction {
    /// What moved at a school from one moment until before another.
    func settlementLines(of school: UUID, from: Date, until: Date) throws -> [Settlement.Line] {
        // With a plain join to providers, the planner may read all schools' accounts in the order of their IDs.
        try records(
            """
            select a.kind as side, p.name, t.kind, t.purchase, count(*) as count, -sum(t.moved)::bigint as amount
            from account a
            cross join lateral (
                select kind, purchase, moved from organisation_line
                where line_of = a.id and made_at >= \(from) and made_at < \(until) offset 0
            ) t
            left join lateral (select name from provider where account_id = a.id offset 0) p on true
            where a.school_id = \(school) and a.person_id is null
            group by a.kind, p.name, t.kind, t.purchase
            order by a.kind, p.name, t.kind, t.purchase
            """, as: Settlement.Line.self)
    }

    /// The settlement of a school from one moment until before another.
    func settlement(of school: UUID, from: Date, until: Date) throws -> Settlement {
        let lines = try settlementLines(of: school, from: from, until: until)
        // Each end of the period counts the accounts that the school had then: what is on them now, less what has moved since.
        // A transfer names an account of every child whose money it moves.
        // The charges' time is compared outside `offset 0`: inside, the planner may search all schools' charges of the period for each account.
        let (opening, closing) = try first(
            """
            with own as (
                select id, person_id, balance, bool_or(is_start) as at_start, bool_or(not is_start) as at_end from (
                    select *, true as is_start from \(EarlierAccounts.of(school, at: from)) m
                    union all select *, false from \(EarlierAccounts.of(school, at: until)) m
                ) m group by id, person_id, balance
            ), held as (
                select id, person_id in (select person_id from own where at_start) as at_start,
                    person_id in (select person_id from own where at_end) as at_end
                from account where person_id = any(array(select person_id from own))
            ), line as (
                select k.decided_at as made_at, -k.amount as moved, own.at_start, own.at_end from own cross join lateral (
                    select decided_at, amount from charge
                    where account_id = own.id and payee_id is not null
                        and position > \(EarlierPlace.ofCharges(of: "own.id", before: from)) offset 0
                ) k where k.decided_at >= \(from)
                union all
                select t.made_at, e.amount, e.account_id in (select id from held where at_start),
                    e.account_id in (select id from held where at_end)
                from (
                    select t.id, t.made_at from held cross join lateral (
                        select id, made_at from transfer where account_id = held.id and made_at >= \(from)
                        union all
                        select id, made_at from transfer where other_id = held.id and made_at >= \(from)
                    ) t group by t.id, t.made_at
                ) t
                cross join lateral (select account_id, amount from entry where transfer_id = t.id and position is not null offset 0) e
            )
            select coalesce(sum(amount) filter (where at_start), 0)::bigint, coalesce(sum(amount) filter (where at_end), 0)::bigint
            from (
                select balance as amount, at_start, at_end from own
                union all
                select balance, meals_id in (select id from own where at_start), meals_id in (select id from own where at_end)
                from subsidy where meals_id = any(array(select id from own))
                union all
                select -moved, at_start, at_end and made_at >= \(until) from line
            ) parts
            """, as: Money.self, Money.self) ?? (.zero, .zero)
        return Settlement(lines: lines, opening: opening, closing: closing)
    }
}
