import Foundation
import Kernel
public import Tables
public import Web

/// Something that a file leaves open. Its preview asks it, and the list cannot be loaded without a required answer.
public struct ListQuestion: Sendable, Codable, Equatable {
    public struct Choice: Sendable, Codable, Equatable {
        public let value: String
        public let title: Sentence

        public init(_ value: String, _ title: Sentence) {
            self.value = value
            self.title = title
        }
    }

    /// The field of each question. An empty one takes the answer back.
    static let answers: Input<String> = Input.line("answer-{row}", maximumLength: 100).or("")
    /// The button that loads a list with questions. It sends the ``digest(of:)`` of the answers that its preview followed.
    static let take: Input<String> = Input.line("take", maximumLength: 100).or("")
    /// The fields that questions add to the form that loads.
    public static var inputs: any Inputs { answers.and(take) }
    private static let root: UUID = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))

    /// The answer is stored with the upload under this key.
    public let key: String
    public let label: Sentence
    public let choices: [Choice]
    /// The likeliest choice, which the preview follows until there is an answer.
    public let proposed: String?
    /// The stored answer; nil while there is none among the choices.
    public let answer: String?
    /// Whether loading waits for an answer. Otherwise the file is loaded by the proposed choice.
    public let isRequired: Bool

    /// - Parameter answers: the upload's stored answers.
    public init(
        _ key: String, _ label: Sentence, among choices: [Choice], proposed: String? = nil, isRequired: Bool = true,
        answers: [String: String]
    ) {
        self.isRequired = isRequired
        self.key = key
        self.label = label
        self.choices = choices
        self.proposed = proposed
        answer = choices.first { $0.value == answers[key] }?.value
    }

    public var isOpen: Bool { isRequired && answer == nil }

    /// The choice by which the file is read for now.
    public var value: String? { answer ?? proposed }

    /// The field is called by a hash, because a key may have any characters.
    var input: Input<String> { Self.answers.row(UUID.derived(from: Self.root, key).text) }

    /// Identifies the reading of a file that some questions and their answers give.
    public static func digest(of questions: [ListQuestion]) -> String {
        UUID.derived(from: root, questions.map { "\($0.key)=\($0.value ?? "")" }.joined(separator: "\n")).text
    }

    public func field(_ form: FormRenderer) -> Field {
        let visit: Visit = form.visit
        return form.field(
            input, value, among: choices.map { (value: $0.value, title: visit.tr($0.title)) },
            blank: proposed == nil ? visit.tr("choose") : nil, label: visit.tr(label))
    }

    /// Returns the answers that a form gives to some questions, by their keys.
    ///
    /// - Throws: `FieldErrors` for an answer that was not offered.
    static func read(_ questions: [ListQuestion], from reader: FormReader) throws -> [String: String] {
        var errors: FieldErrors = FieldErrors()
        var given: [String: String] = [:]
        for question in questions where reader.has(question.input) {
            guard let answer = reader.read(question.input, noting: &errors) else { continue }
            if !answer.isEmpty, !question.choices.contains(where: { $0.value == answer }) {
                errors[question.input] = reader.visit.tr("Choose one.")
            }
            given[question.key] = answer
        }
        try errors.throwIfAny()
        return given
    }
}
