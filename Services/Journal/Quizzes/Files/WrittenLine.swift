import Foundation
import Kernel

/// The classification of one line of a teacher's free-form text of questions.
enum WrittenLine {
    /// A labelled line such as `б) Канберра` or `2. Столица…`: an option or, if numbered, possibly a question.
    struct Item {
        /// A small letter or a number.
        let label: String
        /// The character after the label: `)` or `.`.
        let sign: Character
        var text: String
        /// Whether a plus, an asterisk, an exclamation mark or «(верно)» marks it as right.
        var isMarked = false

        var number: Int? { Int(label) }
    }

    case blank
    /// An answer after a sign: `+ Париж`, `- Лион`, `= 8`.
    case signed(Character, String)
    case item(Item)
    /// A question's heading with its number and text: `Вопрос 3.`, `№ 3`, `А3.`.
    case question(Int, String)
    /// An answer line, with the text after «Ответ:».
    case key(String)
    /// An explanation of the answer: `Пояснение: …`.
    case explanation
    case text

    /// The words that introduce an answer; a phrase comes before any word that is its prefix.
    private static let keyWords: [String] = {
        let qualified = ["правильн", "верн"].flatMap { stem in
            ["ые варианты ответов", "ые варианты ответа", "ый вариант ответа", "ые варианты", "ый вариант", "ые ответы", "ый ответ"].map {
                stem + $0
            }
        }
        return qualified + [
            "номер правильного ответа", "номер верного ответа", "эталон ответа", "ключ ответа", "ответы", "ответ", "отв.", "отв", "ключ",
            "правильно", "correct answers", "correct answer", "right answer", "correct", "answers", "answer", "ans", "key",
        ]
    }()
    private static let explaining = ["пояснение", "объяснение", "решение", "комментарий", "обоснование", "explanation", "feedback"]
    private static let leadingMarks = "*!✓✔✅√"
    private static let rightMarks = [
        "(+)", "[+]", "(*)", "(верно)", "(верный)", "(верный ответ)", "(правильно)", "(правильный)", "(правильный ответ)", "- верно",
        "– верно", "— верно", "- правильный ответ", "– правильный ответ", "— правильный ответ", "✓", "✔", "✅", " +", " *",
    ]

    init(_ text: String) {
        guard let first = text.first else {
            self = .blank
            return
        }
        let beginning = text.prefix(40).lowercased()
        if let key = Self.key(text) {
            self = .key(key)
        } else if Self.explaining.contains(where: { beginning.hasPrefix($0 + ":") || beginning.hasPrefix($0 + ".") }) {
            self = .explanation
        } else if "+-–−=".contains(first) {
            self = .signed(first == "+" || first == "=" ? first : "-", text.dropFirst().trimmed)
        } else if var item = Self.item(Self.leadingMarks.contains(first) ? text.dropFirst().trimmed : text) {
            item.isMarked = item.isMarked || Self.leadingMarks.contains(first)
            self = .item(item)
        } else if let (number, rest) = Self.numberInPart(text) {
            self = .question(number, rest)
        } else if let word = ["вопрос", "задание", "question", "№"].first(where: beginning.hasPrefix) {
            let rest = text.dropFirst(word.count).drop { $0 == " " || $0 == "№" }
            let digits = rest.prefix(4).prefix(while: \.isNumber)
            let after = rest.dropFirst(digits.count)
            // Alone in its line it may be all the text that a question has.
            let isHeading = after.first.map { ".):".contains($0) || word == "№" } == true
            self = Int(digits).flatMap { isHeading ? .question($0, after.drop(while: ".): ".contains).trimmed) : nil } ?? .text
        } else {
            self = .text
        }
    }

    /// Parses an exam-style heading (`А3. Какой органоид…`) into number and text; nil for a key's line like «А3. б».
    private static func numberInPart(_ text: String) -> (Int, String)? {
        let digits = text.dropFirst().prefix(2).prefix(while: \.isNumber)
        let after = text.dropFirst(digits.count + 1)
        guard text.first.map("АБВСABC".contains) == true, let number = Int(digits), after.hasPrefix(". "),
            after.split(separator: " ").count(where: { $0.count(where: \.isLetter) > 2 }) > 1 || after.last == "?" || after.last == ":"
        else { return nil }
        return (number, after.dropFirst().trimmed)
    }

    /// Whether the line states a right answer.
    var givesAnswer: Bool {
        switch self {
        case .signed(let sign, _): sign != "-"
        case .key: true
        case .item(let item): item.isMarked
        default: false
        }
    }

