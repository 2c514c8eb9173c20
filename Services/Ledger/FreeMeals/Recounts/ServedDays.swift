import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Judges a school's charges day by day, against orders, periods at home, entitlements and the accountant's earlier decisions.
struct ServedDays: Sendable {
    struct Verdict {
        /// The corrections that today's facts and decisions call for.
        let differences: [Recount.Difference]
        let contradiction: ContradictedDay?
        /// Nil unless a decision about an order or a period at home holds for the day.
        var decided: DecidedMealDay?
    }

    private struct Key: Hashable {
        let account: UUID
        let day: Day
    }

    private struct Decided: Sendable {
        let cause: String
        let choice: MealChoice?
        let grade: Int?
    }

    let rights: Entitlements
    private let calendar: SchoolDays
    /// The decisions about who pays, the earliest first.
    private var decisions: [Key: [Decided]] = [:]
    /// The grade for which the budget paid at the time of sale.
    private var bookedGrades: [Key: Int] = [:]
    private var awaitingRefund: Set<UUID> = []

    init(of charges: [StandingCharge], since first: Day, at school: UUID, in tx: borrowing Transaction) throws {
        rights = try Entitlements(of: Array(Set(charges.map(\.personID))), at: school, in: tx)
        calendar = try Directory.schoolDays(of: school, in: tx)
        let last: Day = charges.map(\.day).max() ?? first
        let notes: [Note] = try tx.records(
            """
            select a.id as account_id, n.day, n.cause, n.choice, n.grade, n.charge_id
            from unnest(\(Array(Set(charges.map(\.accountID))))::uuid[]) a (id) cross join lateral (
                select day, cause, choice, grade, null::uuid as charge_id, made_at from meal_decision
                where account_id = a.id and day between \(first) and \(last) and school_id = \(school) and choice <> 'uneaten'
                union all
                select day, null, null, grade, null, null from budget_part
                where account_id = a.id and day between \(first) and \(last) and school_id = \(school) and movement_id = charge_id
                union all
                select null, null, null, null, charge_id, null from refund_request where account_id = a.id and state = 'asked'
                offset 0
            ) n order by n.made_at, n.grade
            """, as: Note.self)
        for note in notes {
            if let charge = note.chargeID { awaitingRefund.insert(charge) }
            guard let day = note.day else { continue }
            let key: Key = Key(account: note.accountID, day: day)
            if let cause = note.cause {
                decisions[key, default: []].append(Decided(cause: cause, choice: note.choice.flatMap(MealChoice.init), grade: note.grade))
            } else {
                bookedGrades[key] = note.grade
            }
        }
    }

    /// - Parameter charges: all of one child's charges of one day.
    func judge(_ charges: [StandingCharge]) -> Verdict {
        guard let first = charges.first, rights.knows(first.personID) else { return Verdict(differences: [], contradiction: nil) }
        let key: Key = Key(account: first.accountID, day: first.day)
        let meals: [StandingCharge] = charges.filter { $0.sale.left > .zero && !($0.sale.portions.isEmpty && $0.parts.isEmpty) }
        let grade: Int? = rights.grade(of: first.personID, on: first.day)
        func differences(inGrade grade: Int?) -> [Recount.Difference] {
            Recount.differences(
                in: charges, rights.categories(of: first.personID, on: first.day, inGrade: grade),
                percentages: rights.percentages(on: first.day), grade: grade)
        }
        func listed(_ cause: ContradictionCause, _ grade: Int?, _ outcomes: [MealChoice: [Recount.Difference]]) -> ContradictedDay {
            ContradictedDay(
                accountID: first.accountID, personID: first.personID, day: first.day, cause: cause, charges: meals, grade: grade,
                className: rights.className(of: first.personID, on: first.day),
                outcomes: outcomes, isEntitled: !rights.categories(of: first.personID, on: first.day, inGrade: grade).isEmpty,
                awaitsRefund: charges.contains { awaitingRefund.contains($0.id) })
        }
        var counted: Int? = grade
        var holding: DecidedMealDay?
        let enrolled: Int? = rights.isEnrolled(first.personID, on: first.day) ? grade : nil
        if let absence = absence(at: meals, grade: enrolled, booked: bookedGrades[key]) {
            // After an order the family pays what today's facts leave to it. On a day at home it pays the whole price.
            let ifFamilyPays: Int? = absence == .order ? enrolled : nil
            guard let decided = decisions[key]?.last(where: { $0.cause == absence.key }) else {
                let nearest: Int? = grade ?? rights.nearestGrade(of: first.personID, to: first.day)
                let served: Int? = absence == .order ? bookedGrades[key] ?? nearest : grade
                let outcomes: [MealChoice: [Recount.Difference]] = [
                    .budget: differences(inGrade: served), .family: differences(inGrade: ifFamilyPays),
                ]
                return Verdict(differences: differences(inGrade: grade), contradiction: listed(absence, served, outcomes))
            }
            counted = decided.choice == .budget ? decided.grade : ifFamilyPays
            holding = DecidedMealDay(personID: first.personID, day: first.day, grade: counted)
        }
        let found: [Recount.Difference] = differences(inGrade: counted)
        guard let change = found.first?.cause else { return Verdict(differences: [], contradiction: nil, decided: holding) }
        let payer: MealChoice = change == .withdrawn || change == .lowered ? .family : .budget
        let parts: [BudgetPart] = found.flatMap(\.claims).map(\.part).sorted { ($0.amount, $0.categoryID) < ($1.amount, $1.categoryID) }
        let category: UUID? = (payer == .family ? parts.first : parts.last)?.categoryID
        let contradiction: ContradictedDay? = category.map { listed(.benefit(change, category: $0), counted, [payer: found]) }
        return Verdict(differences: found, contradiction: contradiction, decided: holding)
    }

