/// An interface text that is declared before the user's language is known: a field's label, hint or error message.
public struct Phrase: Sendable {
    private let write: @Sendable (Visit) -> String

    /// Creates a phrase computed for each request, for a text with a sum or a date to format.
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
