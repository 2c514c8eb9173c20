public import Foundation

/// A number that a total states, beside what was read for it.
public struct ComparedTotal: Sendable {
    let stated: Decimal
    let read: Decimal
    let isMoney: Bool

    /// - Parameter isMoney: whether both numbers are roubles.
    public init(_ stated: Decimal, _ read: Decimal, isMoney: Bool = false) {
        self.stated = stated
        self.read = read
        self.isMoney = isMoney
    }

    var differs: Bool { stated != read }

    /// Writes one of the numbers for a message: `12,5`, or `1 250,50 ₽`. Fractions of a kopeck stay, as they may be the difference.
    func shown(_ number: Decimal) -> String {
        guard isMoney else { return CellValue.decimal.shown("\(number)") }
        let parts: [Substring] = "\(abs(number))".split(separator: ".")
        let digits: [Character] = Array(parts.first ?? "0")
        let roubles: String = digits.indices.map { ($0 > 0 && (digits.count - $0) % 3 == 0 ? "\u{a0}" : "") + String(digits[$0]) }.joined()
        let fraction: String = parts.dropFirst().joined()
        let kopecks: String = fraction + String(repeating: "0", count: max(0, 2 - fraction.count))
        return "\(number < 0 ? "−" : "")\(roubles),\(kopecks)\u{a0}₽"
    }
}
