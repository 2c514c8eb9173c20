import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Identity

@Suite("The roster in the API", .database(School.migrations)) struct RosterAPITests {
    private struct Named: Decodable, Equatable { let id: UUID }

    private struct Pupil: Decodable, Equatable {
        struct Stay: Decodable, Equatable {
            let classId: UUID
            let to: String?
        }

        let id: UUID
        let surname: String?
        let classId: UUID?
        let stays: [Stay]
    }

    private let school: School = School(database: TestDatabase.current.database)

    private func address(_ place: UUID, _ list: String) -> String { "/identity/api/v1/schools/\(place.text)/\(list)" }

    @Test("each school lists a pupil who has moved, with its own classes only") func moved() async throws {
        let both: TwoSchools = TwoSchools(school: school)
        try await both.open()
        let home: UUID = try await school.place(coded: "demo")
        let other: UUID = try await school.place(coded: "other")
        let brother: UUID = try await school.id("P2")
        let formerClass: UUID = try await school.classID("3А")
        let newClass: UUID = try await both.classOfOther(7)
        try await school.withPages { [self] client in
            let program: APIProgram = try await APIProgram(client, school.database, scopes: ["roster"], at: [home])
            let neighbour: APIProgram = try await APIProgram(client, school.database, scopes: ["roster"], at: [other])
            try await expectEqual(program.rows("/identity/api/v1/schools"), [Named(id: home)])
            let classes: [Named] = try await program.rows(address(home, "classes"))
            try await expectEqual(Set(classes.map(\.id)), [formerClass, school.classID("7Б")])
            try await expectEqual(neighbour.rows(address(other, "pupils")), [Pupil]())

            try await both.moveBrother()
            let pupils: [Pupil] = try await program.rows(address(home, "pupils"))
            expectEqual(pupils.compactMap(\.surname).sorted(), ["Ёлкин", "Ветров", "Ветрова"].sorted())
            let gone: Pupil = try #require(pupils.first { $0.id == brother })
            expectNil(gone.classId)
            expectEqual(gone.stays.map(\.classId), [formerClass])
            let come: Pupil = Pupil(id: brother, surname: "Ветров", classId: newClass, stays: [Pupil.Stay(classId: newClass, to: nil)])
            try await expectEqual(neighbour.rows(address(other, "pupils")), [come])

            try await school.database.transaction { try ErasePerson(personID: brother, now: school.now).run(in: $0, school.outbox) }
            let later: [Pupil] = try await program.rows(address(home, "pupils"))
            expectEqual(later.filter { $0.surname == nil }.map(\.id), [brother])
            try await expectEqual(
                program.freeTextFields(of: "identity"),
                ["Pupil.given_name", "Pupil.patronymic", "Pupil.surname", "School.name", "School.time_zone", "SchoolClass.letter"])
        }
    }
}
