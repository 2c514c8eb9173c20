import Events
import Foundation
import Kernel
import Web

/// A group of contradicted charges with its form.
struct ContradictionGroupView: Encodable, Sendable {
    struct Row: Encodable, Sendable {
        let id: String
        let title: String
        let statement: String?
        let details: [String]
        let isTicked: Bool
        /// For `ticked-sums.js`: the account's balance, and what the family gets by each choice in their order, in kopecks.
        let balance: Int64
        let gains: String
    }

    struct Choice: Encodable, Sendable {
        let value: String
        let title: String
        /// What holds for the choice whichever rows are ticked.
        let note: String?
        /// What the ticked rows do to the balances.
        let effect: String
        let isChosen: Bool
    }

    /// The sentences of a choice's `effect`, with `{}` where `ticked-sums.js` puts a figure.
    struct Sentences: Encodable, Sendable {
        let back: String
        let charged: String
        let unchanged: String
        let debtors: String
    }

    /// A group of up to this many rows shows them unfolded.
    private static let mostOpenRows: Int = 5
    private static let mostNamedClasses: Int = 6

    let id: String
    let title: String
    let summary: String
    /// Compares each rate that now holds with what was paid, and names the sums that pass from one budget to another.
    let rateChanges: [String]
    let count: Int
    let countText: String
    let isOpen: Bool
    let areRowsOpen: Bool
    let rows: [Row]
    let choices: [Choice]
    let reason: Field
    let sentences: Sentences
    /// Sent back to agree to the debit that the page has named; nil until the form has asked for that.
    let agreement: String?

    /// - Parameter titles: of the school's categories.
    init(
        _ group: ContradictionGroup, isFirst: Bool, at school: UUID, accounts: [UUID: Account], titles: [UUID: String],
        rates: [UUID: [MealRate]], _ sent: FormRenderer
    ) {
        let visit: Visit = sent.visit
        let inputs: MealDecisionForm.Fields = MealDecisionForm.inputs
        let form: FormRenderer = sent.ifSent(sent.reader?[inputs.group] == group.id)
        let ticked: Set<String>? = form.reader.map { Set($0[inputs.rows] ?? []) }
        let offered: [MealChoice] = group.choices
        id = group.id
        title = Self.title(of: group, accounts: accounts, titles: titles, visit)
        rateChanges =
            Self.rateChanges(of: group, rates: rates, visit) + Self.budgetChanges(of: group, visit) + Self.shareChanges(of: group, visit)
        let all: [ContradictionGroup.Row] = group.rows
        let decided: [ContradictedDay] = all.filter { ticked?.contains($0.id) ?? true }.flatMap(\.days)
        let holders: String = visit.trn(Set(group.days.map(\.accountID)).count, "%d account", "%d accounts")
        summary = "\(holders), \(Self.summary(of: group.days, visit))"
        count = group.days.flatMap(\.charges).count
        countText = visit.trn(count, "%d charge", "%d charges")
        isOpen = sent.reader == nil ? isFirst : form.reader != nil
        rows = all.compactMap { row -> Row? in
            guard let account = accounts[row.days[0].accountID] else { return nil }
            let isHere: Bool = account.schoolID == school && account.isOpen
            let gains: [Money] = offered.map { choice in row.days.map { $0.gain(by: choice) }.total }
            var details: [String] = [Self.summary(of: row.days, visit), Self.meals(of: row.days, visit)]
            details += zip(offered, gains).map { Self.outcome(of: $0, gain: $1, visit) }
            if !isHere { details.append(visit.tr("The pupil has left this school.")) }
            return Row(
                id: row.id, title: account.number.spacedNumber,
                statement: account.schoolID == school ? account.statementAddressForDesk : nil, details: details,
                isTicked: ticked?.contains(row.id) ?? true, balance: account.balance.kopecks,
                gains: gains.map { String($0.kopecks) }.joined(separator: " "))
        }.sorted { $0.title < $1.title }
        areRowsOpen = rows.count <= Self.mostOpenRows || form.reader != nil
        // Only a document or a rate says who pays. After an order or days at home the accountant must find out what happened.
        var proposed: MealChoice?
        if case .benefit = group.cause { proposed = offered.last }
        let chosen: MealChoice? = form.reader?[inputs.choice] ?? proposed
        choices = offered.map { choice in
            Choice(
                value: choice.rawValue, title: Self.title(of: choice, visit),
                note: Self.note(of: choice, group.days, visit), effect: Self.effect(of: choice, decided, accounts: accounts, visit),
                isChosen: choice == chosen)
        }
        reason = form.field(inputs.reason, id: "reason-\(group.id)")
        sentences = Sentences(
            back: visit.tr("Families get back %@.", "{}"), charged: visit.tr("Families are charged %@ more.", "{}"),
            unchanged: visit.tr("The families' balances stay as they are."),
            debtors: visit.tr("Accounts that have less than that: %@.", "{}"))
        let isAsked: Bool = form.reader != nil && sent.errors[inputs.agreement] != nil
        agreement = isAsked ? chosen.map { MealDecisionForm.agreement(to: $0, rows: ticked ?? []) } : nil
    }

