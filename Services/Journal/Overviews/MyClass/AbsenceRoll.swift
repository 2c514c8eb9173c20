import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// The pupils of a class on one day, with the notes that say who is absent for all of it.
struct AbsenceRoll: Sendable {
    let record: ClassRecord
    let day: Day
    /// The class's present pupils who belong to it on that day too.
    let pupils: [ChildRecord]
    let notes: [AbsenceNote]
    private let hasSchool: Bool

    init(of schoolClass: UUID, on day: Day, in tx: borrowing Transaction) throws {
        guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
        self.record = record
        self.day = day
        let stays: [ClassStay] = try Directory.stays(inClasses: [schoolClass], includingComing: true, in: tx)
        let staying: Set<UUID> = Set(stays.filter { $0.includes(day) }.map(\.personID))
        let pupils: [ChildRecord] = try Directory.pupils(of: schoolClass, in: tx).filter { staying.contains($0.id) }
        self.pupils = pupils
        notes = try AbsenceNote.coveringWhole(day, of: pupils.map(\.id), in: tx)
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: record.schoolID, only: schoolClass, in: tx)
        hasSchool = timetable.schoolDays.learningDay(day, of: schoolClass).hasLessons
    }

    /// The pupils whose whole day no note covers.
    var unnoted: [ChildRecord] { pupils.filter { pupil in !notes.contains { $0.personID == pupil.id } } }

    /// Returns why no absence can be recorded for the day; nil if one can.
    func refusal(_ visit: Visit) -> String? {
        guard AbsenceInputs.firstDays.contains(visit.today.days(until: day)) else {
            return visit.tr("An absence can be recorded up to a month back and half a year ahead.")
        }
        return hasSchool ? nil : visit.tr("The class is not expected on this day, so no absence is recorded.")
    }
}
