import Foundation
import Kernel
import Tables

/// Splits a teacher's free-form text into questions.
///
/// A question is followed by answers after `+`, `-` and `=`, or by lettered or numbered options. The right options are
/// named by a marker, by a line «Ответ:» (Aiken's `ANSWER:`), or by a key after all questions.
struct WrittenQuestions {
    private struct Line {
        let number: Int
        let text: String
        var kind: WrittenLine
        let isAfterBlank: Bool

        var item: WrittenLine.Item? { if case .item(let item) = kind { item } else { nil } }
        var isKey: Bool { if case .key = kind { true } else { false } }
        var isSigned: Bool { if case .signed = kind { true } else { false } }
        var isFirstQuestion: Bool { if case .question(1, _) = kind { true } else { item?.number == 1 } }
    }

    /// The number of lines at which a question is cut off, far more than a real question has.
    private static let maximumLines = 200

    private var lines: [Line] = []
    private(set) var questions: [WrittenQuestion] = []
    /// The question to which lines are being added.
    private var current: WrittenQuestion?
    private var isExplaining = false

    static func read(_ lines: [QuestionLine], into list: inout QuestionList) {
        var start = 0
        while start < lines.count {
            let key = FinalKey(in: lines, from: start)
            var questions = WrittenQuestions(Array(lines[start..<(key?.range.lowerBound ?? lines.count)])).questions
            let places = Dictionary(grouping: questions.indices) { questions[$0].number?.value }
            let firsts = places[1] ?? []
            let variants = Set(key?.entries.compactMap(\.variant) ?? []).sorted()
            for (number, answer, line, variant) in key?.entries ?? [] {
                var found = places.keys.contains { $0 != nil } ? places[number] ?? [] : number <= questions.count ? [number - 1] : []
                // Each variant counts its questions from 1.
                if variants.count > 1, let place = variant.flatMap(variants.firstIndex(of:)) {
                    let end = place + 1 < firsts.count ? firsts[place + 1] : questions.count
                    found = variants.count == firsts.count ? found.filter { $0 >= firsts[place] && $0 < end } : []
                }
                if found.count == 1, questions[found[0]].key ?? "" == "" {
                    questions[found[0]].key = answer
                } else {
                    list.skip("\(number) \(answer)", line: line, why: Sentence("No single question with this number waits for an answer."))
                }
            }
            add(questions, to: &list)
            start = key?.range.upperBound ?? lines.count
        }
    }

    private static func add(_ questions: [WrittenQuestion], to list: inout QuestionList) {
        let drafts = questions.map(\.draft)
        let isNumbered = questions.count { $0.number != nil } * 2 >= questions.count
        // Among answers behind signs, a paragraph without any is an essay, as the page teaches.
        let hasKeys = zip(questions, drafts).contains { $0.signed.isEmpty && !$1.answers.isEmpty }
        // A text in which no answer was found may have a format that we do not know.
        let hasNoAnswers: Bool = drafts.allSatisfy { $0.answers.isEmpty }
        for (place, question) in questions.enumerated() {
            var draft = drafts[place]
            let isTitle = place + 1 < questions.count && questions[place + 1].number?.value == 1
            let isLoose = question.number == nil && !question.hasAnswer && draft.answers.isEmpty
            if draft.answers.isEmpty, GiftText.hasAnswers(draft.text) {
                list.add(GiftText.question(draft.text, line: question.line))
            } else if isLoose, let first = question.lines.first, FinalKey.isHeading(first.text), draft.text.contains(where: \.isNumber) {
                list.skip(draft.text, line: question.line, why: Sentence("It looks like a key, but does not read like «1-б, 2-а»."))
            } else if isLoose, isTitle || isNumbered && hasKeys, draft.text.last != "?" {
                // A title or a teacher's note, which may tell an answer.
                list.skip(draft.text, line: question.line, why: Sentence("It has neither a number nor an answer, as the questions have."))
            } else {
                if isLoose, isNumbered || hasNoAnswers && questions.count > 1 {
                    draft.guesses.append(Sentence("A text without a number and answers is taken as an essay. Rows: %@."))
                }
                list.add(draft)
            }
        }
    }

