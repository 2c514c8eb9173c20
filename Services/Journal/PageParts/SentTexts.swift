import Web

extension Input<String> {
    /// The name of something that is stored, as a subject: the spaces within it stay as they are, or it would not be found.
    static func storedName(_ name: String, _ label: Phrase? = nil) -> Input { .text(name, label, maximumLength: 500) }
}

extension FormReader {
    /// What was sent for an input, letter by letter; nil when it was not sent.
    func sentText<Value>(of input: Input<Value>) -> String? { has(input) ? FormRenderer(for: visit, typed: form).text(input) : nil }

    /// A name to look for; nil when none was sent. One that cannot be read is empty, so that it finds nothing.
    func soughtName(_ input: Input<String>) -> String? { has(input) ? self[input] ?? "" : nil }
}

extension FormRenderer {
    /// For one of several forms of a page: what was typed, and its errors, belong to the one that was sent.
    func ifSent(_ wasSent: Bool) -> FormRenderer { wasSent ? self : FormRenderer(for: visit, typed: nil) }
}
