import Foundation
import Kernel
import Tables

/// Reads Moodle XML, the export that carries pictures.
enum MoodleXML {
    private final class Element {
        let name: String
        let attributes: [String: String]
        var content = ""
        var children: [Element] = []

        init(_ name: String, _ attributes: [String: String]) { (self.name, self.attributes) = (name, attributes) }

        subscript(_ name: String) -> Element? { children.first { $0.name == name } }
        func all(_ name: String) -> [Element] { children.filter { $0.name == name } }
        var text: String { (self["text"] ?? self).content.trimmed }
    }

    private static let maximumElements = 200_000

    /// Whether the content is Moodle XML. Zero bytes are ignored, so that tags are found in UTF-16 too.
    static func isOne(_ content: Data) -> Bool {
        let beginning = String(decoding: content.prefix(4000).filter { $0 != 0 && $0 < 128 }, as: UTF8.self).trimmed
        return beginning.hasPrefix("<") && (beginning.contains("<quiz>") || beginning.contains("<quiz "))
    }

    static func read(_ content: Data) throws(FileRefused) -> QuestionList {
        var list = QuestionList()
        var open = [Element]()
        var lines = linesOfQuestions(content)[...]
        var elements = 0
        var bytes = 0
        do {
            try XMLReader.read(content) { event in
                guard elements <= maximumElements, bytes <= QuestionList.maximumTextBytes else { return }
                switch event {
                case .begins(let name, let attributes):
                    elements += 1
                    open.append(Element(name, attributes))
                case .text(let text): open.last?.content += text
                case .ends:
                    guard let element = open.popLast() else { return }
                    if element.name == "text" { bytes += QuestionMarkup.withoutInlinePictures(element.content).text.utf8.count }
                    guard element.name == "question", open.count == 1 else { return open.last?.children.append(element) ?? () }
                    question(element, line: lines.popFirst() ?? 1, into: &list)
                }
            }
        } catch {
            let why = Sentence("The XML is damaged in row %@: nothing after it is read.", "\(error.line)")
            guard !list.questions.isEmpty else { throw FileRefused(why) }
            list.refuse("", at: Sentence("Row %@", "\(error.line)"), why)
        }
        guard elements <= maximumElements, bytes <= QuestionList.maximumTextBytes else { throw QuestionList.tooLong }
        return list
    }

    private static func linesOfQuestions(_ content: Data) -> [Int] {
        let bytes = [UInt8](content).filter { $0 != 0 }
        let tag = Array("<question ".utf8)
        var line = 1
        var lines: [Int] = []
        for place in bytes.indices {
            if bytes[place] == UInt8(ascii: "\n") { line += 1 }
            if bytes[place] == tag[0], bytes[place...].starts(with: tag) { lines.append(line) }
        }
        return lines
    }

    private static func plain(_ element: Element?, format inherited: String, _ draft: inout QuestionDraft) -> String {
        guard let element else { return "" }
        let (text, inline) = QuestionMarkup.withoutInlinePictures(element.text)
        draft.markup.files = inline
        for file in element.all("file") {
            draft.markup.files[file.attributes["name"] ?? ""] = Data(base64Encoded: file.content, options: .ignoreUnknownCharacters)
        }
        return draft.markup.plain(text, format: element.attributes["format"] ?? inherited).precomposedStringWithCanonicalMapping
    }

    private static func question(_ element: Element, line: Int, into list: inout QuestionList) {
        let type = element.attributes["type"] ?? ""
        guard type != "category" else { return list.skip(element["category"]?.text ?? "", line: line, why: QuestionDraft.category) }
        var draft = QuestionDraft(line: line)
        let name = element["name"]?.text ?? ""
        draft.text = plain(element["questiontext"], format: "moodle", &draft)
        // Moodle 1 has one picture beside the text.
        if let image = element["image_base64"].flatMap({ Data(base64Encoded: $0.content, options: .ignoreUnknownCharacters) }),
            !image.isEmpty
        {
            draft.markup.files = ["image": image]
            draft.text += draft.markup.plain("<img src=\"image\">", format: "html")
        }
        if draft.text.isEmpty {
            draft.text = name
        } else if !draft.text.hasPrefix(name) {
            draft.unused.append((name, QuestionDraft.category))
        }
        if let grade = element["defaultgrade"]?.text, !grade.isEmpty { draft.setPoints(grade) }
        answers(element, type: type, into: &draft)
        let notes = [
            "generalfeedback", "correctfeedback", "partiallycorrectfeedback", "incorrectfeedback", "hint", "graderinfo", "responsetemplate",
        ]
        for note in notes.flatMap(element.all) + element.all("answer").compactMap({ $0["feedback"] }) {
            var other = QuestionDraft(line: line)
            draft.unused.append((plain(note, format: "html", &other), QuestionDraft.feedback))
        }
        for tag in element["tags"]?.children ?? [] { draft.unused.append((tag.text, QuestionDraft.category)) }
        list.add(draft)
    }

    private static func answers(_ element: Element, type: String, into draft: inout QuestionDraft) {
        let answers = element.all("answer").map { answer -> (element: Element, weight: Double) in
            let weight = QuizQuestion.weight(written: answer.attributes["fraction"] ?? "0")
            if weight == nil { draft.refusal = QuestionDraft.unreadableNumber }
            return (answer, weight ?? 0)
        }
        switch type {
        case "essay": return
        case "multichoice":
            let options = answers.map { (plain($0.element, format: "moodle", &draft), $0.weight) }
            let saysSingle = !["false", "0"].contains(element["single"]?.text ?? "")
            draft.addChoice(options, isSingle: saysSingle && answers.contains { $0.weight == 100 })
        case "multichoiceset":
            draft.answers = answers.map { .init(text: plain($0.element, format: "moodle", &draft), isRight: $0.weight > 0) }
            draft.isChoice = true
        case "truefalse":
            guard let place = answers.firstIndex(where: { $0.weight == 100 }) else { break }
            let word = answers[place].element.text.lowercased()
            draft.answers = QuestionDraft.trueOrFalse(word == "true" || word != "false" && place == 0)
        case "shortanswer":
            for (answer, weight) in answers { draft.addTyped(answer.text, weight: weight) }
            if element["usecase"]?.text == "1" { draft.guesses.append(Sentence("Capital and small letters count as the same. Rows: %@.")) }
        case "numerical":
            for (answer, weight) in answers { draft.addNumber("\(answer.text):\(answer["tolerance"]?.text ?? "")", weight: weight) }
            for unit in element["units"]?.children ?? [] {
                draft.unused.append((unit["unit_name"]?.text ?? "", Sentence("Units are not kept: the pupil types the number alone.")))
            }
        case "matching", "match", "ddmatch":
            for pair in element.all("subquestion") {
                let left = plain(pair, format: "moodle", &draft)
                draft.answers.append(.init(text: left, match: plain(pair["answer"], format: "plain", &draft)))
            }
        default: draft.refusal = Sentence("Tests here have no questions of the type «%@».", String(type.prefix(40)))
        }
        if draft.answers.isEmpty { draft.refusal = draft.refusal ?? QuestionDraft.noRightAnswer }
    }
}
