import Foundation
import Kernel
import Tables
public import Web

/// The question which of the several schools in a ZIP of OneRoster is the reader's.
///
/// The upload form asks it after such a ZIP was sent. The answer stays with the upload, as its `about`.
public enum SchoolInZip {
    public static let input: Input<String> =
        Input.line("zip-school", .tr("Your school in the ZIP"), maximumLength: 2000, keepsSpaces: true).or("")

    private static let prefix = "school "

    /// Returns the `about` of an upload, which is empty unless its form names a school.
    public static func about(in reader: FormReader) -> String {
        let id: String = reader[input] ?? ""
        return id.isEmpty ? "" : prefix + id
    }

    /// Returns the `sourcedId` of the school that an upload's `about` names; empty where it names none.
    public static func id(in about: String) -> String {
        about.hasPrefix(prefix) ? String(about.dropFirst(prefix.count)) : ""
    }

    /// Runs a step that reads the file that was sent.
    ///
    /// - Throws: `FieldErrors` with the question, for a ZIP of several schools of which `about` names none.
    public static func asking<Value>(
        of sent: FormFile, about: String, _ visit: Visit, _ step: () async throws -> Value
    ) async throws -> Value {
        do { return try await step() } catch let refused as FileRefused {
            let schools: [String] = try await OneRoster.schools(in: sent.content).map(\.id)
            guard schools.count > 1, !schools.contains(id(in: about)) else { throw refused }
            throw FieldErrors(input, visit.tr("The ZIP has several schools. Choose yours, and then the file again."))
        }
    }

    /// Returns the drop-down of a form that was refused with the question; nil for any other.
    public static func field(
        beside file: Input<FormFile>, _ visit: Visit, errors: FieldErrors
    ) async throws -> Field? {
        guard errors[input] != nil else { return nil }
        let form = try await FormRenderer(for: visit, errors: errors)
        guard let sent: FormFile = form.reader?[file] else { return nil }
        let schools: [OneRoster.Row] = try await OneRoster.schools(in: sent.content)
        let entries: [(value: String, title: String)] = schools.map { ($0.id, "\($0["name"]) (\($0.id))") }
        return form.field(input, among: entries, blank: visit.tr("choose"))
    }
}
