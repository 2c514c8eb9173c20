import Foundation
import Kernel

/// What a head types to find a gradebook, a teacher or a pupil: a class, and the beginnings of words, in any order.
struct SchoolQuery: Sendable, Equatable {
    private(set) var grade: Int?
    private(set) var letter: String?
    private(set) var words: [String] = []

    /// Colloquial names of subjects, each with the prefixes of the official names that it matches.
    private static let nicknames = [
        "физра": ["физкульт", "физическ"], "физкультура": ["физическ"], "изо": ["изобразит"], "литра": ["литерат"], "матеша": ["математ"],
        "обж": ["обзр", "безопасност"], "обзр": ["обж", "безопасност"],
    ]

    /// The ways to read a text, the likeliest first: as it stands, and as if the keyboard had been Russian («7, fku» is
    /// «7б алг»).
    static func readings(of text: String, classes: [ClassName]) -> [SchoolQuery] {
        let texts = [text, RussianTyping.onRussianKeys(text)]
        // Without letters, a sign after the grade is the key of a class's letter, unless a number follows it («9.1»).
        let isAsTyped = text.contains(where: \.isLetter) || text.last?.isNumber == true
        return (isAsTyped ? texts : texts.reversed()).map { SchoolQuery($0, classes: classes) }.filter {
            $0.grade != nil || !$0.words.isEmpty
        }
    }

    init(_ text: String, classes: [ClassName]) {
        var rest = Self.words(of: text.folded.replacing("физ-ра", with: "физра").replacing("лит-ра", with: "литра"))[...]
        while let word = rest.popFirst() {
            if grade == nil, let number = Int(word), classes.contains(where: { $0.grade == number }) {
                grade = number
                if let next = rest.first, let name = ClassName("\(number)-\(next)"), !name.letter.isEmpty, classes.contains(name) {
                    letter = name.letter
                    rest.removeFirst()
                }
            } else if grade == nil || !["класс", "кл"].contains(word) {
                words.append(word)
            }
        }
    }

    /// Splits a text into its runs of letters and its runs of digits.
    private static func words(of text: String) -> [String] {
        text.foldedWords.flatMap { word in
            word.reduce(into: [String]()) { runs, sign in
                if runs.last?.last?.isNumber == sign.isNumber { runs[runs.count - 1].append(sign) } else { runs.append(String(sign)) }
            }
        }
    }

    func fits(_ name: ClassName?) -> Bool {
        guard let grade else { return true }
        return name?.grade == grade && (letter == nil || name?.letter == letter)
    }

    /// Whether every typed word begins a word of the text.
    func isAll(in text: String) -> Bool {
        let known = Self.words(of: text)
        return words.allSatisfy { Self.begins($0, known) }
    }

    /// Whether a typed word begins a word of the text.
    func isAny(in text: String) -> Bool {
        let known = Self.words(of: text)
        return words.contains { Self.begins($0, known) }
    }

    private static func begins(_ typed: String, _ known: [String]) -> Bool {
        ([typed] + (nicknames[typed] ?? [])).contains { beginning in known.contains { $0.hasPrefix(beginning) } }
    }
}
