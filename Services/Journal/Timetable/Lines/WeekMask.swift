/// In which weeks a lesson is held: a cycle of weeks, `10` for the first of every two, `1` for every week.
struct WeekMask: Sendable, Hashable {
    static let everyWeek = WeekMask(checked: "1")

    let text: String

    private init(checked text: String) { self.text = text }

    /// Parses 1 to 12 zeros and ones; nil for any other text, and for a mask of only zeros.
    init?(_ text: String) {
        guard (1...12).contains(text.count), text.allSatisfy({ $0 == "0" || $0 == "1" }), text.contains("1") else { return nil }
        self.text = text.contains("0") ? text : "1"
    }

    /// - Parameter week: counted from 1, holidays included.
    func holds(inWeek week: Int) -> Bool {
        let digits = text.utf8
        let place = ((week - 1) % digits.count + digits.count) % digits.count
        return digits[digits.index(digits.startIndex, offsetBy: place)] == UInt8(ascii: "1")
    }

    /// Whether there is a week in which both hold.
    func meets(_ other: WeekMask) -> Bool { (1...text.count * other.text.count).contains { holds(inWeek: $0) && other.holds(inWeek: $0) } }
}
