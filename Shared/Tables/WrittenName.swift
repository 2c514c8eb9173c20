public import Kernel

/// A person's name in one piece, with the ways in which it can be taken apart.
public struct WrittenName: Sendable {
    /// Which end of a name has the surname.
    public enum Order: String, Sendable, Codable, CaseIterable {
        case surnameFirst = "surname-first"
        case givenFirst = "given-first"
    }

    private var surnameFirst: PersonName?
    private var givenFirst: PersonName?
    /// The order that its own words suggest.
    private(set) var leaning: Order?
    /// Whether the words leave no doubt about ``leaning``.
    private(set) var isSure = false
    private var hasKnownGivenName = false

    private static let particles: Set<String> = ["де", "ди", "да", "фон", "аль", "эль", "тер"]

    /// Reads a text, which need not be a name.
    public init(_ text: String) {
        guard text.utf8.count <= 1000 else { return }
        let words: [String] = text.split(whereSeparator: \.isWhitespace).map(String.init)
        guard (2...4).contains(words.count), let last = words.last else { return }
        guard let usual = PersonName(written: text) else {
            readGivenFirst(words)
            return
        }
        if usual.patronymic.flatMap(Gender.init(patronymic:)) != nil {
            let isGivenFirst: Bool = words.count == 3 && usual.patronymic == words[1]
            if isGivenFirst { givenFirst = usual } else { surnameFirst = usual }
            (leaning, isSure) = (isGivenFirst ? .givenFirst : .surnameFirst, true)
            return
        }
        surnameFirst = usual
        // A dash or a remark behind the name is no surname.
        guard last.first?.isLetter == true else { return }
        givenFirst =
            words.count == 3 && Self.particles.contains(words[1].folded)
            ? PersonName(surname: "\(words[1]) \(last)", given: words[0])
            : PersonName(surname: last, given: words[0], patronymic: words.count == 3 ? words[1] : nil)
        weigh(NameWord(words[0]), against: NameWord(last))
    }

    /// Returns the name as read in one order; nil where its words rule that order out.
    public subscript(_ order: Order) -> PersonName? { order == .surnameFirst ? surnameFirst : givenFirst }

    /// The reading of a name that stands alone: the surname is first unless the words show otherwise.
    public var likeliest: PersonName? { isSure && leaning == .givenFirst ? givenFirst : surnameFirst }

    /// Every reading, for finding a person who is known already.
    public var readings: [PersonName] { [surnameFirst, givenFirst].compactMap(\.self) }

    /// Whether a patronymic or a common given name shows that the text is a person's name.
    public var isEvident: Bool { isSure || hasKnownGivenName }

    private mutating func weigh(_ first: NameWord, against last: NameWord) {
        hasKnownGivenName = first == .given || last == .given
        switch (first, last) {
        case (.given, .given), (.surname, .surname): break
        case (.given, _): (leaning, isSure) = (.givenFirst, last != .unknown)
        case (_, .given): (leaning, isSure) = (.surnameFirst, first != .unknown)
        case (.surname, _): leaning = .surnameFirst
        case (_, .surname): leaning = .givenFirst
        default: break
        }
    }

    /// Reads «Анна Станкевич», «Мурад Расул оглы Алиев» and «Мария Львовна Де Сантис».
    private mutating func readGivenFirst(_ words: [String]) {
        if words.count == 2 {
            guard !NameWord.isCommonPatronymic(words[1]), NameWord(words[0]) != .surname else { return }
            givenFirst = PersonName(surname: words[1], given: words[0])
            hasKnownGivenName = NameWord(words[0]) == .given
            return
        }
        guard words.count == 4 else { return }
        let turned: PersonName? = PersonName(written: ([words[3]] + words[..<3]).joined(separator: " "))
        if let turned, turned.surname == words[3] {
            givenFirst = turned
        } else if Gender(patronymic: words[1]) != nil, Self.particles.contains(words[2].folded) {
            givenFirst = PersonName(surname: "\(words[2]) \(words[3])", given: words[0], patronymic: words[1])
        }
        if givenFirst != nil { (leaning, isSure) = (.givenFirst, true) }
    }
}
