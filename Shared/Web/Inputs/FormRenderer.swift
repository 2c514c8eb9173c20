/// Draws inputs: with what is stored, or, when a refused form is shown again, with what was typed and its errors.
public struct FormRenderer: Sendable {
    public let visit: Visit
    /// The form that is shown again; nil on a fresh page.
    public let typed: Form?
    public let errors: FieldErrors

    public init(for visit: Visit, typed: Form?, errors: FieldErrors? = nil) {
        self.visit = visit
        // Showing a field again does not make it an input of the route.
        var shown = typed
        shown?.onRead = nil
        self.typed = shown
        self.errors = errors ?? FieldErrors()
    }

    /// Shows the visit's form again when there are errors.
    public init(for visit: Visit, errors: FieldErrors?) async throws {
        let isRefused = errors?.messages.isEmpty == false
        self.init(for: visit, typed: isRefused ? try await visit.form() : nil, errors: errors)
    }

    /// Returns this renderer if its form is the one of a page's several that was sent, or else one without typed values and errors.
    public func ifSent(_ wasSent: Bool) -> FormRenderer { wasSent ? self : FormRenderer(for: visit, typed: nil) }

    /// Reads the form that is shown again, for ticks and hidden fields; nil on a fresh page.
    public var reader: FormReader? { typed.map { FormReader($0, for: visit) } }

    /// Returns the text of an input that a template draws itself, as in a table: what was typed, or else `value`.
    public func text<Value>(_ input: Input<Value>, _ value: Value? = nil) -> String {
        guard input.definition.control != .password else { return "" }
        return typed?[input.name] ?? (value ?? input.whenEmpty).map { input.write($0, visit) } ?? ""
    }

    /// A field for the partials `field` and `file`.
    ///
    /// - Parameters:
    ///   - input: its declaration.
    ///   - value: what it holds on a fresh page.
    ///   - label: in place of the declared one, where it depends on the page.
    ///   - hint: likewise.
    ///   - isFocused: whether one begins here; at most one field of a page.
    ///   - id: where the same name stands on a page more than once.
    public func field<Value>(
        _ input: Input<Value>, _ value: Value? = nil, label: String? = nil, hint: String? = nil, isFocused: Bool = false, id: String? = nil
    ) -> Field {
        let declared = input.definition
        let name = input.name
        let text = text(input, value)
        let wrong = errors[input]
        let label = label ?? declared.label?.text(for: visit) ?? ""
        let hint = hint ?? declared.hint?.text(for: visit)
        let isRequired = declared.isRequired
        switch declared.control {
        case .line:
            return .text(
                name, label, value: text, hint: hint, wrong: wrong, type: declared.type, autocomplete: declared.autocomplete,
                inputMode: declared.inputMode, placeholder: declared.placeholder?.text(for: visit), most: declared.maximumLength,
                suggestions: declared.suggestions, isRequired: isRequired, isFocused: isFocused, id: id)
        case .area:
            return .area(name, label, value: text, hint: hint, wrong: wrong, most: declared.maximumLength, isRequired: isRequired, id: id)
        case .password:
            return .password(name, label, hint: hint, wrong: wrong, isNew: declared.autocomplete == "new-password", id: id)
        case .money:
            return .money(name, label, value: text, hint: hint, wrong: wrong, isRequired: isRequired, isFocused: isFocused, id: id)
        case .day:
            return .day(name, label, value: text, hint: hint, wrong: wrong, isRequired: isRequired, id: id)
        case .choice:
            let choices = declared.options.map { Field.Choice($0.text, $0.title?.text(for: visit) ?? $0.text, isChosen: $0.text == text) }
            return .choice(name, label, choices, hint: hint, wrong: wrong, id: id)
        case .file:
            // A browser does not keep the files of a refused form. One file with an error of its own needs no second sentence.
            let lost = typed?.files[name]?.count ?? 0
            var wrong = wrong
            if lost > 1 {
                wrong = (wrong.map { $0 + " " } ?? "") + visit.tr("Attach the files again: the browser has not kept them.")
            } else if lost == 1, wrong == nil {
                wrong = visit.tr("Attach the file again: the browser has not kept it.")
            }
            let pasted: String = PastedCells.definition.name
            if declared.takesPasted, errors[pasted] != nil { wrong = visit.tr("This is too much to paste. Save the list as a file.") }
            var field: Field = .file(
                name, label, accept: declared.accept, isMany: declared.isMany, hint: hint, wrong: wrong, isRequired: isRequired, id: id)
            if declared.takesPasted { field.pasted = PastedCells(cells: typed?[pasted] ?? "") }
            return field
        }
    }

    /// Returns a drop-down whose entries only the page knows: the school's teachers, the user's children.
    ///
    /// `blank` is the title of a first, empty entry; the other parameters are those of
    /// ``field(_:_:label:hint:isFocused:id:)``.
    public func field<Value>(
        _ input: Input<Value>, _ value: Value? = nil, among entries: [(value: Value, title: String)], blank: String? = nil,
        label: String? = nil, hint: String? = nil, id: String? = nil
    ) -> Field {
        let declared = input.definition
        // By its value where it has one: a program may spell an identifier in capitals.
        let sent = reader.flatMap { $0.has(input) ? $0[input] : nil }
        let chosen = sent.map { input.write($0, visit) } ?? text(input, value)
        let all = (blank.map { [("", $0)] } ?? []) + entries.map { (input.write($0.value, visit), $0.title) }
        return .choice(
            input.name, label ?? declared.label?.text(for: visit) ?? "", all.map { Field.Choice($0, $1, isChosen: $0 == chosen) },
            hint: hint ?? declared.hint?.text(for: visit), wrong: errors[input], id: id)
    }
}
