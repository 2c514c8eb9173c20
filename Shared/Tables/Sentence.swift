/// A message to the user who imports a list: an English template with its values, which pages translate.
public struct Sentence: Sendable, Hashable, Codable, CustomStringConvertible {
    /// The English template, with `%@` for each value.
    public let text: String
    public let values: [String]

    public init(_ text: String, _ values: String...) { self.init(text, all: values) }

    public init(_ text: String, all values: [String]) {
        self.text = text
        self.values = values.map(\.shortenedCell)
    }

    public var description: String { filled(text) }

    /// Returns a translation of the template with the values filled in.
    public func filled(_ translation: String) -> String {
        let parts = translation.split(separator: "%@", omittingEmptySubsequences: false)
        return parts.enumerated().reduce(into: "") { whole, part in
            if part.offset > 0 { whole += part.offset <= values.count ? values[part.offset - 1] : "" }
            whole += part.element
        }
    }

    /// What is said of a row with too many or too few cells.
    static func cells(_ count: Int, underHeaderOf columns: Int) -> Sentence {
        Sentence("%@ fields where the header has %@", "\(count)", "\(columns)")
    }
}

/// A file that cannot be read as a whole, and what to do about it.
public struct FileRefused: Error, Sendable, Equatable, CustomStringConvertible {
    public let sentence: Sentence

    public init(_ sentence: Sentence) { self.sentence = sentence }

    public var description: String { "\(sentence)" }

    /// Whether the file is over ``TableLimits``. No other way of reading it may be tried then.
    public var isTooLarge: Bool {
        [TableLimits.tooLarge, TableLimits.longCell, TableLimits.tooComplex, TableBudget.page.refusal].contains(self)
    }
}
