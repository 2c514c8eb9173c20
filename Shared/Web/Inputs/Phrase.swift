/// A text of the interface that is written down before its reader is known: a field's label, its hint, what is wrong with it.
public struct Phrase: Sendable {
    private let write: @Sendable (Visit) -> String

    /// For a text with a sum or a day in it, which only a visit can write.
    public init(_ write: @escaping @Sendable (Visit) -> String) { self.write = write }

    /// An English text of the catalogue, its `%@` filled in.
    public static func tr(_ english: String, _ values: any CustomStringConvertible & Sendable...) -> Phrase {
        Phrase { $0.catalogue.text(english, $0.language).filled(values) }
    }

    /// A text that is in the reader's language already, or the same in all.
    public static func verbatim(_ text: String) -> Phrase { Phrase { _ in text } }

    /// The text in the language of a visit.
    public func text(for visit: Visit) -> String { write(visit) }
}
