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

@Suite("«This is my phone»", .database(School.migrations)) struct OwnPhoneTests {
    private static let android: String = "Mozilla/5.0 (Linux; Android 14; K) AppleWebKit/537.36 Chrome/130.0.0.0 Mobile Safari/537.36"
    private static let iPad: String = "Mozilla/5.0 (iPad; CPU OS 12_5 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148 Safari/604.1"
    private static let hour: TimeInterval = 3600
    private let school: School = School(database: TestDatabase.current.database)

    private func schoolID(_ code: String = "demo") async throws -> UUID {
        try #require(try await school.database.rows("select id from school where code = \(code)", as: UUID.self).first)
    }

    private func browser(_ beside: Browser, agent: String = Self.android) async -> Browser {
        Browser(await beside.sameClient, headers: [.userAgent: agent])
    }

    @discardableResult
    private func signIn(_ browser: Browser, _ login: String, isTicked: Bool = true) async throws -> Browser.Seen {
        try await browser.post("/identity/sign-in", ["login": login, "password": "gz7mtk4q", "own_phone": isTicked ? "yes" : "no"])
    }

    /// Returns the newest session and its life in hours; nil for the life of one that was ended.
    private func newest() async throws -> (id: UUID, hours: Int?) {
        let all: [(UUID, Int?)] = try await school.database.rows(
            """
            select id, case when ended_at is null then round(extract(epoch from expires_at - started_at) / 3600)::integer end
            from session order by started_at desc, id desc
            """, as: UUID.self, Int?.self)
        return try #require(all.first)
    }

    private func keepsRoll(_ session: UUID, of place: UUID, asking stranger: Browser) async throws -> Bool {
        let answer: Browser.Seen = try await stranger.get("/identity/session/expiry?session=\(session.text)&school=\(place.text)")
        return try JSONDecoder().decode(SessionExpiry.self, from: Data(answer.body.utf8)).expiresAt != nil
    }

    @Test("Only a teacher who ticks it on a phone gets 30 days, also where the second step is required") func whoGetsIt() async throws {
        try await school.story { desk, _ in
            for (number, login) in [("S1", "savina"), ("S2", "orlov"), ("S3", "zueva")] { try await school.give(number, login: login) }
            let phone: Browser = await browser(desk)
            let tablet: Browser = await browser(desk, agent: Self.iPad)
            let form: String = try await phone.get("/identity/sign-in").body
            expect(form.contains("Это мой телефон") && !form.contains(" checked"))
            for other in [desk, tablet] {
                try await expect(!other.get("/identity/sign-in").body.contains("own_phone"))
                try await signIn(other, "orlov")
                try await expectEqual(newest().hours, 12)
            }
            for (login, isTicked) in [("savina", true), ("zueva", true), ("orlov", false)] {
                try await signIn(phone, login, isTicked: isTicked)
                try await expectEqual(newest().hours, 12, "\(login)")
            }
            let refused: Browser.Seen = try await phone.post("/identity/sign-in", ["login": "orlov", "password": "x", "own_phone": "yes"])
            expect(refused.body.contains(" checked"))
            try await school.database.execute("update school set second_factor = true")
            try await signIn(phone, "orlov")
            try await expectEqual(phone.post("/identity/session/renewal").status, .noContent)
            try await expectEqual(newest().hours, 720)
            try await expect(phone.get("/identity/profile").body.contains("мой телефон, до "))
        }
    }

    @Test("The tick outlives a new password and the second step, and no sign-in that was given up", arguments: [true, false])
    func steps(isTicked: Bool) async throws {
        try await school.story { desk, _ in
            try await school.give("S2", login: "orlov")
            let teacher: UUID = try await school.id("S2")
            let parts: Parts = try await IdentityService.parts(database: school.database)
            let box: SecretBox = SecretBox(parts.configuration)
            let code: TimeCode = try await school.database.transaction { tx in
                let setUp: SetUpSecondFactor = SetUpSecondFactor(personID: teacher, now: Date() - 120)
                let code: TimeCode = try #require(try setUp.begin(box, in: tx))
                _ = try setUp.confirm(code.code(step: TimeCode.step(at: setUp.now)), keeping: nil, box, school.letters, in: tx)
                try tx.execute("update login set must_change = true")
                return code
            }
            func ticket(_ page: Browser.Seen) throws -> String {
                String(try #require(page.body.firstMatch(of: /name="ticket" value="([^"]+)"/)).1)
            }
            let phone: Browser = await browser(desk)
            try await signIn(phone, "orlov")
            let first: Browser.Seen = try await signIn(phone, "orlov", isTicked: isTicked)
            let second: Browser.Seen = try await phone.post(
                "/identity/sign-in/password", ["ticket": ticket(first), "login": "orlov", "password": "hq8nvw3zr"])
            _ = try await phone.post(
                "/identity/sign-in/second-step", ["ticket": ticket(second), "code": code.code(step: TimeCode.step(at: Date()))])
            try await expectEqual(newest().hours, isTicked ? 720 : 12)
            await expectEqual(phone.cookies.keys.sorted(), ["__Host-device", "__Host-renewal", "__Host-session"])
        }
    }

    @Test("A school's ban shortens open sessions for good, and a form without the field leaves it") func ban() async throws {
        try await school.story { curator, story in
            for (number, login) in [("S1", "savina"), ("S2", "orlov")] { try await school.give(number, login: login) }
            _ = try await story.signIn(curator, "savina")
            let phone: Browser = await browser(curator)
            try await signIn(phone, "orlov")
            let rules: String = "/identity/schools/\(try await schoolID().text)/rules"
            try await expect(curator.get(rules).body.contains(#"name="own_phones" value="yes" checked"#))
            for form in [["own_phones": "no"], ["password_signs": "yes"]] {
                try await expectEqual(curator.post(rules, form).status, .seeOther)
                try await expectEqual(newest().hours, 12)
                try await signIn(browser(curator), "orlov")
                try await expectEqual(newest().hours, 12)
            }
            _ = try await curator.post(rules, ["own_phones": "yes"])
            try await expectEqual(phone.post("/identity/session/renewal").status, .noContent)
            try await expect(!phone.get("/identity/profile").body.contains("мой телефон, до "))
        }
    }

    @Test("BY-09: a phone keeps the roll after its session expires, and not after a sign-out or the loss of the role", arguments: 0..<3)
    func roll(ending: Int) async throws {
        try await school.story { stranger, _ in
            try await school.give("S2", login: "orlov")
            let (place, curator): (UUID, UUID) = try await (schoolID(), school.id("S1"))
            let phone: Browser = await browser(stranger)
            try await signIn(phone, "orlov")
            let session: UUID = try await newest().id
            try await school.database.execute("update session set expires_at = now() - interval '1 hour'")
            try await expectEqual(phone.post("/identity/session/renewal").status, .unauthorized)
            try await expect(keepsRoll(session, of: place, asking: stranger))
            try await expect(!keepsRoll(session, of: .v7(), asking: stranger))
            try await expect(!keepsRoll(.v7(), of: place, asking: stranger))
            switch ending {
            case 0:
                try await signIn(stranger, "orlov")
                _ = try await stranger.post("/identity/profile/sessions/end-all")
            case 1:
                try await school.database.transaction { tx in
                    for role in try tx.rows("select id from role_held where role like '%Teacher'", as: UUID.self) {
                        _ = try TakeRole(roleID: role, by: curator, now: Date()).run(in: tx, school.outbox)
                    }
                }
            default:
                try await school.open(
                    School.files.map { ($0.name, $0.text.replacing(/demo,S2,[^\n]*\n/, with: "")) }, complete: true)
            }
            try await expect(!keepsRoll(session, of: place, asking: stranger))
            try await expectEqual(school.database.rows("select count(*) from session where ended_at is null", as: Int.self), [0])
        }
    }

    /// The rules of one teacher's session, stated without a database.
    private struct Model: Sendable {
        let began: Date
        var roles: [Set<Role>] = [[.subjectTeacher], []]
        var bans: [Bool] = [false, false]
        var secondSteps: [Bool] = [false, false]
        var isLong: Bool = true
        var isEnded: Bool = false
        var lastSeen: Date
        var expiry: Date

        private var workplaces: [Int] { roles.indices.filter { !roles[$0].isEmpty } }
        private var ordinaryExpiry: Date {
            (workplaces.contains { secondSteps[$0] } ? began : lastSeen) + (workplaces.isEmpty ? 720 : 12) * hour
        }

        func takesPart(at place: Int) -> Bool { !roles[place].isDisjoint(with: [.subjectTeacher, .nurse]) }

        mutating func review(at now: Date) {
            guard isLong, !isEnded else { return }
            isEnded = !roles.indices.contains(where: takesPart)
            guard !isEnded, workplaces.contains(where: { bans[$0] || !roles[$0].isDisjoint(with: [.nurse, .cashier]) }) else { return }
            isLong = false
            expiry = min(expiry, max(now - 1, ordinaryExpiry))
        }

        mutating func renew(at now: Date) -> Bool {
            if now < expiry { review(at: now) }
            guard !isEnded, now < expiry else { return false }
            isEnded = workplaces.contains { secondSteps[$0] && !roles[$0].isDisjoint(with: [.nurse, .cashier]) }
            lastSeen = now
            expiry = max(ordinaryExpiry, isLong ? began + 720 * hour : now)
            return !isEnded && now < expiry
        }
    }

    /// Changes a role or a rule at random. A replica of an earlier release changes roles without a review.
    private func change(
        _ model: inout Model, of teacher: UUID, at places: [UUID], now: Date, _ dice: inout SeededGenerator, in tx: borrowing Transaction
    ) throws {
        let index: Int = dice.below(2)
        let place: UUID = places[index]
        switch dice.below(5) {
        case 0:
            model.bans[index].toggle()
            try ChangeOwnPhoneRule(school: place, isAllowed: !model.bans[index], by: teacher, now: now).run(in: tx, school.outbox)
            if !model.roles[index].isEmpty { model.review(at: now) }
        case 1:
            model.secondSteps[index].toggle()
            try tx.execute("update school set second_factor = \(model.secondSteps[index]) where id = \(place)")
        default:
            let role: Role = [.subjectTeacher, .subjectTeacher, .subjectTeacher, .kitchen, .nurse, .cashier][dice.below(6)]
            model.roles[index].formSymmetricDifference([role])
            try hold(model.roles, by: teacher, at: places, in: tx)
            guard dice.chance(70) else { return }
            try OwnPhone.review(of: [teacher], now: now, in: tx, school.outbox)
            model.review(at: now)
        }
    }

    private func hold(_ roles: [Set<Role>], by teacher: UUID, at places: [UUID], in tx: borrowing Transaction) throws {
        try tx.execute("delete from role_held where person_id = \(teacher)")
        for (place, held) in zip(places, roles) {
            for role in held {
                try tx.execute(
                    "insert into role_held (id, person_id, school_id, role) values (\(UUID.v7()), \(teacher), \(place), \(role.rawValue))")
            }
        }
    }

    @Test("A session follows the roles and rules of two schools in any order, and never becomes a long one again")
    func histories() async throws {
        try await school.open()
        try await school.open([("school.csv", "school,name,time_zone,modules\nother,Другая,Europe/Moscow,entrance\n")])
        let teacher: UUID = try await school.id("S2")
        let places: [UUID] = try await [schoolID(), schoolID("other")]
        for seed in 0..<60 {
            try await school.database.transaction { tx in
                var dice: SeededGenerator = SeededGenerator(seed: seed)
                var now: Date = school.now
                var model: Model = Model(began: now, lastSeen: now, expiry: now + 720 * Self.hour)
                try tx.execute("update school set second_factor = false, allows_own_phones = true")
                try hold(model.roles, by: teacher, at: places, in: tx)
                let opened: OpenedSession = try OpenSession(personID: teacher, address: "", agent: "", device: .new(), now: now).run(in: tx)
                var session: OpenedSession = try OwnPhone.lengthen(opened, now: now, in: tx)
                for step in 0..<12 {
                    now += [1, 1, 5, 11, 13, 70, 400][dice.below(7)] * Self.hour
                    for _ in 0..<dice.below(3) { try change(&model, of: teacher, at: places, now: now, &dice, in: tx) }
                    let outcome: RenewSession.Outcome = try RenewSession(token: session.renewal.text, now: now).run(in: tx, school.outbox)
                    let isAlive: Bool = model.renew(at: now)
                    let kept: [Bool] = try places.map { try SessionExpiry(of: session.id, at: $0, in: tx).expiresAt != nil }
                    expectEqual(kept, places.indices.map { !model.isEnded && model.takesPart(at: $0) }, "seed \(seed), step \(step)")
                    guard case .renewed(let next) = outcome else {
                        expect(!isAlive, "seed \(seed), step \(step)")
                        break
                    }
                    expectEqual(next.expiresAt, isAlive ? model.expiry : nil, "seed \(seed), step \(step)")
                    session = next
                }
            }
        }
    }
}
