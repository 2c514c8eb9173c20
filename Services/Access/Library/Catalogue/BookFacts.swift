import Foundation
import Kernel

/// The classes for which a textbook is made: one, or several years in a row.
struct Grades: Sendable, Equatable {
    let first: Int
    let last: Int

    init?(_ first: Int, _ last: Int) {
        guard first >= 1, first <= last, last <= 12 else { return nil }
        self.first = first
        self.last = last
    }

    /// Reads `7`, `7-9`, `7 класс`.
    init?(_ written: String) {
        let numbers = written.split { !$0.isNumber }.compactMap { Int($0) }
        guard let first = numbers.first, numbers.count <= 2 else { return nil }
        self.init(first, numbers.last ?? first)
    }

    var text: String { first == last ? "\(first)" : "\(first)–\(last)" }

    func contains(_ grade: Int) -> Bool { (first...last).contains(grade) }
}

/// The description of a book, which all its copies share.
struct BookFacts: Sendable, Equatable {
    enum Kind: String, Sendable, CaseIterable {
        case textbook, fiction, other
    }

    /// The maximum length of a title or an author, so that each fits the search field.
    static let longest = Search.maximumLength

    var kind: Kind
    var title: String
    var author = ""
    var year: Int?
    /// The ISBN without hyphens: digits, of which the last may be an X.
    var isbn: String?
    /// The school subject of a textbook.
    var subject: String?
    var grades: Grades?

    /// The text that the catalogue's search matches: title, author, subject and ISBN.
    var words: String { Self.plain([title, author, subject ?? "", isbn ?? ""].filter { !$0.isEmpty }.joined(separator: " ")) }

    /// A text as the column `words` stores it: its folded words with one blank between them.
    ///
    /// A stored row may have «й» as a letter and an accent, so queries compare with `normalize(words)`.
    static func plain(_ text: String) -> String { text.foldedWords.joined(separator: " ") }

    /// Returns the bare characters of an ISBN such as `978-5-09-102534-7`; nil if the text is no ISBN.
    static func isbn(_ written: String) -> String? {
        if let signs = ISBN.signs(of: written) { return signs }
        // A catalogue may have words beside it: «978-5-09-102534-7 (в пер.)».
        let signs = written.uppercased().replacing("Х", with: "X").filter { $0.isNumber || $0 == "X" }
        let isWhole = signs.count == 13 && signs.allSatisfy(\.isNumber) || signs.count == 10 && signs.dropLast().allSatisfy(\.isNumber)
        return isWhole ? signs : nil
    }
}
