import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Identity

@Suite("A school that requires the second step", .database(School.migrations)) struct SecondStepRuleTests {
    let school = School(database: TestDatabase.current.database)

    private func schoolID() async throws -> UUID {
        try #require(try await school.database.rows("select id from school", as: UUID.self).first)
    }

    /// Gives the cashier another role and the login «vera».
    private func appoint(_ role: Role) async throws {
        let header = "school,staff_number,surname,given_name,patronymic,gender,role,class,subject,phone,email"
        try await school.open([("staff.csv", "\(header)\ndemo,S3,Зуева,Вера,Львовна,f,\(role.rawValue),,,,\n")])
        try await school.give("S3", login: "vera")
    }

    /// A director who has come in by both steps six minutes ago.
    private func director(at browser: Browser, _ story: Story) async throws -> TimeCode {
        try await appoint(.director)
        try await school.database.execute("update school set second_factor = true")
        let led = try await story.signIn(browser, "vera")
        let id = try await school.id("S3")
        let box = SecretBox(try await IdentityService.parts(database: school.database).configuration)
        let code = try #require(
            try await school.database.transaction { try SetUpSecondFactor(personID: id, now: Date()).waiting(box, in: $0) })
        _ = try await browser.post("/identity/sign-in/set-up", hidden(led, adding: ["code": code.code(step: TimeCode.step(at: Date()))]))
        try await expectEqual(browser.get("/identity/schools/\(schoolID().text)/export.zip").status, .ok)
        try await waitSixMinutes(browser)
        return code
    }

    private func waitSixMinutes(_ browser: Browser) async throws {
        try await school.database.execute(
            "update session set started_at = started_at - interval '6 min', proved_at = proved_at - interval '6 min'")
        try await expectEqual(browser.post("/identity/session/renewal").status, .noContent)
    }

    private func hidden(_ page: Browser.Seen, adding typed: [String: String] = [:]) -> [String: String] {
        let fields = page.body.matches(of: /type="hidden" name="([^"]+)" value="([^"]*)"/)
        return typed.merging(fields.map { (String($0.1), String($0.2).replacing("&quot;", with: "\"").replacing("&amp;", with: "&")) }) {
            $1
        }
    }

    @Test("The rule covers who reads a whole school or moves money; a narrow one stays with its six roles") func roles() async throws {
        try await school.open()
        let id = try await school.id("S3")
        func covered(isNarrow: Bool) async throws -> Set<Role> {
            try await school.database.transaction { tx in
                try tx.execute("update school set second_factor = true, second_factor_narrow = \(isNarrow)")
                var roles: Set<Role> = []
                for role in Role.ofSchools where role != .classTeacher {
                    try tx.execute("update role_held set role = \(role.rawValue) where person_id = \(id)")
                    let demands = try StaffDemands(of: id, in: tx)
                    if demands.needsSecondStep { roles.insert(role) }
                    expect(demands.signsInDaily == !isNarrow && demands.isAskedAgain == (demands.needsSecondStep && !isNarrow))
                }
                return roles
            }
        }
        let six: Set<Role> = [.director, .curator, .secretary, .accountant, .cashier, .operatorOfSystem]
        try await expectEqual(covered(isNarrow: true), six)
        try await expectEqual(covered(isNarrow: false), six.union([.deputyHead, .socialPedagogue, .psychologist, .nurse]))
    }

    @Test("The director's first page proposes it until the whole rule is chosen") func proposal() async throws {
        try await school.story { browser, story in
            try await appoint(.director)
            _ = try await story.signIn(browser, "vera")
            let root = "/identity/schools/\(try await schoolID().text)"
            // The list of needs asks first, and the warning takes over from it.
            try await school.database.execute(
                """
                insert into contact (person_id, email, email_confirmed)
                values (\(try await school.id("S3")), 'vera@example.org', true)
                on conflict (person_id) do update set email = excluded.email, email_confirmed = true
                """)
            for (asking, silent) in [("/needs", "/warnings"), ("/warnings", "/needs")] {
                try await expect(browser.get(root + asking).body.contains(root + "/rules"))
                try await expect(!browser.get(root + silent).body.contains(root + "/rules"))
                _ = try await browser.post(root + "/rules", ["second_factor": "no"])
            }
            try await school.database.execute("update school set second_factor = true, second_factor_narrow = true")
            for (chosen, isProposed) in [("yes", true), ("whole", false)] {
                try await expectEqual(browser.post(root + "/rules", ["second_factor": chosen]).location, root + "/rules?done=yes")
                try await expectEqual(browser.get(root + "/warnings").body.contains(root + "/rules"), isProposed)
                try await expectEqual(browser.get(root + "/rules").body.contains("value=\"whole\""), isProposed)
            }
        }
    }

    @Test("New schools require it, unless their line or the installation says otherwise") func newSchools() async throws {
        try await school.open()
        let parts = try await IdentityService.parts(database: school.database, settings: ["newSchools.requireSecondStep": "false"])
        expect(!SecondStepRule.isForNewSchools(parts))
        let isRequired = SecondStepRule.isForNewSchools(try await IdentityService.parts(database: school.database))
        let list =
            "school,name,time_zone,modules,second_factor\ndemo,А,Europe/Moscow,,\nlisted,Б,Europe/Moscow,,\nfree,В,Europe/Moscow,,no\n"
        _ = try await ImportRoster(roster: Roster(files: [("school.csv", list)]), requiresSecondStep: isRequired).run(
            school.database, school.outbox)
        let founding = FoundSchool(
            code: "founded", name: "Г", zone: .moscow, curator: PersonName(surname: "Громова", given: "Нина"), gender: .female, now: Date(),
            requiresSecondStep: isRequired)
        _ = try await school.database.transaction { try founding.run(in: $0, school.outbox) }
        try await expectEqual(
            school.database.rows("select code from school where second_factor order by 1", as: String.self),
            [
                "founded", "listed",
            ])
    }

    @Test("The authorised body requires it of its municipality") func municipality() async throws {
        try await school.story { browser, story in
            let founding = FoundSchool(
                code: "river", name: "Район", zone: .moscow, curator: PersonName(surname: "Громова", given: "Нина"), gender: .female,
                now: Date(),
                isMunicipality: true)
            let (town, head) = try await school.database.transaction { try founding.run(in: $0, school.outbox) }
            let numbers = try await school.database.rows("select roster_number from person where id = \(head)", as: String.self)
            try await school.give(try #require(numbers.first), login: "nina")
            try await expectEqual(story.signIn(browser, "nina").status, .seeOther)
            let rules = "/identity/municipalities/\(town.text)/rules"
            try await expect(browser.get("/identity/municipal-staff").body.lowercased().contains(rules))
            try await expect(browser.get(rules).body.contains("action=\"\(rules)\""))
            try await expectEqual(browser.post(rules, ["second_factor": "yes"]).status, .seeOther)
            try await expect(story.signIn(browser, "nina").body.contains("/identity/sign-in/set-up"))
        }
    }

    @Test("An export waits for a code, which is good once and cannot be tried out") func export() async throws {
        try await school.story { browser, story in
            let code = try await director(at: browser, story).code(step: TimeCode.step(at: Date()) + 1)
            let zip = "/identity/schools/\(try await schoolID().text)/export.zip"
            let (question, told) = try await (browser.get(zip), browser.get(zip, accept: "application/json"))
            expect(question.status == .forbidden && told.status == .forbidden && told.body.contains("/identity/session/proof"))
            try await expect(
                browser.post("/identity/session/proof", hidden(question, adding: ["proof": code])).body.contains(
                    "href=\"\(zip)\""))
            try await expectEqual(browser.get(zip).status, .ok)
            try await waitSixMinutes(browser)
            for attempt in 1...6 {
                let refused = try await browser.post("/identity/session/proof", ["proof": code])
                #expect(refused.body.contains(attempt <= 5 ? "Код не подошёл" : "Слишком много неверных кодов"))
            }
            try await expectEqual(browser.get(zip).status, .forbidden)
            let elsewhere = try await browser.post(
                "/identity/session/proof", ["proof": "gz7mtk4q", "to": "//other.test", "back": "//other.test"])
            expect(elsewhere.status == .ok && !elsewhere.body.contains("other.test"))
        }
    }

    @Test("Switching the rule off waits for the password, and the form survives a wrong one") func off() async throws {
        try await school.story { browser, story in
            _ = try await director(at: browser, story)
            let rules = "/identity/schools/\(try await schoolID().text)/rules"
            let form = ["second_factor": "no", "password_signs": "yes", "note": "ООО \"Щи & каша\"  +5%"]
            try await expectEqual(browser.post(rules, ["second_factor": "yes"]).status, .seeOther)
            let question = try await browser.post(rules, form)
            let refused = try await browser.post("/identity/session/proof", hidden(question, adding: ["proof": "wrongpass"]))
            expect(refused.status == .unprocessableContent && refused.body.contains("proof-wrong"))
            try await expectEqual(browser.post(rules, form).status, .forbidden)
            let proved = try await browser.post("/identity/session/proof", hidden(refused, adding: ["proof": "gz7mtk4q"]))
            #expect(proved.body.contains("Не требовать второй шаг</button>"))
            expect(hidden(proved) == form && proved.body.contains("action=\"\(rules)\""))
            try await expectEqual(school.database.rows("select second_factor from school", as: Bool.self), [true])
            try await expectEqual(browser.post(rules, hidden(proved)).status, .seeOther)
            try await expectEqual(school.database.rows("select second_factor from school", as: Bool.self), [false])
        }
    }

    @Test("A busy teacher's session ends after twelve hours where the rule holds; a parent's goes on") func workingDay() async throws {
        try await school.open()
        for (number, login) in [("S2", "teacher"), ("G1", "olga")] { try await school.give(number, login: login) }
        func lastHour(of login: String) async throws -> Int? {
            guard case .signedIn(var session, _) = try await school.signIn(login) else { return nil }
            for hour in 1...14 {
                let renewal = RenewSession(token: session.renewal.text, now: school.now + Double(hour) * 3600)
                let outcome = try await school.database.transaction { try renewal.run(in: $0, school.outbox) }
                guard case .renewed(let next) = outcome else { return hour }
                session = next
            }
            return .max
        }
        try await expectEqual(lastHour(of: "teacher"), .max)
        try await school.database.execute("update school set second_factor = true")
        try await expectEqual(lastHour(of: "teacher"), 12)
        try await expectEqual(lastHour(of: "olga"), .max)
    }
}
