import Directory
import Files
import Messaging
import Lists
import Postgres
import Web

/// The routes by which teachers make tests and read their results, and pupils take them.
package enum QuizRoutes {
    static let upload = "/journal/quizzes/{quiz}/list/preview"

    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        addQuestions(to: &book, database)
        addLists(to: &book, database)
        addResults(to: &book, database, outbox)
        addTests(to: &book, database)
    }

    private static func addQuestions(to book: inout RouteBook, _ database: Database) {
        let forms = QuizForms(database: database)
        let assigning = AssignQuiz(database: database)
        let all = "/journal/quizzes"
        let one = "/journal/quizzes/{quiz}"
        book.page(all, .enterLessons, about: .anySchool) { try await QuizzesPage(for: $0, database) }
        book.form(
            all, .enterLessons, about: .anySchool, inputs: QuizForms.quiz.title,
            again: { try await QuizzesPage(for: $0, database, errors: $1) }
        ) { try await forms.make($0) }
        book.page(one, .enterLessons, about: Quiz.own, inputs: QuizPage.given.and(Input.saved).and(QuizPage.list)) {
            try await QuizPage(for: $0, database)
        }
        book.form(
            one, .enterLessons, about: Quiz.own, inputs: QuizForms.quiz, again: { try await QuizPage(for: $0, database, errors: $1) }
        ) { try await forms.change($0) }
        for path in ["\(one)/questions", "\(one)/questions/{question}"] {
            book.page(path, .enterLessons, about: Quiz.own, inputs: QuizForms.question.kind) { try await QuestionPage(for: $0, database) }
            book.form(
                path, .enterLessons, about: Quiz.own, most: AttachedFile.mostOfForm, inputs: QuizForms.question,
                again: { try await QuestionPage(for: $0, database, errors: $1) }
            ) { try await forms.saveQuestion($0) }
        }
        book.post("\(one)/questions/{question}/withdrawal", .enterLessons, about: Quiz.own) { try await forms.removeQuestion($0) }
        book.get("\(one)/questions/{question}/files/{file}", .enterLessons, about: Quiz.own) {
            try await QuestionPicture.showToTeacher($0, database)
        }
        book.page("\(one)/groups", .enterLessons, about: Quiz.own, inputs: AssignQuiz.inputs.group.and(AssignQuiz.inputs.subject)) {
            try await AssignPage(for: $0, database)
        }
        book.form(
            "\(one)/groups", .enterLessons, about: Quiz.own, inputs: AssignQuiz.inputs.and(AssignForm.inputs),
            again: { try await AssignPage(for: $0, database, errors: $1) }
        ) { try await assigning.assign($0) }
    }

    private static func addLists(to book: inout RouteBook, _ database: Database) {
        let forms = QuestionListForms(database: database)
        let list = "/journal/quizzes/{quiz}/list"
        let again = { @Sendable (visit: Visit, errors: FieldErrors) in try await QuestionListPage(for: visit, database, errors: errors) }
        let most = AttachedFile.mostOfForm
        let inputs = QuestionListForms.inputs
        book.page(list, .enterLessons, about: Quiz.own) { try await QuestionListPage(for: $0, database) }
        book.form(list, .enterLessons, about: Quiz.own, most: most, inputs: inputs, again: again) { try await forms.addAtOnce($0) }
        book.page(upload, .enterLessons, about: Quiz.own) { try await QuestionPreviewPage(for: $0, database) }
        QuestionImporter(database: database).addUploadRoutes(to: &book)
        book.form("\(list)/columns", .enterLessons, about: Quiz.own, inputs: QuestionListForms.previewInputs.conditional, again: again) {
            try await forms.chooseAmongRivals($0)
        }
        book.post("\(list)/confirmation", .enterLessons, about: Quiz.own, inputs: QuestionListForms.previewInputs.list.conditional) {
            try await forms.confirm($0)
        }
        book.markImport(from: list, database)
        book.file("/journal/quizzes/{quiz}/gift", .enterLessons, about: Quiz.own, holding: .noNames) { try await forms.export($0) }
    }

    private static func addResults(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let assigning = AssignQuiz(database: database)
        let marks = GiveMarks(database: database, outbox: outbox)
        let answers = CheckAnswers(database: database)
        let one = "/journal/quiz-results/{assigned}"
        book.page(one, .enterLessons, about: AssignedQuiz.own, inputs: Input.saved) { try await QuizResultsPage(for: $0, database) }
        let results = { @Sendable (visit: Visit, errors: FieldErrors) in try await QuizResultsPage(for: visit, database, errors: errors) }
        book.form(one, .enterLessons, about: AssignedQuiz.own, inputs: AssignForm.inputs, again: results) { try await assigning.change($0) }
        let marking: any Inputs = GiveMarks.inputs.and(GiveMarks.inputs.lesson.conditional)
        book.form("\(one)/marks", .enterLessons, about: AssignedQuiz.own, inputs: marking, again: results) {
            try await marks.save($0)
        }
        book.post("\(one)/withdrawal", .enterLessons, about: AssignedQuiz.own) { try await assigning.withdraw($0) }
        book.page("\(one)/answers", .enterLessons, about: AssignedQuiz.own, inputs: CheckAnswersPage.pupil) {
            try await CheckAnswersPage(for: $0, database)
        }
        let checking = { @Sendable (visit: Visit, errors: FieldErrors) in try await CheckAnswersPage(for: visit, database, errors: errors) }
        book.form("\(one)/answers", .enterLessons, about: AssignedQuiz.own, inputs: CheckAnswers.points(), again: checking) {
            try await answers.save($0)
        }
        book.form(
            "\(one)/attempts", .enterLessons, about: AssignedQuiz.own, inputs: CheckAnswers.person.and(CheckAnswers.reason), again: checking
        ) { try await answers.allowMore($0) }
    }

    private static func addTests(to book: inout RouteBook, _ database: Database) {
        let taking = TakeQuiz(database: database)
        book.page("/journal/tests", .takeTests, about: .oneself) { try await TestsPage(for: $0, database) }
        book.post("/journal/tests/{assigned}/attempts", .takeTests, about: .oneself, inputs: TakeQuiz.number) { try await taking.begin($0) }
        let attempt = "/journal/attempts/{attempt}"
        book.page(attempt, .takeTests, about: .oneself, inputs: AttemptPage.missing) { try await AttemptPage(for: $0, database) }
        book.post(attempt, .takeTests, about: .oneself, inputs: TakeQuiz.inputs.and(TakeQuiz.sure)) { try await taking.handIn($0) }
        book.post("\(attempt)/answers", .takeTests, about: .oneself, inputs: TakeQuiz.inputs) { try await taking.save($0) }
        book.get("\(attempt)/questions/{question}/files/{file}", .takeTests, about: .oneself) {
            try await QuestionPicture.showToPupil($0, database)
        }
    }
}
