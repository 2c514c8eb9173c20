import Events
import Foundation
import Kernel
import Postgres
import Web

/// The comparison of a month's sales with Ledger's sums, payer by payer (SM-8).
struct MonthAgreement: Sendable, Equatable {
    struct Difference: Sendable, Equatable {
        /// The category that pays; nil for the children's own accounts.
        let category: UUID?
        let sold: Money
        let booked: Money
        let days: [Day]
    }

    enum State: String, Sendable {
        /// Ledger has not published sums for the month yet.
        case waiting
        case agrees
        /// The sums agreed at Ledger's last count, and there have been sales since.
        case agreedThen
        case differs
    }

    let state: State
    let differences: [Difference]
    /// The total sold; `budget` is the part that the budget paid, and `buffet` the part for goods other than meals.
    let sold: Money
    let budget: Money
    let buffet: Money
    /// What staff bought, which is in no sheet and no part of `buffet`.
    let staff: Money

    /// Returns each payer whose sold and booked totals differ, with the days on which they differ.
    static func differences(sold: [MealMonthSum], booked: [MealMonthSum]) -> [Difference] {
        Set((sold + booked).map(\.categoryID)).compactMap { payer -> Difference? in
            let ours = sold.filter { $0.categoryID == payer }
            let theirs = booked.filter { $0.categoryID == payer }
            guard ours.map(\.amount).total != theirs.map(\.amount).total else { return nil }
            let byDay = Dictionary(ours.map { ($0.day, $0.amount) } + theirs.map { ($0.day, -$0.amount) }, uniquingKeysWith: +)
            return Difference(
                category: payer, sold: ours.map(\.amount).total, booked: theirs.map(\.amount).total,
                days: byDay.filter { $0.value != .zero }.keys.sorted())
        }.sorted { ($0.category?.text ?? "") < ($1.category?.text ?? "") }
    }

    init(of booked: BookedMonth, in transaction: borrowing Transaction) throws {
        let sums = try transaction.records(
            """
            with line as materialized (
                select m.id, m.sale_id, m.kind, m.day, m.amount, m.cost, m.is_staff,
                    coalesce(m.made_at >= \(booked.until)::timestamptz, false) as is_late
                from \(booked.movements()) m
            ), part as (
                select day, category_id, amount_kopecks as amount,
                    movement_id in (select id from line where is_late)
                        or sale_id in (select sale_id from line where is_late and kind = 'charge') as is_late
                from budget_part where school_id = \(booked.school) and month = \(booked.month.first)
            )
            select day, category_id, is_late, sum(amount)::bigint as amount, sum(buffet)::bigint as buffet,
                sum(staff)::bigint as staff
            from (
                select day, category_id, is_late, amount, 0 as buffet, 0 as staff from part
                union all select day, null, is_late, -amount, 0, 0 from part
                union all select day, null, is_late, amount, case when is_staff then 0 else amount - cost end,
                    case when is_staff then amount else 0 end
                from line
            ) paid group by day, category_id, is_late
            """
        ) { row in
            let sum = try MealMonthSum(day: row["day"], categoryID: row["category_id"], amount: row["amount"])
            return try (
                sum: sum, isLate: row["is_late", as: Bool.self], buffet: row["buffet", as: Money.self],
                staff: row["staff", as: Money.self]
            )
        }
        (sold, buffet) = (sums.map(\.sum.amount).total, sums.map(\.buffet).total)
        staff = sums.map(\.staff).total
        budget = sums.filter { $0.sum.categoryID != nil }.map(\.sum.amount).total
        let now = Self.differences(sold: sums.map(\.sum), booked: booked.sums)
        let then = booked.isClosed ? now : Self.differences(sold: sums.filter { !$0.isLate }.map(\.sum), booked: booked.sums)
        state = now.isEmpty ? .agrees : booked.until == nil ? .waiting : then.isEmpty ? .agreedThen : .differs
        differences = state == .differs ? then : []
    }
}

/// A `MonthAgreement` as sentences, for the partial `month/agreement`.
struct AgreementShown: Encodable, Sendable, Equatable {
    let state: String
    let isWrong: Bool
    let isWaiting: Bool
    let sentence: String
    let differences: [String]
    /// The address of the sales report of the first day that differs; only for the accountant.
    let dayReport: String?

    init(_ agreement: MonthAgreement, _ naming: MonthNaming) {
        let visit = naming.visit
        let format = naming.visit.format
        let counted = naming.booked.until.map { format.moment($0, now: visit.now) } ?? ""
        (state, isWrong, isWaiting) = (agreement.state.rawValue, agreement.state == .differs, agreement.state == .waiting)
        let meals: Money = agreement.sold - agreement.buffet - agreement.staff
        let sums = [meals, agreement.buffet, agreement.sold].map(format.money)
        let verdict =
            switch agreement.state {
            case .agrees where agreement.staff != .zero:
                visit.tr(
                    "The sheets agree with the books to the kopeck: meals %@, the buffet %@ and staff %@ make %@.",
                    sums[0], sums[1], format.money(agreement.staff), sums[2])
            case .agrees where agreement.buffet == .zero: visit.tr("The sheets agree with the books to the kopeck: %@.", sums[2])
            case .agrees:
                visit.tr("The sheets agree with the books to the kopeck: meals %@ and the buffet %@ make %@.", sums[0], sums[1], sums[2])
            case .agreedThen:
                visit.tr("The sheets agreed with the books at their last count (%@). Newer sales are compared in a few minutes.", counted)
            case .waiting: visit.tr("The books have not summed up this month yet. Look again in a few minutes.")
            case .differs: visit.tr("The sheets differ from the books, as counted %@.", counted)
            }
        let isClaimed = agreement.state == .agrees && agreement.budget != .zero
        sentence = isClaimed ? "\(verdict) \(visit.tr("Of it the budget paid %@.", format.money(agreement.budget)))" : verdict
        differences = agreement.differences.map { one in
            visit.tr(
                "%@: sold for %@, in the books %@. Days: %@.", one.category.map(naming.category) ?? visit.tr("Personal accounts"),
                format.money(one.sold), format.money(one.booked), format.list(of: one.days))
        }
        let first = naming.isNamed ? nil : agreement.differences.flatMap(\.days).min()
        dayReport = first.map { Routes.address("/canteen/sales", query: ["day": $0]) }
    }
}
