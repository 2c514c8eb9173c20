import Foundation
import Kernel
import Tables
public import Web

/// The form that copies settings from another school, with the preview once it has been asked for.
struct CopyPage: Page {
    static let template = "lists/copy"

    let title: String
    let section: String
    let school: String
    let hint: String
    let action: String
    let notice: String?
    /// Empty if the user administers no other school, or this one takes no copies.
    let fields: [Field]
    let takesCopies: Bool
    let preview: CopyPreview?
}

/// What a template would change at a school, for the partial `lists/copy-preview`.
public struct CopyPreview: Encodable, Sendable {
    struct Part: Encodable, Sendable {
        let title: String
        let notes: [String]
        let changes: [String]
        /// The title of the fold that holds the changes.
        let count: String
        let isOpen: Bool
    }

    /// A longer list of changes is folded.
    private static let mostOpenLines: Int = 8

    let parts: [Part]
    /// What the form sends back to confirm exactly these changes; nil if there are none.
    public let seen: String?
    /// The title of the confirming button.
    let confirmation: String

    /// - Parameter button: the translated title of the confirming button; nil for «Скопировать в эту школу».
    public init(_ outcomes: [TemplateOutcome], from source: UUID, button: String? = nil, _ visit: Visit) {
        confirmation = button ?? visit.tr("Copy to this school")
        parts = outcomes.map { outcome in
            Part(
                title: visit.tr(outcome.part.title), notes: outcome.remarks.map { visit.tr($0) },
                changes: outcome.changes.map { visit.tr($0) }, count: visit.tr("Changes: %@", outcome.changes.count),
                isOpen: outcome.changes.count <= Self.mostOpenLines)
        }
        let text: String = outcomes.flatMap(\.lines).joined(separator: "\n")
        seen = outcomes.allSatisfy(\.changes.isEmpty) ? nil : UUID.derived(from: source, text).text
    }
}
