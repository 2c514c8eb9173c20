import Kernel

/// Words as a search compares them: without difference between large and small letters, е and ё, a letter in one sign and in two.
///
/// Postgres finds words by their stems, Russian and English ones; it is given letters, figures and spaces alone, so that «план.docx»
/// is found by «план». Each word is kept as it stands too: «не было» are words that no stem is kept of.
public enum SearchWords {
    /// The words of a text, each in the form in which it is compared.
    public static func of(_ text: String) -> [String] { text.foldedWords }

    /// The `tsvector` to store for these texts.
    public static func vector(_ texts: [String]) -> SQL {
        let words = texts.flatMap(of).joined(separator: " ")
        return "(to_tsvector('russian', \(words)) || to_tsvector('simple', \(words)))"
    }

    /// The maximum number of words in a query; further ones are ignored.
    private static let maximumWords = 12

    /// The `tsquery` that finds texts with all the words, or words that begin so; nil when none was typed.
    public static func query(_ text: String) -> SQL? {
        let words = queries(text)
        return words.first.map { first in words.dropFirst().reduce(first) { "\($0) && \($1)" } }
    }

    /// A `tsquery` for each word, for a search in which the words may stand in different texts.
    public static func queries(_ text: String) -> [SQL] {
        of(text).prefix(maximumWords).map { word in
            let beginning = "\(word):*"
            let forms = ([beginning] + FleetingVowels.otherForms(of: word)).joined(separator: " | ")
            return "(to_tsquery('russian', \(beginning)) || to_tsquery('simple', \(forms)))"
        }
    }

    /// Returns whether each word of `text` begins a word of `name`.
    ///
    /// It runs for every name, so only the beginning of a long text counts.
    public static func match(_ text: String, in name: String) -> Bool {
        let wanted = of(String(text.prefix(200)))
        let there = of(name)
        return !wanted.isEmpty && wanted.allSatisfy { word in there.contains { $0.hasPrefix(word) } }
    }
}
