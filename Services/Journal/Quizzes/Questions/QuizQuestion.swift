import Foundation
import Kernel

/// A question of a test, and what an answer to it is worth.
struct QuizQuestion: Sendable, Equatable {
    enum Kind: String, Sendable, CaseIterable {
        /// One of its options is right, or several are.
        case choice
        /// A word or a number that is typed.
        case typed
        /// What the teacher reads himself.
        case essay
    }

    struct Option: Codable, Sendable, Hashable {
        /// Random, because the pupil's page shows it and it must not reveal the option's position.
        let id: Int
        var text: String
        /// For a typed question every option is an accepted answer, and so is right.
        var isRight: Bool

        static let ids = 1...999_999

        static func newID(besides taken: some Sequence<Int>) -> Int {
            let taken = Set(taken)
            while true {
                let id = Int.random(in: ids)
                if !taken.contains(id) { return id }
            }
        }
    }

    let id: UUID
    var kind: Kind
    var text: String
    var options: [Option]
    var points: Int
    var ended = false

    /// How long texts can be, in characters.
    static let (maximumTextLength, maximumOptionLength, maximumAnswerLength) = (2000, 300, 4000)
    static let maximumOptions = 8
    static let maximumPoints = 100

    var right: [Option] { options.filter(\.isRight) }
    var hasSeveralRight: Bool { kind == .choice && right.count > 1 }

    /// What an answer is worth: all or nothing where the system can tell; nil while the teacher has to read it.
    func points(for answer: QuizAnswer?) -> Int? {
        if let given = answer?.given { return min(given, points) }
        guard let answer, !answer.isEmpty else { return 0 }
        switch kind {
        case .choice: return Set(answer.chosen) == Set(right.map(\.id)) ? points : 0
        case .typed:
            let typed = TypedAnswer(answer.words)
            return options.contains { TypedAnswer($0.text).accepts(typed) } ? points : 0
        case .essay: return nil
        }
    }
}

/// What a pupil has answered to a question.
struct QuizAnswer: Sendable, Equatable {
    var chosen: [Int] = []
    var words = ""
    /// The points that the teacher gave for it.
    var given: Int?

    var isEmpty: Bool { chosen.isEmpty && words.allSatisfy(\.isWhitespace) }
}
