import Web

/// A page's search field, sent behind the question mark.
struct Search {
    static let maximumLength = 300

    private let input: Input<String>
    private let visit: Visit
    private var errors = FieldErrors()
    /// What is looked for; empty when nothing is, and nil when it is refused.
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
    /// A line by which a person or a book is found: no name and no title is longer.
    static func lookup(_ name: String, _ label: Phrase, hint: Phrase? = nil) -> Input {
        line(name, label, maximumLength: Search.maximumLength, hint: hint)
    }
}
