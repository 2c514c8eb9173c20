import HTTPTypes

/// The inputs that a route declares, divided into its query and its form. Each name stands once, in alphabetical order.
struct RouteInputs: Sendable {
    /// No parameter is required, because an absent or invalid one leaves the page its default.
    let query: [InputDefinition]
    let form: [InputDefinition]

    init(of route: RouteBook.Route) {
        let all = route.inputs?.definitions ?? []
        let isGet = route.method == .get
        query = Self.distinct(all.filter { isGet || $0.isInQuery })
        form = Self.distinct(all.filter { !isGet && !$0.isInQuery })
    }

    /// The names of the fields without which the route accepts no form. A table may have any rows, so none of their fields is required.
    var required: [String] { form.filter { $0.isRequired && !$0.isOfRows }.map(\.name) }

    /// The names of the fields that take files.
    var files: [String] { form.filter { $0.control == .file }.map(\.name) }

    private static func distinct(_ inputs: [InputDefinition]) -> [InputDefinition] {
        Dictionary(inputs.map { ($0.name, $0) }, uniquingKeysWith: { _, later in later }).values.sorted { $0.name < $1.name }
    }
}

extension InputDefinition {
    /// Whether every row of a table has this input, as in `mark-{row}`.
    var isOfRows: Bool { name.contains(Self.row) }

    /// Returns whether a field of this name is the input, or the input of one row.
    func describes(_ field: String) -> Bool {
        guard isOfRows else { return field == name }
        let parts = name.split(separator: Self.row, omittingEmptySubsequences: false)
        return field.hasPrefix(parts[0]) && field.hasSuffix(parts[parts.count - 1])
    }
}
