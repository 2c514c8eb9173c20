import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

/// Ольга has two children at the first school; the curator of the second one offers her a role there, and she accepts.
@Suite("People of two schools", .database(School.migrations)) struct SharedPeopleTests {
    let school = School(database: TestDatabase.current.database)

    @Test("BY-10, ID-18: a role at another school opens to its office neither her children, nor her account, nor her address")
    func appointed() async throws {
        try await TwoSchools(school: school).open()
        for (number, login) in [("G1", "olga"), ("X1", "gornaya"), ("S1", "savina")] { try await school.give(number, login: login) }
        let olga = try await school.id("G1")
        let curator = try await school.id("X1")
        let other = try #require(try await school.database.rows("select id from school where code = 'other'", as: UUID.self).first)
        try await school.withPages { [school] client in
            let there = Browser(client)
            let here = Browser(client)
            _ = try await there.post("/identity/sign-in", ["login": "gornaya", "password": "gz7mtk4q"])
            _ = try await here.post("/identity/sign-in", ["login": "savina", "password": "gz7mtk4q"])
            try await expectEqual(
                there.post("/identity/schools/\(other.text)/appointment", ["number": "G1", "role": "nurse"]).status, .seeOther)
            try await school.acceptOffers(of: olga)
            let person = "/identity/people/\(olga.text)"
            for path in [person, "/identity/search?q=olga"] {
                let page = try await there.get(path)
                #expect(page.body.contains("Ольга") && !page.body.contains("Анна"), "\(path)")
                try await expect(here.get(path).body.contains("Анна"), "\(path)")
            }
            let own = try await there.get(person + "/roles").body
            let others = try await here.get(person + "/roles").body
            #expect(own.contains("<h2>Гимназия на горе</h2>") && !own.contains("роль и в другой школе"))
            expect(others.contains("роль и в другой школе") && !others.contains("Гимназия на горе") && !others.contains("session-row"))
            for path in [person, "/identity/search?q=olga"] {
                let page = try await here.get(path).body
                #expect(!page.contains("Гимназия на горе"), "\(path)")
            }
            try await expect(!there.get(person).body.contains(person + "/password"))
            let refused = try await there.post(person + "/password")
            expectEqual(refused.status, .forbidden)
            for page in [refused.body, try await there.get(person).body, try await here.get(person).body] {
                expect(page.contains("связан и с другой школой") && page.contains("Забыли пароль?") && page.contains("у оператора"))
            }
            try await expect(!here.get("/identity/people/\(try await school.id("S1").text)").body.contains("с другой школой"))

            let list = """
                school,staff_number,surname,given_name,patronymic,gender,role,class,subject,phone,email
                other,G1,Ветрова,Ольга,Игоревна,f,nurse,,,+79160000099,typed@example.org
                other,X2,Лугов,Пётр,,m,classTeacher,7А,,+79160000098,lugov@example.org

                """
            var brought = ImportRoster(roster: try Roster(files: [("staff.csv", list)]), isComplete: false, batch: 2)
            brought.scope = ImportScope(school: other, by: curator)
            _ = try await brought.run(school.database, school.outbox)
            let addresses = try await school.database.rows(
                "select c.email from contact c join person p on p.id = c.person_id where p.roster_number in ('G1', 'X2') order by 1",
                as: String.self)
            expectEqual(addresses, ["lugov@example.org", "olga@example.org"])
        }
    }

    @Test("A list's page names the parent whose contacts it skips, before it is loaded and afterwards")
    func skippedContacts() async throws {
        try await TwoSchools(school: school).open()
        try await school.give("S1", login: "savina")
        try await school.give("X1", login: "gornaya")
        let ids = Dictionary(try await school.database.read { try $0.rows("select code, id from school", as: String.self, UUID.self) }) {
            $1
        }
        let (own, other) = (try #require(ids.first { $0.key != "other" }?.value), try #require(ids["other"]))
        try await school.withPages { [school] client in
            let there = Browser(client)
            let here = Browser(client)
            _ = try await there.post("/identity/sign-in", ["login": "gornaya", "password": "gz7mtk4q"])
            _ = try await here.post("/identity/sign-in", ["login": "savina", "password": "gz7mtk4q"])
            _ = try await there.post("/identity/schools/\(other.text)/appointment", ["number": "G1", "role": "nurse"])
            try await school.acceptOffers(of: school.id("G1"))
            let list = """
                pupil_number,guardian_number,relation,surname,given_name,patronymic,gender,phone,email
                P1,G1,мать,Ветрова,Ольга,Игоревна,f,+79160000099,typed@example.org
                P1,G77,бабушка,Лосева,Нина,,f,+79160000077,nina@example.org

                """
            let brought = try await here.post(
                "/identity/schools/\(own.text)/lists", [:], file: "file", named: "parents.csv", Data(list.utf8))
            let address = try #require(brought.location)
            let sentence = "из списка не берутся: Ветрова Ольга Игоревна. Они связаны и с другой школой"
            try await expect(here.get(address).body.contains(sentence))
            try await expectEqual(here.post(address).status, .seeOther)
            let loaded = try await here.get(address).body
            #expect(loaded.contains("Список загружен") && loaded.contains(sentence))
            let addresses = try await school.database.rows(
                "select c.email from contact c join person p on p.id = c.person_id where p.roster_number in ('G1', 'G77') order by 1",
                as: String.self)
            expectEqual(addresses, ["nina@example.org", "olga@example.org"])
        }
    }
}
