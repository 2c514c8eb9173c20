import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("The other parent is told of ended rights", .database(NotifierService.migrations)) struct OtherParentTests {
    private let school: SchoolOfTests = SchoolOfTests()
    private let father: UUID = .v7()

    /// Opens the school with a father who still has his rights, and an aunt who was invited to every topic.
    private func open() async throws {
        try await school.open()
        try await school.database.transaction { [school, father] tx in
            for (adult, isLegal) in [(father, true), (school.aunt, false)] {
                let grant: Guardianship = Guardianship(
                    childID: school.masha, topics: Topic.allCases, isPrimary: false, until: nil, isLegal: isLegal)
                try Directory.apply([Told(RightsChanged(personID: adult, version: 2, roles: [], children: [grant]))], in: tx)
                let contact: ContactChanged = ContactChanged(
                    personID: adult, version: 1, email: "\(isLegal)@example.org", emailConfirmed: true, phone: nil,
                    language: "ru", ended: false)
                try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
            }
        }
    }

    private func tell(isCancelled: Bool = false) async throws {
        let parts: Parts = try await school.parts
        let teller: TellOtherParents = TellOtherParents(pages: parts.pages, publicAddress: parts.publicAddress)
        let ended: ParentRightsEnded = ParentRightsEnded(
            guardianID: father, childID: school.masha, schoolID: school.school, from: school.day + 3,
            isCancelled: isCancelled, at: school.at(11))
        try await school.database.transaction { try teller.tell(ended, at: ended.at, in: $0) }
    }

    private func letters() async throws -> [(UUID, String, String)] {
        try await school.database.rows(
            "select person_id, subject, body_text from letter", as: UUID.self, String.self, String.self)
    }

    @Test("Only she reads it, at home and in one letter, and a cancellation replaces it") func told() async throws {
        try await open()
        for _ in 1...2 { try await tell() }
        let sent: [(UUID, String, String)] = try await letters()
        #expect(sent.map(\.0) == [school.mother] && sent.first?.1 == "Маша: доступ другого родителя")
        #expect(sent.first?.2.contains("Доступ другого родителя к данным ребёнка закрыт с 23") == true)
        #expect(sent.first?.2.contains("не действует: проверьте") == true)
        try await school.withClient { [school, father] client in
            for reader in [school.mother, father, school.aunt, school.masha] {
                let home: String = try await school.get(client, "/notifier/home", reader).1
                #expect(home.contains("к данным ребёнка закрыт") == (reader == school.mother))
            }
            try await tell(isCancelled: true)
            try await tell()
            let home: String = try await school.get(client, "/notifier/home", school.mother).1
            #expect(home.contains("вернула другому родителю") && !home.contains("к данным ребёнка закрыт"))
        }
        try await expectEqual(letters().count, 2)
    }

    @Test("The class teacher reads it once, and then that it is cancelled") func teacher() async throws {
        try await open()
        let teacher: UUID = .v7()
        let role: RoleHeld = RoleHeld(schoolID: school.school, role: .classTeacher, classID: school.schoolClass)
        let name: PersonChanged = PersonChanged(
            personID: father, version: 1, name: PersonName(surname: "Ким", given: "Олег"), gender: .male, accent: .sea, isPupil: false)
        try await school.database.transaction { tx in
            try Directory.apply([Told(RightsChanged(personID: teacher, version: 1, roles: [role], children: []))], in: tx)
            try Directory.apply([Told(name)], in: tx)
        }
        for isCancelled in [false, false, true] {
            let ended: ParentRightsEnded = ParentRightsEnded(
                guardianID: father, childID: school.masha, schoolID: school.school, from: school.day + 3, isCancelled: isCancelled,
                at: school.at(isCancelled ? 12 : 11))
            try await school.database.transaction { try WhenParentRightsEnd.tell(Received(ended), in: $0) }
            let page: String = try await school.withClient { [school] in try await school.get($0, "/notifier/waiting", teacher).1 }
            #expect(page.ranges(of: "Ким Маша: права родителя (Ким Олег) прекращены с 23").count == (isCancelled ? 0 : 1))
            #expect(page.contains("прекращение прав родителя (Ким Олег) отменено") == isCancelled)
        }
    }

    @Test("Where the child's consent has lapsed, the letter comes without the child's name") func unnamed() async throws {
        try await open()
        let lapsed: ConsentChanged = ConsentChanged(
            consentID: .v7(), version: 2, personID: school.masha, kind: .personalData, holds: false, at: school.at(11))
        try await school.database.transaction { try WhenConsentIsDecided.remember([Received(lapsed)], in: $0) }
        try await tell()
        try await expectEqual(letters().map(\.1), ["Доступ другого родителя"])
    }
}
