import Events
import Kernel

/// A cell of another journal: marks and signs of absence, as in `5 4`, `5/4`, `н`, `н,3`, `оп 10`.
struct GridCell: Sendable, Equatable {
    private(set) var marks: [String] = []
    /// One for each lesson of the day, in their order.
    private(set) var signs: [WriteLessons.Attendance] = []

    /// The signs of other journals, each with ours.
    private static let foreign: [String: String] = [
        "у": "у/п", "ув": "у/п", "бол": "б", "от": "н", "отс": "н", "опозд": "оп",
    ]

    static func isBlank(_ text: String) -> Bool { ["", "-", "–", "—", "−"].contains(text) }

    /// Returns nil unless every part of the text is understood.
    init?(_ text: String, by rules: AssessmentRules) {
        guard text.utf8.count <= 100 else { return nil }
        // «н5» is two words, and so is «4,5», which a spreadsheet keeps as the number 4.5.
        let spaced: String = zip(" " + text, text).map { $0.isLetter && $1.isNumber ? " \($1)" : "\($1)" }.joined()
        var isLate = false
        for word in spaced.split(whereSeparator: { $0.isWhitespace || ",;.".contains($0) }).map(String.init) {
            if isLate, let minutes = Int(word), (6...90).contains(minutes) {
                signs[signs.count - 1] = WriteLessons.Attendance(state: .late, minutes: minutes, reason: nil)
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
                    return nil
                }
            }
        }
        if marks.isEmpty, signs.isEmpty { return nil }
    }

    private static func sign(_ word: String) -> WriteLessons.Attendance? {
        let read: String? = RussianTyping.read(word) { RegisterSign.typed[foreign[$0] ?? $0] != nil }
        guard let read, let sign = RegisterSign.typed[foreign[read] ?? read] else { return nil }
        return WriteLessons.Attendance(state: sign.state, minutes: nil, reason: sign.reason)
    }
}
