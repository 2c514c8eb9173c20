import Foundation
import Web

/// The fields of a remark or a comment.
package struct RemarkInputs: Inputs {
    enum Readers: String, CaseIterable {
        case parents, both
    }

    package let text = Input.text("text", .tr("Text"), maximumLength: Remark.longest)
    /// The lesson from whose page the teacher came, as ``RemarkForm/name(of:subject:)`` writes it.
    package let lesson = Input.line("lesson", maximumLength: 300).optional
    /// The form's idempotency token: sending the form twice creates one remark.
    let token = Input.identifier("id").optional
    /// The ID of the remark that this form created earlier, when the new text is to replace it.
    let corrected = Input.identifier("corrects").optional
    private let readers = Input.choice("for", of: Readers.allCases).or(.parents)

    /// Whether the text is hidden from the pupil. It is, unless the field `for` is exactly `both`.
    func isForParentsOnly(_ reader: FormReader) -> Bool { reader.sentText(of: readers) != Readers.both.rawValue }
}
