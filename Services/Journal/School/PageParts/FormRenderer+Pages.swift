import Web

extension FormRenderer {
    /// Returns an input's value from the refused form, or else from the URL's query.
    package func sentOrLinked<Value>(_ input: Input<Value>) -> Value? { reader?[input] ?? visit.query(input) }

    /// The errors that none of these fields shows, for a notice above the form; nil when there are none.
    func notice(besides fields: [Field]) -> String? {
        let shown = Set(fields.map(\.name))
        let others = errors.messages.filter { !shown.contains($0.key) }.sorted { $0.key < $1.key }.map(\.value)
        return others.isEmpty ? nil : others.joined(separator: " ")
    }
}
