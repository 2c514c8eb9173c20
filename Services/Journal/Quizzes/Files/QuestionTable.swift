import Foundation
import Kernel
import Tables

/// Parses a table with one question in each row.
/// A row has right and wrong answers, or a column for each option and one that names the right option.
struct QuestionTable {
    private static let rightTitles = [
        "верный ответ", "верные ответы", "правильный ответ", "правильные ответы", "ответ", "ответы", "правильный вариант", "верный вариант",
        "правильные варианты", "верные варианты", "правильный вариант ответа", "номер правильного ответа", "номер верного ответа",
        "№ правильного ответа", "№ верного ответа", "номера правильных ответов", "правильный", "верный", "ключ", "эталон", "answer",
        "correct", "correct answer",
    ]
    private static let fixed: [TableKind.Column] = [
        .init("question", "вопрос", "задание", "текст вопроса", "вопросы", "текст задания", "формулировка вопроса", isRequired: true),
        .init("right", titles: rightTitles),
        .init("wrong", "неверные ответы", "неверный ответ", "неправильные ответы", "неправильный ответ", "другие ответы"),
        .init("options", "варианты", "варианты ответа", "варианты ответов"),
        .init("points", "баллы", "балл", "количество баллов"),
        .init("tolerance", "допуск", "погрешность"),
    ]

    /// One of several columns of a kind: «Вариант 2», «Б», «Неверный ответ 3».
    private struct Series {
        enum Role { case option, right, wrong }

        let title: String
        let role: Role
        let label: String?

        var key: String { "column \(title)" }

        init?(_ title: String) {
            var words = String(title.prefix(60).prefix { $0 != "(" }).foldedWords
            // «Вариант2» has its number without a space.
            if let last = words.last, last.count > 3, last.last?.isNumber == true {
                words = words.dropLast() + [last.filter(\.isLetter), last.filter(\.isNumber)]
            }
            let labels = words.filter(OptionLabel.isOne)
            let rest = words.filter { !labels.contains($0) }
            let isRepeated = title.last == ")" && title.dropLast().last.map { $0.isASCII && $0.isUppercase } == true
            let nouns = ["вариант", "ответ", "ответа", "option", "answer", "choice"]
            let qualities = rest.filter { !nouns.contains($0) }
            guard labels.count == 1 || labels.isEmpty && isRepeated && !rest.isEmpty, qualities.count <= 1 else { return nil }
            switch qualities.first {
            case nil: role = .option
            case "верный", "правильный", "correct": role = .right
            case "неверный", "неправильный", "дистрактор", "wrong", "incorrect": role = .wrong
            default: return nil
            }
            (self.title, label) = (title, labels.first)
        }
    }

    private let table: Table
    private let series: [Series]
    private var list = QuestionList()

    /// Returns the kind of a table with these titles: the usual columns, and its own for options and answers.
    static func kind(withTitles titles: [String] = []) -> TableKind {
        let series = titles.compactMap { Series($0) }
        return TableKind("questions", fixed + series.map { .init($0.key, $0.title) }, takesEverySheet: true)
    }