    /// Returns the text after a leading «Ответ:»; empty if only a blank to fill in follows, nil for any other line.
    static func key(_ text: String) -> String? {
        let isBracketed = text.first == "(" && text.last == ")" || text.first == "[" && text.last == "]"
        let text = isBracketed ? text.dropFirst().dropLast() : text.drop { $0 == "*" }
        let beginning = text.prefix(30).lowercased()
        guard let word = keyWords.first(where: beginning.hasPrefix) else { return nil }
        let after = text.dropFirst(word.count)
        guard after.first?.isLetter != true || word == "отв." else { return nil }
        let rest = after.drop { $0 == " " || $0 == "*" }
        let isDash = rest.first.map("-–—".contains) == true && (rest.dropFirst().first?.isNumber != true || after.first != " ")
        guard rest.first.map(":=.".contains) == true || isDash else {
            // «Ответ б» without a sign, but not «Ответ округлите» and not «Ответ в метрах».
            return !rest.isEmpty && (word == "отв." || AnswerKey.isLabels(String(rest))) ? String(rest) : nil
        }
        let value = rest.dropFirst().drop { $0 == "*" }.trimmed
        return value.contains("__") || value.allSatisfy("._… ".contains) ? "" : value
    }

    static func item(_ text: String) -> Item? {
        let rest = text.dropFirst(text.first == "(" || text.first == "[" ? 1 : 0)
        let label = rest.prefix(4).prefix { $0.isLetter || $0.isNumber }.lowercased()
        let after = rest.dropFirst(label.count)
        guard OptionLabel.isOne(label), let sign = after.first, ").]".contains(sign) || sign == ":" && Int(label) == nil else { return nil }
        // 3.14 is a number.
        if sign == ".", Int(label) != nil, after.dropFirst().first?.isNumber == true { return nil }
        var item = Item(label: label, sign: sign == "." ? "." : ")", text: after.dropFirst(after.hasPrefix(".)") ? 2 : 1).trimmed)
        let ending = item.text.suffix(24).lowercased()
        // «Na+» and «C++» keep their signs.
        let isGlued = item.text.count > 3 && "+*".contains(item.text.last ?? " ") && item.text.dropLast().last.map(isRussianOrStop) == true
        if let length = rightMarks.first(where: ending.hasSuffix)?.count ?? (isGlued ? 1 : nil), length < item.text.count {
            (item.text, item.isMarked) = (item.text.dropLast(length).trimmed, true)
        } else if item.text.first == "*" && item.text.count > 1 && !item.text.dropFirst().contains("*")
            || item.text.first == "+" && item.text.dropFirst().drop(while: \.isWhitespace).first?.isLetter == true
        {
            (item.text, item.isMarked) = (item.text.dropFirst().trimmed, true)
        }
        return item
    }

    private static func isRussianOrStop(_ character: Character) -> Bool { ("а"..."я").contains(character) || ".;".contains(character) }

    /// Splits a line that holds options or the answer beside other text: `Столица? а) Сидней б) Канберра Ответ: б`.
    static func parts(of line: QuestionLine) -> [QuestionLine] {
        let text = line.text
        guard text.utf8.contains(where: { $0 == UInt8(ascii: ")") || $0 == UInt8(ascii: ":") || $0 == UInt8(ascii: "-") || $0 == 0x80 }),
            text.first.map("+-–−=".contains) != true, key(text) == nil
        else { return [line] }
        var starts: [String.Index] = []
        var answer: String.Index? = nil
        var before: Character = " "
        var count = 0
        var isNumbered: Bool? = nil
        var last: Character?
        for index in text.indices {
            let character = text[index]
            defer {
                before = character
                if !character.isWhitespace { last = character }
            }
            guard before.isWhitespace, !character.isWhitespace else { continue }
            let rest = text[index...]
            // «Выберите правильный ответ: а) …» asks for one; a new sentence or a bracket gives it.
            if let last, character.isUppercase || character == "(" || ".?!;".contains(last), "ОоПпВвAaC(".contains(character),
                rest.prefix(32).contains(where: ":-–—".contains), key(String(rest.prefix(400))) != nil
            {
                answer = index
                break
            }
            let label = character.lowercased()
            guard rest.dropFirst().first == ")", OptionLabel.isOne(label) else { continue }
            let places = OptionLabel.places(label)
            if isNumbered == character.isNumber, places.contains(count) {
                starts.append(index)
                count += 1
            } else if starts.count <= 1, places.contains(0) || index == text.startIndex, let place = places.first {
                (starts, count, isNumbered) = ([index], place + 1, character.isNumber)
            }
        }
        let cuts = [text.startIndex] + (starts.count >= 2 ? starts : []) + (answer.map { [$0] } ?? []) + [text.endIndex]
        return zip(cuts, cuts.dropFirst()).filter { $0 < $1 }.map { QuestionLine(number: line.number, text: text[$0..<$1].trimmed) }
    }
}