    static func title(of choice: MealChoice, _ visit: Visit) -> String {
        switch choice {
        case .uneaten: visit.tr("The meals were not eaten")
        case .budget: visit.tr("The budget pays by the entitlement")
        case .family: visit.tr("The family pays")
        }
    }

    private static func title(of group: ContradictionGroup, accounts: [UUID: Account], titles: [UUID: String], _ visit: Visit) -> String {
        switch group.cause {
        case .order:
            let number: String = accounts[group.days[0].accountID]?.number.spacedNumber ?? ""
            return visit.tr("Account %@: by the orders, the pupil was not in this school or grade", number)
        case .home(let period):
            let days: String = visit.tr(
                "Meals were charged for the days at home from %@ to %@", visit.date(period.first), visit.date(period.last))
            let names: [ClassName] = Set(group.days.compactMap(\.className)).sorted { ($0.grade, $0.letter) < ($1.grade, $1.letter) }
            let classes: String =
                names.count > mostNamedClasses ? visit.tr("classes: %@", names.count) : names.map(\.text).joined(separator: ", ")
            return [days, classes, period.reason ?? ""].filter { !$0.isEmpty }.joined(separator: " · ")
        case .benefit(let change, let category):
            return "«\(titles[category] ?? visit.tr("Category"))»: \(visit.words(change))"
        }
    }

    /// A replaced rate is not stored, so the most that the category has paid for one child's day stands for it.
    private static func rateChanges(of group: ContradictionGroup, rates: [UUID: [MealRate]], _ visit: Visit) -> [String] {
        guard case .benefit(let change, let category) = group.cause, change == .raised || change == .lowered else { return [] }
        let known: [MealRate] = (rates[category] ?? []).sorted { $0.from < $1.from }
        return known.compactMap { rate -> String? in
            let days: [ContradictedDay] = group.days.filter { day in known.last { $0.from <= day.day }?.from == rate.from }
            let paid: [Money] = days.map { day in day.charges.flatMap(\.parts).filter { $0.categoryID == category }.map(\.amount).total }
            guard let most = paid.max(), most != rate.amount else { return nil }
            return visit.tr(
                "From %@ the rate is %@ a day, but the category has paid up to %@ a day.", visit.date(rate.from),
                visit.money(rate.amount), visit.money(most))
        }
    }

    private static func budgetChanges(of group: ContradictionGroup, _ visit: Visit) -> [String] {
        guard case .benefit = group.cause else { return [] }
        let claims: [StandingCharge.Claim] = group.days.flatMap { $0.outcomes.values.joined() }.flatMap(\.claims)
        let changes: [(budget: MealBudget, amount: Money)] = MealBudget.allCases
            .map { budget in (budget, claims.filter { $0.budget == budget }.map(\.part).amount) }.filter { $0.amount != .zero }
        guard changes.count > 1 else { return [] }
        return changes.map { budget, amount in
            let name: String = visit.words(ofBudget: budget)
            return amount > .zero
                ? visit.tr("The %@ budget will owe %@ more.", name, visit.money(amount))
                : visit.tr("The %@ budget will owe %@ less. What it has paid of that becomes its overpayment.", name, visit.money(-amount))
        }
    }

