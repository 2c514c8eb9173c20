import Directory
import Events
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
        /// The subgroup chosen for each pupil in each divided subject; empty for none.
        let group = Input.identifier("group-{row}").explained(.tr("Choose a subgroup of this class.")).optional
        let withoutGroups = Input.tick("without-groups")
        let withoutPlans = Input.tick("without-plans")

        func group(of pupil: UUID, in subject: String) -> Input<UUID?> {
            group.row(UUID.derived(from: pupil, "subgroup \(subject)").text)
        }
    }

    static let exceptions = Exceptions()
    /// Whether kept lessons that clash change places with others of their class.
    static let rearrange = Input.tick("rearrange")
    static let notConfirmed = Problem(.conflict, "The change of year is neither scheduled nor applied")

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
        book.post("/journal/schools/{school}/new-year/week", .changeYear, about: school, inputs: rearrange) {
            try await forms.keepWeek($0)
        }
        book.page("/journal/schools/{school}/new-year/needs", .changeYear, about: school) {
            try await NewYearNeeds.page(for: $0, database)
        }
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
            guard let change = try FollowedChange.confirmed(at: school, isLocking: true, in: tx) else {
                throw Self.notConfirmed
            }
            try change.rearrange(at: visit.now, in: tx, outbox) {
                guard let proposal = try NewYearProposal(change, in: tx) else { throw Self.notConfirmed }
                return try body(proposal, tx)
            }
        }
        return .seeOther(Routes.address("/journal/schools/{school}/new-year", school, query: ["saved": 1]))
    }

    private func takeAll(_ visit: Visit) async throws -> Answer {
        try await change(try visit.uuid("school"), visit) { proposal, tx in
            let books = proposal.books()
            let open = proposal.classes.filter { !$0.isTaken }.map(\.record.id)
            let taking = TakeProposal(proposal: proposal)
            return try taking.fillAccepted(books, in: tx).union(
                taking.take(open.flatMap { books[$0] ?? [] }, of: open, in: tx))
        }
    }

    private func keepWeek(_ visit: Visit) async throws -> Answer {
        let isRearranged = try await visit.formReader().read(Self.rearrange)
        return try await change(try visit.uuid("school"), visit) { proposal, tx in
            try TakeProposal(proposal: proposal).keepWeek(isRearranged: isRearranged, in: tx)
        }
    }

    private func takeClass(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("class")
        let reader = try await visit.formReader()
        let inputs = Self.exceptions
        let (withoutGroups, withoutPlans) = try reader.read(inputs.withoutGroups, inputs.withoutPlans)
        guard let record = try await database.read({ try Directory.schoolClass(id, in: $0) }) else { throw Problem.notFound }
        return try await change(record.schoolID, visit) { proposal, tx in
            guard let one = proposal.classes.first(where: { $0.record.id == id }), proposal.isOpen(one) else {
                return []
            }
            var errors = FieldErrors()
            var books = (proposal.books()[id] ?? []).filter { !(withoutGroups && $0.isNew && !$0.hasLessons) }
            for index in books.indices {
                if withoutPlans { books[index].plan = nil }
                let field = inputs.teacher.row(books[index].row.text)
                guard reader.has(field), books[index].teacher?.reason != .entered else { continue }
                let teacher = reader.read(field, noting: &errors)
                if let teacher, !proposal.staffIDs.contains(teacher) {
                    errors[field] = visit.tr("Choose a teacher of the school.")
                }
                books[index].teacher = teacher.map { ($0, .taughtPupils) }
            }
            let left = Self.place(one.pupils, in: &books, withoutGroups: withoutGroups, reader, &errors)
            try errors.throwIfAny()
            for (pupil, group) in left { _ = try GroupPeople.leave(pupil, group, from: proposal.day, in: tx) }
            return try TakeProposal(proposal: proposal).take(books, of: [id], withoutGroups: withoutGroups, in: tx)
                .union(left.map(\.group))
        }
    }

    /// Changes the pupils proposed for the subgroups to those that the form has chosen.
    ///
    /// - Returns: the places that pupils have and are to leave.
    private static func place(
        _ pupils: [ChildRecord], in books: inout [NewYearProposal.Book], withoutGroups: Bool, _ reader: FormReader,
        _ errors: inout FieldErrors
    ) -> [(pupil: UUID, group: UUID)] {
        var left: [(pupil: UUID, group: UUID)] = []
        let divisions = Dictionary(grouping: books.indices.filter { books[$0].group.kind == .subgroup }) {
            books[$0].subject
        }
        for (subject, division) in divisions {
            for pupil in pupils.map(\.id) {
                let field = exceptions.group(of: pupil, in: subject)
                guard withoutGroups || reader.has(field) else { continue }
                let chosen: UUID? = withoutGroups ? nil : reader.read(field, noting: &errors)
                if chosen != nil, !division.contains(where: { books[$0].group.id == chosen }) {
                    errors[field] = reader.visit.tr("Choose a subgroup of this class.")
                }
                for index in division {
                    let isMember = books[index].members.contains(pupil)
                    let isChosen = books[index].group.id == chosen
                    books[index].pupils.removeAll { $0 == pupil }
                    if isChosen, !isMember { books[index].pupils.append(pupil) }
                    if isMember, !isChosen { left.append((pupil, books[index].group.id)) }
                }
            }
        }
        return left
    }
}
