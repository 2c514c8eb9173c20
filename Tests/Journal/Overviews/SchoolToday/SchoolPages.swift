import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Journal
@testable import JournalCore

extension School {
    /// The address below which the school's own pages lie.
    var pagesRoot: String { "/journal/schools/\(school.text)" }

    /// Returns a page that must open, with plain spaces and ampersands.
    static func opened(_ address: String, by reader: Browser) async throws -> String {
        let seen = try await reader.get(address)
        expect(seen.status == .ok && !seen.body.contains("[[") && !seen.body.contains("{{"), "\(address): \(seen.status)")
        return seen.body.replacing("\u{A0}", with: " ").replacing("&amp;", with: "&")
    }

    /// Counts the statements of a page's second request, when the timetable is cached.
    static func countStatements(of address: String, by reader: Browser) async throws -> Int {
        _ = try await opened(address, by: reader)
        let log = StatementLog()
        _ = try await log.noting { try await reader.get(address) }
        return log.statements.count
    }

    /// Leaves a person this role, and no other.
    func setOnlyRole(_ role: Role?, of person: UUID, at place: UUID? = nil) async throws {
        let roles: [RoleHeld] = role.map { [RoleHeld(schoolID: place ?? school, role: $0)] } ?? []
        let rights = RightsChanged(personID: person, version: 2, roles: roles, children: [])
        try await database.transaction { try Directory.apply([Told(rights)], in: $0) }
    }

    /// Gives the history lesson of Friday, 20 November, to the biologist in her own room.
    func substituteHistory() async throws {
        let lesson: UUID = LessonKey(classID: schoolClass, day: SchoolZone.moscow.day(of: Self.noon), number: 4).lessonID
        try await database.execute(
            """
            insert into lesson_change (lesson_id, held_id, school_id, group_id, home_on, home_number, held_on, held_number,
                was_subject, was_teacher_ids, was_rooms, subject, teacher_ids, rooms, changed_by, changed_at)
            values (\(lesson), \(lesson), \(school), \(schoolClass), '2026-11-20', 4, '2026-11-20', 4,
                'История', \([classTeacher]), '{14}', 'История', \([biologist]), '{12}', \(director), now())
            """)
    }
}
