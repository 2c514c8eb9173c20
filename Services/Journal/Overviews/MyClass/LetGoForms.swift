import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms that let pupils go before lessons end, and take that back. Both are idempotent.
struct LetGoForms {
    struct Fields: Inputs {
        /// The ID of a pupil of the class, or of the class itself for all its pupils.
        let pupil: Input<UUID> = Input.identifier("pupil", .tr("Who may leave")).explained(.tr("Choose a pupil."))
        let day: Input<Day> = Input.day("day", .tr("Day")).within(days: 0...31)
        let from: Input<TimeOfDay> = Input.time("from", .tr("May leave from"))
        let reason: Input<AbsenceNoteReason> = Input.choice(
            "reason", .tr("Reason"), of: AbsenceNoteReason.allCases, hint: .tr("The parents see the reason, and the guard does not.")
        ).or(.other)
    }

    static let inputs: Fields = Fields()
    /// Set by the button on the class's page, to which the form then leads back.
    static let fromClassPage: Input<Bool> = Input.tick("class-page", value: "1")
    let database: Database
    let outbox: Outbox

    func letGo(_ visit: Visit) async throws -> Answer {
        let schoolClass: UUID = try visit.uuid("class")
        let inputs: Fields = Self.inputs
        let (who, day, time, reason) = try await visit.formReader().read(inputs.pupil, inputs.day, inputs.from, inputs.reason)
        try await database.transaction { [outbox] tx in
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            let all: [UUID] = try ClassToday.of(record, on: visit.today, visit.zone, in: tx).everybody.map(\.id)
            guard who == schoolClass || all.contains(who) else { throw Problem.notFound }
            let staying: [UUID] = try day == visit.today ? all : StaffAbsenceForms.staying(in: schoolClass, on: day, tx)
            let named: [UUID] = all.filter { (who == schoolClass || who == $0) && staying.contains($0) }
            guard !named.isEmpty else {
                throw FieldErrors(inputs.day, visit.tr("By an order, the pupil is not in this class on that day."))
            }
            // A member of staff may be a parent too.
            let giver: UUID = visit.viewer.personID
            let rights: GiverRights = try Directory.rights(ofGivers: [giver], in: tx)
            guard !named.contains(where: { rights.restrictedDays(of: giver, about: $0).includes(day) }) else {
                throw FieldErrors(inputs.pupil, visit.tr("You may not take this child from school. Ask a colleague to let him go."))
            }
            try LetPupilsGo(named, of: record, on: day, from: time, reason: reason, by: giver)
                .run(at: visit.now, visit.zone, in: tx, outbox: outbox)
        }
        return visit.isAsked(Self.fromClassPage) ? AbsenceOrigin.classPage.back(to: schoolClass, .letGo) : Self.back(schoolClass, .letGo)
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        try await database.transaction { [outbox] tx in
            let ending: EndAbsence = try EndAbsence.named(by: visit, in: tx)
            guard ending.note.leavesAt != nil else { throw Problem.notFound }
            _ = try ending.withdraw(in: tx, outbox: outbox)
        }
        return Self.back(try visit.uuid("class"), .withdrawn)
    }

    private static func back(_ schoolClass: UUID, _ done: ClassForms.Done) -> Answer {
        .seeOther(Routes.address("/journal/classes/{class}/release", schoolClass, query: ["done": done.rawValue]))
    }
}
