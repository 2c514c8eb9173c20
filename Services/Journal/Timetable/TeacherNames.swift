import Directory
import Foundation
import Kernel
import Postgres

/// The initials and surnames of the teachers whom a timetable names.
/// Few pages show them, so they are read apart from it.
struct TeacherNames: Sendable {
    let byID: [UUID: String]

    init(_ people: [UUID: PersonRecord]) { byID = people.mapValues(\.name.initials) }

    init(of timetable: SchoolTimetable, in transaction: borrowing Transaction) throws {
        self.init(try Directory.people(timetable.teacherIDs, in: transaction))
    }

    /// The names of those who teach a lesson.
    func of(_ slot: SchoolTimetable.Slot) -> String? {
        let names = slot.teachers.compactMap { byID[$0] }
        return names.isEmpty ? nil : names.joined(separator: ", ")
    }
}