    /// Parses the file's table into questions; nil for a text that is not a table.
    ///
    /// - Parameter chosen: by title, the key of what stands in a column; empty for one that is not needed.
    static func read(_ file: TableFile, chosen: [String: String]) throws(FileRefused) -> QuestionList? {
        func table(_ series: [Series]) throws(FileRefused) -> Table {
            try Table(file, as: [kind(withTitles: series.map(\.title)).calling(chosen)])
        }
        let first: Table
        do { first = try table([]) } catch {
            if file.plainText == nil || error.isTooLarge || TextTable(file) != nil { throw error }
            return nil
        }
        let series = first.header.compactMap { Series($0) }
            .filter { chosen[$0.title] == nil || chosen.values.contains($0.key) }
        var reader = QuestionTable(table: series.isEmpty ? first : try table(series), series: series)
        let bytes = reader.table.rows.reduce(0) { $0 + $1.cells.reduce(0) { $0 + $1.utf8.count } }
        guard bytes <= QuestionList.maximumTextBytes, reader.table.rows.count <= QuestionList.maximumLines else {
            throw QuestionList.tooLong
        }
        let lines = reader.table.rows.map { QuestionLine(number: $0.line, text: $0["question"]) }
        if reader.table.places.count == 1 {
            // «Задание» may be a line of a text, and one column may hold a text line by line.
            if let text = file.plainText, TextTable(file) == nil {
                let isColumn = reader.table.damage.isEmpty && reader.table.account.isEmpty && !text.contains("{")
                guard isColumn, lines.allSatisfy({ if case .text = WrittenLine($0.text) { true } else { false } }) else { return nil }
            } else if lines.contains(where: { WrittenLine($0.text).givesAnswer }) {
                WrittenQuestions.read(lines, into: &reader.list)
                return reader.finish()
            }
        }
        // Where any answer repeats an option's words, «2» is taken for words too.
        let title = reader.table.title(of: "right")?.folded ?? ""
        let prefersText =
            !title.contains("номер") && !title.contains("№")
            && reader.table.rows.contains { !$0["right"].isEmpty && !AnswerKey.isLabels($0["right"]) }
        for row in reader.table.rows {
            var draft = reader.draft(row, prefersText: prefersText)
            if file.plainText == nil { showDates(in: &draft) }
            reader.list.add(draft)
        }
        return reader.finish()
    }

    /// Rewrites date answers as `09.05.1945`: a workbook's date is read as `1945-05-09`, which no pupil would type.
    private static func showDates(in draft: inout QuestionDraft) {
        let dated = draft.answers.indices.filter { draft.answers[$0].text.count == 10 && Day(draft.answers[$0].text) != nil }
        for place in dated { draft.answers[place].text = CellValue.day.shown(draft.answers[place].text) }
        if !dated.isEmpty { draft.guesses.append(Sentence("A cell with a date is read like 09.05.1945. Rows: %@.")) }
    }

    private mutating func finish() -> QuestionList {
        for damage in table.damage { list.refuse(table.subject(of: damage.cells), at: table.place(ofLine: damage.line), damage.why) }
        list.cells = table.account
        list.nameRows(by: RowNames(table))
        list.rivals = table.doubts.map(\.titles).filter { $0.count > 1 }
        return list
    }

