import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A charge that was refunded as not eaten, and has not been charged again.
struct UneatenRefund: Record, Sendable {
    let id: UUID
    let chargeID: UUID
    let accountID: UUID
    let accountNumber: String
    let day: Day
    let amount: Money
    /// The `ContradictionCause.key` of the decision.
    let cause: String
    /// Whether today's orders have the child at the school on that day, in the grade in which he was served.
    let isEnrolled: Bool
    /// Whether a request to charge it again waits for a second person.
    let isAskedAgain: Bool

    init(row: DatabaseRow) throws {
        id = try row["id"]
        chargeID = try row["charge_id"]
        isAskedAgain = try row["is_asked_again"]
        accountID = try row["account_id"]
        accountNumber = try row["number"]
        day = try row["day"]
        amount = try row["amount"]
        cause = try row["cause"]
        isEnrolled = try row["is_enrolled"]
    }

    /// Returns a school's refunds for the meals of some days, by account number and day.
    static func all(at school: UUID, from first: Day, through last: Day, in tx: borrowing Transaction) throws -> [UneatenRefund] {
        try tx.records(
            """
            select r.id, r.charge_id, d.account_id, m.number, d.day, r.amount, d.cause, again.state is not null as is_asked_again,
                exists (
                    select from stay_with_grade s
                    where s.person_id = m.person_id and s.school_id = d.school_id and s.grade = d.grade
                        and coalesce(s.from_on <= d.day, true) and coalesce(s.until_on >= d.day, true) offset 0) as is_enrolled
            from meal_decision d
            cross join lateral (select person_id, number from meals_account where id = d.account_id offset 0) m
            cross join lateral (
                select q.id, q.charge_id, q.amount from refund_request q
                cross join lateral (select coalesce(meal_on, business_on) as day, state from charge where id = q.charge_id offset 0) k
                where q.account_id = d.account_id and q.group_id = d.id and q.state = 'confirmed' and k.day = d.day
                    and k.state = 'posted' offset 0
            ) r
            left join lateral (
                select state from recharge_request where account_id = d.account_id and refund_id = r.id and state <> 'refused' offset 0
            ) again on true
            where d.school_id = \(school) and d.made_at >= \(SchoolZone.moscow.start(of: first - 1))
                and d.day between \(first) and \(last) and d.choice = 'uneaten' and again.state is distinct from 'confirmed'
            order by m.number, d.day, r.id
            """, as: UneatenRefund.self)
    }

    /// Returns those of a school's refunds whose order or period no longer covers their day.
    static func withoutCause(among all: [UneatenRefund], at school: UUID, in tx: borrowing Transaction) throws -> [UneatenRefund] {
        let order: String = ContradictionCause.order.key
        let refunds: [UneatenRefund] = all.filter { $0.cause == order || $0.cause.hasPrefix("home ") }
        let periods: [HomePeriod] = try refunds.allSatisfy { $0.cause == order } ? [] : Directory.schoolDays(of: school, in: tx).homePeriods
        let byKey: [String: [HomePeriod]] = Dictionary(grouping: periods.filter(\.keepsAtHome)) { ContradictionCause.home($0).key }
        return refunds.filter { refund in
            if refund.cause == order { return refund.isEnrolled }
            return !(byKey[refund.cause] ?? []).contains { $0.first <= refund.day && refund.day <= $0.last }
        }
    }
}
