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

@Suite("Free rooms", .serialized, .database(JournalService.migrations)) struct FreeRoomsTests {
    private struct Shown: Decodable {
        struct Building: Decodable {
            let name: String?
            let rooms: [String]
        }

        struct Hour: Decodable {
            let number: Int
            let buildings: [Building]

            var text: String { (["\(number):"] + buildings.flatMap { [$0.name].compactMap(\.self) + $0.rooms }).joined(separator: " ") }
        }

        let chosen: [Hour]
        let hours: [Hour]
    }

    private let school: School = School()
    private var address: String { school.pagesRoot + "/free-rooms" }

    private func shown(to reader: Browser, _ query: String = "") async throws -> Shown {
        try JSONDecoder().decode(Shown.self, from: Data(try await reader.get(address + ".json" + query).body.utf8))
    }

    @Test("It opens at the current lesson, and follows cancellations") func day() async throws {
        try await school.story { [self] client in
            let head = try await school.reader(school.director, client)
            try await expectEqual(shown(to: head).hours.map(\.text), ["2: 12 14", "3: 14", "4: 12"])
            try await expectEqual(shown(to: head).chosen.map(\.text), ["4: 12"])
            try await expectEqual(shown(to: head, "?day=2026-11-25&number=2").chosen.map(\.text), ["2: 14"])
            let lesson: UUID = LessonKey(classID: school.schoolClass, day: SchoolZone.moscow.day(of: School.noon), number: 4).lessonID
            try await expectEqual(head.post(school.pagesRoot + "/substitutions/2026-11-20/\(lesson.text)/cancellation").status, .seeOther)
            try await expectEqual(shown(to: head).chosen.map(\.text), ["4: 12 14"])
            try await expect(School.opened(address + "?day=2027-01-04", by: head).contains("Каникулы"))
            try await expect(School.countStatements(of: address, by: head) <= 10)
            try await expectEqual(school.reader(school.biologist, client).get(address).status, .notFound)
        }
    }

    @Test("A substitution in another room frees the usual one") func substitution() async throws {
        try await school.open()
        try await school.substituteHistory()
        try await school.serve { [self] client in
            try await expectEqual(shown(to: school.reader(school.director, client)).chosen.map(\.text), ["4: 14"])
        }
    }

    @Test("A second shift has its own hours, and another building its own rooms") func shiftsAndBuildings() async throws {
        try await school.open()
        try await school.database.transaction { [school] tx in
            let other = UUID.v7()
            try Directory.apply([Told(ClassChanged(classID: other, schoolID: school.school, version: 1, grade: 7, letter: "А"))], in: tx)
            let buildings: [SchoolBuilding] = [
                SchoolBuilding(id: school.school, name: "Главное"), SchoolBuilding(id: .v7(), name: "Филиал", classIDs: [other]),
            ]
            let changed = SchoolChanged(
                schoolID: school.school, version: 2, name: "Набережная", timeZone: "Europe/Moscow", modules: [], contacts: [],
                buildings: buildings)
            try Directory.apply([Told(changed)], in: tx)
            try tx.execute(
                """
                insert into special_bell (school_id, shift, weekday, number, starts_at, ends_at)
                values (\(school.school), 2, 0, 3, '15:00', '15:45')
                """)
            try tx.execute("insert into class_shift (class_id, school_id, shift) values (\(other), \(school.school), 2)")
            let week = try NamedRows(text: School.timetable + "\n7А,fri,3,Биология,S3,21")
            try expectEqual(ImportTimetable(table: week).run(school: school.school, at: School.noon, in: tx).bad, [])
        }
        try await school.serve { [self] client in
            let third: Shown = try await shown(to: school.reader(school.director, client), "?day=2026-11-27&number=3")
            expectEqual(third.chosen.map(\.text), ["3: Главное 14 Филиал 21", "3: Главное 12 14"])
        }
    }
}
