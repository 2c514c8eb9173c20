import Foundation
import Kernel

/// A question of a test, with the scoring of answers to it.
struct QuizQuestion: Codable, Sendable, Equatable {
    enum Kind: String, Codable, Sendable, CaseIterable {
        /// One of its options is right, or several are.
        case choice
        /// A word or a number that is typed.
        case typed
        /// A free-form answer that the teacher scores.
        case essay
        /// The pupil chooses a match for each option.
        case matching
    }

    struct Option: Codable, Sendable, Hashable {
        /// Random, because the pupil's page shows it and it must not reveal the option's position.
        let id: Int
        var text: String
        /// For a typed question every option is an accepted answer, and so is right.
        var isRight: Bool
        /// The percentage of the question's points that this option earns or costs; nil for all or nothing.
        var weight: Double?
        /// How far a typed number may differ from this answer, as text: `0,01`.
        var tolerance: String?
        /// The right side of the option's pair in a matching question; a distractor if the option's text is empty.
        var match: Match?

        static let ids = 1...999_999

        static func newID(besides taken: some Sequence<Int>) -> Int {
            let taken = Set(taken)
            while true {
                let id = Int.random(in: ids)
                if !taken.contains(id) { return id }
            }
        }
    }

    /// The right side of a pair. Equal texts have one identifier, which is random as an option's is.
    struct Match: Codable, Sendable, Hashable {
        var id = 0
        var text: String
    }

    var id: UUID
    var kind: Kind
    var text: String
    var options: [Option]
    var points: Int
    var ended = false

    /// How long texts can be, in characters.
    static let maximumTextLength = 2000
    static let maximumOptionLength = 300
    static let maximumAnswerLength = 4000
    static let maximumOptions = 8
    static let maximumPoints = 100

    var right: [Option] { options.filter(\.isRight) }
    var hasSeveralRight: Bool { kind == .choice && right.count > 1 }

    /// The options of a matching question that are to be given a match.
    var pairs: [Option] { options.filter { $0.match != nil && !$0.text.isEmpty } }

    /// The distinct matches that a pupil can choose from in a matching question.
    var matches: [Match] {
        var seen: Set<Int> = []
        return options.compactMap(\.match).filter { seen.insert($0.id).inserted }
    }

    /// Returns the number that encodes an option with a match, in a form and in ``QuizAnswer/chosen``.
    static func pair(_ option: Option, _ match: Match) -> Int { option.id * (Option.ids.upperBound + 1) + match.id }

    /// Returns the match that the pupil chose for an option; nil if he chose none.
    func match(of option: Option, among chosen: [Int]) -> Match? { matches.first { chosen.contains(Self.pair(option, $0)) } }

    /// Filters the numbers that a form sent down to a valid choice of this question's options or pairs.
    func choice(among sent: [Int]) -> [Int] {
        switch kind {
        case .choice: Array(options.map(\.id).filter(sent.contains).sorted().prefix(hasSeveralRight ? options.count : 1))
        case .matching: pairs.compactMap { option in match(of: option, among: sent).map { Self.pair(option, $0) } }.sorted()
        case .typed, .essay: []
        }
    }

    /// Returns an answer's points, the teacher's if he gave any; nil for an essay that he has yet to score.
    func points(for answer: QuizAnswer?) -> QuizPoints? {
        if let given = answer?.given { return QuizPoints(min(given, points)) }
        return automaticPoints(for: answer)
    }

    /// Returns an answer's automatic points, ignoring the teacher's; nil for an essay that was answered.
    func automaticPoints(for answer: QuizAnswer?) -> QuizPoints? {
        guard let answer, !answer.isEmpty else { return QuizPoints(0) }
        return percent(for: answer).map { QuizPoints(hundredths: Int((min(max($0, 0), 100) * Double(points)).rounded())) }
    }

    private func percent(for answer: QuizAnswer) -> Double? {
        switch kind {
        case .choice:
            if Set(answer.chosen) == Set(right.map(\.id)) { return 100 }
            let chosen = options.filter { answer.chosen.contains($0.id) }
            return hasSeveralRight || chosen.count == 1 ? chosen.reduce(0) { $0 + ($1.weight ?? 0) } : 0
        case .typed:
            let typed = TypedAnswer(answer.words)
            return options.filter { $0.accepts(typed) }.map { $0.weight ?? 100 }.max() ?? 0
        case .matching:
            return 100 * Double(pairs.count { match(of: $0, among: answer.chosen) == $0.match }) / Double(max(1, pairs.count))
        case .essay: return nil
        }
    }
}

extension QuizQuestion.Option {
    fileprivate func accepts(_ typed: TypedAnswer) -> Bool {
        let right = TypedAnswer(text)
        guard let tolerance = tolerance.flatMap({ TypedAnswer($0).number }), let middle = right.number, let number = typed.number else {
            return right.accepts(typed)
        }
        return middle - tolerance <= number && number <= middle + tolerance
    }
}

/// A number of points that may be fractional, exact to a hundredth.
struct QuizPoints: Sendable, Equatable, CustomStringConvertible {
    let hundredths: Int

    init(hundredths: Int) { self.hundredths = hundredths }
    init(_ whole: Int) { hundredths = whole * 100 }

    /// The points as a whole number; nil when they are fractional.
    var whole: Int? { hundredths % 100 == 0 ? hundredths / 100 : nil }

    /// The points with a decimal comma: `2`, `0,5`, `1,33`.
    var description: String { (Decimal(hundredths) / 100).withComma }
}

extension Decimal {
    /// The number with a decimal comma, as Russian schools write it: `3,14`.
    var withComma: String { description.replacing(".", with: ",") }
}

/// What a pupil has answered to a question.
struct QuizAnswer: Sendable, Equatable {
    var chosen: [Int] = []
    var words = ""
    /// The points that the teacher gave for it.
    var given: Int?

    var isEmpty: Bool { chosen.isEmpty && words.allSatisfy(\.isWhitespace) }
}
