import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms that change a pupil's form of study and his curriculum. Each is idempotent.
struct CurriculumForms {
    static let inputs: CurriculumInputs = CurriculumInputs()
    static let formInputs: StudyFormInputs = StudyFormInputs()
    static let entry: Input<UUID> = Input.identifier("entry")

    let database: Database
    let outbox: Outbox

    func addRoutes(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = RouteSubject.school(parameter: "school")
        let all: String = "/journal/schools/{school}/curricula"
        let one: String = all + "/{child}"
        book.page(all, .manageTimetable, about: school, inputs: CurriculaPage.schoolClass) { try await CurriculaPage(for: $0, database) }
        book.page(one, .manageTimetable, about: school, inputs: Input.saved) { try await CurriculumPage(for: $0, database) }
        book.form(
            one, .manageTimetable, about: school, inputs: Self.formInputs,
            again: { try await CurriculumPage(for: $0, database, errors: $1) }
        ) { try await setForm($0) }
        book.page(one + "/subject", .manageTimetable, about: school, inputs: Self.inputs.subject) {
            try await OwnSubjectPage(for: $0, database)
        }
        book.form(
            one + "/subject", .manageTimetable, about: school, inputs: Self.inputs,
            again: { try await OwnSubjectPage(for: $0, database, errors: $1) }
        ) { try await enter($0) }
        book.post(one + "/withdrawal", .manageTimetable, about: school, inputs: Self.entry) { try await withdraw($0) }
    }

    /// Runs a change under the lock of the school's groups, and publishes what follows from it.
    private func change(
        _ visit: Visit, _ body: @escaping @Sendable (FormReader, CurriculumReading, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let pupil: UUID = try visit.uuid("child")
        let reader: FormReader = try await visit.formReader()
        try await database.transaction { [outbox] tx in
            try StudyGroups.lock(school, in: tx)
            try body(reader, CurriculumReading(visit, in: tx), tx)
            try GroupStates.tell(of: school, in: tx, outbox: outbox)
            try FollowCurricula.publish(for: [pupil], at: school, visit.now, in: tx, outbox)
        }
        return .seeOther(Routes.address("/journal/schools/{school}/curricula/{child}", school, pupil, query: ["saved": 1]))
    }

    private func setForm(_ visit: Visit) async throws -> Answer {
        try await change(visit) { reader, read, tx in
            let (form, first) = try reader.read(Self.formInputs.form, Self.formInputs.first)
            try form.set(for: read.child.id, at: read.planner.school, from: first, in: tx)
        }
    }

    private func enter(_ visit: Visit) async throws -> Answer {
        try await change(visit) { reader, read, tx in
            var terms: CurriculumEntry.Terms = try Self.inputs.terms(reader, read)
            if reader[Self.inputs.anyway] != true {
                try visit.checkSpelling(ofSubject: terms.subject, in: reader.form, among: read.knownSubjects)
                let clashes: [String] = try read.curriculum.clashes(of: terms, read.planner, visit, in: tx)
                guard clashes.isEmpty else { throw FieldErrors(["clash": clashes.joined(separator: " ")]) }
            }
            // A subgroup's lessons are the class's, and its members are kept where the class is divided.
            if let subgroup = read.groups.first(where: { $0.id == terms.group && $0.kind == .subgroup }) {
                try PlacePupils(
                    schoolClass: read.schoolClass.id, subject: terms.subject, places: [read.child.id: subgroup.id], teachers: [:],
                    from: terms.first
                ).run(in: tx)
                terms = CurriculumEntry.Terms(subject: terms.subject, first: terms.first)
            }
            let latest: CurriculumEntry? = read.curriculum.entries.last { $0.terms.subject == terms.subject }
            guard latest?.terms != terms, latest != nil || terms.way != nil else { return }
            let signature: EnteredPeriod.Signature = EnteredPeriod.Signature(person: visit.viewer.personID, moment: visit.now)
            try CurriculumEntry(id: .v7(at: visit.now), terms: terms, signature: signature)
                .save(for: read.child.id, at: read.planner.school, in: tx)
        }
    }

    private func withdraw(_ visit: Visit) async throws -> Answer {
        try await change(visit) { reader, read, tx in
            let id: UUID? = reader[Self.entry]
            let found: Int = try tx.execute(
                """
                update curriculum_entry set is_withdrawn = true, changed_by = \(visit.viewer.personID), changed_at = \(visit.now)
                where id = \(id) and person_id = \(read.child.id) and school_id = \(read.planner.school)
                """)
            guard found > 0 else { throw Problem.notFound }
        }
    }
}
