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
    let closedPeriods: TimetableRoutes.FindClosed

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
            one + "/subject", .manageTimetable, about: school,
            inputs: Self.inputs.and(Self.inputs.subject.conditional, Input.askedSubject),
            again: { try await OwnSubjectPage(for: $0, database, errors: $1) }
        ) { try await enter($0) }
        book.form(
            one + "/withdrawal", .manageTimetable, about: school, inputs: Self.entry.and(Self.inputs.anyway),
            again: { try await OwnSubjectPage(for: $0, database, withdrawing: $1) }
        ) { try await withdraw($0) }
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
            let typed: CurriculumEntry.Terms = try Self.inputs.terms(reader, read)
            // A subgroup's lessons are the class's, and its members are kept where the class is divided.
            let subgroup: GroupRecord? = read.groups.first { $0.id == typed.group && $0.kind == .subgroup }
            let terms: CurriculumEntry.Terms = subgroup == nil ? typed : CurriculumEntry.Terms(subject: typed.subject, first: typed.first)
            let signature: EnteredPeriod.Signature = EnteredPeriod.Signature(person: visit.viewer.personID, moment: visit.now)
            let entry: CurriculumEntry = CurriculumEntry(id: .v7(at: visit.now), terms: terms, signature: signature)
            if reader[Self.inputs.anyway] != true {
                try visit.checkSpelling(ofSubject: terms.subject, in: reader.form, among: read.knownSubjects)
                var doubts: [String] = try read.curriculum.clashes(of: terms, read.planner, visit, in: tx)
                if let text = try warning(about: read.curriculum.entries + [entry], read, visit, in: tx) { doubts.insert(text, at: 0) }
                guard doubts.isEmpty else { throw FieldErrors(["clash": doubts.joined(separator: " ")]) }
            }
            if let subgroup {
                try PlacePupils(
                    schoolClass: read.schoolClass.id, subject: terms.subject, places: [read.child.id: subgroup.id], teachers: [:],
                    from: terms.first
                ).run(in: tx)
            }
            let latest: CurriculumEntry? = read.curriculum.entries.last { $0.terms.subject == terms.subject }
            guard latest?.terms != terms, latest != nil || terms.way != nil else { return }
            try entry.save(for: read.child.id, at: read.planner.school, in: tx)
        }
    }

    /// Returns the warning that these entries, in place of the present ones, change what counts in a closed period; nil if they do not.
    private func warning(
        about entries: [CurriculumEntry], _ read: CurriculumReading, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> String? {
        let titles: [String] = try closedPeriods(read.curriculum.changedDays(under: entries), visit, tx)
        guard !titles.isEmpty else { return nil }
        return visit.tr(
            "This reaches a closed period: %@. The pupil's average and absences in it are counted anew.", titles.joined(separator: ", "))
    }

    private func withdraw(_ visit: Visit) async throws -> Answer {
        try await change(visit) { reader, read, tx in
            let id: UUID? = reader[Self.entry]
            let left: [CurriculumEntry] = read.curriculum.entries.filter { $0.id != id }
            if reader[Self.inputs.anyway] != true, let text = try warning(about: left, read, visit, in: tx) {
                throw FieldErrors(Self.entry, text)
            }
            let found: Int = try tx.execute(
                """
                update curriculum_entry set is_withdrawn = true, changed_by = \(visit.viewer.personID), changed_at = \(visit.now)
                where id = \(id) and person_id = \(read.child.id) and school_id = \(read.planner.school)
                """)
            guard found > 0 else { throw Problem.notFound }
        }
    }
}
