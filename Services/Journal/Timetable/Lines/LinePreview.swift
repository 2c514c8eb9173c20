import Foundation
import Kernel
import Postgres
import Web

/// The step in which a form of the editor lists what it would move, before it is sent again to save.
struct LinePreview: Encodable, Sendable {
    /// The hidden field that identifies the list that the user has seen. A request without it is saved at once.
    static let shown: Input<String?> = Input<String>.raw("moves-shown").optional
    private static let errorKey: String = "displaced"

    let lines: [String]
    let token: String
    /// Whether the form was sent with the choice to save it despite its clashes.
    let isAnyway: Bool

    /// - Parameter errors: those of this form; nil if it was not the one that was sent.
    init(_ errors: FieldErrors?, _ visit: Visit) async throws {
        let text: String? = errors?[Self.errorKey]
        lines = text?.components(separatedBy: "\n") ?? []
        token = try text.map { try Self.token(of: $0, visit) } ?? "none"
        isAnyway = text == nil ? false : try await visit.formReader().has(Input.anyway)
    }

    private static func token(of text: String, _ visit: Visit) throws -> String { UUID.derived(from: try visit.uuid("school"), text).text }

    /// Throws, which rolls the change back, if it displaces anything other than what the user has seen.
    static func require(after before: SchoolTimetable, for groups: [UUID], _ reader: FormReader, in tx: borrowing Transaction) throws {
        guard let seen = reader[shown] else { return }
        let after: SchoolTimetable = try SchoolTimetable.of(school: before.school, in: tx)
        let classes: [UUID] = Set(before.journals(of: groups) + after.journals(of: groups)).sorted()
        guard let view = try DisplacementView.of("", from: before, to: after, classes: classes, reader.visit, in: tx) else { return }
        let text: String = view.lines.map { $0.split(whereSeparator: \.isNewline).joined(separator: " ") }.joined(separator: "\n")
        if try token(of: text, reader.visit) != seen { throw FieldErrors([errorKey: text]) }
    }
}
