import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("A role for somebody of another school", .database(School.migrations)) struct RoleOfferTests {
    let school = School(database: TestDatabase.current.database)

    private func offer() async throws -> String {
        try #require(try await school.database.rows("select id from role_offer", as: UUID.self).first).text
    }

    private func roles() async throws -> Set<Role> { Set(try await school.rights("S3")?.roles.map(\.role) ?? []) }

    /// Tells a story with the other school's curator, the path of that school, and Зуева, who works at the first one.
    private func story(_ tell: @escaping @Sendable (Browser, String, Browser) async throws -> Void) async throws {
        try await TwoSchools(school: school).open()
        let path = "/identity/schools/\(try await school.place(coded: "other").text)"
        try await school.withPages { try await tell(school.signedIn("X1", at: $0), path, school.signedIn("S3", at: $0)) }
    }

    @Test("SC-06: the school learns nothing of her until she accepts; then she has the role, and her name stays her own school's")
    func accepted() async throws {
        try await story { curator, path, vera in
            let id = try await school.id("S3").text
            for _ in 1...2 {
                let sent = try await curator.post(path + "/appointment", ["number": "s3", "role": "classTeacher", "class": "8А"])
                expectEqual(sent.location, "/identity/staff")
            }
            try await expectEqual(curator.get("/identity/staff").body.ranges(of: "предложение действует").count, 1)
            for page in ["/identity/staff", "/identity/staff.json", "/identity/audit", "/identity/search?q=S3", path + "/invitations"] {
                let seen = try await curator.get(page)
                expect(
                    seen.status == .ok && !["Зуева", "Набережная", id].contains { seen.body.lowercased().contains($0.lowercased()) },
                    "\(page)")
            }
            let data = "/identity/people/\(id)/data"
            let name = ["surname": "Иная", "given": "Вера", "gender": "female"]
            try await expectEqual(curator.post(data, name).status, .notFound)
            let acceptance = "/identity/profile/role-offers/\(try await offer())/acceptance"
            try await expectEqual(curator.post(acceptance).status, .notFound)
            try await expectEqual(roles(), [.cashier])

            try await expectEqual(Story(school: school).signIn(vera, "user-S3").location, "/identity/profile")
            let profile = try await vera.get("/identity/profile").body
            #expect(profile.contains("Гимназия на горе") && profile.contains(acceptance))
            try await expect(vera.visit(#require(vera.post(acceptance).location)).body.contains("Роль принята"))
            try await expectEqual(roles(), [.cashier, .classTeacher])
            let staff = try await curator.get("/identity/staff").body
            #expect(staff.contains("Зуева") && !staff.contains("предложение действует"))
            let renamed = try await curator.post(data, name)
            expect(renamed.status == .unprocessableContent && renamed.body.contains("другая школа"))
        }
    }

    @Test("SC-06: a staff code points to the role offer, and the page of roles shows the number that an offer needs")
    func signposts() async throws {
        try await story { curator, _, _ in
            let page: String = try await curator.get("/identity/people/\(school.id("X1").text)/roles").body
            expect(page.contains("Номер в списках: <b>X1</b>"))
        }
        let command: IssueInvitations = try await IssueInvitations(
            circle: .staff(school: school.place(coded: "demo")), kinds: [.staff], only: [school.id("S2")], issuedBy: nil, now: Date())
        let code: String = try #require(try await command.run(school.database, school.bench).first).code.text
        let outcome: AddChild.Outcome = try await AddChild(guardianID: school.id("X1"), code: code, address: "10.0.0.1", now: Date())
            .run(school.database, school.outbox, school.bench)
        expect("\(outcome)".contains("This is a staff code"))
    }

    @Test("SC-06: an offer gives nothing once it is declined, withdrawn, too old, or its maker has lost his post")
    func over() async throws {
        try await story { curator, path, vera in
            let id = try await school.id("S3")
            let form = ["number": "S3", "role": "nurse"]
            for (browser, place, act) in [(vera, "/identity/profile", "refusal"), (curator, path, "end")] {
                _ = try await curator.post(path + "/appointment", form)
                let offer = try await offer()
                try await expectEqual(browser.post("\(place)/role-offers/\(offer)/\(act)").status, .seeOther)
                try await expectEqual(vera.post("/identity/profile/role-offers/\(offer)/acceptance").status, .notFound)
            }
            try await expectEqual(curator.post(path + "/appointment", form).status, .seeOther)
            try await expectEqual(school.acceptOffers(of: id, at: Date() + RoleOffer.goodFor + 1), 0)
            try await school.database.execute("update role_held set ended = true where role = 'curator'")
            try await expectEqual(school.acceptOffers(of: id), 0)
            try await expectEqual(roles(), [.cashier])
        }
    }

    @Test("SC-06: former staff who work elsewhere now get an offer too, from their page, and nothing from a list")
    func formerStaff() async throws {
        try await story { curator, path, _ in
            let id = try await school.id("X2")
            let place = try await school.place(coded: "other")
            try await school.database.execute("update role_held set ended = true where person_id = \(id)")
            try await school.store(.deputyHead, of: "X2", at: "demo")
            let page = "/identity/people/\(id.text)/roles"
            try await expectEqual(curator.post(page, ["school": place.text, "role": "nurse"]).status, .seeOther)
            try await expect(curator.get(page).body.contains("предложение действует"))
            let list = Data("staff_number,surname,given_name,gender,role\nX2,Лугов,Пётр,m,librarian\n".utf8)
            let brought = try await curator.post(path + "/lists", [:], file: "file", named: "staff.csv", list)
            _ = try await curator.post(#require(brought.location))
            try await expectEqual(school.database.read { try HeldRole.of(id, in: $0) }.map(\.role), [.deputyHead])
        }
    }

    @Test("SC-06: a number that several schools use asks for the school; another school's pupil is nobody")
    func numbers() async throws {
        try await story { curator, path, _ in
            let vera = try await school.id("S3")
            try await school.open([("school.csv", "school,name,time_zone,modules\nthird,Школа № 71,Europe/Moscow,\n")])
            try await school.open([("staff.csv", "school,staff_number,surname,given_name,gender,role\nthird,S3,Котов,Лев,m,nurse\n")])
            try await expect(curator.post(path + "/appointment", ["number": "S3", "role": "nurse"]).body.contains("в нескольких школах"))
            for (number, from, words) in [
                ("S2", "", "укажите школу"), ("S3", "Колледж", "с таким названием нет"), ("S3", "школа 7", "с таким названием нет"),
                ("S3", "школа", "Подходит несколько школ"),
            ] {
                let refused = try await curator.post(path + "/appointment", ["number": number, "from": from, "role": "nurse"])
                expect(refused.status == .unprocessableContent && refused.body.contains(words))
            }
            let pupil = FindAppointee(number: "P1", from: nil, school: try await school.place(coded: "other"))
            await #expect(throws: AppointmentRefused.nobody) { try await school.database.read { try pupil.run(in: $0) } }
            _ = try await curator.post(path + "/appointment", ["number": "S3", "from": "набережная", "role": "nurse"])
            try await expectEqual(school.database.rows("select person_id from role_offer", as: UUID.self), [vera])
            for from in ["71", "школа 71", "Школа №71"] {
                try await expectEqual(
                    curator.post(path + "/appointment", ["number": "S3", "from": from, "role": "nurse"]).status, .seeOther)
            }
            let shown = try await school.database.rows("select known_as from role_offer where person_id <> \(vera)", as: String.self)
            expectEqual(shown, ["№\u{a0}S3, Школа № 71"])
        }
    }
}
