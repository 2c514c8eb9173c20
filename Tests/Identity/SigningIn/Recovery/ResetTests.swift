import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("Who resets whom", .database(School.migrations)) struct ResetTests {
    let school = School(database: TestDatabase.current.database)

    private func giveSecondStep(_ id: UUID) async throws {
        try await school.database.execute(
            "insert into second_factor (person_id, secret, begun_at, confirmed_at) values (\(id), '', now(), now())")
    }

    @Test("D-04: a curator resets neither a director, an operator nor herself; one who could appoint a director resets him")
    func above() async throws {
        try await school.open()
        try await school.store(.director, of: "S3", at: "demo")
        try await school.give("S3", login: "zueva")
        let director = try await school.id("S3")
        try await giveSecondStep(director)
        try await school.withPages { client in
            let curator = try await school.signedIn("S1", at: client)
            for number in ["S3", "S4", "S1"] {
                let page = "/identity/people/\(try await school.id(number).text)"
                for act in ["/password", "/second-factor/end"] {
                    try await expect(!curator.get(page).body.contains(page + act))
                    try await expectEqual(curator.post(page + act).status, .forbidden)
                }
            }
            let page = "/identity/people/\(director.text)"
            try await expect(curator.get(page).body.contains("администратор сервера"))
            try await school.store(.operatorOfSystem, of: "S1", at: "demo")
            _ = try await Story(school: school).signIn(curator, "user-S1")
            try await expectEqual(curator.post(page + "/password").status, .ok)
        }
    }

    @Test("D-04: a curator's list does not lead the director's letters elsewhere")
    func address() async throws {
        try await TwoSchools(school: school).open()
        try await school.give("X3", login: "kholmov")
        let list = """
            school,staff_number,surname,given_name,gender,role,email
            other,X3,Холмов,Иван,m,librarian,curator@example.org
            """
        let scope = try await ImportScope(school: school.place(coded: "other"), by: school.id("X1"))
        let report = try await ImportRoster(roster: Roster(files: [("staff.csv", list)]), scope: scope).run(school.database, school.outbox)
        expectEqual(report.skippedContacts, ["Холмов Иван"])
        try await expect(school.database.rows("select person_id from contact where email like 'curator@%'", as: UUID.self).isEmpty)
    }

    @Test("D-04: a child who has left another school keeps his mother out of this curator's reach")
    func leaver() async throws {
        let two = TwoSchools(school: school)
        try await two.open()
        try await two.moveBrother()
        let (sister, mother, curator) = try await (school.id("P1"), school.id("G1"), school.id("X1"))
        let leaving = DismissPupil(personID: sister, by: try await school.id("S1"), now: Date())
        try await school.database.transaction { try leaving.run(in: $0, school.outbox) }
        try await expectEqual(school.database.read { try OutOfReach.of(mother, for: curator, in: $0) }, .shared)
    }

    @Test("D-04: every reset is told by letter and in the profile, the operator's too")
    func told() async throws {
        try await school.open()
        try await school.withPages { client in
            let (curator, mother) = try await (school.signedIn("S1", at: client), school.signedIn("G1", at: client))
            try await expect(!mother.get("/identity/profile").body.contains("был сброшен"))
            let id = try await school.id("G1")
            try await giveSecondStep(id)
            for act in ["password", "second-factor/end"] { _ = try await curator.post("/identity/people/\(id.text)/\(act)") }
            try await giveSecondStep(id)
            var command = GiveLogin(number: "G1", login: nil, password: "gz7mtk4q", now: Date())
            command.resetsSecondStep = true
            _ = try await command.run(school.database, school.outbox, school.bench, nil)
            try await expect(curator.get("/identity/audit").body.contains("Пароль сброшен оператором"))
            let letters = try await school.askedLetters().filter { $0.email == "olga@example.org" }
            expectEqual(letters.map(\.about), ["password", "secondStep", "secondStep", "password"])
            _ = try await Story(school: school).signIn(mother, "user-G1")
            let profile = try await mother.get("/identity/profile").body
            expect(profile.ranges(of: "Ваш пароль был сброшен").count == 2 && profile.ranges(of: "шаг входа был сброшен").count == 2)
            #expect(profile.contains("Савина Инна Петровна") && profile.contains("оператор системы"))
            let once = try await GiveLogin(number: "G1", login: nil, password: nil, now: Date())
                .run(school.database, school.outbox, school.bench, nil)
            let asked = try await Browser(client).post("/identity/sign-in", ["login": once.login, "password": once.password])
            #expect(asked.body.contains("Вам выдали пароль"))
        }
    }
}
