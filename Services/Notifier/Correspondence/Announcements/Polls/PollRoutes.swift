import Directory
import Postgres
import Web

/// The routes of polls: those who announce make them, legal guardians answer, and everybody addressed reads.
struct PollRoutes: Sendable {
    let database: Database
    let catalogue: Catalogue
    let copies: SendCopies

    func add(to book: inout RouteBook) {
        let database: Database = database
        let catalogue: Catalogue = catalogue
        let holding = HoldPoll(database: database, asking: AskFamilies(copies: copies))
        let answering = AnswerPoll(database: database, catalogue: catalogue)
        let changing: ChangePoll = ChangePoll(database: database, asking: holding.asking)
        book.page("/notifier/polls/new", .writeAnnouncements, about: .anySchool, inputs: WriteAnnouncement.inputs.classes) {
            try await WritePollPage(for: $0, database)
        }
        book.form(
            "/notifier/polls", .writeAnnouncements, about: .anySchool, inputs: HoldPoll.inputs,
            again: { try await WritePollPage(for: $0, database, errors: $1) }, { try await holding.make($0) })
        book.page("/notifier/polls/{poll}", .readMessages, about: .oneself, inputs: PollPage.outcome) {
            try await PollPage(for: $0, database, catalogue)
        }
        book.page("/notifier/polls/{poll}/edit", .writeAnnouncements, about: .anySchool) { try await ChangePollPage(for: $0, database) }
        book.form(
            "/notifier/polls/{poll}/edit", .writeAnnouncements, about: .anySchool, inputs: ChangePoll.inputs,
            again: { try await ChangePollPage(for: $0, database, errors: $1) }, { try await changing.change($0) })
        book.post("/notifier/polls/{poll}/reminder", .writeAnnouncements, about: .anySchool) {
            try await holding.remind($0)
        }
        book.post("/notifier/polls/{poll}/closing", .writeAnnouncements, about: .anySchool) {
            try await holding.close($0)
        }
        book.post("/notifier/polls/{poll}/end", .writeAnnouncements, about: .anySchool) {
            try await holding.withdraw($0)
        }
        book.form(
            "/notifier/children/{child}/polls/{poll}/answer", .answerQuestions, about: .child(parameter: "child"),
            inputs: AnswerPoll.inputs, again: { try await PollPage(for: $0, database, catalogue, errors: $1) },
            { try await answering.answer($0) })
        // Even a line without the child would stand among the same family's other requests. This covers the style sheet too.
        book.omitFromLog(pathsContaining: "/polls")
    }
}
