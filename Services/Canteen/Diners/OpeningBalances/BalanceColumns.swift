import Kernel
import Lists
import Tables

/// How the sums of a list of opening balances are read. The preview asks wherever programs write them in opposite ways.
struct BalanceColumns {
    /// What a minus means in a column with both signs, or what the credit column means.
    private enum Meaning: String {
        case money, debt, unused
    }

    enum Sum {
        case read(Money)
        case refused(Sentence)
    }

    static let columns: [TableKind.Column] = [
        .init(
            "balance", "остаток", "баланс", "сальдо", "сумма", "остаток, руб.", "баланс, руб.", "сумма, руб.", "остаток средств",
            "остаток на счёте", "текущий баланс", "исходящий остаток", "остаток на конец периода", "переплата", "аванс", value: .balance),
        .init("debt", "долг", "задолженность", "долг, руб.", "сумма долга", "сумма задолженности", value: .balance),
        .init("debit", titles: closing("дебет", "дт"), value: .balance), .init("credit", titles: closing("кредит", "кт"), value: .balance),
    ]

    /// The columns of a turnover sheet that are read only if a user chooses them: those that repeat a title with nothing to tell
    /// them apart, and those of the opening balance and of the turnover.
    static let unread: [String: String] = {
        let letters: [String] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ".map(String.init)
        let groups: [String] = ["сальдо", "остаток"].flatMap { word in
            ["", " периода", " месяца"].map { "\(word) на начало\($0)" }
        }
        let others: [String] = [
            "начальное сальдо", "входящее сальдо", "начальный остаток", "входящий остаток", "обороты", "оборот", "обороты за период",
            "оборот за период", "обороты за месяц",
        ]
        let titles: [String] = ["дебет", "дт", "кредит", "кт"].flatMap { side in (letters + groups + others).map { "\(side) (\($0))" } }
        return Dictionary(uniqueKeysWithValues: titles.map { ($0, "") })
    }()

    private(set) var questions: [ListQuestion] = []
    /// The keys of the columns that are read: that of the family's money, and that of its debt.
    private var keys: (money: String, debt: String) = ("balance", "debt")
    private var isTurnoverSheet: Bool = false
    private var minusInBalance: Meaning = .debt
    /// Nil for a column of one sign, which has only debts.
    private var minusInDebt: Meaning?
    private let table: Table

    var hasSums: Bool { table.place(of: keys.money) != nil || table.place(of: keys.debt) != nil }

    init(_ table: Table, answers: [String: String]) {
        self.table = table
        if let credit = askAboutSides(answers), credit != .unused {
            keys = credit == .money ? ("credit", "debit") : ("debit", "credit")
            isTurnoverSheet = true
            return
        }
        // The list's own format writes a debt with a minus in this column, so loading does not wait for the answer.
        minusInBalance = askAboutMinus(in: "balance", proposed: .debt, isRequired: false, answers) ?? .debt
        minusInDebt = askAboutMinus(in: "debt", proposed: .money, isRequired: true, answers)
    }

    func sum(of row: Table.Row) -> Sum {
        let cells: [String] = [row[keys.money], row[keys.debt]]
        guard let first = WrittenBalance.sum(cells[0]), let second = WrittenBalance.sum(cells[1]) else {
            let cell: String = WrittenBalance.sum(cells[0]) == nil ? cells[0] : cells[1]
            return .refused(Sentence("«%@» is no balance: write it like 350,00 or -128,00.", cell))
        }
        if isTurnoverSheet { return .read(first - second) }
        let balance: Money = minusInBalance == .debt ? first : -first
        let debt: Money = minusInDebt.map { $0 == .money ? second : -second } ?? second.absolute
        // Some programs repeat the balance in the column of debts.
        if debt == -balance { return .read(balance) }
        guard balance == .zero || debt == .zero || balance > .zero && debt > .zero else {
            return .refused(Sentence("«%@» and «%@» contradict each other.", cells[0], cells[1]))
        }
        return .read(balance - debt)
    }

    func isEmpty(_ row: Table.Row) -> Bool { row[keys.money].isEmpty && row[keys.debt].isEmpty }

    /// Names the columns of sums that the answers leave unread.
    func noteUnused(in account: inout CellAccount) {
        for key in Self.columns.map(\.key) where key != keys.money && key != keys.debt {
            table.skip(key, why: Sentence("The balances are read from other columns."), in: &account)
        }
    }

    /// A turnover sheet has three pairs of such columns, of which the closing one is meant.
    private static func closing(_ sides: String...) -> [String] {
        let groups: [String] = ["сальдо", "остаток"].flatMap { [$0, "\($0) на конец", "\($0) на конец периода", "\($0) на конец месяца"] }
        let others: [String] = ["конечное сальдо", "исходящее сальдо", "конечный остаток", "исходящий остаток"]
        return sides + sides.flatMap { side in (groups + others).map { "\(side) (\($0))" } }
    }

    private mutating func askAboutSides(_ answers: [String: String]) -> Meaning? {
        let titles: [String] = ["debit", "credit"].compactMap(table.title(of:))
        guard !titles.isEmpty else { return nil }
        var choices: [ListQuestion.Choice] = [
            .init(Meaning.money.rawValue, Sentence("Credit is the family's money, and debit is its debt")),
            .init(Meaning.debt.rawValue, Sentence("Debit is the family's money, and credit is its debt")),
        ]
        if hasSums { choices.append(.init(Meaning.unused.rawValue, Sentence("They are no balances: do not read them"))) }
        let label: Sentence = Sentence("What stands in «%@»?", titles.joined(separator: "», «"))
        return ask(ListQuestion("sides", label, among: choices, proposed: (hasSums ? Meaning.unused : .money).rawValue, answers: answers))
    }

    private mutating func askAboutMinus(in key: String, proposed: Meaning, isRequired: Bool, _ answers: [String: String]) -> Meaning? {
        let sums: [Money] = table.rows.compactMap { WrittenBalance.sum($0[key]) }
        guard let title = table.title(of: key), sums.contains(where: { $0 < .zero }), sums.contains(where: { $0 > .zero }) else {
            return nil
        }
        let choices: [ListQuestion.Choice] = [
            .init(Meaning.money.rawValue, Sentence("The family has paid ahead; a sum without a minus is its debt")),
            .init(Meaning.debt.rawValue, Sentence("The family's debt; a sum without a minus is its money")),
        ]
        let label: Sentence = Sentence("What does a minus mean in «%@»?", title)
        return ask(
            ListQuestion("minus in \(key)", label, among: choices, proposed: proposed.rawValue, isRequired: isRequired, answers: answers))
    }

    private mutating func ask(_ question: ListQuestion) -> Meaning? {
        questions.append(question)
        return question.value.flatMap(Meaning.init(rawValue:))
    }
}
