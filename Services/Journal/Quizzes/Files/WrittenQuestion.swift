import Foundation
import Kernel
import Tables

/// The lines of one question in a teacher's free-form text, and their conversion to a ``QuestionDraft``.
struct WrittenQuestion {
    typealias Item = WrittenLine.Item

    let line: Int
    /// The question's number in the text, and the character after it.
    var number: (value: Int, sign: Character)?
    /// The lines before the answers, each with the index of the list in `lists` that it belongs to, if any.
    var lines: [(text: String, list: Int?)] = []
    /// Its lettered and numbered lists. One may be its options; the others are part of its text.
    var lists: [[Item]] = []
    var signed: [(sign: Character, text: String)] = []
    /// What follows «Ответ:».
    var key: String?
    var unused: [(text: String, why: Sentence)] = []
    /// Whether a key such as «2» means an option's text rather than its number, as a table's column can imply.
    var prefersText = false
    /// Whether it was cut off for having too many lines.
    var isEndless = false

    var hasAnswer: Bool { key != nil || !signed.isEmpty }

    static let ambiguousKey = Sentence("The answer could name another option too: check which one is right. Rows: %@.")

    var draft: QuestionDraft {
        var draft = QuestionDraft(line: line, unused: unused)
        let (taken, ownLines) = answer(&draft)
        draft.text = lines.prefix(ownLines ?? lines.count).filter { $0.list.map(taken.contains) != true }.map(\.text).joined(
            separator: "\n")
        takePoints(from: &draft)
        if isEndless { draft.refusal = QuestionDraft.tooLong }
        if draft.text.isEmpty, let number, !draft.answers.isEmpty { draft.text = "№ \(number.value)" }
        return draft
    }

    /// Finds the question's answers and puts them into the draft.
    ///
    /// - Returns: the indices of the lists that became answers and, if unlabelled lines became options, how many lines
    ///   remain as the question's text.
    private func answer(_ draft: inout QuestionDraft) -> (lists: [Int], lines: Int?) {
        let key = key ?? ""
        if signed.contains(where: { $0.sign != "-" }) || !signed.isEmpty && key.isEmpty {
            draft.unused.append((key, Sentence("The signs + and = say what is right.")))
            draft.answers = signedAnswers
            return ([], nil)
        }
        if !signed.isEmpty {
            choose(signed.enumerated().map { Item(label: "\($0.offset + 1)", sign: ")", text: $0.element.text) }, key, &draft)
            return ([], nil)
        }
        if key.isEmpty { return withoutKey(&draft) }
        if pair(key, &draft) { return ([0, 1], nil) }
        let fitting = lists.indices.reversed().first {
            AnswerKey(key, labels: lists[$0].map(\.label), texts: lists[$0].map(\.text))?.isGuess == false
        }
        if let list = fitting ?? lists.indices.last { return (choose(lists[list], key, &draft) ? [list] : [], nil) }
        // Options without labels, one of which the answer repeats or counts.
        let (asking, bare) = bareOptions
        if bare.count >= 2, bare.contains(where: { $0.text.foldedWords == key.foldedWords }) {
            choose(bare, key, &draft, prefersText: true)
            return ([], asking)
        }
        if let isTrue = ["верно": true, "неверно": false, "true": true, "false": false][key.foldedWords.joined()] {
            draft.answers = QuestionDraft.trueOrFalse(isTrue)
        } else if key.split(separator: " ").count(where: { $0.count > 2 }) > 5 {
            draft.unused.append((key, Sentence("It is too long to be typed word for word: the teacher reads the pupil's answer.")))
        } else {
            draft.answers = [QuestionDraft.typed(key.last == "." && key.count > 1 ? String(key.dropLast()) : key)]
        }
        return ([], nil)
    }

    private var signedAnswers: [QuestionDraft.Answer] {
        // Options are shuffled, so their own letters would confuse.
        let items = signed.compactMap { WrittenLine.item($0.text) }
        let isLabelled =
            items.count == signed.count && items.enumerated().allSatisfy { $1.sign == ")" && OptionLabel.places($1.label).contains($0) }
        let all = signed.enumerated().map { (sign: $1.sign, text: isLabelled && signed.count > 1 ? items[$0].text : $1.text) }
        let right = (all.filter { $0.sign == "+" } + all.filter { $0.sign == "=" }).map(\.text)
        let wrong = all.filter { $0.sign == "-" }.map { QuestionDraft.Answer(text: $0.text, isRight: false) }
        return wrong.isEmpty ? QuestionDraft.typedOrPaired(right) : right.map { QuestionDraft.Answer(text: $0) } + wrong
    }

    /// The lines after the question itself read as unlabelled options, and the number of lines before them.
    private var bareOptions: (asking: Int, options: [Item]) {
        let asking = (lines.firstIndex { $0.text.last == "?" || $0.text.last == ":" } ?? 0) + 1
        let options = lines.dropFirst(asking).enumerated().map { place, line in
            let isMarked = line.text.first == "*"
            return Item(label: "\(place + 1)", sign: ")", text: line.text.dropFirst(isMarked ? 1 : 0).trimmed, isMarked: isMarked)
        }
        return (asking, options)
    }

