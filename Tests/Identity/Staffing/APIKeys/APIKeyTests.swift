import ArgumentParser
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

@testable import Identity

@Suite("The keys of programs", .database(School.migrations)) struct APIKeyTests {
    /// The acts that the replaced data show, as JSON. Throwing them rolls the data back to the backup.
    private struct Replaced: Error {
        let acts: String
    }

    private static let password: String = "gz7mtk4q"
    let school: School = School(database: TestDatabase.current.database)
    var database: Database { school.database }
    var today: Day { SchoolZone.moscow.day(of: Date()) }

    @Test("a director issues a key once, the accountant adds money, and each scope ends with its grantor's role") func life() async throws {
        try await school.story { director, story in
            let own: SchoolRecord = try await hire().own
            let accountant: Browser = Browser(await director.sameClient)
            try await signIn(director, "K0", story)
            try await signIn(accountant, "K1", story)
            let list: String = "/identity/schools/\(own.id.text)/api-keys"
            func form(password: String = Self.password, scope: String = "roster", lastDay: Day? = nil) -> [(String, String)] {
                [("once", "1"), ("name", "Ночь"), ("scope", scope), ("scope", "money"), ("password", password)]
                    + [("last-day", (lastDay ?? today).iso)]
            }
            for wrong in [form(password: "wrong"), form(scope: "town"), form(lastDay: today - 1), form(lastDay: today + 732)] {
                try await expectEqual(director.post(list, fields: wrong).status, .unprocessableContent)
            }
            try await expectEqual(accountant.post(list, fields: form()).status, .notFound)
            let issued: String = try await director.post(list, fields: form()).body
            let secret: APISecret = try #require(issued.firstMatch(of: /id="secret">([^<]+)</).flatMap { APISecret(String($0.1)) })
            try await expectEqual(director.post(list, fields: form()).status, .seeOther, "a repeated form makes no second key")
            try await expectEqual(database.rows("select secret_hash from api_key", as: String.self), [secret.hash])
            try await expectEqual(scopes(of: secret, at: own), [.roster])

            let key: String = try await "\(list)/\(database.rows("select id from api_key", as: UUID.self)[0].text)"
            try await expect(!director.get(key).body.contains(secret.text))
            try await expect(director.get(key).body.contains("К кому обратиться: Щукина Зоя"))
            let money: [String: String] = ["scope": "money", "password": Self.password]
            try await expectEqual(director.post(key, money).status, .unprocessableContent)
            try await expectEqual(accountant.post(key, ["scope": "journal", "password": Self.password]).status, .unprocessableContent)
            try await expectEqual(accountant.post(key, money).status, .seeOther)
            try await expectEqual(accountant.post("\(key)/withdrawal", ["scope": "roster"]).status, .notFound)
            try await expectEqual(scopes(of: secret, at: own), [.roster, .money])

            let clerk: UUID = try await school.id("K1")
            for isEnded in [true, false] {
                try await database.transaction { [outbox = school.outbox] tx in
                    try tx.execute("update role_held set ended = \(isEnded) where person_id = \(clerk)")
                    try RightsOf.changed([clerk], in: tx, outbox)
                }
                try await expectEqual(scopes(of: secret, at: own), [.roster], "a scope does not return with the role")
            }
            try await expect(director.get(list).body.contains("Доступ прекратился вместе с ролью"))
            try await expectEqual(accountant.post(key, money).status, .seeOther)
            try await expectEqual(accountant.post("\(key)/withdrawal", ["scope": "money"]).status, .seeOther)
            try await expectEqual(scopes(of: secret, at: own), [.roster])
            try await expectEqual(director.post("\(key)/end").status, .seeOther)
            try await expectEqual(scopes(of: secret, at: own), [])
            let log: String = try await director.get("/identity/audit?kind=api-keys").body
            for line in ["Выдан ключ", "Ключу открыт доступ", "прекратился вместе с ролью", "Ключу закрыт доступ", "Отозван ключ"] {
                expect(log.contains(line), "\(line)")
            }
        }
    }

    @Test("a further school admits a key by its number, and ends only its own admission") func admission() async throws {
        try await school.story { director, story in
            let (own, other) = try await hire()
            let key: ChangeAPIKeys.Issued = try await issue([.roster], at: own)
            try await signIn(director, "K2", story)
            let list: String = "/identity/schools/\(other.id.text)/api-keys"
            let page: String = "\(list)/\(key.id.text)"
            try await expectEqual(director.get(page).status, .notFound)
            try await expectEqual(director.post(page, ["scope": "meals", "password": Self.password]).status, .notFound)
            try await expectEqual(director.post("\(page)/end").status, .notFound)
            let shown: String = try await director.get("\(list)/admission?number=\(key.number.lowercased())").body
            expect(shown.contains("Ночь") && shown.contains(#"name="password""#))
            try await expect(!director.get("\(list)/admission?number=2222-2222-2222").body.contains(#"name="password""#))
            try await expectEqual(scopes(of: key.secret, at: other), [], "looking at a key admits nothing")
            for (number, status) in [("2222-2222-2222", HTTPResponse.Status.unprocessableContent), (key.number.lowercased(), .seeOther)] {
                let form: [String: String] = ["number": number, "scope": "passages", "password": Self.password]
                try await expectEqual(director.post("\(list)/admission", form).status, status)
            }
            try await expectEqual(scopes(of: key.secret, at: other), [.passages])
            try await expect(!director.get(page).body.contains("Орлова"), "the issuer's grantors are not shown")
            try await expectEqual(director.post("\(page)/end").status, .seeOther)
            try await expectEqual(scopes(of: key.secret, at: other), [])
            try await expectEqual(scopes(of: key.secret, at: own), [.roster])
        }
    }

    @Test("the operator's key has real grantors, and a municipality's key reads only the town's figures") func command() async throws {
        try await school.open()
        let own: SchoolRecord = try await hire().own
        func issue(_ words: String) async throws -> APISecret {
            let command: APIKeyCommand.Issue = try .parse("--name Ночь --last-day \(today.iso) \(words)".components(separatedBy: " "))
            return try await database.transaction { [outbox = school.outbox] in try command.issue(at: Date(), in: $0, outbox).secret }
        }
        let secret: APISecret = try await issue("--school demo --scope money --scope meals")
        try await expectEqual(scopes(of: secret, at: own), [.money, .meals])
        let lines: [AuditLog.Entry] = try await database.read { try AuditLog(schools: [own.id], kind: .apiKeys).run(in: $0) }
        expectEqual(lines.map { $0.detail["reads"] }, [APIScope.meals.title, APIScope.money.title, nil])
        expectEqual(lines.map(\.action), [.apiScopeGrantedByOperator, .apiScopeGrantedByOperator, .apiKeyIssued])
        for wrong in ["--grantor K0", "--last-day \((today + 732).iso)"] {
            await #expect(throws: ValidationError.self, "\(wrong)") { try await issue("--school demo --scope money \(wrong)") }
        }
        try await school.open([("staff.csv", "school,staff_number,surname,given_name,gender,role\ndemo,K3,Линёва,Ада,f,accountant\n")])
        for wrong in ["--school next --scope money", "--school demo --scope money", "--school demo --scope town", "--scope roster"] {
            await #expect(throws: ValidationError.self, "\(wrong)") { try await issue(wrong) }
        }
        try await expectEqual(scopes(of: issue("--school demo --scope money --grantor K3"), at: own), [.money])

        var found: FoundSchool = FoundSchool(
            code: "river", name: "Район", zone: .moscow, curator: PersonName(surname: "Громова", given: "Нина"), gender: .female,
            now: Date())
        found.isMunicipality = true
        let town: SchoolRecord? = try await database.transaction { [found, outbox = school.outbox] tx in
            try Directory.school(found.run(in: tx, outbox).0, in: tx)
        }
        try await expectEqual(scopes(of: issue("--school river --scope town"), at: #require(town)), [.town])
        await #expect(throws: ValidationError.self) { try await issue("--school river --scope roster") }
    }

    @Test("the log has one line for a key's day and scope, in whatever order and however often totals arrive") func use() async throws {
        try await school.open()
        let own: SchoolRecord = try await hire().own
        let key: ChangeAPIKeys.Issued = try await issue([.roster], at: own)
        let counters: [UUID] = [.v7(), .v7()]
        let reports: [RecordAPIKeyUse] = [(0, 5), (0, 1), (1, 2), (0, 5)].map { (counter: Int, total: Int) in
            let use: APIKeyUse = APIKeyUse(keyID: key.id, schoolID: own.id, day: today, scope: .roster, requests: total)
            return RecordAPIKeyUse(counterID: counters[counter], uses: [use])
        }
        for report in reports { try await database.transaction { try WhenAPIKeyIsUsed.record([report], at: Date(), in: $0) } }
        let entries: [AuditLog.Entry] = try await database.read { try AuditLog(schools: [own.id]).run(in: $0) }
        let line: [String: String] = ["key": "«Ночь» \(key.number)", "day": today.iso, "reads": APIScope.roster.title, "requests": "7"]
        expectEqual(entries.filter { $0.action == .apiKeyUsed }.map(\.detail), [line])
    }

    @Test("a restore revives no revoked key, ended admission or withdrawn scope") func restore() async throws {
        try await school.open()
        let (own, other) = try await hire()
        let revoked: ChangeAPIKeys.Issued = try await issue([.roster], at: own)
        let narrowed: ChangeAPIKeys.Issued = try await issue([.roster, .passages, .meals], at: own)
        let director: UUID = try await school.id("K0")
        let neighbour: UUID = try await school.id("K2")
        let here: ChangeAPIKeys = ChangeAPIKeys(school: own, by: director, now: Date(), outbox: school.outbox)
        let there: ChangeAPIKeys = ChangeAPIKeys(school: other, by: neighbour, now: Date(), outbox: school.outbox)
        _ = try await database.transaction { try there.admit(number: narrowed.number, [.roster], grantor: neighbour, in: $0) }
        do {
            try await database.transaction { (tx: borrowing Transaction) -> Void in
                try here.end(revoked.id, in: tx)
                try there.end(narrowed.id, in: tx)
                for scope in [APIScope.passages, .meals] { try here.withdraw(scope, of: narrowed.id, in: tx) }
                try here.grant([.meals], of: narrowed.id, grantor: director, in: tx)
                throw Replaced(acts: try tx.first("select jsonb_agg(t)::text from protective_act_named t", as: String.self) ?? "[]")
            }
        } catch let replaced as Replaced {
            // Without the acts about Directory's copies, so that Identity's own tables decide.
            try await database.execute(
                """
                insert into protective_act select (jsonb_populate_record(null::protective_act, act || '{"state": "due"}')).*
                from jsonb_array_elements(\(replaced.acts)::text::jsonb) act where act ->> 'kind' like 'api-%' on conflict do nothing
                """)
        }
        let outbox: Outbox = Outbox(service: "identity", epoch: 2)
        try await expectEqual(IdentityService.protections.applyDue(in: database, outbox: outbox).failures, [])
        try await expectEqual(scopes(of: revoked.secret, at: own), [])
        try await expectEqual(scopes(of: narrowed.secret, at: own), [.roster, .meals])
        try await expectEqual(scopes(of: narrowed.secret, at: other), [])
    }

    /// Gives the school the director K0 and the accountant K1, and founds another school with the director K2.
    private func hire() async throws -> (own: SchoolRecord, other: SchoolRecord) {
        let staff: String = """
            school,staff_number,surname,given_name,gender,role
            demo,K0,Орлова,Анна,f,director
            demo,K1,Щукина,Зоя,f,accountant
            next,K2,Ершова,Яна,f,director

            """
        try await school.open([("school.csv", "school,name,time_zone,modules\nnext,Яхрома,Europe/Moscow,canteen\n"), ("staff.csv", staff)])
        let schools: [SchoolRecord] = try await database.read { try Directory.schools(in: $0) }
        return try (#require(schools.first { $0.name != "Яхрома" }), #require(schools.first { $0.name == "Яхрома" }))
    }

    private func signIn(_ browser: Browser, _ number: String, _ story: Story) async throws {
        try await school.give(number, login: "staff-\(number.lowercased())")
        _ = try await story.signIn(browser, "staff-\(number.lowercased())")
    }

    private func issue(_ scopes: [APIScope], at place: SchoolRecord) async throws -> ChangeAPIKeys.Issued {
        let director: UUID = try await school.id("K0")
        let changes: ChangeAPIKeys = ChangeAPIKeys(school: place, by: director, now: Date(), outbox: school.outbox)
        return try await database.transaction { try changes.issue("Ночь", scopes.granted(by: director), lastDay: today + 1, in: $0) }
    }

    /// Returns what every service lets the key read at a school.
    private func scopes(of secret: APISecret, at place: SchoolRecord) async throws -> [APIScope] {
        let key: KnownAPIKey = try #require(try await Directory.apiKey(with: secret, at: place.id, in: database))
        return APIScope.allCases.filter { key.decide($0, at: place.id, now: Date()) == .allowed }
    }
}
