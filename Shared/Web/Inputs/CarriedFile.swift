import Foundation

/// An uploaded file that a page hands to another import in a hidden field, so that its user need not choose it again.
///
/// The browser carries it, because the other import may belong to another service. That import checks it like any upload.
public struct CarriedFile: Encodable, Sendable, Equatable {
    /// The size of the largest file, which in Base64 still fits one field of a form.
    public static let maximumBytes: Int = 750_000

    static let definition: InputDefinition = InputDefinition(
        name: "carried", control: .line, missing: .tr("Choose a file."),
        summary: "a file's content in Base64, a space and its name, in place of the file", isRequired: false)

    public let name: String = Self.definition.name
    public let value: String

    public init(_ file: FormFile) { value = "\(file.content.base64EncodedString()) \(file.name)" }

    /// Returns the file that a form carries; nil if it has none, or a damaged one.
    ///
    /// It does not count as reading a field, so any request may be searched.
    public static func file(in form: Form) -> FormFile? { file(from: form.values[definition.name]?.first) }

    static func file(from value: String?) -> FormFile? {
        let parts: [Substring.UTF8View] = (value ?? "").utf8.split(separator: UInt8(ascii: " "), maxSplits: 1)
        guard parts.count == 2, let content: Data = Data(base64Encoded: Data(parts[0])), !content.isEmpty else { return nil }
        return FormFile(name: String(decoding: parts[1], as: UTF8.self), content: content)
    }
}
