/// An amount of roubles in whole kopecks. Never floating; negative for what goes out.
///
/// Counting with it never traps: a result that does not fit stays at the end of what fits, where it is not ``isPossible``.
public struct Money: Sendable, Hashable, Comparable, Codable {
    public let kopecks: Int64

    public static let zero = Money(kopecks: 0)
    /// The most that is taken from a form or a list, with either sign: a thousand million roubles.
    public static let mostWritten = Money(kopecks: 100_000_000_000)
    /// The most that sums come to, with either sign: ten thousand times ``mostWritten``.
    public static let mostPossible = Money(kopecks: 1_000_000_000_000_000)

    public init(kopecks: Int64) { self.kopecks = kopecks }

    /// Reads an amount as people type it: `45`, `45,5`, `45.50`, `1 200,00`, «200 руб.», «17 р 50 коп», with a sign or without.
    ///
    /// Gives nil for anything else, for more than two decimals, and beyond ``mostWritten``.
    public init?(_ text: String) {
        var digits = Self.withoutUnits(text.filter { !$0.isWhitespace })
        var sign: Int64 = 1
        if let first = digits.first, "+-−".contains(first) {
            if first != "+" { sign = -1 }
            digits.removeFirst()
        }
        let parts = digits.replacing(",", with: ".").split(separator: ".", omittingEmptySubsequences: false)
        guard (1...2).contains(parts.count), parts.allSatisfy({ $0.allSatisfy { "0123456789".contains($0) } }),
            let roubles = Int64(parts[0])
        else { return nil }
        var kopecks: Int64 = 0
        if parts.count == 2 {
            guard (1...2).contains(parts[1].count), let read = Int64(parts[1]) else { return nil }
            kopecks = parts[1].count == 1 ? read * 10 : read
        }
        let sum = Money(roubles: roubles) + Money(kopecks: kopecks)
        guard sum <= Self.mostWritten else { return nil }
        self.init(kopecks: sign * sum.kopecks)
    }

    /// «17руб.5коп.» as `17.05`; what has no unit, or one that is not the rouble, stays as it is.
    private static func withoutUnits(_ text: String) -> String {
        guard let unit = text.firstIndex(where: { $0.isLetter || $0 == "₽" }) else { return text }
        let (figure, rest) = (text[..<unit], text[unit...].lowercased())
        let name = rest.prefix { !$0.isNumber }
        let kopecks = rest.dropFirst(name.count).prefix(while: \.isNumber)
        func isOne(_ word: Substring, of names: [Substring]) -> Bool { names.contains(word.hasSuffix(".") ? word.dropLast() : word) }
        // The Latin «p» looks the same as the Russian «р».
        guard isOne(name, of: ["₽", "р", "p", "руб", "рубль", "рубля", "рублей", "rub", "rouble", "roubles", "ruble", "rubles"]) else {
            return text
        }
        guard !kopecks.isEmpty else { return String(figure) }
        guard isOne(rest.dropFirst(name.count + kopecks.count), of: ["к", "коп", "копейка", "копейки", "копеек"]) else { return text }
        return "\(figure).\(kopecks.count == 1 ? "0" : "")\(kopecks)"
    }

    /// An amount of whole roubles.
    public init(roubles: Int64) { self = Money(kopecks: roubles) * 100 }

    /// Without its sign.
    public var absolute: Money { kopecks < 0 ? -self : self }

    /// Whether it is within ``mostPossible``; anything else is a mistake, and is shown as one.
    public var isPossible: Bool { absolute <= Self.mostPossible }

    private init(_ result: (partialValue: Int64, overflow: Bool), isNegative: Bool) {
        kopecks = result.overflow ? (isNegative ? Int64.min : Int64.max) : result.partialValue
    }

    public static func + (left: Money, right: Money) -> Money {
        Money(left.kopecks.addingReportingOverflow(right.kopecks), isNegative: right.kopecks < 0)
    }
    public static func - (left: Money, right: Money) -> Money {
        Money(left.kopecks.subtractingReportingOverflow(right.kopecks), isNegative: right.kopecks > 0)
    }
    public static func * (money: Money, count: Int) -> Money {
        Money(money.kopecks.multipliedReportingOverflow(by: Int64(count)), isNegative: (money.kopecks < 0) != (count < 0))
    }
    public static prefix func - (money: Money) -> Money { Money.zero - money }
    public static func += (left: inout Money, right: Money) { left = left + right }
    public static func -= (left: inout Money, right: Money) { left = left - right }
    public static func < (left: Money, right: Money) -> Bool { left.kopecks < right.kopecks }

    /// One whole number of kopecks.
    public init(from decoder: any Decoder) throws {
        kopecks = try decoder.singleValueContainer().decode(Int64.self)
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(kopecks)
    }
}

extension Money: CustomStringConvertible {
    /// `-12.50`: for logs and machines; people are shown the money format of their language.
    public var description: String {
        let (roubles, rest) = kopecks.magnitude.quotientAndRemainder(dividingBy: 100)
        return "\(kopecks < 0 ? "-" : "")\(roubles).\(rest < 10 ? "0" : "")\(rest)"
    }
}

extension Sequence where Element == Money {
    /// All of it together; zero of nothing.
    public var total: Money { reduce(.zero, +) }
}
