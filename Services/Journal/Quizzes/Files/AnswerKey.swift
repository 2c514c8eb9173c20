import Foundation
import Kernel

/// Parses the labels of options: letters or numbers. Teachers mix Latin and Cyrillic letters that look alike.
enum OptionLabel {
    private static let alphabets = ["абвгдежзикл", "abcdefghijk"].map { $0.map(String.init) }
    private static let twins = ["a": "а", "а": "a", "b": "в", "в": "b", "c": "с", "с": "c", "e": "е", "е": "e"]

    static func isOne(_ label: String) -> Bool { !places(label).isEmpty }

    /// Returns the zero-based positions that a label can stand for, the one in its own alphabet first.
    static func places(_ label: String) -> [Int] {
        if label.count <= 3, label.allSatisfy(\.isNumber), let number = Int(label) { return number > 0 ? [number - 1] : [] }
        return [label, twins[label] ?? ""].flatMap { letter in alphabets.compactMap { $0.firstIndex(of: letter) } }
    }

    /// Returns the index of the only option with this label or its look-alike; nil if none or several have the label.
    static func find(_ label: String, among labels: [String]) -> Int? {
        let same = labels.indices.filter { labels[$0] == label }
        return same.count > 1 ? nil : same.first ?? twins[label].flatMap(labels.firstIndex(of:))
    }
}

/// The options that the text after «Ответ:» names as right.
struct AnswerKey {
    /// The zero-based positions of the named options, in the order in which they are named.
    var places: [Int]
    /// Whether the key was ambiguous, so that this reading is a guess.
    var isGuess = false
    /// The explanation that follows the answer, if any.
    var rest = ""

    private static func tokens(_ key: String) -> [String] {
        key.lowercased().split { $0.isWhitespace || ",;.()[]«»\"*".contains($0) }.map(String.init)
            .filter { !["и", "and", "вариант", "варианты"].contains($0) }
    }

    /// Whether a text is nothing but labels: `б`, `1, 3`.
    static func isLabels(_ text: String) -> Bool {
        let tokens = tokens(text)
        return !tokens.isEmpty && tokens.allSatisfy(OptionLabel.isOne)
    }

    /// Parses a key such as `б`, `а, в`, `ав`, `б) Канберра` or `Канберра`; nil when it names no option.
    ///
    /// - Parameter prefersText: whether «2» means the option whose text is 2, rather than the second option.
    init?(_ key: String, labels: [String], texts: [String], prefersText: Bool = false) {
        guard key.utf8.count <= 4 * QuizQuestion.maximumTextLength else { return nil }
        func bare(_ text: some StringProtocol) -> String {
            String(text).foldedLine.trimmingCharacters(in: CharacterSet(charactersIn: ".,;«»\"() "))
        }
        func all(_ parts: [String], _ find: (String) -> Int?) -> [Int]? {
            let places = parts.compactMap(find)
            return !parts.isEmpty && places.count == parts.count && Set(places).count == places.count ? places : nil
        }
        let bareTexts = texts.map(bare)
        func byText(_ part: String) -> Int? { texts.firstIndex(of: part.trimmed) ?? bareTexts.firstIndex(of: bare(part)) }
        func byLabel(_ part: String) -> Int? { OptionLabel.find(part, among: labels) }
        /// Splits text such as `б) Канберра` into the option's position and the words after its label.
        func labelled(_ part: String) -> (place: Int, rest: String)? {
            let text = part.trimmed.drop { $0 == "(" }
            let label = text.prefix { $0.isLetter || $0.isNumber }
            return byLabel(label.lowercased()).map { ($0, text.dropFirst(label.count).drop(while: " ).:,-–—".contains).trimmed) }
        }
        let tokens = Self.tokens(key)
        let lists = [[key], key.split(separator: ";").map(String.init), key.split(separator: ",").map(String.init)]
        let worded = lists.lazy.compactMap { all($0, byText) }.first
        if let named = all(tokens, byLabel), !(prefersText && worded != nil) {
            // A Latin B may be the В that it looks like, or the second option.
            let isTwin = zip(tokens, named).contains { labels[$1] != $0 && OptionLabel.places($0).first != $1 && $0 != "с" }
            (places, isGuess) = (named, isTwin || worded.map { $0 != named } == true)
        } else if let worded {
            (places, isGuess) = (worded, all(tokens, byLabel).map { $0 != worded } == true)
        } else if let named = lists.lazy.compactMap({ all($0) { labelled($0).flatMap { byText($0.rest) == $0.place ? $0.place : nil } } })
            .first
        {
            places = named
        } else if tokens.count == 1, let named = all(tokens[0].map(String.init), byLabel) {
            places = named
        } else if let named = all(tokens, { OptionLabel.places($0).first.flatMap { $0 < texts.count ? $0 : nil } }),
            Set(labels).count == labels.count
        {
            (places, isGuess) = (named, true)
        } else if let (place, words) = labelled(key), byText(words) == nil, words.count > 3,
            key.trimmed.dropFirst().drop(while: \.isWhitespace).first.map(").(:-–—".contains) == true,
            !words.split(separator: " ").contains(where: { WrittenLine.item(String($0))?.sign == ")" })
        {
            (places, rest) = ([place], words)
        } else {
            return nil
        }
    }

    /// Parses the key of a matching question: `А-2, Б-1`, `1б 2а`, or `21` for the lettered items in their order.
    ///
    /// - Returns: whether the lettered items are the left side, and the position of each left item's match.
    static func pairs(_ key: String, lettered: [String], numbered: [String]) -> (isLetteredLeft: Bool, matches: [Int])? {
        let signs = key.lowercased().filter { $0.isLetter || $0.isNumber }.map(String.init)
        if signs.count == lettered.count, case let matches = signs.compactMap({ numbered.firstIndex(of: $0) }), matches.count == signs.count
        {
            return (true, matches)
        }
        let isLetteredLeft = signs.first.flatMap { Int($0) } == nil
        let (left, right) = isLetteredLeft ? (lettered, numbered) : (numbered, lettered)
        guard signs.count == left.count * 2 else { return nil }
        var matches: [Int: Int] = [:]
        for start in stride(from: 0, to: signs.count, by: 2) {
            guard let place = OptionLabel.find(signs[start], among: left) else { return nil }
            matches[place] = OptionLabel.find(signs[start + 1], among: right)
        }
        return matches.count == left.count ? (isLetteredLeft, left.indices.compactMap { matches[$0] }) : nil
    }
}
