import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal

@Suite("A class with Ёлкина and two Агеев Иван", .serialized, .database(JournalService.migrations))
struct NamesakeTests {
    private let school = School()

    /// Adds them to Агапов Егор and Белова Маша.
    private func enrol() async throws {
        let names = [
            PersonName(surname: "Ёлкина", given: "Анна", patronymic: "Олеговна"),
            PersonName(surname: "Агеев", given: "Иван", patronymic: "Романович"),
            PersonName(surname: "Агеев", given: "Иван", patronymic: "Ильич"),
        ]
        try await school.database.transaction { [school] tx in
            for (name, number) in zip(names, 3...) {
                let person = PersonChanged(
                    personID: .v7(), version: 1, name: name, gender: .male, accent: .sea, schoolID: school.school,
                    isPupil: true)
                try Directory.apply([Told(person)], in: tx)
                try Directory.apply([Told(school.pupil(person.personID, number))], in: tx)
            }
        }
    }

    @Test("gradebook, keypad and results have Ёлкина last, and tell the namesakes apart") func staff() async throws {
        try await school.story { [school] client in
            try await enrol()
            let teacher = try await school.reader(school.biologist, client)
            let results = "/journal/classes/\(school.schoolClass.text)/results"
            for address in [school.gradebook + School.biology, school.lesson + "/keypad", results + School.biology] {
                let body = try await teacher.get(address).body
                // Pupils may be named above the list too, so the last mention of each counts.
                let places = ["Агапов", "Иван Ильич", "Иван Романович", "Белова", "Ёлкина"].compactMap {
                    body.ranges(of: $0).last?.lowerBound
                }
                expect(places.count == 5 && places == places.sorted(), "\(address)")
                #expect(!body.contains("Олеговна"), "\(address)")
            }
        }
    }

    @Test("a family reads no classmate's patronymic") func family() async throws {
        try await school.story { [school] client in
            try await enrol()
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let body = try await mother.visit("/journal/people").body
            #expect(body.contains("Агеев Иван") && !body.contains("Романович"))
        }
    }
}
