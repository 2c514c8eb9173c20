import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// Who of a class is absent for a whole day, and whom its teacher can record so: a fragment of Canteen's meal order (BS-4).
struct DayAbsences: Encodable, Sendable {
    struct Absent: Encodable, Sendable, Equatable {
        let name: String
        let why: String
        /// The days of an absence that lasts longer than this one.
        let days: String?
        let isByParent: Bool
        /// The address of the form that undoes it; nil unless a teacher has recorded this one day.
        let withdrawal: String?
    }

    struct Pupil: Encodable, Sendable, Equatable {
        let id: String
        let name: String
    }

    static let query: Input<Day> = Input.day("day")

    let address: String
    let day: String
    /// The day in words. The order's page opens on the next day with a menu, which may not be today.
    let date: String
    let absent: [Absent]
    /// The pupils who can be ticked; empty on a day that takes no record.
    let pupils: [Pupil]
    let reasons: [AbsenceFields.Pick]
    /// Why the day takes no record.
    let refusal: String?

    static func answer(_ visit: Visit, _ database: Database, _ pages: Pages) async throws -> Answer {
        let schoolClass: UUID = try visit.uuid("class")
        let day: Day = visit.query(query) ?? visit.today
        let roll: AbsenceRoll = try await database.read { try AbsenceRoll(of: schoolClass, on: day, in: $0) }
        let text: String? = pages.render(DayAbsences(roll, visit), template: "class/day-absences", language: visit.language)
        return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
    }

    private init(_ roll: AbsenceRoll, _ visit: Visit) {
        address = Routes.address("/journal/classes/{class}/day-absences", roll.record.id)
        day = roll.day.iso
        date = visit.format.longDate(roll.day)
        absent = roll.pupils.flatMap { pupil in
            roll.notes.filter { $0.personID == pupil.id }.map { note in
                Absent(
                    name: pupil.listedName, why: AbsenceWords.reason(note.reason, visit),
                    days: note.isForOneWholeDay ? nil : AbsenceWords.term(of: note, visit), isByParent: !note.isByTeacher,
                    withdrawal: note.isTeachersRecordOfDay
                        ? Routes.address("/journal/classes/{class}/day-absences/{note}/withdrawal", roll.record.id, note.id) : nil)
            }
        }
        let refusal: String? = roll.refusal(visit)
        self.refusal = refusal
        pupils = refusal == nil ? roll.unnoted.map { Pupil(id: $0.id.text, name: $0.listedName) } : []
        reasons = AbsenceNoteReason.allCases.map {
            AbsenceFields.Pick(value: $0.rawValue, title: AbsenceWords.title($0, visit), isChosen: $0 == .illness)
        }
    }
}
