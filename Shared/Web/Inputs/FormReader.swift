/// What a ``FormReader`` reads: an ``Input``, or several that make one value.
public protocol ReadableInput<Value>: Sendable {
    associatedtype Value: Sendable

    /// The value that was sent; nil when there is none, and then `errors` says why.
    func value(in reader: FormReader, noting errors: inout FieldErrors) -> Value?
}

extension Input: ReadableInput {
    public func value(in reader: FormReader, noting errors: inout FieldErrors) -> Value? {
        do {
            let chosen: [FormFile] = reader.form.files[name] ?? []
            let files: [FormFile] = definition.takesPasted ? try PastedCells.files(besides: chosen, in: reader) : chosen
            let sent = Sent(texts: reader.form.all(name), files: files)
            guard let value = try parse(sent, reader.visit) ?? whenEmpty else { throw InputError(definition.missing) }
            return value
        } catch {
            errors[self] = ((error as? InputError)?.reason ?? definition.missing).text(for: reader.visit)
            return nil
        }
    }
}

/// Reads typed values from a form or a query.
public struct FormReader: Sendable {
    public let form: Form
    public let visit: Visit

    public init(_ form: Form, for visit: Visit) {
        self.form = form
        self.visit = visit
    }

    /// Returns the values of some inputs, in their order.
    ///
    /// - Throws: ``FieldErrors`` of all invalid inputs together with `others`, so that the form shows all errors at
    ///   once.
    public func read<each Field: ReadableInput>(
        _ inputs: repeat each Field, besides others: FieldErrors = FieldErrors()
    ) throws -> (repeat (each Field).Value) {
        var errors = others
        for input in repeat each inputs { _ = input.value(in: self, noting: &errors) }
        try errors.throwIfAny()
        return (repeat try one(each inputs))
    }

    /// Returns an input's value; nil when it is invalid, and then its error is added to `errors`. For a table's rows.
    public func read<Field: ReadableInput>(_ input: Field, noting errors: inout FieldErrors) -> Field.Value? {
        input.value(in: self, noting: &errors)
    }

    /// Returns an optional input's value; nil when it is empty, or invalid, which adds its error to `errors`.
    public func read<Value>(_ input: Input<Value?>, noting errors: inout FieldErrors) -> Value? {
        input.value(in: self, noting: &errors) ?? nil
    }

    /// Returns an input's value; nil when it is empty or invalid.
    public subscript<Field: ReadableInput>(input: Field) -> Field.Value? { try? one(input) }

    /// Returns an optional input's value; nil when it is empty or invalid.
    public subscript<Value>(input: Input<Value?>) -> Value? { (try? one(input)) ?? nil }

    /// Whether the form has the input at all, even empty: a program sends only what it wants changed.
    public func has<Value>(_ input: Input<Value>) -> Bool { form[input.name] != nil || form.file(input.name) != nil }

    /// The rows for which an input like `mark-{row}` was sent, sorted as texts.
    public func rows<Value>(of input: Input<Value>) -> [String] {
        guard let place = input.name.firstRange(of: InputDefinition.row) else { return [] }
        let before = input.name[..<place.lowerBound]
        let behind = input.name[place.upperBound...]
        return form.values.keys.filter { $0.count > before.count + behind.count && $0.hasPrefix(before) && $0.hasSuffix(behind) }
            .map { String($0.dropFirst(before.count).dropLast(behind.count)) }.sorted()
    }

    private func one<Field: ReadableInput>(_ input: Field) throws -> Field.Value {
        var errors = FieldErrors()
        guard let value = input.value(in: self, noting: &errors) else { throw errors }
        return value
    }
}

extension Visit {
    /// Reads the form that was sent.
    public func formReader() async throws -> FormReader { FormReader(try await form(), for: self) }

    /// A reader of the URL's query parameters.
    public var queryReader: FormReader { FormReader(audit?.observing(query: queryItems) ?? queryItems, for: self) }

    /// Returns a query parameter's value; nil when it is absent or invalid, so that the page opens all the same.
    public func query<Value>(_ input: Input<Value>) -> Value? { queryReader[input] }

    /// Returns an optional query parameter's value; nil when it is absent, empty or invalid.
    public func query<Value>(_ input: Input<Value?>) -> Value? { queryReader[input] }

    /// Returns whether a boolean query parameter is set: `visit.isAsked(.saved)`.
    public func isAsked(_ tick: Input<Bool>) -> Bool { queryReader[tick] ?? false }
}

extension FieldErrors {
    /// One error beside one input, in the reader's language.
    public init<Value>(_ input: Input<Value>, _ message: String) { self.init([input.name: message]) }

    /// An input's validation error; nil when it has none.
    public subscript<Value>(input: Input<Value>) -> String? {
        get { self[input.name] }
        set { self[input.name] = newValue }
    }
}