    init(_ written: [QuestionLine]) {
        var isAfterBlank = false
        for line in written.flatMap(WrittenLine.parts(of:)) {
            if !line.text.isEmpty {
                lines.append(Line(number: line.number, text: line.text, kind: WrittenLine(line.text), isAfterBlank: isAfterBlank))
            }
            isAfterBlank = line.text.isEmpty
        }
        markItems()
        markHeadings()
        var index = 0
        while index < lines.count { index += take(index) }
        finish()
    }

    /// Reclassifies a line such as `+б) Канберра` next to `а) Сидней` as an option marked right.
    private mutating func markItems() {
        for index in Array(lines.indices) + lines.indices.reversed() {
            guard case .signed("+", let text) = lines[index].kind, var item = WrittenLine.item(text) else { continue }
            let before = line(index - 1)?.item
            let after = line(index + 1)?.item
            guard before.map({ Self.follows(item, $0) }) == true || after.map({ Self.follows($0, item) }) == true else { continue }
            item.isMarked = true
            lines[index].kind = .item(item)
        }
    }

    /// Reclassifies a bare «Вопрос 3» above text as a heading; directly above answers it stays the question's text.
    private mutating func markHeadings() {
        for index in lines.indices.dropLast() where lines[index].text.utf8.count < 30 {
            guard case .text = lines[index].kind, case .text = lines[index + 1].kind,
                case .question(let number, "") = WrittenLine(lines[index].text + ".")
            else { continue }
            lines[index].kind = .question(number, "")
        }
    }

    private func line(_ index: Int) -> Line? { lines.indices.contains(index) ? lines[index] : nil }

    private static func follows(_ item: WrittenLine.Item, _ before: WrittenLine.Item) -> Bool {
        (item.number == nil) == (before.number == nil) && (item.sign == before.sign || item.number == nil)
            && OptionLabel.places(before.label).contains { OptionLabel.places(item.label).contains($0 + 1) }
    }

    private mutating func finish() {
        if let current { questions.append(current) }
        (current, isExplaining) = (nil, false)
    }

    private mutating func begin(_ line: Line, text: String, number: (Int, Character)? = nil) {
        finish()
        current = WrittenQuestion(line: line.number, number: number, lines: text.isEmpty ? [] : [(text, nil)])
    }

    /// Consumes the line at the index, with the next one if that holds its answer; returns how many were consumed.
    private mutating func take(_ index: Int) -> Int {
        let line = lines[index]
        if let question = current, question.lines.count + question.signed.count + question.unused.count > Self.maximumLines {
            current?.isEndless = true
            finish()
        }
        switch line.kind {
        case .question(let number, let text): begin(line, text: text, number: (number, ":"))
        case .key(let value):
            // «Ответы:» may be the title of the options, and «Ответ:» may have its value below it.
            if value.isEmpty, current?.hasAnswer == false, beginsList(index + 1) || self.line(index + 1)?.isSigned == true { return 1 }
            if current == nil || current?.key != nil { begin(line, text: "") }
            guard value.isEmpty, !line.text.contains("_"), let next = self.line(index + 1), !next.isAfterBlank, case .text = next.kind,
                next.text.last != "?", !beginsList(index + 2), self.line(index + 2)?.kind.givesAnswer != true
            else {
                current?.key = value
                return 1
            }
            current?.key = next.text
            return 2
        case .explanation where current?.hasAnswer == true || current?.lists.isEmpty == false:
            explain(line)
        case .signed(let sign, let text) where current != nil && !isExplaining:
            current?.signed.append((sign, text))
        case .item(let item): take(item, at: index)
        default: takeText(index)
        }
        return 1
    }

