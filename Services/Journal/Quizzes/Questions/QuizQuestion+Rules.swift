import Foundation
import Kernel
import Tables

/// The validation of a question's options, shared by the editor and the import.
extension QuizQuestion {
    /// Validates and normalizes the options: fills in derived values and drops those that the kind does not use.
    ///
    /// - Parameters:
    ///   - isPartial: whether some of several right answers earn partial points, even where no weight is given.
    ///   - known: the question before this change.
    /// - Returns: why the question is invalid; nil for a valid one.
    mutating func settle(isPartial: Bool = false, after known: QuizQuestion? = nil) -> Sentence? {
        for place in options.indices {
            if kind != .typed { options[place].tolerance = nil }
            if kind == .matching { options[place].weight = nil }
        }
        switch kind {
        case .choice:
            guard options.count >= 2, !right.isEmpty else { return Sentence("Write at least two answers and tick the right ones.") }
            return hasSeveralRight ? settleSeveral(isPartial: isPartial) : settleOne()
        case .typed: return settleTyped()
        case .matching: return settlePairs(known?.matches ?? [])
        case .essay: return nil
        }
    }

    /// Whether each right option earns an equal part, and each wrong one costs as much.
    var hasEvenWeights: Bool {
        hasSeveralRight && options.allSatisfy { $0.weight == Self.rounded(($0.isRight ? 100 : -100) / Double(right.count)) }
    }

    /// Parses a percentage such as `50` or `-33,3 %`; nil unless it is a number from −100 to 100.
    static func weight(written: String) -> Double? {
        guard let number = TypedAnswer(written.filter { $0 != "%" }).number, (-100...100).contains(number) else { return nil }
        return Double(number.description).map(rounded)
    }

    static func text(ofWeight weight: Double) -> String { (Decimal(Int((weight * 100_000).rounded())) / 100_000).withComma }

    /// Rounds a weight to five decimal places, as GIFT writes thirds.
    static func rounded(_ weight: Double) -> Double { (weight * 100_000).rounded() / 100_000 }

    private mutating func settleOne() -> Sentence? {
        guard right.allSatisfy({ $0.weight ?? 100 == 100 }) else { return Sentence("The only right answer earns 100 per cent.") }
        // No answer earns less than nothing.
        for place in options.indices where options[place].isRight || options[place].weight ?? 0 <= 0 { options[place].weight = nil }
        return nil
    }

    private mutating func settleSeveral(isPartial: Bool) -> Sentence? {
        guard isPartial || options.contains(where: { $0.weight != nil }) else { return nil }
        let count = right.count
        let open = right.count { $0.weight == nil }
        let rest = 100 - right.compactMap(\.weight).reduce(0, +)
        for place in options.indices where options[place].weight == nil {
            options[place].weight = Self.rounded(options[place].isRight ? rest / Double(open) : -100 / Double(count))
        }
        guard options.allSatisfy({ $0.isRight == ($0.weight ?? 0 > 0) }), abs(right.compactMap(\.weight).reduce(-100, +)) <= 2 else {
            return Sentence("The right answers together earn 100 per cent, and a wrong one earns 0 or less.")
        }
        return nil
    }

    private mutating func settleTyped() -> Sentence? {
        guard options.contains(where: { $0.weight ?? 100 == 100 }) else { return Sentence("Write at least one answer that is right.") }
        guard options.allSatisfy({ $0.weight ?? 100 > 0 }) else { return Sentence("An answer that is typed earns more than 0 per cent.") }
        for place in options.indices {
            if options[place].weight == 100 { options[place].weight = nil }
            guard let written = options[place].tolerance else { continue }
            guard let tolerance = TypedAnswer(written.filter { $0 != "±" }).number, tolerance >= 0 else {
                return Sentence("A tolerance is a number such as 0,01.")
            }
            options[place].tolerance = tolerance == 0 ? nil : tolerance.withComma
        }
        guard options.contains(where: { $0.tolerance != nil }) else { return nil }
        for place in options.indices {
            guard let number = TypedAnswer(options[place].text).number else {
                return Sentence("With a tolerance every answer is a number.")
            }
            options[place].text = number.withComma
        }
        return nil
    }

    private mutating func settlePairs(_ known: [Match]) -> Sentence? {
        guard pairs.count >= 2, options.allSatisfy({ $0.match != nil }), Set(options.map(\.match?.text)).count >= 2 else {
            return Sentence("Write at least two pairs with different matches, and a match for every row.")
        }
        // What pupils have chosen follows its words to another row; words that are new correct those of their row.
        let texts = options.compactMap(\.match?.text)
        var ids = Dictionary(known.filter { texts.contains($0.text) }.map { ($0.text, $0.id) }, uniquingKeysWith: { $1 })
        for place in options.indices {
            guard let match = options[place].match else { continue }
            let isFree = Option.ids.contains(match.id) && !ids.values.contains(match.id)
            let id = ids[match.text] ?? (isFree ? match.id : Option.newID(besides: Array(ids.values) + known.map(\.id)))
            ids[match.text] = id
            options[place].match?.id = id
        }
        return nil
    }
}

// MARK: - In words

extension QuizQuestion {
    /// Returns a pupil's answer as text; nil when he gave none.
    func said(_ answer: QuizAnswer?) -> String? {
        guard let answer, !answer.isEmpty else { return nil }
        switch kind {
        case .choice: return options.filter { answer.chosen.contains($0.id) }.map(\.text).joined(separator: "; ")
        case .matching: return pairs.map { "\($0.text) → \(match(of: $0, among: answer.chosen)?.text ?? "…")" }.joined(separator: "; ")
        case .typed, .essay: return answer.words
        }
    }

    /// All answers that earn points, as text joined by semicolons.
    var rightWords: String {
        let earning = kind == .matching ? pairs : options.filter { kind == .typed || $0.isRight || $0.weight ?? 0 > 0 }
        return earning.map(\.words).joined(separator: "; ")
    }
}

extension QuizQuestion.Option {
    /// The option as text with its tolerance, weight or match: `3,14 ± 0,01`, `Сидней (25 %)`, `Италия → Рим`.
    var words: String {
        let percent = weight.map { "(\(QuizQuestion.text(ofWeight: ($0 * 10).rounded() / 10))\u{A0}%)" }
        return [text.isEmpty ? nil : text, match.map { "→ \($0.text)" }, tolerance.map { "± \($0)" }, percent].compactMap(\.self)
            .joined(separator: " ")
    }
}
