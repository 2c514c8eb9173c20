/// The telephone numbers in a typed text, whose digits name no class.
struct TypedPhones: Sendable {
    /// The shortest local number.
    private static let minimumDigits: Int = 5
    /// A Russian number without its «+7» or «8».
    private static let nationalDigits: Int = 10

    /// The digits with which each number ends.
    private(set) var endings: [String] = []
    /// The text without the numbers.
    private(set) var rest: String = ""

    init(in text: String) {
        var unread: Substring = text[...]
        // Digits before a letter are a class, also right after a number: «555-04-97 7б».
        for match in text.matches(of: #/\+?[0-9][0-9\s().–\-]*[0-9](?![\p{L}0-9])/#) {
            let written: Substring = match.output
            let groups: [Substring] = written.split { !$0.isNumber }
            let digits: String = groups.joined()
            let isLong: Bool = digits.count >= Self.minimumDigits
            // «9 10 11» are grades.
            let isGrouped: Bool = groups.contains { $0.count > 2 } || written.contains("-")
            guard written.hasPrefix("+") || (isLong && isGrouped) else { continue }
            if isLong { endings.append(String(digits.suffix(Self.nationalDigits))) }
            rest += String(unread[..<match.range.lowerBound]) + " "
            unread = text[match.range.upperBound...]
        }
        rest += unread
    }
}
