import Directory
import Foundation
import Kernel

/// One reading of a typed text: the classes that it names, and its other words.
struct SearchQuery: Sendable, Equatable {
    private static let maximumWords: Int = 16
    private static let classWords: [String] = ["класс", "кл", "class", "grade"]

    /// The text of this reading.
    let text: String
    /// The classes that are named by grade and letter, or all those of a grade that is named alone.
    private(set) var classes: [ClassRecord] = []
    /// Whether a class is named with its letter.
    private(set) var namesLetter: Bool = false
    private(set) var words: [String] = []

    /// Returns the readings of a text, the likeliest first: as typed, with Russian letters for Latin look-alikes, and in the other layouts.
    static func readings(of typed: String, classes: [ClassRecord]) -> [SearchQuery] {
        let text: String = TypedPhones(in: typed).rest
        var texts: [String] = [text, withoutLookAlikes(text), RussianTyping.onRussianKeys(text)]
        // A letter whose key is a sign in the Latin layout was meant as a letter.
        let latin: String = RussianTyping.onLatinKeys(text)
        if latin.count(where: \.isLetter) == text.count(where: \.isLetter) { texts.append(latin) }
        return texts.map(\.folded).withoutRepeats.map { SearchQuery($0, classes: classes) }
    }

    init(_ text: String, classes all: [ClassRecord]) {
        self.text = text
        var rest: ArraySlice<String> = Self.runs(of: text).prefix(Self.maximumWords)
        var ofGrades: [ClassRecord] = []
        while let word = rest.popFirst() {
            let ofGrade: [ClassRecord] = all.filter { String($0.name.grade) == word }
            let letter: String? = rest.first.flatMap { next in
                RussianTyping.read(next) { letter in ofGrade.contains { $0.name.letter.folded == letter } }
            }
            if let letter {
                classes += ofGrade.filter { $0.name.letter.folded == letter && !classes.contains($0) }
                rest.removeFirst()
            } else if ofGrade.isEmpty {
                words.append(word)
            } else {
                ofGrades = ofGrade
            }
        }
        namesLetter = !classes.isEmpty
        if classes.isEmpty { classes = ofGrades }
        if !classes.isEmpty { words.removeAll { word in Self.classWords.contains { WordForms.isForm(word, ofWord: $0) } } }
    }

    /// Returns whether one of some classes is named, or the text names none.
    func admits(_ classIDs: [UUID]) -> Bool { classes.isEmpty || classes.contains { classIDs.contains($0.id) } }

    /// Splits a text into its runs of letters and its runs of digits.
    private static func runs(of text: String) -> [String] {
        text.foldedWords.flatMap { (word: String) -> [String] in
            word.reduce(into: [String]()) { runs, sign in
                if runs.last?.last?.isNumber == sign.isNumber { runs[runs.count - 1].append(sign) } else { runs.append(String(sign)) }
            }
        }
    }

    /// Replaces the Latin letters in words that also have Russian ones.
    private static func withoutLookAlikes(_ text: String) -> String {
        text.split(separator: " ").map { (word: Substring) -> String in
            guard word.contains(where: { $0.isLetter && !$0.isASCII }) else { return String(word) }
            return RussianTyping.read(String(word)) { !$0.contains { $0.isLetter && $0.isASCII } } ?? String(word)
        }.joined(separator: " ")
    }
}
