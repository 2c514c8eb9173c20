import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

extension School {
    /// Identity publishes the rights of one of Masha's parents, whose last day is counted from ``today``; nil when they hold.
    func setRights(of parent: UUID, lastDay: Int?, version: Int64) async throws {
        let held: Guardianship = Guardianship(childID: masha, topics: Topic.allCases, isPrimary: true, until: nil)
        let rights: RightsChanged = RightsChanged(
            personID: parent, version: version, roles: [], children: lastDay == nil ? [held] : [],
            formerChildren: lastDay.map { [FormerGuardianship(childID: masha, until: Self.today + $0)] })
        try await database.transaction { [outbox] tx in
            try Directory.apply([Told(rights)], in: tx)
            for _ in 1...2 { try WhenWritersRightsChange.react(to: [parent], in: tx, outbox) }
        }
    }
}

@Suite("Notes of a parent who has lost his rights", .serialized, .database(JournalService.migrations)) struct LapsedNoteTests {
    private let school: School = School()
    private let father: UUID = .v7()
    private let week: [String: String] = ["reason": "illness", "from": "2026-11-20", "until": "2026-11-27"]
    private var page: String { "/journal/children/\(school.masha.text)/absence" }

    private func published() async throws -> [String] {
        try await school.outgoing(AbsenceNoteChanged.self).map { $0.ended ? "ended" : $0.until.iso }
    }

    private func standing(on day: Day) async throws -> Int {
        try await school.database.read { try AbsenceNote.standing(of: [school.masha], from: day, to: day, in: $0).count }
    }

    @Test("a note stands for the days with rights, lapses for the others, and holds again after a cancellation")
    func lapses() async throws {
        try await school.story { client in
            try await school.setRights(of: father, lastDay: nil, version: 1)
            try await expectEqual(school.reader(father, client, kids: [school.masha]).post(page, week).status, .seeOther)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            try await school.setRights(of: father, lastDay: 2, version: 2)
            try await expectEqual([standing(on: School.today + 2), standing(on: School.today + 3)], [1, 0])
            try await expect(mother.get(page).body.contains("Записка не действует после 22"))
            try await school.setRights(of: father, lastDay: -1, version: 3)
            try await expectEqual(standing(on: School.today), 0)
            try await school.setRights(of: father, lastDay: nil, version: 4)
            try await expectEqual(published(), ["2026-11-27", "2026-11-22", "ended", "2026-11-27"])
            try await expect(!mother.get(page).body.contains("не действует"))

            try await school.setRights(of: father, lastDay: -1, version: 5)
            try await expectEqual(mother.post(page, week).location?.hasSuffix("done=sent"), true)
            try await expectEqual(standing(on: School.today + 3), 1)
        }
    }

    @Test("the form refuses days after the writer's last day")
    func refused() async throws {
        try await school.story { client in
            let own: Guardianship = Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: true, until: School.today + 2)
            let rights: RightsChanged = RightsChanged(personID: father, version: 1, roles: [], children: [own])
            try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
            let writer: Browser = try await school.reader(father, client, kids: [school.masha])
            try await expect(writer.post(page, week).body.contains("Ваш доступ закончится раньше этого дня."))
            try await expectEqual(standing(on: School.today), 0)
            try await expectEqual(writer.post(page, ["reason": "illness", "from": "2026-11-20", "until": "2026-11-22"]).status, .seeOther)
        }
    }

    @Test("the days that the class teacher has recorded himself do not lapse with the parent's note")
    func teachersDays() async throws {
        try await school.story { client in
            try await school.setRights(of: father, lastDay: nil, version: 1)
            try await expectEqual(school.reader(father, client, kids: [school.masha]).post(page, week).status, .seeOther)
            try await school.database.transaction { tx in
                let text: AbsenceText = AbsenceText(term: .init(from: School.today, until: School.today + 5), reason: .illness, words: nil)
                _ = try SendAbsenceNote(
                    id: .v7(), child: school.masha, schoolClass: school.schoolClass, text: text, by: school.classTeacher, isConfirmed: true
                ).run(try SchoolTimetable.of(school: school.school, in: tx), at: School.noon, in: tx, outbox: school.outbox)
            }
            try await school.setRights(of: father, lastDay: -1, version: 2)
            try await expectEqual(published().last, "2026-11-25")
        }
    }
}
