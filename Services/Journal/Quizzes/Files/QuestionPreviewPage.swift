import Files
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// The preview of the questions that an import will add to a test.
struct QuestionPreviewPage: Page {
    struct Option: Encodable, Sendable {
        let text: String
        let isRight: Bool
    }

    struct Question: FoldedRow {
        let number: Int
        let text: String
        /// How the question is answered, and its points: `ученик выбирает из ответов · 2 балла`.
        let detail: String
        let options: [Option]
        let pictures: [QuestionPicture]
        var fold: String?
    }

    static let template = "quizzes/preview"
    let title: String
    let section = "gradebook"
    let name: String
    let quiz: String
    /// The URL of the page for importing another list.
    let another: String
    /// The identifier of the import that awaits confirmation; nil when there is none.
    let list: String?
    let summary: String
    /// The URL that confirms the import; nil while it has no questions or a column is ambiguous.
    let confirmation: String?
    /// A choice of the column to read, for each field that several columns could fill.
    let doubts: [Field]
    let columns: String
    /// Where the meaning of every column is chosen; nil unless the list has a file with columns.
    let otherColumns: String?
    let report: QuestionListReport?
    let questions: [Question]
}

extension QuestionPreviewPage {
    init(for visit: Visit, _ database: Database) async throws {
        let importer = QuestionImporter(database: database)
        let owner = try await importer.owner(visit)
        let (quiz, imported, upload, files) = try await database.read { tx in
            let quiz = try Quiz.named(visit, in: tx)
            let imported = try ImportedQuestions.latest(of: quiz.id, in: tx).flatMap { $0.isTaken ? nil : $0 }
            let upload = try imported.flatMap { try importer.find($0.id, of: owner, in: tx) }
            return (quiz, imported, upload, try AttachedFile.on(imported?.list.questions.map(\.id) ?? [], in: tx))
        }
        let read = imported?.list ?? QuestionList()
        title = visit.tr("Preview of the questions")
        name = quiz.title
        self.quiz = quiz.address
        another = Routes.address("/journal/quizzes/{quiz}/list", quiz.id)
        list = imported?.id.text
        summary =
            imported == nil
            ? visit.tr("No list waits to be added.")
            : visit.trn(read.questions.count, "%d question will be added.", "%d questions will be added.")
        confirmation =
            read.questions.isEmpty || !read.rivals.isEmpty ? nil : Routes.address("/journal/quizzes/{quiz}/list/confirmation", quiz.id)
        let form = FormRenderer(for: visit, typed: nil)
        doubts = read.rivals.enumerated().map { place, titles in
            form.field(
                QuestionListForms.previewInputs.column.row(place), among: titles.map { ($0, $0) },
                label: visit.tr("These columns could mean the same. Which one is to be read?"))
        }
        columns = Routes.address("/journal/quizzes/{quiz}/list/columns", quiz.id)
        let isTable = [".csv", ".xlsx", ".xls", ".ods", ".docx"].contains { upload?.fileName.lowercased().hasSuffix($0) == true }
        let isPastedTable = upload.map { $0.fileName.isEmpty && !$0.content.isEmpty } ?? false
        otherColumns = isTable || isPastedTable ? upload.map { quiz.columnsAddress($0.id) } : nil
        report = imported.map { QuestionListReport($0.list, visit) }
        questions = read.questions.enumerated().map { place, question in
            Question(
                number: place + 1, text: question.text,
                detail: "\(Self.way(question, visit)) · \(visit.trn(question.points, "%d point", "%d points"))",
                options: question.options.map { Option(text: $0.words, isRight: $0.isRight && !$0.text.isEmpty) },
                pictures: QuestionPicture.forTeacher(files, of: question.id, in: quiz.id, visit))
        }.folded(after: 3, visit)
    }

    private static func way(_ question: QuizQuestion, _ visit: Visit) -> String {
        switch question.kind {
        case .choice: visit.tr("The pupil chooses among answers")
        case .typed: visit.tr("The pupil types a word or a number")
        case .essay: visit.tr("The pupil writes freely, the teacher reads it")
        case .matching: visit.tr("The pupil matches pairs")
        }
    }
}

/// The report of what an import refused, skipped or guessed, for the partial template `quizzes/report`.
struct QuestionListReport: Encodable, Sendable {
    struct Refusal: FoldedRow {
        let place: String
        let beginning: String
        let why: String
        var fold: String?
    }

    /// The heading with the number of unreadable questions; nil when there are none.
    let heading: String?
    let refused: [Refusal]
    let account: AccountView

    init(_ list: QuestionList, _ visit: Visit) {
        heading = list.refused.isEmpty ? nil : visit.tr("Questions that cannot be read: %@", list.refused.count + list.moreRefused)
        refused = list.refused.map { Refusal(place: visit.tr($0.place), beginning: $0.beginning, why: visit.tr($0.why)) }.folded(
            after: 3, visit)
        account = AccountView(list.account, visit)
    }
}
