import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The routes of step 8 of the change of year: the proposals' pages, and the idempotent forms that accept them.
package struct NewYearRoutes: Sendable {
    /// The form fields that override a class's proposal; a field that is not sent keeps the proposed value.
    struct Exceptions: Inputs {
        /// The teacher chosen for each gradebook; empty for nobody.
        let teacher = Input.identifier("teacher-{row}").explained(.tr("Choose a teacher of the school.")).optional
        let withoutGroups = Input.tick("without-groups")
        let withoutPlans = Input.tick("without-plans")
    }

    static let exceptions = Exceptions()
    static let notApplied = Problem(.conflict, "The pupils are not in their new classes: the change of year is not applied")

    let database: Database
    let outbox: Outbox

    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let forms = NewYearRoutes(database: database, outbox: outbox)
        let school = RouteSubject.school(parameter: "school")
        let schoolClass = RouteSubject.schoolClass(parameter: "class")
        book.page("/journal/schools/{school}/new-year", .changeYear, about: school, inputs: Input.saved) {
            try await NewYearPage(for: $0, database)
        }
        book.post("/journal/schools/{school}/new-year", .changeYear, about: school) { try await forms.takeAll($0) }
        book.post("/journal/schools/{school}/new-year/week", .changeYear, about: school) { try await forms.keepWeek($0) }
        book.page("/journal/schools/{school}/year-change/line", .changeYear, about: school) { try await NewYearLine(for: $0, database) }
        book.page("/journal/classes/{class}/new-year", .changeYear, about: schoolClass) { try await NewClassPage(for: $0, database) }
        book.form(
            "/journal/classes/{class}/new-year", .changeYear, about: schoolClass, inputs: exceptions,
            again: { try await NewClassPage(for: $0, database, errors: $1) }
        ) { try await forms.takeClass($0) }
    }

    /// Runs `body` on the proposal as it is under the locks, so that an undo comes wholly before or after it.
    private func change(
        _ school: UUID, _ visit: Visit, _ body: @escaping @Sendable (NewYearProposal, borrowing Transaction) throws -> Set<UUID>
    ) async throws -> Answer {
        try await database.transaction { [outbox] tx in
            guard let change = try FollowedChange.applied(at: school, isLocking: true, in: tx) else { throw Self.notApplied }
            try change.rearrange(at: visit.now, in: tx, outbox) {
                guard let proposal = try NewYearProposal(change, in: tx) else { throw Self.notApplied }
                return try body(proposal, tx)
            }
        }
        return .seeOther(Routes.address("/journal/schools/{school}/new-year", school, query: ["saved": 1]))
    }

    private func takeAll(_ visit: Visit) async throws -> Answer {
        try await change(try visit.uuid("school"), visit) { proposal, tx in
            let open = proposal.classes.filter { !$0.isTaken }
            return try TakeProposal(proposal: proposal).take(open.flatMap(proposal.books(of:)), of: open.map(\.record.id), in: tx)
        }
    }

    private func keepWeek(_ visit: Visit) async throws -> Answer {
        try await change(try visit.uuid("school"), visit) { proposal, tx in
            try TakeProposal(proposal: proposal).keepWeek(in: tx)
            return []
        }
    }

    private func takeClass(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("class")
        let reader = try await visit.formReader()
        let inputs = Self.exceptions
        let (withoutGroups, withoutPlans) = try reader.read(inputs.withoutGroups, inputs.withoutPlans)
        guard let record = try await database.read({ try Directory.schoolClass(id, in: $0) }) else { throw Problem.notFound }
        return try await change(record.schoolID, visit) { proposal, tx in
            guard let one = proposal.classes.first(where: { $0.record.id == id }), !one.isTaken else { return [] }
            var errors = FieldErrors()
            var books = proposal.books(of: one).filter { !(withoutGroups && $0.isNew) }
            for index in books.indices {
                if withoutGroups { books[index].pupils = [] }
                if withoutPlans { books[index].plan = nil }
                let field = inputs.teacher.row(books[index].row.text)
                guard reader.has(field), books[index].teacher?.reason != .entered else { continue }
                let teacher = reader.read(field, noting: &errors)
                if let teacher, !proposal.staff.contains(where: { $0.id == teacher }) {
                    errors[field] = visit.tr("Choose a teacher of the school.")
                }
                books[index].teacher = teacher.map { ($0, .taughtPupils) }
            }
            try errors.throwIfAny()
            return try TakeProposal(proposal: proposal).take(books, of: [id], in: tx)
        }
    }
}