    /// Returns the days of a month for which a decision about an order or a period at home holds, by child and day.
    static func decided(in month: Month, at school: UUID, today: Day, _ tx: borrowing Transaction) throws
        -> [DecidedMealDay]
    {
        let found: [(UUID, Day)] = try tx.rows(
            """
            select account_id, min(day) from meal_decision
            where school_id = \(school) and made_at >= \(SchoolZone.moscow.start(of: month.first - 1))
                and day >= \(month.first) and day < \(month.next.first) and choice <> 'uneaten' and (cause = 'order' or cause like 'home %')
            group by account_id
            """, as: UUID.self, Day.self)
        guard !found.isEmpty else { return [] }
        let scope: Recount.Scope = .accounts(Dictionary(found, uniquingKeysWith: min))
        let charges: [StandingCharge] = try Recount.charges(at: school, [scope], today: today, in: tx)
            .filter { $0.day < month.next.first }
        let served: ServedDays = try ServedDays(of: charges, since: month.first, at: school, in: tx)
        return Dictionary(grouping: charges) { Key(account: $0.accountID, day: $0.day) }.values.compactMap { served.judge($0).decided }
            .sorted { ($0.personID, $0.day) < ($1.personID, $1.day) }
    }

    /// Returns the fact by which the child was not where these meals were served to him.
    private func absence(at meals: [StandingCharge], grade: Int?, booked: Int?) -> ContradictionCause? {
        guard let first = meals.min(by: { $0.sale.soldAt < $1.sale.soldAt }) else { return nil }
        guard let grade else { return .order }
        if let booked, booked != grade {
            let then: [BudgetDay.Category] = rights.categories(of: first.personID, on: first.day, inGrade: booked)
            if then != rights.categories(of: first.personID, on: first.day) { return .order }
        }
        guard !calendar.homePeriods.isEmpty, let schoolClass = rights.schoolClass(of: first.personID, on: first.day),
            let period = calendar.learningDay(first.day, of: schoolClass, pupil: first.personID).homePeriod
        else { return nil }
        // A child who comes although the period is known may eat. His own purchase shows that he came; a class's meal does not.
        let isOnlyWithClass: Bool = meals.allSatisfy { $0.purchase == Purchase.collective.rawValue }
        return period.contradictsMeals(soldAt: first.sale.soldAt) || period.keepsAtHome && isOnlyWithClass ? .home(period) : nil
    }

    /// A decision, a booked grade or a waiting refund.
    private struct Note: Record {
        let accountID: UUID
        let day: Day?
        let cause: String?
        let choice: String?
        let grade: Int?
        let chargeID: UUID?

        init(row: DatabaseRow) throws {
            accountID = try row["account_id"]
            day = try row["day"]
            cause = try row["cause"]
            choice = try row["choice"]
            grade = try row["grade"]
            chargeID = try row["charge_id"]
        }
    }
}

extension HomePeriod {
    var keepsAtHome: Bool { kind != .mayStayHome }

    /// Whether the period keeps its pupils at home, and was entered or changed after a sale.
    func contradictsMeals(soldAt moment: Date) -> Bool { keepsAtHome && changedAt.map { $0 > moment } ?? false }
}
