/// What a mark says, on the scale it belongs to: `4` or `4+` of five, `зач` or `незач`, `17/20` in points, `н/а` and `осв` of a period.
public struct MarkValue: Sendable, Hashable, CustomStringConvertible {
    public enum Scale: Sendable, Hashable {
        /// `5` is the best; `1` only where a school gives it.
        case five
        /// Passed or not; behaviour also exemplary, satisfactory or unsatisfactory.
        case pass
        /// Points out of a maximum.
        case points(of: Int)
        /// No judgement: released (`осв`) or not assessed (`н/а`).
        case none
    }

    public let scale: Scale
    /// The mark as it is written in a gradebook.
    public let text: String
    /// The number on its scale; nil where it has none.
    public let number: Int?

    public var description: String { text }

    private init(_ scale: Scale, _ text: String, _ number: Int? = nil) {
        self.scale = scale
        self.text = text
        self.number = number
    }

    /// The marks that a lesson's work gets today, the best first.
    public static let given: [MarkValue] = ["5", "4", "3", "2"].map { MarkValue(.five, $0, Int($0)) }

    /// Parses one of ``given`` as a teacher types it; the letter `З` is read as 3.
    public init?(given text: String) {
        guard let read = RussianTyping.read(text, where: { word in Self.given.contains { $0.text == word } }),
            let value = Self.given.first(where: { $0.text == read })
        else { return nil }
        self = value
    }

    /// Parses a mark of any scale; nil for any other text, including several marks (`4/3`).
    public init?(_ text: String) {
        // Nearly every mark is one digit, and comparing it with Russian words is slow.
        if text.utf8.count == 1 {
            guard let number = Int(text), (1...5).contains(number) else { return nil }
            self.init(.five, text, number)
            return
        }
        switch text {
        case "зач", "незач", "обр", "уд", "неуд": self.init(.pass, text)
        case "осв", "н/а": self.init(.none, text)
        default:
            if let last = text.last, Self.signs.contains(last) {
                guard text.count == 2, let number = Int(text.prefix(1)), (1...5).contains(number) else { return nil }
                self.init(.five, text, number)
                return
            }
            let parts = text.split(separator: "/", omittingEmptySubsequences: false)
            let numbers = parts.compactMap { $0.allSatisfy { "0123456789".contains($0) } ? Int($0) : nil }
            guard numbers.count == parts.count else { return nil }
            switch (numbers.count, numbers.last ?? 0) {
            case (1, 1...5): self.init(.five, text, numbers[0])
            // Up to five of five they are two marks of one work: a dictation's «4/3».
            case (2, 6...) where numbers[0] <= numbers[1]: self.init(.points(of: numbers[1]), text, numbers[0])
            default: return nil
            }
        }
    }

    /// What may follow a mark of five. It is shown and never counted: `5-` counts as 5, and `4+` as 4.
    public static let signs: Set<Character> = ["+", "-"]

    /// A cell without the signs of its marks: `5-` gives `5`, and `4+/3` gives `4/3`. Released fields and events carry this form.
    public static func plain(_ cell: String) -> String {
        guard cell.utf8.contains(where: { $0 == UInt8(ascii: "+") || $0 == UInt8(ascii: "-") }) else { return cell }
        let letters = Array(cell)
        let kept = letters.indices.filter { index in
            let isBeforeDigit = index + 1 < letters.count && letters[index + 1].isNumber
            return !(signs.contains(letters[index]) && index > 0 && "12345".contains(letters[index - 1]) && !isBeforeDigit)
        }
        return String(kept.map { letters[$0] })
    }

    /// Whether the mark is a failing one. Points never are, until a school turns them into a mark.
    public var isFailing: Bool {
        switch scale {
        case .five: (number ?? 5) <= 2
        case .pass: text == "незач" || text == "неуд"
        case .points, .none: false
        }
    }

    /// Returns whether a cell has a failing mark; it may hold several, as `4/2` or `3, 2`. Of `2→4` the last counts.
    public static func hasFailing(_ cell: String) -> Bool {
        if let one = MarkValue(cell) { return one.isFailing }
        return cell.split(whereSeparator: { "/, ".contains($0) }).contains { part in
            part.split(separator: "→").last.flatMap { MarkValue(String($0)) }?.isFailing == true
        }
    }
}
