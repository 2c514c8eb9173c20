import Directory
import Files
import Foundation
import Kernel
import Postgres
import Web

/// The page where a teacher scores answers: all that await scoring, or all answers of one pupil.
struct CheckAnswersPage: Page {
    struct Row: FoldedRow, Equatable {
        let pupil: String
        /// The address of the pupil's page; nil where the reader may not open it.
        let profile: String?
        let question: String
        let answer: String
        /// The right answer as text; nil for an essay, which only the teacher can judge.
        let right: String?
        let points: Field
        let pictures: [QuestionPicture]
        var fold: String?
    }

    static let template = "quizzes/answers"
    let title: String
    let section = "gradebook"
    let results: String
    let address: String
    let pupil: String?
    /// The address of the chosen pupil's page; nil where the reader may not open it.
    let profile: String?
    let rows: [Row]
    let isEmpty: Bool
    /// The URL of the form that allows an extra attempt; nil unless the page shows one pupil's answers.
    let extra: String?
    let person: String
    let reason: Field
}

extension CheckAnswersPage {
    /// The query parameter that selects a pupil; without it the page shows all unscored answers.
    static let pupil = Input.identifier("pupil")

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let chosen = form.reader?[CheckAnswers.person] ?? visit.query(Self.pupil)
        let (results, files, links) = try await database.read { tx in
            let results = try QuizResults(try AssignedQuiz.named(visit, in: tx), on: visit.today, at: visit.now, in: tx)
            let links: StaffLinks = try StaffLinks(visit, pupils: results.lines.map(\.pupil.id), in: tx)
            return (results, try AttachedFile.on(results.questions.map(\.id), in: tx), links)
        }
        let lines = results.lines.filter { chosen == nil || $0.pupil.id == chosen }
        guard !lines.isEmpty || chosen == nil else { throw Problem.notFound }
        let assigned = results.assigned
        title = assigned.quiz.title
        self.results = assigned.address
        address = Routes.address("/journal/quiz-results/{assigned}/answers", assigned.id)
        pupil = chosen == nil ? nil : lines.first?.pupil.listedName
        profile = chosen.flatMap(links.pupil)
        let all = results.questions.flatMap { question in
            lines.compactMap { line -> Row? in
                guard let score = line.best, let points = score.points[question.id] else { return nil }
                // Without a pupil only what nobody has read.
                guard chosen != nil || points == nil else { return nil }
                let answer = results.answers[score.attempt]?[question.id]
                let input = CheckAnswers.points(for: question, in: score.attempt)
                let hint = CheckAnswers.part(of: question, for: answer).map { visit.tr("While this is empty, %@ is counted.", $0) }
                return Row(
                    pupil: line.pupil.listedName, profile: links.pupil(line.pupil.id), question: question.text,
                    answer: question.said(answer) ?? visit.tr("no answer"),
                    right: question.kind == .essay ? nil : question.rightWords,
                    points: form.field(input, points?.whole, label: visit.tr("Points of %@", question.points), hint: hint),
                    pictures: QuestionPicture.forTeacher(files, of: question.id, in: assigned.quiz.id, visit))
            }
        }
        // No error may lie in a fold.
        rows = errors == nil ? all.folded(after: 5, visit) : all
        isEmpty = rows.isEmpty
        extra = chosen == nil ? nil : Routes.address("/journal/quiz-results/{assigned}/attempts", assigned.id)
        person = chosen?.text ?? ""
        reason = form.field(CheckAnswers.reason)
    }
}