    private func draft(_ row: Table.Row, prefersText: Bool) -> QuestionDraft {
        func cells(_ role: Series.Role) -> [String] { series.filter { $0.role == role }.map { row[$0.key] }.filter { !$0.isEmpty } }
        let rights = Self.answers(row["right"])
        let wrongs = Self.answers(row["wrong"]) + cells(.wrong)
        let right = rights + cells(.right)
        let options = options(row)
        var draft = QuestionDraft(line: row.line, text: row["question"])
        let written = row["question"].split(whereSeparator: \.isNewline).map { QuestionLine(number: row.line, text: $0.trimmed) }
        let inner = WrittenQuestions(written).questions
        if !options.isEmpty, wrongs.isEmpty {
            // «Правильный ответ» beside «Вариант 2» and «Вариант 3» is the first option.
            let isNamed = AnswerKey(row["right"], labels: options.map(\.label), texts: options.map(\.text)) != nil
            if !isNamed, !right.isEmpty, !AnswerKey.isLabels(row["right"]) || !OptionLabel.places(options[0].label).contains(0) {
                draft.answers = right.map { .init(text: $0) } + options.map { .init(text: $0.text, isRight: false) }
                draft.guesses.append(Sentence("The right answer is none of the options, and is added to them. Rows: %@."))
            } else {
                let lines = [(row["question"], Int?.none)] + options.map { ("\($0.label)) \($0.text)", 0) }
                let key = ([row["right"]] + cells(.right)).filter { !$0.isEmpty }.joined(separator: "; ")
                draft = WrittenQuestion(line: row.line, lines: lines, lists: [options], key: key, prefersText: prefersText).draft
                if draft.answers.isEmpty { draft.refusal = draft.refusal ?? QuestionDraft.noRightAnswer }
            }
        } else if wrongs.isEmpty, inner.count == 1, var question = inner.first,
            right.isEmpty ? question.hasAnswer || !question.lists.isEmpty : !question.lists.isEmpty && AnswerKey.isLabels(row["right"])
        {
            // The options, or the answer, stand in the question's own cell.
            if !right.isEmpty { question.key = row["right"] }
            draft = question.draft
        } else if wrongs.isEmpty {
            draft.answers = QuestionDraft.typedOrPaired(right)
            if rights.count > 1, draft.answers[0].match == nil {
                draft.guesses.append(
                    Sentence("A cell with a semicolon is read as several answers, of which the pupil types any. Rows: %@."))
            }
            if right.isEmpty, inner.contains(where: { $0.key?.isEmpty == false }) { draft.refusal = QuestionDraft.unclearKey }
        } else {
            let others = options.map(\.text).filter { !right.contains($0) && !wrongs.contains($0) }
            draft.answers = right.map { .init(text: $0) } + (wrongs + others).map { .init(text: $0, isRight: false) }
        }
        draft.place = table.place(ofLine: row.line)
        if !row["points"].isEmpty { draft.setPoints(NumberSpelling.quantity(row["points"])) }
        if draft.isChoice || draft.answers.isEmpty || draft.answers.contains(where: { !$0.isRight || $0.match != nil }) {
            draft.unused.append((row["tolerance"], Sentence("Only a number that is typed has a tolerance.")))
        } else if !row["tolerance"].isEmpty {
            for place in draft.answers.indices { draft.answers[place].tolerance = row["tolerance"] }
        }
        return draft
    }

    /// Returns a row's options, from a column for each or from one cell; an asterisk or a plus may mark right ones.
    private func options(_ row: Table.Row) -> [WrittenLine.Item] {
        let columns = series.filter { $0.role == .option }.enumerated().map { (label: $1.label ?? "\($0 + 1)", text: row[$1.key]) }
        let parts = Self.answers(row["options"]).flatMap { WrittenLine.parts(of: QuestionLine(number: row.line, text: $0)) }.map(\.text)
        let items = parts.compactMap(WrittenLine.item)
        let isLabelled = items.count == parts.count && items.enumerated().allSatisfy { OptionLabel.places($1.label).contains($0) }
        let listed = isLabelled ? [] : parts.enumerated().map { (label: "\(columns.count + $0 + 1)", text: $1) }
        let own = (columns + listed).filter { !$0.text.isEmpty }.map { label, text -> WrittenLine.Item in
            var item = WrittenLine.Item(label: label, sign: ")", text: text)
            if row["right"].isEmpty, let marked = WrittenLine.item("1) \(text)") {
                (item.text, item.isMarked) = (marked.text, marked.isMarked)
            }
            return item
        }
        return own + (isLabelled ? items : [])
    }

    /// Splits a cell into answers at line ends, `;` and `|`, but not inside brackets such as «(2; 3)» or «|x|».
    static func answers(_ cell: String) -> [String] {
        let bars = cell.split(separator: "|", omittingEmptySubsequences: false)
        let partsByBar = bars.allSatisfy { !$0.trimmed.isEmpty } && (bars.count % 2 == 0 || !cell.contains(where: "=+<>".contains))
        var parts: [String] = [""]
        var depth = 0
        for character in cell {
            if "([{".contains(character) { depth += 1 }
            if ")]}".contains(character) { depth = max(0, depth - 1) }
            if character.isNewline || depth == 0 && (character == ";" || character == "|" && partsByBar) {
                parts.append("")
                depth = 0
            } else {
                parts[parts.count - 1].append(character)
            }
        }
        return parts.map(\.trimmed).filter { !$0.isEmpty }
    }
}
