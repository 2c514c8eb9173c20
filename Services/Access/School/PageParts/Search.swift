import Web

/// A page's search field, sent in the URL's query.
struct Search {
    static let maximumLength = 300

    private let input: Input<String>
    private let visit: Visit
    private var errors = FieldErrors()
    /// The search text; empty without a search, and nil when it is invalid.
    let text: String?

    init(_ input: Input<String>, for visit: Visit) {
        self.input = input
        self.visit = visit
        text = visit.queryReader.read(input.or(""), noting: &errors)
    }

    /// The field with what was typed; `nothingFound` stands beside it unless the text itself is refused.
    func field(nothingFound: String? = nil, isFocused: Bool = true) -> Field {
        var errors = errors
        errors[input] = errors[input] ?? nothingFound
        return FormRenderer(for: visit, typed: visit.queryReader.form, errors: errors).field(input, isFocused: isFocused)
    }
}

extension Input<String> {
    /// A text input for finding a person or a book, long enough for any name or title.
    static func lookup(_ name: String, _ label: Phrase, hint: Phrase? = nil) -> Input {
        line(name, label, maximumLength: Search.maximumLength, hint: hint)
    }
}
