import Foundation
import Kernel

/// The days that a statement covers for one bank account.
struct BankPeriod: Equatable, Sendable {
    var owner: StatementPayee
    let first: Day
    let last: Day
    /// Both are nil for a statement without balances.
    let opening: Money?
    let closing: Money?
    /// What its documents bring, less what they take.
    let turnover: Money
}

/// An outgoing line of a statement. It names nobody, since it may be a salary.
struct BankDebit: Hashable, Sendable {
    let account: String
    let document: Int
    let dated: Day
    let amount: Money
    /// The last four digits of the payee's account; empty where the statement lacks it.
    let payeeEnding: String
}

/// What a statement says beside its incoming payments, in a form that fits one cell of the table stored for the preview.
enum StatementFact: Equatable, Sendable {
    case period(BankPeriod)
    case debit(BankDebit)
    /// The INN of the organisation that has sent the incoming payment of the same row.
    case payer(inn: String)

    /// No balance or payment is larger, so sums of them cannot overflow.
    static let mostKopecks: Int64 = 10_000_000_000_000

    var cell: String {
        let parts: [String] =
            switch self {
            case .period(let period):
                ["period", period.owner.account, period.owner.inn, period.first.iso, period.last.iso]
                    + [period.opening, period.closing, period.turnover].map(Self.text)
            case .debit(let debit):
                ["debit", debit.account, "\(debit.document)", debit.dated.iso, Self.text(debit.amount), debit.payeeEnding]
            case .payer(let inn): ["payer", inn]
            }
        return "«\(parts.joined(separator: "/"))»"
    }

    private static func text(_ money: Money?) -> String { money.map { "\($0.kopecks)" } ?? "" }

    private static func money(_ text: String) -> Money? {
        Int64(text).flatMap { (-mostKopecks...mostKopecks).contains($0) ? Money(kopecks: $0) : nil }
    }
}

extension StatementFact {
    /// Returns nil for a cell that holds no fact.
    init?(cell: String) {
        let parts: [String] = PayerWords.text(ofCell: cell).split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        guard parts.dropFirst().allSatisfy({ $0.count <= 20 && $0.allSatisfy("-0123456789".contains) }) else { return nil }
        switch (parts.first, parts.count) {
        case ("period", 8):
            let opening: Money? = Self.money(parts[5])
            let closing: Money? = Self.money(parts[6])
            guard let first = Day(parts[3]), let last = Day(parts[4]), first <= last, let turnover = Self.money(parts[7]),
                (opening == nil) == (closing == nil)
            else { return nil }
            let owner: StatementPayee = StatementPayee(account: parts[1], inn: parts[2])
            self = .period(BankPeriod(owner: owner, first: first, last: last, opening: opening, closing: closing, turnover: turnover))
        case ("debit", 6):
            guard let document = Int(parts[2]), (0...999_999).contains(document), let dated = Day(parts[3]),
                let amount = Self.money(parts[4]), amount > .zero
            else { return nil }
            self = .debit(BankDebit(account: parts[1], document: document, dated: dated, amount: amount, payeeEnding: parts[5]))
        case ("payer", 2): self = .payer(inn: parts[1])
        default: return nil
        }
    }
}
