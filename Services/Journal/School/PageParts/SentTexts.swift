import Web

extension Input<String> {
    /// Returns an input for a stored name, such as a subject. Inner spaces are kept, or the name would not be found.
    package static func storedName(_ name: String, _ label: Phrase? = nil) -> Input { .text(name, label, maximumLength: 500) }
}

extension Input<String?> {
    /// The hidden field that `Visit.checkSpelling` reads: the subject about whose spelling the user has been asked.
    package static var askedSubject: Input { Input<String>.raw("subject-asked").optional }
}

extension FormReader {
    /// Returns the raw submitted text of an input; nil when it was not sent.
    package func sentText<Value>(of input: Input<Value>) -> String? { has(input) ? FormRenderer(for: visit, typed: form).text(input) : nil }

    /// Returns a submitted name to search for; nil when none was sent. An invalid one becomes "", which finds nothing.
    package func soughtName(_ input: Input<String>) -> String? { has(input) ? self[input] ?? "" : nil }
}
