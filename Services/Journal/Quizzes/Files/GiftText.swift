import Foundation
import Kernel
import Tables

/// Reads GIFT, the open text format of Moodle: `Столица Франции? {=Париж ~Лион ~Марсель}`.
enum GiftText {
    /// Comments before a question that say what GIFT has no sign for.
    static let pointsComment = "// points:"
    static let allOrNothingComment = "// all or nothing"

    /// GIFT's special characters, which a backslash escapes.
    /// During parsing, a private-use character replaces each escaped one.
    static let signs: [Character] = ["\\", "~", "=", "#", "{", "}", ":"]
    private static let hidden: [Character] = [
        "\u{F810}", "\u{F811}", "\u{F812}", "\u{F813}", "\u{F814}", "\u{F815}", "\u{F816}", "\u{F817}",
    ]
    private static let formats = ["html", "moodle", "plain", "markdown"]

    private static func hidingEscapes(_ text: String) -> String {
        var kept = ""
        var rest = text[...]
        while let next = rest.popFirst() {
            if next == "\\", let place = rest.first.flatMap((signs + ["n"]).firstIndex(of:)) {
                kept.append(hidden[place])
                rest.removeFirst()
            } else {
                kept.append(next)
            }
        }
        return kept
    }

    private static func shown(_ text: some StringProtocol) -> String {
        let meant = signs + ["\n"]
        return String(text.map { character in hidden.firstIndex(of: character).map { meant[$0] } ?? character })
    }

    /// Whether what follows an opening brace can only be answers.
    private static func beginsAnswers(_ inside: Substring) -> Bool {
        let text = inside.drop(while: \.isWhitespace)
        let word = text.prefix(7).prefix { $0 != "#" && $0 != "}" }
        return text.first.map("=~#".contains) == true || ["T", "F", "TRUE", "FALSE"].contains(word.trimmed.uppercased())
    }

    /// Whether the text is GIFT: more of its lines look like GIFT than like answers in a teacher's free-form text.
    static func isOne(_ lines: [QuestionLine]) -> Bool {
        var gift = 0
        var written = 0
        var isInside = false
        for text in lines.map(\.text) where !text.isEmpty {
            if text.hasPrefix("$CATEGORY") { return true }
            if !isInside, WrittenLine(text).givesAnswer { written += 1 }
            if hasAnswers(text) || text.hasSuffix("{}") || text.contains("? {") && text.hasSuffix("}") || text.hasPrefix("::") { gift += 1 }
            let opens = text.hasSuffix("{") || text.contains("{") && !text.contains("}")
            if opens { gift += 1 }
            isInside = opens || isInside && !text.contains("}")
        }
        return gift > written
    }

    static func hasAnswers(_ text: String) -> Bool {
        text.utf8.contains(UInt8(ascii: "{"))
            && hidingEscapes(text).split(separator: "{", omittingEmptySubsequences: false).dropFirst().contains(where: beginsAnswers)
    }

    /// Parses the lines into questions and adds them to the list.
    /// A question ends at a blank line, or where the next one begins after a closing brace.
    static func read(_ lines: [QuestionLine], files: [String: Data], into list: inout QuestionList) {
        var block: [QuestionLine] = []
        var comments: [String] = []
        var isInside = false
        func finish() {
            guard let first = block.first else { return }
            var draft = question(block.map(\.text).joined(separator: "\n"), line: first.number, files: files)
            for comment in comments {
                if comment.hasPrefix(pointsComment) { draft.setPoints(String(comment.dropFirst(pointsComment.count))) }
                if comment == allOrNothingComment { for place in draft.answers.indices { draft.answers[place].weight = nil } }
            }
            list.add(draft)
            (block, comments, isInside) = ([], [], false)
        }
        var isAnswered = false
        var isAfterBlank = false
        for line in lines {
            let text = line.text
            if text.isEmpty {
                isAfterBlank = true
                continue
            }
            let bare = hidingEscapes(text)
            let isAside = text.hasPrefix("//") || text.hasPrefix("$CATEGORY")
            let goesOn = isInside ? text.first.map("=~#}".contains) == true : !isAnswered && text.first == "{"
            if isAfterBlank && !goesOn || isAnswered && (isAside || text.hasPrefix("::") || bare.contains("{")) {
                finish()
                isAnswered = false
            }
            isAfterBlank = false
            if text.hasPrefix(pointsComment) || text == allOrNothingComment {
                comments.append(text)
            } else if isAside {
                list.skip(text, line: line.number, why: QuestionDraft.category)
            } else {
                block.append(line)
                guard let brace = bare.last(where: { $0 == "{" || $0 == "}" }) else { continue }
                isAnswered = brace == "}" && (isInside || hasAnswers(text) || bare.hasSuffix("{}"))
                isInside = brace == "{"
            }
        }
        finish()
    }

