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
    }

    struct Choice: Encodable, Sendable {
        let value: String
        let title: String
        /// What happens if all rows stay ticked.
        let effect: String
        /// What the families and their subsidies get back then; below zero what they are charged.
        let toFamilies: Money
        let isChosen: Bool
    }

    /// A group of up to this many rows shows them unfolded.
    private static let mostOpenRows: Int = 5

    let id: String
    let title: String
    let summary: String
    let count: Int
    let isOpen: Bool
    let areRowsOpen: Bool
    let rows: [Row]
    let choices: [Choice]
    let reason: Field

    /// - Parameter titles: of the school's categories.
    init(
        _ group: ContradictionGroup, isFirst: Bool, at school: UUID, accounts: [UUID: Account], titles: [UUID: String], _ sent: FormRenderer
    ) {
        let visit: Visit = sent.visit
        let inputs: MealDecisionForm.Fields = MealDecisionForm.inputs
        let form: FormRenderer = sent.ifSent(sent.reader?[inputs.group] == group.id)
        let ticked: Set<String>? = form.reader.map { Set($0[inputs.rows] ?? []) }
        let offered: [MealChoice] = group.choices
        id = group.id
        title = Self.title(of: group, accounts: accounts, titles: titles, visit)
        summary = Self.summary(of: group.days, visit)
        count = group.days.flatMap(\.charges).count
        isOpen = sent.reader == nil ? isFirst : form.reader != nil
        rows = group.rows.compactMap { row -> Row? in
            guard let account = accounts[row.days[0].accountID] else { return nil }
            let isHere: Bool = account.schoolID == school && account.isOpen
            let effects: [String] = offered.filter { $0 != .uneaten }.map { choice in
                visit.tr("%@: %@ ₽ to the family", Self.title(of: choice, visit), visit.signed(row.days.map { $0.gain(by: choice) }.total))
            }
            return Row(
                id: row.id, title: account.number.spacedNumber,
                statement: isHere ? Routes.address("/ledger/children/{child}/statement", account.personID) : nil,
                details: [Self.summary(of: row.days, visit)] + effects + (isHere ? [] : [visit.tr("The pupil has left this school.")]),
                isTicked: ticked?.contains(row.id) ?? true)
        }.sorted { $0.title < $1.title }
        areRowsOpen = rows.count <= Self.mostOpenRows || form.reader != nil
        // Only a document or a rate says who pays. After an order or days at home the accountant must find out what happened.
        var proposed: MealChoice?
        if case .benefit = group.cause { proposed = offered.last }
        let chosen: MealChoice? = form.reader?[inputs.choice] ?? proposed
        choices = offered.map { choice in
            Choice(
                value: choice.rawValue, title: Self.title(of: choice, visit),
                effect: Self.effect(of: choice, group.days, accounts: accounts, visit),
                toFamilies: group.days.map { $0.gain(by: choice) }.total, isChosen: choice == chosen)
        }
        reason = form.field(inputs.reason, id: "reason-\(group.id)")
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
            return visit.tr("Meals were charged for the days at home from %@ to %@", visit.date(period.first), visit.date(period.last))
        case .benefit(let change, let category):
            return "«\(titles[category] ?? visit.tr("Category"))»: \(visit.words(change))"
        }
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

    private static func effect(of choice: MealChoice, _ days: [ContradictedDay], accounts: [UUID: Account], _ visit: Visit) -> String {
        let gains: [(balance: Money, gain: Money)] = ContradictionGroup.byAccount(days).map { own in
            (accounts[own[0].accountID]?.balance ?? .zero, own.map { $0.gain(by: choice) }.total)
        }
        let back: Money = gains.map(\.gain).filter { $0 > .zero }.total
        let charged: Money = -gains.map(\.gain).filter { $0 < .zero }.total
        let debtors: Int = gains.count { $0.gain < .zero && $0.balance + $0.gain < .zero }
        var sentences: [String] = []
        if choice == .uneaten { sentences.append(visit.tr("The supplier returns the whole sum once a second person confirms it.")) }
        if choice == .budget, days.contains(where: { !$0.isEntitled }) {
            sentences.append(visit.tr("For a child without an entitlement the family pays."))
        }
        if back != .zero { sentences.append(visit.tr("Families get back %@.", visit.money(back))) }
        if charged != .zero { sentences.append(visit.tr("Families are charged %@ more.", visit.money(charged))) }
        if back == .zero, charged == .zero { sentences.append(visit.tr("The families' balances stay as they are.")) }
        if debtors > 0 { sentences.append(visit.tr("Accounts that have less than that: %@.", debtors)) }
        return sentences.joined(separator: " ")
    }
}