    private func withoutKey(_ draft: inout QuestionDraft) -> (lists: [Int], lines: Int?) {
        let (asking, bare) = bareOptions
        let lists = lists.contains { $0.contains(where: \.isMarked) } ? lists : lists.map(Self.starred)
        let list = lists.lastIndex { $0.contains(where: \.isMarked) }
        guard let items = list.map({ lists[$0] }) ?? (bare.contains(where: \.isMarked) && !bare.allSatisfy(\.isMarked) ? bare : nil) else {
            if !lists.isEmpty { draft.guesses.append(Sentence("No right answer is named: the teacher will read the answers. Rows: %@.")) }
            return ([], nil)
        }
        draft.answers = zip(options(of: items), items).map { QuestionDraft.Answer(text: $0, isRight: $1.isMarked) }
        draft.isChoice = true
        return list.map { ([$0], nil) } ?? ([], asking)
    }

    /// Marks the items with a trailing asterisk as right (`4*` beside `3` and `5`), unless all of them have one.
    private static func starred(_ items: [Item]) -> [Item] {
        let isStarred = { (item: Item) in item.text.count > 1 && item.text.last == "*" }
        guard !items.allSatisfy(isStarred) else { return items }
        return items.map { isStarred($0) ? Item(label: $0.label, sign: $0.sign, text: $0.text.dropLast().trimmed, isMarked: true) : $0 }
    }

    /// Returns the items' texts without the list's separators and final full stop, which would single one option out.
    private static func texts(of items: [Item]) -> [String] {
        guard items.count > 1, items.dropLast().allSatisfy({ $0.text.last == ";" || $0.text.last == "," }) else { return items.map(\.text) }
        return items.map { $0.text.last.map(";,.".contains) == true ? $0.text.dropLast().trimmed : $0.text }
    }

    /// Returns the options' texts.
    /// They lose their letters because options are shuffled, unless one refers to the others: «верны а и б».
    private func options(of items: [Item]) -> [String] {
        let texts = Self.texts(of: items)
        let labels = items.map(\.label)
        let refers = texts.contains { text in
            let words = text.foldedWords
            return (3...6).contains(words.count) && words[words.count - 2] == "и"
                && [words[words.count - 3], words[words.count - 1]].allSatisfy(labels.contains)
        }
        return refers && lists.count == 1 && items[0].number == nil ? zip(labels, texts).map { "\($0)) \($1)" } : texts
    }

    /// Makes the items the draft's options, with those that the key names as right.
    ///
    /// - Returns: false when the key puts the items in order; they then stay in the text and the pupil types the order.
    @discardableResult
    private func choose(_ items: [Item], _ key: String, _ draft: inout QuestionDraft, prefersText: Bool = false) -> Bool {
        let texts = Self.texts(of: items)
        guard let found = AnswerKey(key, labels: items.map(\.label), texts: texts, prefersText: prefersText || self.prefersText),
            !items.contains(where: \.isMarked) || Set(found.places) == Set(items.indices.filter { items[$0].isMarked })
        else {
            draft.refusal = QuestionDraft.unclearKey
            return true
        }
        if found.isGuess { draft.guesses.append(Self.ambiguousKey) }
        draft.unused.append((found.rest, QuestionDraft.feedback))
        if found.places.count == items.count, found.places != found.places.sorted(), signed.isEmpty {
            let labels = found.places.map { items[$0].label }
            draft.answers = ["", " ", ", ", ",", "-"].map { QuestionDraft.Answer(text: labels.joined(separator: $0)) }
            draft.guesses.append(Sentence("The answer is an order: the pupil types the letters or numbers in it. Rows: %@."))
            return false
        }
        draft.answers = options(of: items).enumerated().map { QuestionDraft.Answer(text: $1, isRight: found.places.contains($0)) }
        draft.isChoice = true
        return true
    }

    private func pair(_ key: String, _ draft: inout QuestionDraft) -> Bool {
        guard lists.count == 2, let lettered = lists.first(where: { $0[0].number == nil }),
            let numbered = lists.first(where: { $0[0].number != nil }),
            let (isLetteredLeft, matches) = AnswerKey.pairs(key, lettered: lettered.map(\.label), numbered: numbered.map(\.label))
        else { return false }
        // «13» may as well be two right options that judge the statements А and Б.
        guard
            key.contains(where: \.isLetter)
                || lines.contains(where: { $0.text.folded.contains("соотнес") || $0.text.folded.contains("соответств") })
        else { return false }
        let left = Self.texts(of: isLetteredLeft ? lettered : numbered)
        let right = Self.texts(of: isLetteredLeft ? numbered : lettered)
        draft.answers =
            zip(left, matches).map { QuestionDraft.Answer(text: $0, match: right[$1]) }
            + right.indices.filter { !matches.contains($0) }.map { QuestionDraft.Answer(text: "", match: right[$0]) }
        return true
    }

    /// Moves a trailing number of points, as in `Вопрос (2 балла)`, from the draft's text to its `points`.
    private func takePoints(from draft: inout QuestionDraft) {
        guard draft.text.last == ")", let open = draft.text.lastIndex(of: "(") else { return }
        let inside = draft.text[open...].dropFirst().dropLast()
        let unit = inside.drop { $0.isNumber || $0 == "," || $0 == "." || $0 == " " }
        guard inside.first?.isNumber == true, ["балл", "балла", "баллов", "б", "б.", "point", "points"].contains(unit) else { return }
        draft.setPoints(String(inside))
        draft.text = draft.text[..<open].trimmed
    }
}
