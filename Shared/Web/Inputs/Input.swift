/// The one declaration of a form's field or a query's parameter. ``FormRenderer`` draws it, ``FormReader`` parses and bounds it, and a
/// route that names it in its `inputs` describes it in OpenAPI.
///
/// An input must be filled in, unless it is made ``optional`` or has a default (``or(_:)``). The kinds are in `Input+Kinds.swift`.
public struct Input<Value: Sendable>: Sendable {
    /// What was sent under the input's name.
    struct Sent {
        let texts: [String]
        let files: [FormFile]
    }

    struct Fields: Sendable {
        var definition: InputDefinition
        /// Parses what was sent; returns nil for a field that was left empty.
        var parse: Parse
        /// The text from which `parse` reads the same value.
        var write: Write
        /// What an empty field means; nil where it must be filled in.
        var whenEmpty: Value? = nil
    }

    typealias Parse = @Sendable (Sent, Visit) throws -> Value?
    typealias Write = @Sendable (Value, Visit) -> String

    /// Keeps an input one word wide. Forms hold many inputs, and the compiler emits code for every field wherever a struct is copied.
    private final class Box: Sendable {
        let fields: Fields

        init(_ fields: Fields) { self.fields = fields }
    }

    private let box: Box

    init(definition: InputDefinition, parse: @escaping Parse, write: @escaping Write) {
        self.init(Fields(definition: definition, parse: parse, write: write))
    }

    private init(_ fields: Fields) { box = Box(fields) }

    var definition: InputDefinition { box.fields.definition }
    var parse: Parse { box.fields.parse }
    var write: Write { box.fields.write }
    var whenEmpty: Value? { box.fields.whenEmpty }

    /// The field's name in the form or the query.
    public var name: String { box.fields.definition.name }
}

/// All that is known of an input without the type of its value.
struct InputDefinition: Sendable {
    /// Which control a page shows.
    enum Control: Sendable {
        case line, area, password, money, day, choice, file
    }

    var name: String
    var control: Control
    var label: Phrase?
    var hint: Phrase?
    /// The error for a field that is empty and may not be.
    var missing: Phrase
    /// The description for OpenAPI: «a whole number from 1 to 366».
    var summary: String
    var maximumLength: Int? = nil
    var options: [(text: String, title: Phrase?)] = []
    var isRequired = true
    var isMany = false
    var type = "text"
    var autocomplete: String? = "off"
    var inputMode: String? = nil
    var placeholder: Phrase? = nil
    var suggestions: String? = nil
    var accept: String? = nil
    /// Whether ``PastedCells`` may stand in for the file.
    var takesPasted: Bool = false
    /// Whether a POST route reads it from the query.
    var isInQuery: Bool = false

    /// The placeholder for the row's key in the name of an input that every row of a table has.
    static let row = "{row}"
}

/// Why a typed text is not a valid value of an input.
struct InputError: Error {
    let reason: Phrase

    init(_ reason: Phrase) { self.reason = reason }
}

extension Input {
    /// This input made optional: it may be left empty, and is nil then.
    public var optional: Input<Value?> {
        let optional = Input<Value?>(
            definition: definition,
            parse: { [parse] sent, visit in try parse(Sent(texts: sent.texts, files: sent.files), visit).map(Optional.some) },
            write: { [write] value, visit in value.map { write($0, visit) } ?? "" })
        return optional.or(nil)
    }

    /// Returns this input with a default for when it is left empty.
    public func or(_ value: Value) -> Input {
        changed {
            $0.whenEmpty = .some(value)
            $0.definition.isRequired = false
        }
    }

    /// This input repeated any number of times, as ticked boxes and several files are; empty values are left out.
    public var many: Input<[Value]> {
        let many = Input<[Value]>(
            definition: definition,
            parse: { [parse] sent, visit in
                let each = sent.texts.map { Sent(texts: [$0], files: []) } + sent.files.map { Sent(texts: [], files: [$0]) }
                return try each.compactMap { try parse($0, visit) }
            },
            write: { [write] values, visit in values.first.map { write($0, visit) } ?? "" })
        return many.changed { $0.definition.isMany = true }.or([])
    }

    /// The input of one row of a table: `price-{row}` becomes `price-3`.
    public func row(_ key: some CustomStringConvertible) -> Input {
        changed { $0.definition.name = name.filling(InputDefinition.row) { key.description } }
    }

    /// Takes only the values for which `isRight` holds.
    public func checked(_ error: Phrase, _ isRight: @escaping @Sendable (Value, Visit) -> Bool) -> Input {
        changed {
            $0.parse = { [parse] sent, visit in
                guard let value = try parse(sent, visit) else { return nil }
                guard isRight(value, visit) else { throw InputError(error) }
                return value
            }
        }
    }

    /// Returns an input that converts the value to another type, as a line to a class or a card's number.
    ///
    /// Apply it before ``optional`` and ``or(_:)``.
    ///
    /// - Parameters:
    ///   - error: for a value of which `read` gives nil.
    ///   - read: makes the new value.
    ///   - written: the inverse of `read`, for a field that shows a stored value.
    public func converted<Other>(
        _ error: Phrase, read: @escaping @Sendable (Value) -> Other?, written: @escaping @Sendable (Other) -> Value
    ) -> Input<Other> {
        Input<Other>(
            definition: definition,
            parse: { [parse] sent, visit in
                guard let value = try parse(Sent(texts: sent.texts, files: sent.files), visit) else { return nil }
                guard let other = read(value) else { throw InputError(error) }
                return other
            },
            write: { [write] other, visit in write(written(other), visit) })
    }

    /// Returns this input with another error message for when it is left empty.
    public func ifEmpty(_ error: Phrase) -> Input { changed { $0.definition.missing = error } }

    /// Returns this input with one error message for an empty field and all checks so far, instead of the general ones.
    public func explained(_ reason: Phrase) -> Input {
        ifEmpty(reason).changed {
            $0.parse = { [parse] sent, visit in
                do { return try parse(sent, visit) } catch { throw InputError(reason) }
            }
        }
    }

    /// Returns this input with browser hints such as autocomplete, as in ``Field``; omitted ones are unchanged.
    public func assisted(
        type: String? = nil, autocomplete: String?? = .none, inputMode: String?? = .none, placeholder: Phrase? = nil,
        suggestions: String? = nil
    ) -> Input {
        changed {
            $0.definition.type = type ?? definition.type
            $0.definition.autocomplete = autocomplete ?? definition.autocomplete
            $0.definition.inputMode = inputMode ?? definition.inputMode
            $0.definition.placeholder = placeholder ?? definition.placeholder
            $0.definition.suggestions = suggestions ?? definition.suggestions
        }
    }

    /// A value as it stands in a field or an address.
    public func text(of value: Value, for visit: Visit) -> String { write(value, visit) }

    func changed(_ change: (inout Fields) -> Void) -> Input {
        var fields = box.fields
        change(&fields)
        return Input(fields)
    }
}