    private mutating func take(_ item: WrittenLine.Item, at index: Int) {
        let line = lines[index]
        if let question = current, !question.hasAnswer {
            let last = question.lists.last?.last
            let goesOn = last.map { Self.follows(item, $0) && !isNextQuestion(index) } ?? false
            // A letter that is skipped or doubled does not end the options.
            let strays = last != nil && last?.number == nil && item.number == nil && item.sign == last?.sign
            let begins = !goesOn && beginsList(index)
            if goesOn || begins || strays {
                if begins { current?.lists.append([]) }
                let list = question.lists.count - (begins ? 0 : 1)
                current?.lists[list].append(item)
                current?.lines.append((line.text, list))
                return
            }
        }
        guard let number = item.number else { return takeText(index) }
        begin(line, text: line.text.drop { $0 != "." && $0 != ")" && $0 != "]" }.dropFirst().trimmed, number: (number, item.sign))
    }

    private mutating func explain(_ line: Line) {
        current?.unused.append((line.text, QuestionDraft.feedback))
        isExplaining = true
    }

    private mutating func takeText(_ index: Int) {
        let line = lines[index]
        let next = self.line(index + 1)
        if isExplaining, !line.isAfterBlank, !beginsList(index + 1) { return explain(line) }
        guard let question = current else { return begin(line, text: line.text) }
        if question.number != nil, FinalKey.variant(line.text)?.rest == "", next?.isFirstQuestion == true {
            return begin(line, text: line.text)
        }
        if question.hasAnswer || line.isAfterBlank && !question.lines.isEmpty && !leadsToAnswer(index) {
            begin(line, text: line.text)
        } else if let last = question.lists.last?.last {
            let list = question.lists.count - 1
            if next?.isKey == true && line.text.last != "?"
                || next?.item.map({ Self.follows($0, last) && !isNextQuestion(index + 1) }) == true
            {
                // An option that goes on in the next line.
                current?.lists[list][question.lists[list].count - 1].text += " " + line.text
                current?.lines.append((line.text, list))
            } else if next?.isSigned == true || next?.isKey == true
                || beginsList(index + 1) && (next?.item?.number == nil) != (last.number == nil)
            {
                current?.lines.append((line.text, nil))
            } else {
                begin(line, text: line.text)
            }
        } else {
            current?.lines.append((line.text, nil))
        }
    }

    /// Whether a paragraph still belongs to a numbered question whose options come after it.
    private func leadsToAnswer(_ index: Int) -> Bool {
        guard current?.number != nil, current?.lists.isEmpty == true else { return false }
        let end = lines[index...].prefix(20).firstIndex { if case .text = $0.kind { false } else { true } }
        return end.map { beginsList($0) || lines[$0].isKey } ?? false
    }

    /// Whether a list of options begins at this line; «А. С. Пушкин» or the first question below a title does not.
    private func beginsList(_ index: Int) -> Bool {
        guard let first = line(index)?.item, OptionLabel.places(first.label).contains(0) else { return false }
        let following = lines[(index + 1)...].prefix(3).prefix { !$0.isKey && !$0.isSigned }
        guard let second = following.first(where: { $0.item != nil })?.item, Self.follows(second, first) else { return false }
        guard first.number != nil, first.sign == ".", current?.number == nil else { return true }
        var end = index + 1
        while let item = line(end)?.item, let before = lines[end - 1].item, Self.follows(item, before) { end += 1 }
        let areQuestions = lines[index..<end].contains { $0.text.last == "?" }
        return !areQuestions && (line(end)?.isKey == true || lines[index..<end].contains { $0.item?.isMarked == true })
    }

    /// Whether an ambiguous number begins the next question, such as `4.` after the third option of question 3.
    private func isNextQuestion(_ index: Int) -> Bool {
        guard let item = lines[index].item, let number = current?.number, item.number == number.value + 1, item.sign == number.sign,
            line(index + 1)?.item.map({ Self.follows($0, item) }) != true
        else { return false }
        let isSetOff = lines[index].isAfterBlank && !lines[index - 1].isAfterBlank
        return isSetOff || lines[index].text.last == "?" || beginsList(index + 1) || line(index + 1)?.isSigned == true
    }
}
