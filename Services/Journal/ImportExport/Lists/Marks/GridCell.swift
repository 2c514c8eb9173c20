import Events
import Kernel

/// A cell of another journal: marks and signs of absence, as in `5 4`, `5/4`, `н`, `н,3`, `оп 10`, `5 (к/р)`.
struct GridCell: Sendable, Equatable {
    private(set) var marks: [String] = []
    /// What the cell itself says of its marks, by their indices.
    private(set) var works: [Int: GridWork] = [:]
    /// One for each lesson of the day, in their order.
    private(set) var signs: [WriteLessons.Attendance] = []

    /// The signs of other journals, each with ours.
    private static let foreign: [String: String] = [
        "у": "у/п", "ув": "у/п", "бол": "б", "от": "н", "отс": "н", "опозд": "оп",
    ]

    static func isBlank(_ text: String) -> Bool { ["", "-", "–", "—", "−"].contains(text) }

    /// Returns nil unless every part of the text is understood.
    init?(_ text: String, by rules: AssessmentRules) {
        guard text.utf8.count <= 200 else { return nil }
        if !read(text, by: rules) {
            (marks, signs) = ([], [])
            let parts: [Substring] = text.split { $0 == ")" || $0 == ";" || $0.isNewline }
            for part in parts {
                guard read(annotated: part, by: rules) else { return nil }
            }
        }
        if marks.isEmpty, signs.isEmpty { return nil }
    }

    /// Returns a whole number without the zeros that a spreadsheet writes behind it: `5` for `5.0` and `5,00`.
    static func withoutZeros(_ text: String) -> String {
        guard text.utf8.last == 48, let point = text.firstIndex(where: ".,".contains), Int(text[..<point]) != nil,
            text[point...].dropFirst().allSatisfy({ $0 == "0" })
        else { return text }
        return String(text[..<point])
    }

    /// Adds marks of which the last may have its work behind it: `4 5 (к/р`, `5×2`.
    private mutating func read(annotated text: Substring, by rules: AssessmentRules) -> Bool {
        let before: GridCell = self
        if read(String(text), by: rules) { return true }
        self = before
        let cut: String.Index? = text.firstIndex(of: "(") ?? text.firstIndex { $0.isLetter || "×*".contains($0) }
        // A digit that is no weight may be a further mark, and a single letter an absence.
        guard let cut, text[cut...].drop(while: { $0 == "(" }).count > 1, let work = GridWork(String(text[cut...])),
            work.isKnown, text[cut] == "(" || work.title?.contains(where: \.isNumber) != true,
            read(String(text[..<cut]), by: rules), marks.count > before.marks.count
        else { return false }
        works[marks.count - 1] = work
        return true
    }

    /// Adds bare marks and signs; false where the text has anything else.
    private mutating func read(_ written: String, by rules: AssessmentRules) -> Bool {
        let words: [Substring] = written.split { $0.isWhitespace || $0 == ";" }
        let text: String = words.map { Self.withoutZeros(String($0)) }.joined(separator: " ")
        // «н5» is two words, and so is «4,5», which a spreadsheet keeps as the number 4.5.
        let spaced: String = zip(" " + text, text).map { $0.isLetter && $1.isNumber ? " \($1)" : "\($1)" }.joined()
        var isLate = false
        var rest: ArraySlice<String> = spaced.split { $0.isWhitespace || ",;.".contains($0) }.map(String.init)[...]
        while let word = rest.popFirst() {
            let hasUnit: Bool = isLate && rest.first.map(TypedLateness.isUnit) == true
            if isLate, let minutes = Int(word), ((hasUnit ? 1 : 6)...90).contains(minutes) {
                signs[signs.count - 1] = WriteLessons.Attendance(state: .late, minutes: minutes, reason: nil)
                if hasUnit { rest.removeFirst() }
                isLate = false
                continue
            }
            let pieces: [String] = Self.sign(word) == nil ? word.split { "/\\".contains($0) }.map(String.init) : [word]
            for piece in pieces {
                if let mark = CellMarks.value(piece), rules.gives(mark) {
                    marks.append(mark)
                    isLate = false
                } else if let sign = Self.sign(piece) {
                    signs.append(sign)
                    isLate = sign.state == .late
                } else {
                    return false
                }
            }
        }
        return true
    }

    private static func sign(_ word: String) -> WriteLessons.Attendance? {
        let read: String? = RussianTyping.read(word) { RegisterSign.typed[foreign[$0] ?? $0] != nil }
        guard let read, let sign = RegisterSign.typed[foreign[read] ?? read] else { return nil }
        return WriteLessons.Attendance(state: sign.state, minutes: nil, reason: sign.reason)
    }
}
