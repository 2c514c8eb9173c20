import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms by which a class teacher records a whole day's absence and undoes it (BS-4). Both are idempotent.
///
/// They stand on Canteen's page of the class's meal order, and lead back to it.
struct DayAbsenceForms {
    struct Fields: Inputs {
        let day = Input.day("day", .tr("Day"))
        let reason = Input.choice("reason", of: AbsenceNoteReason.allCases)
        let pupils = Input.identifier("pupil", .tr("Pupil")).many
    }

    /// The outcome of a form, which Canteen's page reports.
    private enum Done: String {
        case recorded, withdrawn, unchanged
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    /// Writes a confirmed note for each ticked pupil. A pupil whose day a note covers already keeps that note as it is.
    func record(_ visit: Visit) async throws -> Answer {
        let schoolClass: UUID = try visit.uuid("class")
        let (day, reason, ticked) = try await visit.formReader().read(Self.inputs.day, Self.inputs.reason, Self.inputs.pupils)
        let last: UUID? = try await database.transaction { [outbox] tx -> UUID? in
            let roll: AbsenceRoll = try AbsenceRoll(of: schoolClass, on: day, in: tx)
            guard Set(ticked).isSubset(of: roll.pupils.map(\.id)) else { throw Problem.notFound }
            if let refusal = roll.refusal(visit) { throw FieldErrors(Self.inputs.day, refusal) }
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: roll.record.schoolID, only: schoolClass, in: tx)
            let term: AbsenceTerm = AbsenceTerm(from: day, until: day)
            var last: UUID?
            // Each pupil is locked, so two forms must take them in the same order.
            for pupil in Set(ticked).intersection(roll.unnoted.map(\.id)).sorted() {
                let id: UUID = .v7(at: visit.now)
                let note: SendAbsenceNote = SendAbsenceNote(
                    id: id, child: pupil, schoolClass: schoolClass, text: AbsenceText(term: term, reason: reason, words: nil),
                    by: visit.viewer.personID, isConfirmed: true)
                guard try note.run(timetable, at: visit.now, in: tx, outbox: outbox) else { continue }
                try GiveReason(person: pupil, term: term, reason: reason == .illness ? .illness : .valid, replaces: false, note: id)
                    .run(in: tx, outbox: outbox)
                last = id
            }
            return last
        }
        return Self.back(to: schoolClass, on: day, ticked.isEmpty ? .unchanged : .recorded, note: last)
    }

    /// Withdraws a teacher's record of one day. A parent's note is the parent's to withdraw.
    func withdraw(_ visit: Visit) async throws -> Answer {
        let schoolClass: UUID = try visit.uuid("class")
        let id: UUID = try visit.uuid("note")
        let day: Day = try await database.transaction { [outbox] tx -> Day in
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            let pupils: [UUID] = try Directory.pupils(of: schoolClass, in: tx).map(\.id)
            let own: SQL = "id = \(id) and person_id = any(\(pupils)) and school_id = \(record.schoolID) for update"
            guard let note = try AbsenceNote.rows(own, in: tx).first, note.state == .withdrawn || note.isTeachersRecordOfDay else {
                throw Problem.notFound
            }
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: record.schoolID, only: schoolClass, in: tx)
            try note.withdraw(by: visit.viewer.personID, timetable, at: visit.now, in: tx, outbox: outbox)
            return note.term.until
        }
        return Self.back(to: schoolClass, on: day, .withdrawn, note: id)
    }

    /// - Parameter note: the note that was published last. Canteen's page waits for it, so that it shows the changed order.
    private static func back(to schoolClass: UUID, on day: Day, _ done: Done, note: UUID?) -> Answer {
        .seeOther(
            Routes.address("/canteen/classes/{class}/meals", schoolClass, query: ["day": day, "absence": done.rawValue, "note": note]))
    }
}
