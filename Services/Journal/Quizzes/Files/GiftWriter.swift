import Foundation

/// Exports questions as GIFT, for Moodle or a colleague; ``GiftText`` reads the same questions back.
enum GiftWriter {
    /// Returns the questions as GIFT; `pictures`, keyed by question, are embedded in its text, which becomes HTML.
    static func text(_ questions: [QuizQuestion], pictures: [UUID: [Data]] = [:]) -> String {
        questions.map { question in
            var lines: [String] = []
            if question.points != 1 { lines.append("\(GiftText.pointsComment) \(question.points)") }
            if question.hasSeveralRight, question.options.allSatisfy({ $0.weight == nil }) { lines.append(GiftText.allOrNothingComment) }
            let images = (pictures[question.id] ?? []).compactMap { content in
                PictureType(of: content).map { "<br><img src=\"data:\($0.mediaType);base64,\(content.base64EncodedString())\">" }
            }
            let text = images.isEmpty ? "[plain]" + escaped(question.text) : "[html]" + escaped(html(question.text) + images.joined())
            return (lines + ["\(text){\(answers(question, isHTML: !images.isEmpty))}\n"]).joined(separator: "\n")
        }.joined(separator: "\n")
    }

    private static func answers(_ question: QuizQuestion, isHTML: Bool) -> String {
        let options = question.options
        func percent(_ weight: Double?) -> String { weight.map { "%\(pointed(QuizQuestion.text(ofWeight: $0)))%" } ?? "" }
        func listed(_ lines: [String]) -> String { lines.map { "\n\t\($0)" }.joined() + "\n" }
        switch question.kind {
        case .essay: return ""
        case .matching:
            return listed(options.map { "=\(answer($0.text, isHTML: isHTML)) -> \(answer($0.match?.text ?? "", isHTML: false))" })
        case .typed where options.contains { $0.tolerance != nil }:
            return "#" + listed(options.map { "=\(percent($0.weight))\(pointed($0.text)):\(pointed($0.tolerance ?? "0"))" })
        case .typed:
            let texts = options.map { answer($0.text.replacing("*", with: "\\*"), isHTML: false) }
            return listed(zip(options, texts).map { "=\(percent($0.weight))\($1)" })
        case .choice where question.hasSeveralRight:
            let part = 100 / Double(question.right.count)
            return listed(options.map { "~\(percent($0.weight ?? ($0.isRight ? part : -100)))\(answer($0.text, isHTML: isHTML))" })
        case .choice:
            for isTrue in [true, false] where options.map(\.text) == QuestionDraft.trueOrFalse(isTrue).map(\.text) {
                if options[0].isRight, options[1].weight == nil { return isTrue ? "TRUE" : "FALSE" }
            }
            return listed(options.map { "\($0.isRight ? "=" : "~")\(percent($0.weight))\(answer($0.text, isHTML: isHTML))" })
        }
    }

    /// Returns an answer escaped for GIFT.
    /// An answer that looks like an arrow, a weight or a format name gets a format prefix, since GIFT cannot escape
    /// those.
    private static func answer(_ text: String, isHTML: Bool) -> String {
        if text.contains("->") { return "[html]" + escaped(html(text)) }
        return (isHTML && !text.isEmpty || text.first == "%" || text.first == "[" ? "[plain]" : "") + escaped(text)
    }

    private static func pointed(_ number: String) -> String { number.replacing(",", with: ".") }

    private static func html(_ text: String) -> String {
        [
            ("&", "&amp;"), ("<", "&lt;"), (">", "&gt;"), ("  ", "&nbsp;&nbsp;"), ("\n ", "\n&nbsp;"), ("&nbsp; ", "&nbsp;&nbsp;"),
            ("\n", "<br>"),
        ]
        .reduce(text) { $0.replacing($1.0, with: $1.1) }
    }

    static func escaped(_ text: String) -> String {
        let signs = Set(String(GiftText.signs).unicodeScalars)
        var written = String.UnicodeScalarView()
        for scalar in text.unicodeScalars {
            let isLineEnd = !scalar.isASCII || scalar.value < 32 ? Character(scalar).isNewline : false
            if isLineEnd || signs.contains(scalar) { written.append("\\") }
            written.append(isLineEnd ? "n" : scalar)
        }
        return String(written)
    }
}
