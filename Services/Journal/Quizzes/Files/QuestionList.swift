import Foundation
import JournalCore
import Kernel
import Tables

/// The questions parsed from a teacher's text or file, with a report of what was refused, skipped or guessed.
struct QuestionList: Codable, Sendable, Equatable {
    /// A question that cannot be read.
    struct Refusal: Codable, Sendable, Equatable {
        let place: Sentence
        let beginning: String
        let why: Sentence
    }

    /// One message of the report, with all the lines to which it applies.
    private struct Remark: Codable, Sendable, Equatable {
        let sentence: Sentence
        let isGuess: Bool
        var lines: [Int] = []
        var excerpts: [String] = []
    }

    var questions: [QuizQuestion] = []
    /// The pictures of each question; they are stored as attached files, not in the list's JSON.
    var pictures: [UUID: [Data]] = [:]
    private(set) var refused: [Refusal] = []
    /// How many refused questions `refused` omits because of its size limit.
    private(set) var moreRefused = 0
    /// For each field that several columns could fill, the titles of those columns; the first is the one read.
    var rivals: [[String]] = []
    /// The report's messages about the file as a whole and about a table's cells.
    var cells = CellAccount()
    private var remarks: [Remark] = []

    private enum CodingKeys: CodingKey { case questions, refused, moreRefused, rivals, cells, remarks }

    /// How many questions one list can have.
    static let maximumQuestions = 200
    /// The maximum size of a text of questions without its pictures, in bytes.
    static let maximumTextBytes = 2 << 20
    static let maximumLines = 50_000
    static let tooLong = FileRefused(
        Sentence(
            "A list of questions may have %@ MB of text in %@ lines at most: divide it.", "\(maximumTextBytes >> 20)", "\(maximumLines)"))

    /// The report of everything skipped or guessed, apart from refused questions.
    var account: CellAccount { account(naming: RowNames()) }

    /// Moves the remarks into ``cells`` with their rows named by sheet, while the sheets' names are still known.
    mutating func nameRows(by names: RowNames) {
        if names.hasSheets { (cells, remarks) = (account(naming: names), []) }
    }

    private func account(naming names: RowNames) -> CellAccount {
        var account = cells
        for remark in remarks {
            let lines = names.list(remark.lines, atMost: 30)
            if remark.isGuess {
                account.guess(Sentence(remark.sentence.text, lines))
            } else {
                let place = remark.lines.count == 1 ? Sentence("Row %@", lines) : Sentence("Rows %@", lines)
                account.skip(place, cells: remark.excerpts, why: remark.sentence)
            }
        }
        return account
    }
}

// MARK: - Reading

extension QuestionList {
    /// Parses a text in Moodle XML, GIFT, or a teacher's free form.
    static func read(text: String) throws(FileRefused) -> QuestionList {
        if MoodleXML.isOne(Data(text.utf8.prefix(4000))) { return try MoodleXML.read(Data(text.utf8)) }
        let (rest, files) = QuestionMarkup.withoutInlinePictures(text)
        guard rest.utf8.count <= maximumTextBytes, rest.count(where: \.isNewline) <= maximumLines else { throw tooLong }
        let lines = CodeFence.removed(from: rest).precomposedStringWithCanonicalMapping
            .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            .enumerated().map { QuestionLine(number: $0.offset + 1, text: $0.element.trimmed) }
        var list = QuestionList()
        let totals: QuestionTotals = QuestionTotals(lines)
        if GiftText.isOne(lines) {
            GiftText.read(totals.lines, files: files, into: &list)
        } else {
            WrittenQuestions.read(totals.lines, into: &list)
        }
        totals.compare(with: &list)
        return list
    }

    /// Reads a file on a background thread; one that is no table is read as text.
    ///
    /// - Parameter chosen: by title, the key of what stands in a column; empty for one that is not needed.
    static func read(_ content: Data, name: String, chosen: [String: String] = [:]) async throws -> QuestionList {
        try await BackgroundThread.run {
            guard content.count <= TableLimits.bytes else { throw TableLimits.tooLarge }
            if MoodleXML.isOne(content) { return try MoodleXML.read(content) }
            let file = try TableFile(content, name: name)
            if var list = try QuestionTable.read(file, chosen: chosen) {
                if ["xl/media/", "word/media/", "Pictures/"].contains(where: {
                    file.form != .text && content.range(of: Data($0.utf8)) != nil
                }) {
                    list.cells.guess(Sentence("The pictures of a workbook are not read: add them to their questions afterwards."))
                }
                return list
            }
            return try read(text: file.plainText ?? "")
        }
    }
}

