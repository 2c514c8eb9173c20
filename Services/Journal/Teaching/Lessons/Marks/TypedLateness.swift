import Events
import Kernel

/// The beginning of a cell's text that says «оп», late, and what the number after it means.
///
/// A number that is no mark means minutes, and so does any number before «мин». After «оп,» a number is a mark.
struct TypedLateness: Sendable, Equatable {
    /// The two unambiguous spellings of a text such as «оп 5».
    struct Meanings: Sendable, Equatable {
        let number: Int
        let asMinutes: String
        let asMark: String
    }

    private static let units: Set<String> = ["м", "мин", "минута", "минуту", "минуты", "минут", "min"]

    let minutes: Int?
    /// The words after the sign and the minutes.
    let rest: [String]
    /// Set if the number may be minutes or a mark. `rest` then begins with it, as in the text of a stored cell.
    let meanings: Meanings?

    /// Returns nil unless the words begin with «оп».
    init?(_ words: [String], by rules: AssessmentRules) {
        guard let first = words.first else { return nil }
        let sign: String = String(first.prefix { $0 != "," && !$0.isNumber })
        guard RussianTyping.read(sign, where: { RegisterSign.typed[$0]?.state == .late }) != nil else { return nil }
        let tail: String = ([String(first.dropFirst(sign.count))] + words.dropFirst()).joined(separator: " ")
        let afterComma: Substring = tail.drop { $0 == " " || $0 == "," }
        let all: [String] = afterComma.split(separator: " ").map(String.init)
        let digits: Substring = afterComma.prefix(while: \.isNumber)
        let following: [String] = afterComma.dropFirst(digits.count).split(separator: " ").map(String.init)
        let hasUnit: Bool = following.first.map(Self.isUnit) ?? false
        guard let number = Int(digits), hasUnit || all[0] == digits else {
            self.init(minutes: nil, rest: all)
            return
        }
        if hasUnit || number > 5 || !rules.gives(all[0]) {
            self.init(minutes: number, rest: Array(following.dropFirst(hasUnit ? 1 : 0)))
        } else if following.count == 1, CellMarks(following[0]) != nil {
            self.init(minutes: number, rest: following)
        } else {
            let meanings = Meanings(number: number, asMinutes: "оп \(Self.text(ofMinutes: number))", asMark: "оп, \(afterComma)")
            self.init(minutes: nil, rest: all, meanings: tail.drop { $0 == " " }.hasPrefix(",") ? nil : meanings)
        }
    }

    private init(minutes: Int?, rest: [String], meanings: Meanings? = nil) {
        self.minutes = minutes
        self.rest = rest
        self.meanings = meanings
    }

    /// Returns minutes as a cell shows them: with their unit where the number could be a mark.
    static func text(ofMinutes minutes: Int) -> String { minutes > 5 ? "\(minutes)" : "\(minutes) мин" }

    static func isUnit(_ word: String) -> Bool {
        RussianTyping.read(String(word.prefix { $0 != "." && $0 != "," }), where: units.contains) != nil
    }
}
