import Events
import Foundation
import Kernel
import Postgres

/// The differences between what the budget owes for a school's meals, by the facts as known now, and what it has paid;
/// and the days whose charges contradict those facts.
struct Recount: Sendable, Equatable {
    /// What is to be corrected in one charge.
    struct Difference: Sendable, Equatable {
        let charge: StandingCharge
        let cause: RecountCause
        /// Of the child on the meal's day.
        let grade: Int?
        /// What the categories pay in addition from each budget; below zero what they get back.
        let claims: [StandingCharge.Claim]
        /// How many corrections the charge has had.
        var earlier = 0
        /// What the family gets back; below zero what it is charged.
        var family: Money = .zero
        /// The same of each subsidy.
        var subsidies: [UUID: Money] = [:]

        /// The change of each category's part, whichever budgets pay it.
        var parts: [BudgetPart] {
            Dictionary(grouping: claims.map(\.part), by: \.key).sorted { $0.key < $1.key }
                .map { BudgetPart(categoryID: $1[0].categoryID, meal: $1[0].meal, amount: $1.amount) }.filter { $0.amount != .zero }
        }

        /// Of its correction. A charge's next correction has one id, whoever posts it.
        var id: UUID { .derived(from: charge.id, "correction \(earlier)") }

        /// All that the accountant agrees to.
        var fingerprint: String {
            let parts: [String] = claims.map { "\($0.key) \($0.part.amount.kopecks)" }
            return "\(id.text) \(family.kopecks) \(parts.joined(separator: " "))"
        }
    }

    /// Whose meals are compared, and of which days.
    enum Scope: Sendable {
        case school(ClosedRange<Day>)
        /// Each account from its day on.
        case accounts([UUID: Day])
    }

    /// By account, day and time of sale.
    let differences: [Difference]
    /// By account and day. A day that an order or a period at home contradicts is here even if it has no difference.
    let contradictions: [ContradictedDay]

    /// The first day that is recounted: older documents may have been deleted after their term of keeping.
    static func firstDay(today: Day) -> Day { (1...12).reduce(Month(of: today)) { month, _ in month.previous }.first }

    /// Compares a month's meals, and those of any month whose documents or categories have changed since.
    ///
    /// - Parameter month: nil for the latter alone.
    init(of school: UUID, month: Month?, today: Day, in transaction: borrowing Transaction) throws {
        let noted: [(UUID, Day)] = try transaction.rows(
            "select account_id, first_day from account_to_recount where school_id = \(school)", as: UUID.self, Day.self)
        var scopes: [Scope] = noted.isEmpty ? [] : [.accounts(Dictionary(noted, uniquingKeysWith: min))]
        if let month { scopes.append(.school(month.first...(month.next.first - 1))) }
        try self.init(of: school, scopes, today: today, in: transaction)
    }

    /// - Parameter days: nil for all days of the scopes.
    init(
        of school: UUID, _ scopes: [Scope], only days: Set<Day>? = nil, today: Day, in transaction: borrowing Transaction
    ) throws {
        let chosen: [StandingCharge] = try Self.charges(at: school, scopes, today: today, in: transaction)
            .filter { days?.contains($0.day) ?? true }
        let verdicts: [ServedDays.Verdict] = try Self.compare(chosen, at: school, in: transaction)
        let found: [Difference] = verdicts.flatMap(\.differences).sorted {
            ($0.charge.accountID, $0.charge.day, $0.charge.sale.soldAt, $0.charge.id)
                < ($1.charge.accountID, $1.charge.day, $1.charge.sale.soldAt, $1.charge.id)
        }
        differences = try found.isEmpty ? [] : Self.shared(found, in: transaction)
        contradictions = verdicts.compactMap(\.contradiction).sorted { ($0.accountID, $0.day) < ($1.accountID, $1.day) }
    }