    /// Reads one question without comments.
    static func question(_ block: String, line: Int, files: [String: Data] = [:]) -> QuestionDraft {
        var draft = QuestionDraft(line: line)
        draft.markup.files = files
        var text = hidingEscapes(block)[...]
        var name = ""
        if text.hasPrefix("::"), let end = text.dropFirst(2).firstRange(of: "::") {
            name = shown(text.dropFirst(2)[..<end.lowerBound])
            text = text[end.upperBound...]
        }
        let (format, body) = formatted(text, or: "moodle")
        let braces = body.indices.filter { body[$0] == "{" }
        let answered = braces.filter { beginsAnswers(body[$0...].dropFirst()) }
        guard let open = answered.first ?? braces.last, let close = body[open...].firstIndex(of: "}"), answered.count <= 1 else {
            draft.text = draft.markup.plain(shown(body), format: format)
            draft.refusal =
                answered.count > 1
                ? Sentence("It has several gaps: make a question of each.") : Sentence("It has no answers between { and }.")
            return draft
        }
        let after = body[close...].dropFirst()
        let hasStrayBrace = after.prefix { $0 != "{" }.contains("}")
        let hasGap = !hasStrayBrace && after.contains { $0.isLetter || $0.isNumber } || after.trimmed == "."
        let words =
            hasGap
            ? "\(body[..<open].trimmed) _____\(after.first?.isPunctuation == true ? "" : " ")\(after.trimmed)" : String(body[..<open])
        if !hasGap { draft.unused.append((shown(after), Sentence("It stands after the answers."))) }
        draft.text = draft.markup.plain(shown(words), format: format)
        if draft.text.isEmpty {
            draft.text = name
        } else if !draft.text.hasPrefix(name) {
            draft.unused.append((name, QuestionDraft.category))
        }
        var inside = body[open..<close].dropFirst()
        if let general = inside.firstRange(of: "####") {
            skipFeedback(inside[general.upperBound...], in: &draft)
            inside = inside[..<general.lowerBound]
        }
        answers(inside.trimmed, format: format, into: &draft)
        return draft
    }

    private static func formatted(_ text: Substring, or inherited: String) -> (format: String, text: Substring) {
        let text = text.drop(while: \.isWhitespace)
        guard let format = formats.first(where: { text.hasPrefix("[\($0)]") }) else { return (inherited, text) }
        return (format, text.dropFirst(format.count + 2))
    }

    private static func plain(_ text: Substring, format: String, _ draft: inout QuestionDraft) -> String {
        let (format, rest) = formatted(text, or: format)
        return draft.markup.plain(shown(rest), format: format)
    }

    private static func skipFeedback(_ text: Substring, in draft: inout QuestionDraft) {
        var other = QuestionDraft(line: draft.line)
        draft.unused.append((plain(text, format: "moodle", &other), QuestionDraft.feedback))
    }

    // MARK: Answers

    private struct Listed {
        let isEquals: Bool
        let weight: Double?
        let text: Substring
    }

    private static func answers(_ inside: String, format: String, into draft: inout QuestionDraft) {
        let truth = inside.prefix { $0 != "#" }
        if let isTrue = ["T": true, "TRUE": true, "F": false, "FALSE": false][truth.trimmed.uppercased()] {
            skipFeedback(inside.dropFirst(truth.count + 1), in: &draft)
            return draft.answers = QuestionDraft.trueOrFalse(isTrue)
        }
        let isNumber = inside.hasPrefix("#")
        let all = listed(inside.dropFirst(isNumber ? 1 : 0), &draft)
        if !isNumber, all.contains(where: { !$0.isEquals }) { return choice(all, format: format, into: &draft) }
        if !isNumber, all.count >= 2, all.allSatisfy({ $0.text.contains("->") }) {
            for pair in all {
                guard let arrow = pair.text.firstRange(of: "->") else { continue }
                let left = plain(pair.text[..<arrow.lowerBound], format: format, &draft)
                draft.answers.append(.init(text: left, match: plain(pair.text[arrow.upperBound...], format: "plain", &draft)))
            }
            return
        }
        for one in all {
            let text = plain(one.text, format: "plain", &draft)
            let weight = one.weight ?? (one.isEquals ? 100 : 0)
            if isNumber { draft.addNumber(text, weight: weight) } else { draft.addTyped(text, weight: weight) }
        }
        if !inside.isEmpty, draft.answers.isEmpty { draft.refusal = draft.refusal ?? QuestionDraft.noRightAnswer }
    }

