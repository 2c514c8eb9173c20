public import Foundation

/// A person's place in an alphabetical list. `SQL.nameOrder` gives the same order in a statement.
///
/// Case, apostrophes and accents of Latin letters do not count, and «ё» is «е». A space comes before a hyphen, and both
/// before any letter: Иванов, Иванов-Петров, Иванова. Latin comes before Cyrillic. A letter that another language adds
/// to Russian follows its relative, as «ә» follows «а». Whoever has no name comes last.
public struct NameOrder: Sendable, Hashable, Comparable {
    private let letters: [UInt32]?
    private let id: UUID?

    /// - Parameter id: decides between people of the same name.
    public init(_ name: PersonName?, id: UUID? = nil) { self.init(text: name?.full, id: id) }

    /// Creates the sort key of a full name in one string, surname first.
    public init(text: String?, id: UUID? = nil) {
        letters = text.map(Self.letters)
        self.id = id
    }

    public static func < (left: NameOrder, right: NameOrder) -> Bool {
        guard left.letters != right.letters else {
            guard let one = left.id, let other = right.id else { return left.id != nil }
            return one < other
        }
        guard let one = left.letters, let other = right.letters else { return left.letters != nil }
        return one.lexicographicallyPrecedes(other)
    }

    private static func letters(of text: String) -> [UInt32] {
        // Composing is slow, and changes nothing in Latin and Cyrillic letters that have no separate accent.
        let isComposed = text.unicodeScalars.allSatisfy { $0.value < 0x300 || (0x400...0x482).contains($0.value) }
        let scalars = (isComposed ? text : text.precomposedStringWithCanonicalMapping).unicodeScalars
        return scalars.compactMap { ignored.contains($0) ? nil : (substitutes[$0] ?? $0).value }
    }
}

extension NameOrder {
    /// The arguments of SQL's `translate` that turn a name into a text whose code points are in this order.
    public static let translation: (from: String, to: String) = {
        // `translate` searches its table from the beginning for every letter, so the frequent ones lead.
        let frequent = Array("аниевор лсктмдчяйгьубюхпшыфзёцжщэъАМСВКДИЕПНБГЛРТОЮФЗШЯЧХЖЭУЦЩЁ-".unicodeScalars)
        let letters = frequent + pairs.map(\.letter).filter { !frequent.contains($0) }
        return (
            from: String(String.UnicodeScalarView(letters + ignored)),
            to: String(String.UnicodeScalarView(letters.map { substitutes[$0] ?? $0 }))
        )
    }()

    /// The Cyrillic letters in sort order; letters with no space between them sort as equal.
    private static let cyrillic = """
        а ӑ ӓ ә ӕ б в г ґ ѓ ғ ҕ д ђ ҙ еёѐ є ӗ ж җ ӂ ӝ з ӟ ѕ иѝ ӣ ӥ і ї й ј к қ ҡ ќ л љ м н ң ҥ њ о ӧ ө п р с ҫ т ћ \
        у ӯ ў ӱ ӳ ү ұ ф х ҳ һ ц ч ӵ ҷ џ ш щ ъ ы ӹ ь э ю я
        """
    /// The Latin letters in sort order; an accented letter sorts as the first of its group.
    private static let latin = """
        aàáâãäåāăą b cçćč dďđ eèéêëēėęě f gğģ h iìíîïīį j kķ lļľł m nñńņň oòóôõöøő p q rř sśşšș tţťț uùúûüūůűų v w x \
        yý zźżž
        """
    private static let ignored = Array("'`ʻʼ‘’\u{301}".unicodeScalars)
    private static let substitutes = Dictionary(pairs.map { ($0.letter, $0.substitute) }) { first, _ in first }

    /// Each sign with the one that it is sorted as.
    private static let pairs: [(letter: Unicode.Scalar, substitute: Unicode.Scalar)] = {
        var small: [(letter: Unicode.Scalar, substitute: Unicode.Scalar)] = []
        // The places are numbered from U+0400: all letters up to U+045F are listed, so none shares a place by chance.
        let places = (UInt32(0x400)...0x45F).compactMap { Unicode.Scalar($0) }
        for (word, place) in zip(cyrillic.split(separator: " "), places) {
            for letter in word.unicodeScalars { small.append((letter, place)) }
        }
        for word in latin.split(separator: " ") {
            let letters = Array(word.unicodeScalars)
            for letter in letters { small.append((letter, letters[0])) }
        }
        var pairs = small
        for (letter, substitute) in small {
            for capital in letter.properties.uppercaseMapping.unicodeScalars { pairs.append((capital, substitute)) }
        }
        return pairs + [("İ", "i"), ("ı", "i"), ("\u{A0}", " "), ("‐", "-"), ("‑", "-"), ("–", "-")]
    }()
}

extension Sequence {
    /// Returns the elements in the alphabetical order of the people whom they stand for.
    public func sortedByName(_ order: (Element) -> NameOrder) -> [Element] {
        map { (order: order($0), element: $0) }.sorted { $0.order < $1.order }.map(\.element)
    }
}

extension Sequence<String> {
    /// Returns these names of people in alphabetical order.
    public func sortedByName() -> [String] { sorted().sortedByName { NameOrder(text: $0) } }
}
