import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

/// A suite about the absences of 7 «Б», whose Friday lessons are at 10:30 and 12:20. It is 12:47.
protocol AbsenceSuite: ClassChangeSuite {}

extension AbsenceSuite {
    var base: String { "/journal/classes/\(school.schoolClass.text)" }
    var parentsPage: String { "/journal/children/\(school.masha.text)/absence" }

    /// Returns each note as it was last published, in the order of their first events.
    func notes() async throws -> [AbsenceNoteChanged] {
        let all: [AbsenceNoteChanged] = try await school.outgoing(AbsenceNoteChanged.self)
        return all.map(\.noteID).withoutRepeats.compactMap { id in all.last { $0.noteID == id } }
    }

    /// Returns the reasons of Masha's missed lessons, in time order.
    func reasons() async throws -> [String] {
        try await school.database.rows(
            """
            select coalesce(reason, '') from attendance join lesson on lesson.id = lesson_id
            where person_id = \(school.masha) and state in ('absent', 'excused') order by day, number
            """, as: String.self)
    }

    func hire(_ role: Role, at place: UUID? = nil, leading schoolClass: UUID? = nil) async throws -> UUID {
        let id: UUID = .v7()
        let held: RoleHeld = RoleHeld(schoolID: place ?? school.school, role: role, classID: schoolClass)
        let rights: RightsChanged = RightsChanged(personID: id, version: 1, roles: [held], children: [])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
        return id
    }

    /// Lets Masha pass the gate some minutes before 12:47.
    func pass(_ direction: PassageDirection, minutesAgo: Double) async throws {
        let moment: Date = School.noon - minutesAgo * 60
        let passage: PassageRecorded = PassageRecorded(
            passageID: .v7(), personID: school.masha, schoolID: school.school, deviceID: .v7(), place: "Вход", direction: direction,
            occurredAt: moment, receivedAt: moment, day: try day(20), repaired: false)
        try await school.database.transaction { try WhenSomebodyPasses.remember([passage], in: $0) }
    }

    /// Returns the kinds of the alerts about Masha that go out within the next hour and a half.
    func alerts() async throws -> [DiscrepancyKind] {
        let round: DiscrepancyRound = DiscrepancyRound(context: JobContext(school.database, school.outbox))
        for minutes in [0.0, 90] { try await round.round(at: School.noon + minutes * 60) }
        return try await school.outgoing(DiscrepancyChanged.self).filter { $0.personID == school.masha }.map(\.kind)
    }
}