    /// Splits the text between the braces into answers.
    /// When each answer has its own line, an `=` inside a line is part of the answer.
    private static func listed(_ inside: Substring, _ draft: inout QuestionDraft) -> [Listed] {
        let lines = inside.split(separator: "\n")
        let isLinewise = lines.count >= 2 && lines.allSatisfy { $0.first == "=" || $0.first == "~" }
        var pieces: [String] = [""]
        var isLineStart = true
        for character in inside {
            if character == "~" || character == "=" && (isLineStart || !isLinewise) { pieces.append("") }
            pieces[pieces.count - 1].append(character)
            isLineStart = character == "\n"
        }
        return pieces.filter { !$0.trimmed.isEmpty }.map { piece in
            var text = piece.dropFirst(piece.first == "=" || piece.first == "~" ? 1 : 0).drop(while: \.isWhitespace)
            var weight: Double?
            if text.first == "%", let end = text.dropFirst().firstIndex(of: "%") {
                weight = QuizQuestion.weight(written: String(text[..<end]))
                if weight == nil { draft.refusal = QuestionDraft.unreadableNumber }
                text = text[end...].dropFirst()
            }
            let answer = text.prefix { $0 != "#" }
            skipFeedback(text.dropFirst(answer.count + 1), in: &draft)
            return Listed(isEquals: piece.first != "~", weight: weight, text: answer)
        }
    }

    private static func choice(_ all: [Listed], format: String, into draft: inout QuestionDraft) {
        let texts = all.map { plain($0.text, format: format, &draft) }
        let weights = all.map { $0.weight ?? ($0.isEquals ? 100 : 0) }
        guard all.count(where: { $0.isEquals && $0.weight == nil }) > 1 else {
            return draft.addChoice(Array(zip(texts, weights)), isSingle: weights.contains(100))
        }
        draft.answers = zip(texts, weights).map { .init(text: $0, isRight: $1 > 0) }
        draft.guesses.append(Sentence("Several answers are marked as right: the pupil has to choose all of them. Rows: %@."))
    }
}

/// Builds answers in the ways that the GIFT and Moodle XML parsers share.
extension QuestionDraft {
    /// Returns the two options of a true-or-false question, the right one first.
    static func trueOrFalse(_ isTrue: Bool) -> [Answer] {
        [Answer(text: isTrue ? "верно" : "неверно"), Answer(text: isTrue ? "неверно" : "верно", isRight: false)]
    }

    /// Sets the options of a choice question, scaling the weights of several right ones to add up to 100.
    ///
    /// - Parameter isSingle: whether the pupil chooses one option; then the first with weight 100 is right.
    mutating func addChoice(_ options: [(text: String, weight: Double)], isSingle: Bool) {
        let best = options.firstIndex { $0.weight == 100 }
        let sum = options.reduce(0) { $0 + max(0, $1.weight) }
        let scale = isSingle || sum == 0 || abs(sum - 100) <= 2 ? 1 : 100 / sum
        if scale != 1 { guesses.append(Sentence("The per cent of the right answers are changed so that they add up to 100. Rows: %@.")) }
        answers = options.enumerated().map { place, option in
            let weight = option.weight > 0 ? QuizQuestion.rounded(option.weight * scale) : option.weight
            return Answer(text: option.text, isRight: isSingle ? place == best : weight > 0, weight: weight)
        }
        isChoice = true
    }

    mutating func addTyped(_ text: String, weight: Double, tolerance: String? = nil) {
        guard weight > 0 else { return unused.append((text, Sentence("An answer that earns nothing is like any wrong one."))) }
        // In Moodle an asterisk stands for any text, unless a backslash comes before it.
        var words = text[...]
        if text.replacing("\\*", with: "").contains("*") {
            guesses.append(Sentence("An asterisk does not stand for any text here, and those around an answer are dropped. Rows: %@."))
            if text.contains(where: \.isLetter) {
                words = text.drop { $0 == "*" }.dropLast(text.hasSuffix("*") && !text.hasSuffix("\\*") ? 1 : 0)
            }
        }
        answers.append(Answer(text: words.replacing("\\*", with: "*").trimmed, weight: weight, tolerance: tolerance))
    }

    /// Adds a numeric answer written as `3.14`, with a tolerance as `3.14:0.01`, or as a range `1..5`.
    mutating func addNumber(_ text: String, weight: Double) {
        guard weight > 0 else { return addTyped(text, weight: weight) }
        let isRange = text.contains("..")
        let parts = text.split(separator: isRange ? ".." : ":").map(\.trimmed)
        let numbers = parts.compactMap(Self.number)
        guard numbers.count == parts.count, (isRange ? 2...2 : 1...2).contains(numbers.count) else {
            return refusal = Self.unreadableNumber
        }
        let (middle, tolerance) =
            isRange ? ((numbers[0] + numbers[1]) / 2, (numbers[1] - numbers[0]) / 2) : (numbers[0], numbers.dropFirst().first ?? 0)
        addTyped(middle.withComma, weight: weight, tolerance: tolerance.magnitude.withComma)
    }

    /// Parses a number in machine notation: `0.5`, `.5`, `1.0E-5`.
    private static func number(_ text: String) -> Decimal? {
        let parts = text.lowercased().split(separator: "e", omittingEmptySubsequences: false).map(String.init)
        guard parts.count <= 2, let exponent = parts.count == 2 ? Int(parts[1]) : 0, (-30...30).contains(exponent) else { return nil }
        return TypedAnswer(parts[0]).number.map {
            $0 * Decimal(sign: .plus, exponent: exponent, significand: 1)
        }
    }
}
