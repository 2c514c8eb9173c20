public import Kernel

/// A value in a table, with what only a page shows of it: a link, a warning colour.
public struct TableCell: Sendable, Equatable {
    public enum Value: Sendable, Equatable {
        case text(String)
        /// A number of roubles with two decimals.
        case money(Money)
        case day(Day)
        case number(Int)
        /// A number with two decimals that is no money: an average.
        case hundredths(Int)
        case empty
    }

    public let value: Value
    /// Where the cell leads on a page.
    public private(set) var address: String?
    /// What a page writes for a value that has several forms: a day with or without its year.
    public private(set) var pageText: String?
    public private(set) var isAlarming = false

    public static let empty = TableCell(value: .empty)

    public static func text(_ words: String) -> TableCell { TableCell(value: .text(words)) }
    public static func money(_ sum: Money) -> TableCell { TableCell(value: .money(sum)) }
    public static func day(_ day: Day) -> TableCell { TableCell(value: .day(day)) }
    public static func number(_ number: Int) -> TableCell { TableCell(value: .number(number)) }
    public static func hundredths(_ hundredths: Int) -> TableCell { TableCell(value: .hundredths(hundredths)) }

    /// Returns the same value as a page shows it. Files show the value alone.
    public func onPage(address: String? = nil, text: String? = nil, isAlarming: Bool = false) -> TableCell {
        TableCell(value: value, address: address, pageText: text, isAlarming: isAlarming)
    }

    /// The words of a text; nil for any other value.
    public var string: String? { if case .text(let words) = value { words } else { nil } }
    /// The whole number; nil for any other value.
    public var integer: Int? { if case .number(let number) = value { number } else { nil } }
    /// The sum of money; nil for any other value.
    public var amount: Money? { if case .money(let sum) = value { sum } else { nil } }
}