    /// Returns the charges for meals that a school has served within some scopes, back to the first day that is recounted.
    static func charges(at school: UUID, _ scopes: [Scope], today: Day, in transaction: borrowing Transaction) throws -> [StandingCharge] {
        let parts: [SQL] = scopes.map { $0.charges(at: school, since: firstDay(today: today)) }
        guard let first = parts.first else { return [] }
        let ids: SQL = parts.dropFirst().reduce(first) { "(\($0)) union (\($1))" }
        return try StandingCharge.all(among: ids, in: transaction)
    }

    /// The contradicted days that can be decided: those of which no refund waits.
    var undecided: [ContradictedDay] { contradictions.filter { !$0.awaitsRefund } }

    /// How many accounts have such days.
    var undecidedAccounts: Int { Set(undecided.map(\.accountID)).count }

    struct ChildDay: Hashable {
        let child: UUID
        let day: Day
    }

    private static func compare(
        _ charges: [StandingCharge], at school: UUID, in transaction: borrowing Transaction
    ) throws -> [ServedDays.Verdict] {
        guard let first = charges.map(\.day).min() else { return [] }
        let served = try ServedDays(of: charges, since: first, at: school, in: transaction)
        let verdicts: [ServedDays.Verdict] = Dictionary(grouping: charges) { ChildDay(child: $0.personID, day: $0.day) }
            .values.map(served.judge)
        let found: [Difference] = verdicts.flatMap(\.differences)
        guard !found.isEmpty else { return verdicts }
        // A meal is paid once. After a move that was dated back, the school that has paid gives its part back first.
        let paid: [(ChildDay, [String])] = try transaction.rows(
            """
            select m.person_id, p.day, p.meal from meals_account m cross join lateral (
                select day, meal from budget_part where account_id = m.id and day >= \(first) and school_id <> \(school)
                group by day, meal having sum(amount) > 0
            ) p where m.id = any(\(Array(Set(found.map(\.charge.accountID)))))
            """, as: UUID.self, Day.self, String.self
        ).map { (ChildDay(child: $0.0, day: $0.1), [$0.2]) }
        let paidElsewhere: [ChildDay: [String]] = Dictionary(paid, uniquingKeysWith: +)
        // On the day of a move each school pays for the meals that it served.
        return verdicts.map { verdict in
            let isWaiting: Bool = verdict.differences.contains { difference in
                let meals: [String] = paidElsewhere[ChildDay(child: difference.charge.personID, day: difference.charge.day)] ?? []
                return difference.parts.contains { $0.amount > .zero && meals.contains($0.meal) }
            }
            guard isWaiting else { return verdict }
            if case .benefit = verdict.contradiction?.cause { return ServedDays.Verdict(differences: [], contradiction: nil) }
            return ServedDays.Verdict(differences: [], contradiction: verdict.contradiction)
        }
    }

    /// Compares one child's day. While each category has paid what it owes on the right terms, it does not matter in which sale.
    ///
    /// - Parameter percentages: those of the day, by category.
    static func differences(
        in charges: [StandingCharge], _ categories: [BudgetDay.Category], percentages: [UUID: BudgetPercentages], grade: Int?
    ) -> [Difference] {
        let owed = BudgetDay(sales: charges.map(\.sale), categories: categories)
        let paid: [UUID: Money] = Dictionary(
            charges.flatMap(\.parts).map { ($0.categoryID, $0.amount) }, uniquingKeysWith: +)
        let isDescribed: Bool = charges.allSatisfy { $0.parts.isEmpty || !$0.sale.portions.isEmpty }
        let isPaid: Bool = owed.totals == paid
        func named(_ part: BudgetPart) -> MealBudget? { categories.first { $0.id == part.categoryID }?.budget }
        let isMisplaced: Bool = charges.flatMap(\.claims).contains {
            $0.budget(under: named($0.part)) != $0.budget || $0.percentages != percentages[$0.part.categoryID]
        }
        guard isPaid ? isMisplaced : isDescribed else { return [] }
        let before: Money = paid.values.total
        let after: Money = owed.totals.values.total
        let cause: RecountCause =
            before == .zero
            ? .granted : after == .zero ? .withdrawn : after > before ? .raised : after < before ? .lowered : .reassigned
        return charges.compactMap { charge in
            let due: [StandingCharge.Claim] = (isPaid ? charge.parts : owed.parts[charge.sale.id] ?? []).map { part in
                let standing: StandingCharge.Claim? = charge.claims.first { $0.part.key == part.key }
                let budget: MealBudget = standing?.budget(under: named(part)) ?? named(part) ?? .municipal
                return StandingCharge.Claim(part: part, budget: budget, percentages: percentages[part.categoryID])
            }
            let all: [StandingCharge.Claim] = due + charge.claims.map { $0.with(-$0.part.amount) }
            let claims: [StandingCharge.Claim] = Dictionary(grouping: all, by: \.key).sorted { $0.key < $1.key }
                .map { _, same in same[0].with(same.map(\.part).amount) }.filter { $0.part.amount != .zero }
            return claims.isEmpty ? nil : Difference(charge: charge, cause: cause, grade: grade, claims: claims)
        }
    }