    private static func shareChanges(of group: ContradictionGroup, _ visit: Visit) -> [String] {
        guard case .benefit(.reassigned, _) = group.cause else { return [] }
        let claims: [StandingCharge.Claim] = group.days.flatMap { $0.outcomes.values.joined() }.flatMap(\.claims)
        return Dictionary(grouping: claims, by: \.percentages).compactMap { percentages, same -> String? in
            let amount: Money = same.map(\.part).amount
            guard let shares = percentages.map(visit.words(ofPercentages:)), amount != .zero else { return nil }
            return amount > .zero
                ? visit.tr("Reports will divide %@ in these shares: %@.", visit.money(amount), shares)
                : visit.tr("Reports will stop dividing %@ in these shares: %@.", visit.money(-amount), shares)
        }.sorted()
    }

    private static func summary(of days: [ContradictedDay], _ visit: Visit) -> String {
        let dates: [Day] = Set(days.map(\.day)).sorted()
        guard let first = dates.first, let last = dates.last else { return "" }
        let count: String = visit.trn(dates.count, "%d day", "%d days")
        let when: String = first == last ? visit.date(first) : "\(visit.date(first)) – \(visit.date(last)), \(count)"
        let charges: [StandingCharge] = days.flatMap(\.charges)
        return visit.tr(
            "%@: charged %@, of which the budget paid %@", when, visit.money(charges.map(\.sale.left).total),
            visit.money(charges.map(\.parts.amount).total))
    }

    /// Returns how many charges these are, and for which meals.
    private static func meals(of days: [ContradictedDay], _ visit: Visit) -> String {
        let charges: [StandingCharge] = days.flatMap(\.charges)
        let served: Set<String> = Set(charges.flatMap(\.sale.portions).map(\.meal) + charges.flatMap(\.parts).map(\.meal))
        let names: String = BudgetDay.meals.filter(served.contains).map { ChildCategory.name(ofMeal: $0, visit) }.joined(separator: ", ")
        return [visit.trn(charges.count, "%d charge", "%d charges"), names].filter { !$0.isEmpty }.joined(separator: ": ")
    }

    /// Returns what a choice would do to one row's family.
    private static func outcome(of choice: MealChoice, gain: Money, _ visit: Visit) -> String {
        let name: String = title(of: choice, visit)
        if gain > .zero { return visit.tr("If you choose «%@», the family gets back %@.", name, visit.money(gain)) }
        if gain < .zero { return visit.tr("If you choose «%@», the family is charged %@.", name, visit.money(-gain)) }
        return visit.tr("If you choose «%@», the balance stays as it is.", name)
    }

    private static func note(of choice: MealChoice, _ days: [ContradictedDay], _ visit: Visit) -> String? {
        switch choice {
        case .uneaten: visit.tr("The supplier returns the whole sum once a second person confirms it.")
        case .budget where days.contains(where: { !$0.isEntitled }): visit.tr("For a child without an entitlement the family pays.")
        case .budget, .family: nil
        }
    }

    private static func effect(of choice: MealChoice, _ days: [ContradictedDay], accounts: [UUID: Account], _ visit: Visit) -> String {
        let gains: [(balance: Money, gain: Money)] = ContradictionGroup.byAccount(days).map { own in
            (accounts[own[0].accountID]?.balance ?? .zero, own.map { $0.gain(by: choice) }.total)
        }
        let back: Money = gains.map(\.gain).filter { $0 > .zero }.total
        let charged: Money = -gains.map(\.gain).filter { $0 < .zero }.total
        let debtors: Int = gains.count { $0.gain < .zero && $0.balance + $0.gain < .zero }
        var sentences: [String] = []
        if back != .zero { sentences.append(visit.tr("Families get back %@.", visit.money(back))) }
        if charged != .zero { sentences.append(visit.tr("Families are charged %@ more.", visit.money(charged))) }
        if back == .zero, charged == .zero { sentences.append(visit.tr("The families' balances stay as they are.")) }
        if debtors > 0 { sentences.append(visit.tr("Accounts that have less than that: %@.", debtors)) }
        return sentences.joined(separator: " ")
    }
}
