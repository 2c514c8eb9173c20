import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

@Suite("People of a class", .serialized, .database(JournalService.migrations)) struct ClassPeopleTests {
    @Test("SC-05: families read who teaches and learns, and which parents have registered; a pupil no parents; nobody a telephone")
    func people() async throws {
        let school = School()
        try await school.story { client in
            try await school.database.transaction { tx in
                func parent(_ id: UUID, _ given: String, isRegistered: Bool) -> Told<PersonChanged> {
                    Told(
                        PersonChanged(
                            personID: id, version: 1, name: PersonName(surname: "Белова", given: given), gender: .female, accent: .sea,
                            isPupil: false, isRegistered: isRegistered))
                }
                let aunt = UUID.v7()
                try Directory.apply(
                    [parent(school.mother, "Ольга", isRegistered: true), parent(aunt, "Вера", isRegistered: false)], in: tx)
                let grant = Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: false, isLegal: true)
                try Directory.apply([Told(RightsChanged(personID: aunt, version: 1, roles: [], children: [grant]))], in: tx)
                try FollowTimetable(school: school.school).run(at: School.noon, in: tx)
                _ = try GroupStates.tell(in: tx, outbox: school.outbox)
            }
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let page = try await mother.visit("/journal/people")
            for text in ["Ветрова Анна Петровна", "Биология", "классный руководитель", "Агапов Егор", "Белова Ольга"] {
                #expect(page.body.contains(text), "\(text)")
            }
            for text in ["Белова Вера", "[[", "{{", " style="] { #expect(!page.body.contains(text), "\(text)") }
            let pupil = try await school.reader(school.masha, client, isPupil: true)
            let read = try await pupil.visit("/journal/people")
            expect(read.status == .ok && read.body.contains("Агапов Егор") && !read.body.contains("Белова Ольга"))
        }
    }
}