    /// Divides each difference between the family and its subsidies.
    private static func shared(_ found: [Difference], in transaction: borrowing Transaction) throws -> [Difference] {
        let ids: [UUID] = found.map(\.charge.id)
        let payers: [UUID: [StandingCharge.Payer]] = try StandingCharge.payers(of: ids, in: transaction)
        let earlier: [UUID: Int] = Dictionary(
            try transaction.rows(
                "select about_id, count(*) from correction where about_id = any(\(ids)) group by about_id",
                as: UUID.self, Int.self), uniquingKeysWith: +)
        var funds = try SubsidyFunds(of: Array(Set(found.map(\.charge.accountID))), in: transaction)
        return found.map { unshared in
            var difference: Difference = unshared
            difference.earlier = earlier[difference.charge.id] ?? 0
            difference.subsidies = funds.share(
                difference.parts.amount, of: difference.charge, paidBy: payers[difference.charge.id] ?? [])
            difference.family = difference.parts.amount - difference.subsidies.values.total
            return difference
        }
    }
}

extension Recount.Scope {
    /// A subquery of the ids of the charges that were paid to a school's supplier.
    fileprivate func charges(at school: UUID, since oldest: Day) -> SQL {
        let supplier: UUID = OrganisationAccount.supplier.id(of: school)
        switch self {
        case .school(let days):
            let first: Day = max(days.lowerBound, oldest)
            return """
                select charge_id from meal_line
                where supplier_id = \(supplier) and kind = 'charge' and (portions is not null or budget > 0)
                    and made_at >= \(SchoolZone.moscow.start(of: first - 1)) and day between \(first) and \(days.upperBound)
                """
        case .accounts(let firstDays):
            let accounts: [UUID] = Array(firstDays.keys)
            let days: [Day] = firstDays.values.map { max($0, oldest) }
            let earlier: SQL = EarlierPlace.ofCharges(of: "a.id", beforeValueOf: "(a.first_day - 2)")
            return """
                select k.id from unnest(\(accounts)::uuid[], \(days)::date[]) as a (id, first_day)
                cross join lateral (
                    select id, decided_at, meal_on, business_on, portions, budget, payee_id from charge
                    where account_id = a.id and payee_id is not null and decided_at >= a.first_day - 2
                        and position > (select \(earlier))
                    union all
                    select id, decided_at, meal_on, business_on, portions, budget, payee_id from charge
                    where account_id = a.id and payee_id is null and decided_at >= a.first_day - 2
                    offset 0
                ) k
                where coalesce(k.meal_on, k.business_on) >= a.first_day and (k.portions is not null or k.budget > 0)
                    and (k.payee_id = \(supplier) or k.payee_id is null
                        and exists (select from entry e where e.transfer_id = k.id and e.account_id = \(supplier) offset 0))
                """
        }
    }
}
