import Events
import Foundation
import Kernel
import Postgres
import Web

/// The oldest list of opening balances that waits for the accountant, in account numbers and sums, and the decided lists.
///
/// It also shows the set-aside money, with the oldest payout that waits.
struct OpeningPage: Page {
    struct Fact: Encodable, Sendable, Equatable {
        let name: String
        let value: String
    }

    struct Line: Encodable, Sendable, Equatable {
        let account: String
        let formerNumber: String
        let amountText: String
        let differenceText: String
    }

    struct WaitingPayout: Encodable, Sendable, Equatable {
        let row: UUID
        let text: String
        let paper: Field
        let mayBeByOperator: Bool
        let isByOperator: Bool
        let action: String
        let declining: String
    }

    static let template: String = "opening/show"
    let title: String
    let section: String = "settlement"
    let schoolName: String
    let alarm: String?
    /// The list that waits.
    let list: UUID?
    let facts: [Fact]
    /// What to know before confirming it.
    let warnings: [String]
    /// Those that change an account come first.
    let lines: [Line]
    let fields: [Field]
    let action: String
    let declining: String
    /// A line for each confirmed payout, and then for each decided list, the newest first.
    let decided: [String]
    /// The sum of the rows that are on no account; nil without any.
    let setAside: String?
    let payout: WaitingPayout?
    let holdersPath: String

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let (terms, lists, listed, shared, aside) = try await database.read { tx in
            let lists: [OpeningList] = try OpeningList.all(of: school, in: tx)
            let waiting: OpeningList? = lists.first { $0.decision == nil }
            return try (
                SupplyTerms(of: school, in: tx), lists, waiting?.lines(in: tx) ?? [], waiting?.sharedNumbers(in: tx) ?? [],
                SetAsideMoney(lists, in: tx)
            )
        }
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let inputs: OpeningForm = OpeningForm.inputs
        let waiting: OpeningList? = lists.first { $0.decision == nil }
        title = visit.tr("Opening balances")
        schoolName = terms.schoolName
        alarm = form.errors[inputs.list] ?? form.errors[SetAsideForm.inputs.row]
        list = waiting?.id
        facts = waiting.map { Self.facts(of: $0, listed, aside.change(by: $0), visit) } ?? []
        let paidAgain: String = visit.tr("This list posts a set-aside row that is paid out already. Decline it.")
        let isPaidAgain: Bool = waiting.map(aside.isPaidAgain(by:)) ?? false
        warnings = isPaidAgain ? [paidAgain] : Self.warnings(about: listed, sharedNumbers: shared, visit)
        lines = (listed.filter { $0.difference != .zero } + listed.filter { $0.difference == .zero }).map { line in
            Line(
                account: line.number?.spacedNumber ?? "—", formerNumber: line.formerNumber ?? "",
                amountText: [line.difference == .zero ? nil : line.known, line.amount].compactMap { $0.map { visit.money($0) } }
                    .joined(separator: " → "),
                differenceText: line.difference == .zero ? "—" : visit.signed(line.difference))
        }
        let last: OpeningList? = lists.confirmed.last
        let holder: MoneyHolder = terms.holder(on: lists.confirmed.first?.day ?? waiting?.day ?? visit.today)
        let choices: [(value: OpeningForm.HeldBy, title: String)] = [
            (.formerOperator, visit.tr("The former operator, who must pass it on")),
            (.holder, holder.name.isEmpty ? visit.tr("The receiver of the parents' money") : holder.name),
        ]
        let heldBy: OpeningForm.HeldBy? = last.map { $0.formerOperator == nil ? .holder : .formerOperator }
        fields = [
            form.field(inputs.heldBy, heldBy, among: choices, blank: "—"),
            form.field(inputs.name, last?.formerOperator?.name, label: visit.tr("The former operator's name, if he held it")),
            form.field(inputs.inn, last?.formerOperator?.inn, label: visit.tr("The former operator's INN")),
        ]
        action = Routes.address("/ledger/schools/{school}/opening-balances", school)
        declining = Routes.address("/ledger/schools/{school}/opening-balances/refusal", school)
        decided =
            aside.paidRows.map { visit.words($0.payout, of: $0.row) } + lists.reversed().compactMap { Self.words(ofDecided: $0, visit) }
        setAside = aside.rows.isEmpty ? nil : visit.money(aside.total)
        payout = aside.asked.first.map { _, row in
            WaitingPayout(
                row: row.id, text: visit.words(row), paper: form.field(SetAsideForm.inputs.paper),
                mayBeByOperator: last?.formerOperator != nil, isByOperator: form.reader?[SetAsideForm.inputs.isByOperator] == true,
                action: Routes.address("/ledger/schools/{school}/set-aside/payout", school),
                declining: Routes.address("/ledger/schools/{school}/set-aside/refusal", school))
        }
        holdersPath = Routes.address("/ledger/schools/{school}/holders", school)
    }

    private static func facts(of list: OpeningList, _ lines: [OpeningList.Line], _ aside: SetAsideMoney.Change, _ visit: Visit) -> [Fact] {
        let facts: [Fact?] = [
            Fact(name: visit.tr("Day of the act"), value: list.day.dotted),
            Fact(
                name: list.isCorrection ? visit.tr("Sum of the corrected rows") : visit.tr("Total of the act"),
                value: visit.money(list.total)),
            aside.added == .zero ? nil : Fact(name: visit.tr("Change of the set-aside money"), value: visit.signed(aside.added)),
            aside.posted == .zero ? nil : Fact(name: visit.tr("Leaves the set-aside money for accounts"), value: visit.money(aside.posted)),
            Fact(name: visit.tr("Accounts that change"), value: "\(lines.count { $0.difference != .zero })"),
            Fact(name: visit.tr("To be posted"), value: visit.signed(lines.map(\.difference).total)),
        ]
        return facts.compactMap(\.self)
    }

    private static func warnings(about lines: [OpeningList.Line], sharedNumbers: [String], _ visit: Visit) -> [String] {
        var warnings: [String] = []
        if !sharedNumbers.isEmpty {
            warnings.append(
                visit.tr(
                    "Several accounts will have the former number %@. Payments to it will wait for your decision.",
                    sharedNumbers.joined(separator: ", ")))
        }
        for line in lines where line.known == nil && line.difference != .zero {
            guard let other = line.elsewhere else { continue }
            warnings.append(
                visit.tr(
                    "Account %@ has an opening balance of %@ from another school, by the act of %@. If it is the same money, decline.",
                    line.number?.spacedNumber ?? "—", visit.money(other.amount), other.act.dotted))
        }
        if !lines.isEmpty, lines.allSatisfy({ $0.known != nil && $0.difference == .zero }) {
            warnings.append(visit.tr("This list changes no balance. Confirming it records its former numbers and who held the money."))
        }
        return warnings
    }

    private static func words(ofDecided list: OpeningList, _ visit: Visit) -> String? {
        guard let decision = list.decision else { return nil }
        if list.isCorrection {
            return decision.isConfirmed
                ? visit.tr("Correction of %@: confirmed, %@ posted", (list.postedOn ?? list.day).dotted, visit.signed(list.posted))
                : visit.tr("Correction for %@: declined", visit.money(list.total))
        }
        guard decision.isConfirmed else { return visit.tr("Act of %@ for %@: declined", list.day.dotted, visit.money(list.total)) }
        return visit.tr("Act of %@ for %@: confirmed, %@ posted", list.day.dotted, visit.money(list.total), visit.signed(list.posted))
    }
}
