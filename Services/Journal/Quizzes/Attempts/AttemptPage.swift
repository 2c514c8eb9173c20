import Files
import Foundation
import Kernel
import Postgres
import Web

/// A pupil's page of one attempt at a test.
///
/// It shows the questions while he writes, then a note that the teacher has the result, and finally the right answers
/// if the teacher allows. Until then no id, order or JSON field reveals a right answer.
struct AttemptPage: Page {
    struct Option: Encodable, Sendable, Equatable {
        let id: String
        let value: String
        let text: String
        let isChosen: Bool
    }

    /// An option of a matching question with all that can be chosen for it.
    struct Pair: Encodable, Sendable, Equatable {
        let id: String
        let text: String
        let matches: [Option]
    }

    struct Question: Encodable, Sendable, Equatable {
        let id: String
        let number: Int
        let text: String
        /// The question's points as text (`2 балла`); nil when it is worth one point.
        let worth: String?
        let name: String
        let options: [Option]
        let isChoice: Bool
        let isMany: Bool
        let isLong: Bool
        let isShort: Bool
        let maximumLength: Int
        /// The answer that the pupil has typed.
        let words: String
        /// The pupil's answer as text; like `right` and `points`, it is set only once right answers are shown.
        let answer: String?
        let right: String?
        let points: String?
        let pairs: [Pair]
        /// All matches written out, when one is too long for a phone's drop-down list; otherwise empty.
        let longMatches: [String]
        let pictures: [QuestionPicture]
    }

    static let template = "tests/attempt"
    let title: String
    let section = "tests"
    let subject: String
    let address: String
    let isOpen: Bool
    /// The attempt's deadline as text: `сегодня до 10:45` or `до 25 декабря, 18:00`.
    let until: String
    /// How many seconds are left; nil when the test has no time limit or the attempt is over.
    let left: Int?
    let questions: [Question]
    let hasReview: Bool
    /// The message shown once the attempt is over.
    let said: String?
    let mark: MarkCell?
    /// The warning that lists the unanswered questions when the pupil tries to hand in.
    let unsure: String?
}

extension AttemptPage {
    /// The query flag that the pupil tried to hand in with questions unanswered.
    static let missing = Input.tick("missing", value: "1")

    private struct Reading {
        let attempt: QuizAttempt
        let assigned: AssignedQuiz
        let questions: [QuizQuestion]
        /// The pupil's answers by question.
        let answers: [UUID: QuizAnswer]
        let mark: String?
        let pictures: [UUID: [AttachedFile]]
    }

    init(for visit: Visit, _ database: Database) async throws {
        let read = try await database.read { tx in
            let attempt = try TakeQuiz.own(visit, in: tx)
            guard let assigned = try AssignedQuiz.find(attempt.assignedID, in: tx) else { throw Problem.notFound }
            return Reading(
                attempt: attempt, assigned: assigned, questions: try QuizQuestion.all(attempt.questions, in: tx),
                answers: try QuizAttempt.answers([attempt.id], in: tx)[attempt.id] ?? [:],
                mark: try QuizMark.of(attempt.personID, in: tx)[assigned.id], pictures: try AttachedFile.on(attempt.questions, in: tx))
        }
        let attempt = read.attempt
        let assigned = read.assigned
        let answers = read.answers
        let isOpen = !attempt.isOver(at: visit.now)
        // Others may still be writing, in this group or in another.
        let isShown = !isOpen && assigned.revealsAnswers(at: visit.now)
        title = assigned.quiz.title
        subject = assigned.subject
        address = Routes.address("/journal/attempts/{attempt}", attempt.id)
        self.isOpen = isOpen
        until = AssignedQuiz.until(attempt.ends, visit)
        left = isOpen && assigned.quiz.minutes != nil ? Int(attempt.ends.timeIntervalSince(visit.now).rounded(.up)) + 1 : nil
        hasReview = isShown
        let byID = Dictionary(read.questions.map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        self.questions =
            !isOpen && !isShown
            ? []
            : attempt.questions.enumerated().compactMap { index, id in
                byID[id].map { Self.question($0, index + 1, answers[id], read, isShown: isShown, visit) }
            }
        let isLate = attempt.handedIn == nil
        let over =
            isLate
            ? visit.tr("Time is up. Your answers so far were sent to the teacher.")
            : visit.tr("Handed in: the result is with the teacher.")
        said = isOpen ? nil : [over, assigned.answersToCome(visit)].compactMap(\.self).joined(separator: " ")
        self.mark = isOpen ? nil : read.mark.map { MarkCell($0) }
        let missing = isOpen && visit.isAsked(Self.missing) ? attempt.missing(answers) : []
        unsure =
            missing.isEmpty ? nil : visit.tr("Not answered: %@. Hand in all the same?", missing.map(String.init).joined(separator: ", "))
    }

    private static func question(
        _ question: QuizQuestion, _ number: Int, _ answer: QuizAnswer?, _ read: Reading, isShown: Bool, _ visit: Visit
    ) -> Question {
        let attempt = read.attempt
        let options = question.kind == .choice ? QuizAttempt.shuffled(question.options, for: attempt.id) { "\($0.id)" } : []
        let id = question.id.text
        let reached = question.points(for: answer)
        let isPaired = question.kind == .matching && !isShown
        let matches = QuizAttempt.shuffled(isPaired ? question.matches : [], for: attempt.id) { "match \($0.id)" }
        let pairs = QuizAttempt.shuffled(isPaired ? question.pairs : [], for: attempt.id) { "\($0.id)" }.map { option in
            let choices = matches.map { match in
                let pair = QuizQuestion.pair(option, match)
                return Option(id: "o-\(id)-\(pair)", value: "\(pair)", text: match.text, isChosen: answer?.chosen.contains(pair) ?? false)
            }
            return Pair(id: "o-\(id)-\(option.id)", text: option.text, matches: choices)
        }
        let pictures = QuestionPicture.all(read.pictures[question.id], visit) {
            Routes.address("/journal/attempts/{attempt}/questions/{question}/files/{file}", attempt.id, question.id, $0)
        }
        return Question(
            id: id, number: number, text: question.text,
            worth: question.points == 1 ? nil : visit.trn(question.points, "%d point", "%d points"),
            name: TakeQuiz.inputs.answer.row(id).name,
            options: isShown
                ? []
                : options.map {
                    Option(id: "o-\(id)-\($0.id)", value: "\($0.id)", text: $0.text, isChosen: answer?.chosen.contains($0.id) ?? false)
                },
            isChoice: question.kind == .choice, isMany: question.hasSeveralRight, isLong: question.kind == .essay,
            isShort: question.kind == .typed,
            maximumLength: question.kind == .essay ? QuizQuestion.maximumAnswerLength : QuizQuestion.maximumOptionLength,
            words: answer?.words ?? "", answer: isShown ? question.said(answer) ?? visit.tr("no answer") : nil,
            right: isShown && question.kind != .essay ? question.rightWords : nil,
            points: isShown ? reached.map { visit.tr("%@ of %@", $0, question.points) } ?? visit.tr("being marked") : nil,
            pairs: pairs, longMatches: matches.contains { $0.text.count > 30 } ? matches.map(\.text) : [], pictures: pictures)
    }
}
