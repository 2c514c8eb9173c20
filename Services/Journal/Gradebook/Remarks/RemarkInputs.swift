import Foundation
import Web

/// The fields of a remark or a comment.
struct RemarkInputs: Inputs {
    enum Readers: String, CaseIterable {
        case parents, both
    }

    let text = Input.text("text", .tr("Text"), maximumLength: Remark.longest)
    /// The lesson from whose page he came: `2026-11-20/3`.
    let lesson = Input.line("lesson", maximumLength: 20).optional
    /// Sent again with it, it is the same remark.
    let token = Input.identifier("id").optional
    /// What the same form has written before, where the new text takes its place.
    let corrected = Input.identifier("corrects").optional
    private let readers = Input.choice("for", of: Readers.allCases).or(.parents)

    /// The pupil reads only what was sent as `both`, to the letter: anything else is for the parents alone.
    func isForParentsOnly(_ reader: FormReader) -> Bool { reader.sentText(of: readers) != Readers.both.rawValue }
}
