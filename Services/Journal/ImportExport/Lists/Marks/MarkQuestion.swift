import Foundation
import Kernel
import Lists
import Tables
import Web

/// Something that a file of marks does not say, or that was guessed and may be said otherwise.
struct MarkQuestion: Sendable {
    enum Choice: Sendable {
        /// With an English title that the catalogue has.
        case worded(String, Sentence)
        /// With a name of the school's own.
        case named(String, String)

        var value: String {
            switch self {
            case .worded(let value, _), .named(let value, _): value
            }
        }
    }

    /// The field of each question.
    static let answer: Input<String> = Input.storedName("answer-{row}").or("")
    private static let typed: Input<String> = Input.line("answer-{row}", maximumLength: 200).or("")
    private static let root = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))

    /// Its answer is stored with the upload under this key.
    let key: String
    let label: Sentence
    /// What holds now: the stored answer, else what the file says.
    let value: String
    /// Empty where the answer is typed.
    var choices: [Choice] = []
    /// Whether marks are left out until it is answered.
    let isOpen: Bool

    /// The field is called by a hash, because a key may have any characters.
    var input: Input<String> {
        (choices.isEmpty ? Self.typed : Self.answer).row(UUID.derived(from: Self.root, key).text)
    }

    func accepts(_ answer: String) -> Bool { choices.isEmpty || choices.contains { $0.value == answer } }

    func field(_ form: FormRenderer) -> Field {
        let visit: Visit = form.visit
        guard !choices.isEmpty else { return form.field(input, value, label: visit.tr(label)) }
        let entries: [(value: String, title: String)] = choices.map { choice in
            switch choice {
            case .worded(let value, let title): (value, visit.tr(title))
            case .named(let value, let title): (value, title)
            }
        }
        return form.field(input, value, among: entries, label: visit.tr(label))
    }
}
