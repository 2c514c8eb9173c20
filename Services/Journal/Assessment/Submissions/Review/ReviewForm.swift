import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The routes on which a teacher goes through the work of a class (HW-7).
package struct ReviewForm {
    struct Fields: Inputs {
        let pupil: Input<UUID> = .identifier("pupil")
        /// The version that the teacher saw; 0 if nothing was handed in.
        let version: Input<Int> = .whole("version", in: 0...1_000_000)
        /// The number of that version's review as she saw it; 0 for none.
        let reviewed: Input<Int> = Input.whole("reviewed", in: 0...1_000_000).or(0)
        let comment: Input<String> = Input.text("comment", .tr("Comment for the pupil"), maximumLength: 2000).or("")
        let mark: Input<String> = Input.line("mark", .tr("Mark"), maximumLength: CellEntry.longestComment + 50).or("")
        /// The cell as she saw it.
        let markSeen: Input<String> = Input.line("was-mark", maximumLength: CellEntry.longestComment + 50).or("")
        /// The mark of a pressed button, which replaces the typed one.
        let key: Input<String?> = Input.line("key", maximumLength: 10).optional
        let isReturned: Input<Bool> = .tick("return")
        /// The number of the review to undo.
        let undone: Input<Int?> = Input.whole("undo", in: 1...1_000_000).optional
        /// How far to turn the picture whose identifier is `{row}`, in quarters from how it was sent.
        let turn: Input<Int?> = Input.whole("turn-{row}", in: 0...3).optional
        let reason: Input<String?> = LessonLock.correction.optional
    }

    static let inputs: Fields = Fields()
    let database: Database
    let outbox: Outbox

    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let form: ReviewForm = ReviewForm(database: database, outbox: outbox)
        book.page("/journal/reviews", .enterLessons, about: .anySchool) { try await ReviewListPage(for: $0, database) }
        book.page("/journal/reviews/{assignment}", .enterLessons, about: Assignment.teachers, inputs: WorkReviewPage.query) {
            try await WorkReviewPage(for: $0, database)
        }
        book.form(
            "/journal/reviews/{assignment}", .enterLessons, about: Assignment.teachers,
            inputs: inputs.and(inputs.version.conditional, WorkReviewPage.query.saved.inQuery),
            again: { try await WorkReviewPage(for: $0, database, errors: $1) }, { try await form.save($0) })
    }

    private func save(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        guard let pupil = reader[Self.inputs.pupil] else { throw Problem.notFound }
        if let file = reader.rows(of: Self.inputs.turn).first { return try await turn(file, of: pupil, reader) }
        do {
            return .seeOther(try await database.transaction { [outbox] in try ReviewWork(of: pupil, reader, outbox, in: $0).run(in: $0) })
        } catch let conflict as ReviewWork.Conflict {
            return .page(try await WorkReviewPage(for: visit, database, errors: FieldErrors(), question: conflict.question), .conflict)
        }
    }

    /// Without scripts the whole form comes with a turn, and is shown again with what was typed.
    private func turn(_ file: String, of pupil: UUID, _ reader: FormReader) async throws -> Answer {
        let task: UUID = try reader.visit.uuid("assignment")
        guard let id = UUID(uuidString: file), let quarters = reader[Self.inputs.turn.row(file)] else { throw Problem.notFound }
        let turned: Int = try await database.execute(
            "update submission_file set quarter_turns = \(quarters) where id = \(id) and task_id = \(task) and person_id = \(pupil)")
        guard turned > 0 else { throw Problem.notFound }
        if reader.has(Self.inputs.version) { return .page(try await WorkReviewPage(for: reader.visit, database, errors: FieldErrors())) }
        return .seeOther(Routes.address("/journal/reviews/{assignment}", task, query: ["pupil": pupil]))
    }
}
