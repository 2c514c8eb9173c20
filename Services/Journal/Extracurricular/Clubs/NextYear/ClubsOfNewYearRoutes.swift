import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The routes of ``ClubsOfNewYear``. Its forms are idempotent.
struct ClubsOfNewYearRoutes: Sendable {
    struct Fields: Inputs {
        let closes = Input.tick("closes")
        /// Who takes the club over; empty where its teachers stay.
        let teacher = Input.identifier("teacher", .tr("Teacher")).explained(.tr("Choose a teacher of the school."))
            .optional
        /// The members whom the page listed, and those of them who go on.
        let listed = Input.identifier("listed").many
        let pupils = Input.identifier("pupil").many
    }

    static let inputs = Fields()
    static let notOpen = Problem(.conflict, "Clubs are asked about once the change of year is scheduled")

    let database: Database
    let outbox: Outbox

    static func list(_ school: UUID, isSaved: Bool = false) -> String {
        Routes.address("/journal/schools/{school}/new-year/clubs", school, query: ["saved": isSaved ? 1 : nil])
    }

    static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let forms = ClubsOfNewYearRoutes(database: database, outbox: outbox)
        let school: RouteSubject = .school(parameter: "school")
        let group: RouteSubject = .group(parameter: "group")
        book.page("/journal/schools/{school}/new-year/clubs", .changeYear, about: school, inputs: Input.saved) {
            try await ClubsOfNewYearPage(for: $0, database)
        }
        book.post("/journal/schools/{school}/new-year/clubs", .changeYear, about: school) {
            try await forms.keepAll($0)
        }
        book.page("/journal/groups/{group}/next-year", .changeYear, about: group) {
            try await ClubOfNewYearPage(for: $0, database)
        }
        book.form(
            "/journal/groups/{group}/next-year", .changeYear, about: group, inputs: inputs,
            again: { try await ClubOfNewYearPage(for: $0, database, errors: $1) }
        ) { try await forms.answer($0) }
    }

    /// Stores answers under the lock of groups, and carries them out if the change is applied already.
    private func change(
        _ school: UUID, _ visit: Visit,
        _ body: @escaping @Sendable (ClubsOfNewYear, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        try await database.transaction { [outbox] tx in
            try StudyGroups.lock(school, in: tx)
            guard let step = try ClubsOfNewYear.open(at: school, today: visit.today, in: tx) else { throw Self.notOpen }
            try body(step, tx)
            guard step.coming == nil else { return }
            // The meetings since the change keep those who were at them.
            try GroupStates.changed(try TurnClubs.carryOut(step, from: max(step.day, visit.today), in: tx), in: tx)
            try GroupStates.tell(in: tx, outbox: outbox)
        }
        return .seeOther(Self.list(school, isSaved: true))
    }

    private func keepAll(_ visit: Visit) async throws -> Answer {
        try await change(try visit.uuid("school"), visit) { step, tx in
            try tx.execute(
                """
                insert into club_answer (change_id, group_id, goes_on)
                select \(step.change), unnest(\(try step.clubs(in: tx).map(\.id))::uuid[]), true on conflict do nothing
                """)
        }
    }

    private func answer(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("group")
        let inputs: Fields = Self.inputs
        let reader: FormReader = try await visit.formReader()
        let (closes, teacher, listed, pupils) = try reader.read(
            inputs.closes, inputs.teacher, inputs.listed, inputs.pupils)
        let school: UUID = try await database.read { try ClubOfNewYearPage.group(id, in: $0).school }
        return try await change(school, visit) { step, tx in
            guard let club = try step.clubs(in: tx).first(where: { $0.id == id }), club.answer?.isCarriedOut != true
            else { return }
            if let teacher, try !step.staff(in: tx).contains(where: { $0.id == teacher }) {
                throw FieldErrors(inputs.teacher, visit.tr("Choose a teacher of the school."))
            }
            try tx.execute(
                """
                insert into club_answer (change_id, group_id, goes_on, teacher_person_id)
                values (\(step.change), \(id), \(!closes), \(closes ? nil : teacher))
                on conflict (change_id, group_id) do update
                set goes_on = excluded.goes_on, teacher_person_id = excluded.teacher_person_id
                """)
            let dropped: [UUID] = listed.filter { !pupils.contains($0) }
            try tx.execute(
                """
                update study_group_member
                set dropped_by_change = case when person_id = any(\(dropped)::uuid[]) then \(step.change)::uuid end
                where group_id = \(id) and (until_on is null or until_on = \(step.day - 1))
                """)
        }
    }
}
