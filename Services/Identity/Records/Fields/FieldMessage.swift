/// What is wrong with a field: an English sentence that the catalogue translates, and what of several it is about.
struct FieldMessage: Equatable, Sendable, ExpressibleByStringLiteral {
    let text: String
    var about: String?

    init(_ text: String, about: String? = nil) {
        self.text = text
        self.about = about
    }

    init(stringLiteral text: String) { self.init(text) }
}
