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
            "reason", .tr("Reason"), of: AbsenceNoteReason.allCases,
            hint: .tr("The parents find the reason among the child's notes, not in the e-mail. The guard does not see it.")
        ).or(.other)
    }

    static let inputs: Fields = Fields()
    /// Set by the button on the class's page, to which the form then leads back.
    static let fromClassPage: Input<Bool> = Input.tick("class-page", value: "1")
    /// Set by the button that takes the permission from all who were let go for the same day and time.
    static let together: Input<Bool> = Input.tick("all", value: "1")
    let database: Database
    let outbox: Outbox

    func letGo(_ visit: Visit) async throws -> Answer {
        let schoolClass: UUID = try visit.uuid("class")
        let inputs: Fields = Self.inputs
        let (who, day, time, reason) = try await visit.formReader().read(inputs.pupil, inputs.day, inputs.from, inputs.reason)
        try await database.transaction { [outbox] tx in
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            let today: ClassToday = try ClassToday.of(record, on: visit.today, visit.zone, in: tx)
            let all: [UUID] = today.everybody.map(\.id)
            guard who == schoolClass || all.contains(who) else { throw Problem.notFound }
            let staying: [UUID] = try day == visit.today ? all : StaffAbsenceForms.staying(in: schoolClass, on: day, tx)
            let chosen: [UUID] = all.filter { (who == schoolClass || who == $0) && staying.contains($0) }
            guard !chosen.isEmpty else {
                throw FieldErrors(inputs.day, visit.tr("By an order, the pupil is not in this class on that day."))
            }
            let now: TimeOfDay = visit.zone.timeOfDay(of: visit.now)
            let come: [UUID] = today.pupils.filter { day == visit.today && $0.day.hasCome(by: now) }.map(\.child.id)
            let absent: [UUID] = today.notes.filter { $0.term.isWholeDays && $0.term.takesIn(day) }.map(\.personID)
            let named: [UUID] = chosen.filter { come.contains($0) || !absent.contains($0) }
            guard !named.isEmpty else {
                let words: String = visit.tr(
                    "The pupil is recorded as absent all that day. If he has come, the class teacher must end that.")
                throw FieldErrors(inputs.pupil, words)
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
            guard visit.isAsked(Self.together), let record = try Directory.schoolClass(visit.uuid("class"), in: tx) else { return }
            let alike: [AbsenceNote] = try ClassToday.of(record, on: visit.today, visit.zone, in: tx).notes
                .filter { $0.leavesAt == ending.note.leavesAt && $0.term.from == ending.note.term.from }
            // Each pupil is locked, so two forms must take them in the same order.
            for note in alike.sorted(by: { $0.personID < $1.personID }) {
                let other: EndAbsence? = try EndAbsence(note.id, in: record, by: visit.viewer.personID, at: visit.now, visit.zone, tx)
                _ = try other?.withdraw(in: tx, outbox: outbox)
            }
        }
        return Self.back(try visit.uuid("class"), .withdrawn)
    }

    private static func back(_ schoolClass: UUID, _ done: ClassForms.Done) -> Answer {
        .seeOther(Routes.address("/journal/classes/{class}/release", schoolClass, query: ["done": done.rawValue]))
    }
}
