import Synchronization

/// A field's name interned as a number, since rendering a page mostly compares and looks up names.
struct FieldKey: Hashable, Sendable {
    let number: Int

    private static let known = Mutex<[String: Int]>([:])

    init(_ word: String) {
        number = Self.known.withLock { known in
            if let number = known[word] { return number }
            known[word] = known.count
            return known.count - 1
        }
    }
}

/// Where a template finds a value: `amount`, `purse.title`, `.note` of the section's own value only, or `.` for that value itself.
struct FieldPath: Sendable {
    /// Whether the path is looked up in the section's own value only, and not in the enclosing ones.
    let isOwn: Bool
    /// The path's field names; empty for the section's own value.
    let keys: [FieldKey]

    init(_ text: Substring) {
        isOwn = text.hasPrefix(".")
        keys = text.split(separator: ".").map { FieldKey(String($0)) }
    }
}

/// A template, taken apart once at the start of a service.
///
/// The language is Mustache with inheritance: `{{value}}`, `{{{drawing}}}`, `{{#section}}`, `{{^unless}}`, `{{> partial}}`, `{{>*named}}` by a
/// field, `{{<layout}}` with its `{{$blocks}}`, and `{{! remarks}}`.
///
/// One section is not Mustache's: `{{?items}}` is drawn once when a list or a text is not empty or another optional holds a value. The names
/// inside it mean what they mean around it.
///
/// Inside a section the names around it are still seen; `{{.note}}` looks at the section's own value only, which a partial needs for its
/// optionals. `{{{drawing}}}` is for drawings of ours, never for what people wrote.
struct Template: Sendable {
    indirect enum Step: Sendable {
        case text([UInt8])
        case value(FieldPath, isEscaped: Bool)
        case section(FieldPath, [Step])
        case unless(FieldPath, [Step])
        case notEmpty(FieldPath, [Step])
        case partial(FieldKey)
        case partialNamed(by: FieldPath)
        case layout(FieldKey, blocks: [FieldKey: [Step]])
        case block(FieldKey, otherwise: [Step])
    }

    let steps: [Step]

    /// - Throws: ``TemplateFault`` for a tag or section without an end.
    init(_ text: String) throws(TemplateFault) {
        var reader = TemplateReader(text)
        steps = try reader.steps(until: nil)
    }
}

/// Why a template cannot be read.
struct TemplateFault: Error, CustomStringConvertible {
    let description: String
}