// MARK: - What the readers find

extension QuestionList {
    /// Adds a draft as a question, or records why it is refused.
    mutating func add(_ draft: QuestionDraft) {
        var draft = draft
        let pictures = draft.placePictures()
        var question = draft.question
        if let why = draft.flaw ?? question.settle() { return refuse(draft, why) }
        guard questions.count < Self.maximumQuestions else { return refuse(draft, Self.tooMany) }
        questions.append(question)
        if draft.mayShowAnswer { guess(QuestionDraft.answerInBrackets, line: draft.line) }
        if !pictures.isEmpty { self.pictures[question.id] = pictures }
        for sentence in draft.guesses + draft.markup.guesses { guess(sentence, line: draft.line) }
        for (text, why) in draft.unused + draft.markup.unused { skip(text, line: draft.line, why: why) }
    }

    private static let tooMany = Sentence("One list may have %@ questions: bring the rest as another.", "\(maximumQuestions)")

    mutating func refuse(_ draft: QuestionDraft, _ why: Sentence) {
        let beginning = draft.text.isEmpty ? draft.answers.map(\.text).joined(separator: "; ") : draft.text
        refuse(beginning, at: draft.place ?? Sentence("Row %@", "\(draft.line)"), why)
    }

    mutating func refuse(_ text: String, at place: Sentence, _ why: Sentence) {
        guard refused.count < CellAccount.limit else { return moreRefused += 1 }
        refused.append(Refusal(place: place, beginning: Self.excerpt(text), why: why))
    }

    /// Records in the report a piece of text that is not imported.
    mutating func skip(_ text: String, line: Int, why: Sentence) {
        if !text.trimmed.isEmpty { remark(why, isGuess: false, lines: [line], excerpts: [Self.excerpt(text)]) }
    }

    /// Records a guess about a line in the report; `sentence` has one `%@` for the line numbers.
    mutating func guess(_ sentence: Sentence, line: Int) { remark(sentence, isGuess: true, lines: [line], excerpts: []) }

    private mutating func remark(_ sentence: Sentence, isGuess: Bool, lines: [Int], excerpts: [String]) {
        let place = remarks.firstIndex { $0.sentence == sentence } ?? remarks.count
        if place == remarks.count { remarks.append(Remark(sentence: sentence, isGuess: isGuess)) }
        for line in lines where remarks[place].lines.count <= 30 && !remarks[place].lines.contains(line) {
            remarks[place].lines.append(line)
        }
        if remarks[place].excerpts.count < 10 { remarks[place].excerpts += excerpts }
    }

    private static func excerpt(_ text: String) -> String {
        let excerpt = String(QuestionMarkup.withoutMarkers(String(text.prefix(80))).trimmed.prefix(60)).oneLine
        return excerpt.canBeKept ? excerpt : "…"
    }

    /// Appends another list's questions and report, such as an uploaded file's after the pasted text's.
    /// Questions beyond the limit of one list are refused.
    mutating func append(_ other: QuestionList) {
        let room: Int = max(0, Self.maximumQuestions - questions.count)
        for question in other.questions.prefix(room) {
            questions.append(question)
            pictures[question.id] = other.pictures[question.id]
        }
        for (index, question) in other.questions.enumerated().dropFirst(room) {
            refuse(question.text, at: Sentence("Question %@ of the file", "\(index + 1)"), Self.tooMany)
        }
        refused += other.refused
        moreRefused += other.moreRefused
        rivals += other.rivals
        cells.add(other.cells)
        for one in other.remarks { remark(one.sentence, isGuess: one.isGuess, lines: one.lines, excerpts: one.excerpts) }
    }
}

/// A line of a text of questions, without spaces around it.
struct QuestionLine {
    let number: Int
    let text: String
}

extension StringProtocol {
    var trimmed: String {
        let start = drop(while: \.isWhitespace)
        return start.lastIndex { !$0.isWhitespace }.map { String(start[...$0]) } ?? ""
    }
}
