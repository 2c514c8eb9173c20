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
import Web

@testable import Identity

/// Olga (G1) is the primary parent of Anna (P1) and Pyotr (P2); Mikhail (G2) is Anna's other parent.
@Suite("The end of a parent's rights", .database(School.migrations)) struct ParentRightsTests {
    private let school: School = School(database: TestDatabase.current.database)
    private let today: Day = SchoolZone.moscow.day(of: Date())
    private static let head: String = "pupil_number,guardian_number,relation,surname,given_name,patronymic,gender\n"
    private static let olga: String = "P1,G1,мать,Ветрова,Ольга,Игоревна,f\n"

    private func end(_ parent: String, of child: String = "P1", in days: Int = 0) async throws {
        let command: EndParentRights = try await EndParentRights(
            childID: school.id(child), parentID: school.id(parent), from: today + days, paperKind: .court,
            paper: SignedPaper(number: "2-14", day: today - 30), by: school.id("S1"), now: Date())
        try await expect(school.database.transaction { [school] in try command.run(in: $0, school.outbox) })
    }

    private func restore(_ parent: String) async throws {
        let command: RestoreParentRights = try await RestoreParentRights(
            childID: school.id("P1"), parentID: school.id(parent), by: school.id("S1"), now: Date())
        try await school.database.transaction { [school] in try command.run(in: $0, school.outbox) }
    }

    private func round(in days: Int = 0) async throws -> Int {
        try await DueRightsEndings(context: JobContext(school.database, school.outbox))
            .round(at: SchoolZone.moscow.start(of: today + days) + 1)
    }

    /// Returns the last day of a person's acts about Anna as the published rights give it, in days from today.
    private func lastDay(_ person: UUID) async throws -> Int? {
        let anna: UUID = try await school.id("P1")
        let rights: GiverRights = try await school.database.read { try Directory.rights(ofGivers: [person], in: $0) }
        return rights.lastDay(of: person, about: anna).map { today.days(until: $0) }
    }

    private func rows() async throws -> [String] {
        try await school.database.rows(
            "select to_jsonb(g)::text from guardianship g order by guardian_id, child_id", as: String.self)
    }

    private func decide(_ purpose: ConsentPurpose, _ isGiven: Bool, by parent: String) async throws {
        let anna: UUID = try await school.id("P1")
        let by: UUID = try await school.id(parent)
        try await school.database.transaction { [school] tx in
            for line in try ConsentsOf.all(anna, in: tx) where line.purpose == purpose {
                _ = try DecideConsent(personID: anna, textID: line.textID, isGiven: isGiven, by: by, now: Date())
                    .run(in: tx, school.outbox)
            }
        }
    }

    /// Returns what a consumer believes, which keeps the first state of the highest version.
    private func heard(_ kind: ConsentKind) async throws -> Bool? {
        struct Envelope: Decodable { let data: ConsentChanged }
        let told: [ConsentChanged] = try await school.database.rows(
            "select body from outbox where routing_key = \(ConsentChanged.name) order by seq", as: Data.self
        ).map { try EventCoding.decoder.decode(Envelope.self, from: $0).data }.filter { $0.kind == kind }
        let newest: Int64? = told.map(\.version).max()
        return told.first { $0.version == newest }?.holds
    }

    @Test(
        "Rights end on the entry's day for the parent and those he invited, and a cancellation restores every row",
        arguments: [-5, 0, 3])
    func endsAndReturns(days: Int) async throws {
        try await school.open()
        let olga: UUID = try await school.id("G1")
        let nina: UUID = try await school.letGrandmotherIn()
        let before: [String] = try await rows()
        try await end("G1", in: days)
        for adult in [olga, nina] {
            try await expectEqual(lastDay(adult), days - 1)
            try await expectEqual(school.decide(adult, .seeDiary, about: "P1", at: Date()) == .allowed, days > 0)
        }
        if days > 0 {
            try await school.open(complete: true)
            try await expectEqual(school.decide(olga, .seeDiary, about: "P1", at: Date() + 3 * 86_400), .notFound)
            try await expectEqual(round(in: days - 1), 0)
            try await expectEqual(round(in: days), 1)
            try await expectEqual(lastDay(nina), days - 1)
        }
        try await expectEqual(school.rights("G1")?.children.map(\.childID), [school.id("P2")])
        try await expectEqual(school.rights("G2")?.children.map(\.isPrimary), [true])
        try await restore("G1")
        try await expectEqual(rows(), before)
        for adult in [olga, nina] { try await expectEqual(lastDay(adult), nil) }
        try await expectEqual(school.said(ParentRightsEnded.name), 2)
    }

    @Test("A complete list ends acts with yesterday, and a merged account has the end of the one that stays")
    func otherEnds() async throws {
        try await school.open()
        try await expectEqual(school.rights("G1")?.formerChildren, [])
        try await school.open([("guardians.csv", Self.head + "P1,G8,отец,Ветров,Миша,,m\n")])
        let kept: UUID = try await school.id("G2")
        let extra: UUID = try await school.id("G8")
        let merge: MergeAccounts = try await MergeAccounts(keptID: kept, extraID: extra, by: school.id("S1"), now: Date())
        _ = try await school.database.transaction { [school] in try merge.run(in: $0, school.outbox) }
        try await expectEqual(lastDay(extra), nil)
        try await school.open([("guardians.csv", Self.head + Self.olga)], complete: true)
        for account in [kept, extra] { try await expectEqual(lastDay(account), -1) }
        try await school.open()
        for account in [kept, extra] { try await expectEqual(lastDay(account), nil) }
    }

    @Test("No list, code or merge brings the parent back, under his number or a new one") func noWayBack() async throws {
        try await school.open()
        let anna: UUID = try await school.id("P1")
        let father: UUID = try await school.id("G2")
        let printed: String = try #require(try await school.codesNow("7Б").first { $0.personNumber == "G2" }).code.text
        try await end("G2")
        let before: [String] = try await rows()
        for line in ["P1,G2,отец,Ветров,Михаил,,m\n", "P1,G7,отец,Ветров,Михаил,Ильич,m\n", "P1,,отец,Ветров,Михаил,,m\n"] {
            let report: ImportRoster.Report = try await school.open([("guardians.csv", Self.head + Self.olga + line)])
            expectEqual(report.badLines.map { $0.reason.contains("has ended this parent's rights") }, [true], "\(line)")
        }
        try await expectEqual(
            school.register(printed, login: "misha", at: Date()),
            .refused(["code": FieldMessage(InvitationRefused.revoked.text)]))
        let shared: String = try await school.invite("G1", ["P1"], [.diary], at: Date()).code.text
        try await expectEqual(
            AddChild(guardianID: father, code: shared, address: "10.0.0.1", now: Date())
                .run(school.database, school.outbox, school.bench), .refused(InvitationRefused.rightsEnded.text))
        var anew: RegisterByCode = school.registration(code: shared, login: "misha", at: Date())
        anew.surname = "Ветров"
        anew.givenName = "Михаил"
        try await expectEqual(school.register(anew), .refused(["code": FieldMessage(InvitationRefused.rightsEnded.text)]))
        let olga: UUID = try await school.id("G1")
        for (kept, extra) in [(father, olga), (olga, father)] {
            let merge: MergeAccounts = try await MergeAccounts(keptID: kept, extraID: extra, by: school.id("S1"), now: Date())
            await #expect(throws: MergingRefused.rightsEnded) {
                try await school.database.transaction { [school] in try merge.run(in: $0, school.outbox) }
            }
        }
        // The previous release knows no entries, and writes like this.
        try await school.database.execute("update guardianship set ended = false where child_id = \(anna)")
        try await expectEqual(rows(), before)
    }

    @Test("His consents lapse, his refusals stay, and the kitchen is never told to hide an allergy") func consents() async throws {
        try await school.open()
        try await decide(.personalData, true, by: "G2")
        try await decide(.health, false, by: "G1")
        try await decide(.health, true, by: "G2")
        try await decide(.photos, false, by: "G2")
        try await end("G2")
        let anna: UUID = try await school.id("P1")
        let states: [ConsentState] = try await school.database.read { try ConsentsOf.read(anna, in: $0).map(\.state) }
        expectEqual(states, [.open, .withdrawn, .open])
        try await expectEqual([heard(.personalData), heard(.health)], [false, true])
        try await restore("G2")
        try await expectEqual(heard(.personalData), true)
        try await school.open([("guardians.csv", Self.head + Self.olga)], complete: true)
        try await expectEqual([round(), round()], [1, 0])
        try await expectEqual(heard(.personalData), false)
        try await decide(.personalData, true, by: "G1")
        try await expectEqual(heard(.personalData), true)
    }

    @Test("His open requests for a transfer and a certificate lapse, and come back with his rights") func requests() async throws {
        try await school.open()
        let anna: UUID = try await school.id("P1")
        let father: UUID = try await school.id("G2")
        let third: UUID = try await school.classID("3А")
        try await school.database.transaction { [school] tx in
            _ = try AskTransfer(childID: anna, classID: third, by: father, now: Date()).run(in: tx, school.outbox)
            try CertificateRequests.ask(for: anna, by: father, at: Date(), in: tx)
        }
        let schools: [UUID] = try await school.database.rows("select id from school", as: UUID.self)
        let open: SQL = """
            select asked_by from transfer where state = 'asked'
            union all select r.asked_by from \(CertificateRequests.open(at: schools))
            """
        try await end("G2")
        try await expect(school.database.rows(open, as: UUID.self).isEmpty)
        try await restore("G2")
        try await expectEqual(school.database.rows(open, as: UUID.self), [father, father])
        try await end("G2")
        let olga: UUID = try await school.id("G1")
        try await school.database.transaction { try CertificateRequests.ask(for: anna, by: olga, at: Date(), in: $0) }
        try await expectEqual(school.database.rows(open, as: UUID.self), [olga])
    }

    @Test("The parent reads since when he has no access, and nothing about the child") func profile() async throws {
        try await school.story { [self] browser, story in
            try await school.give("G2", login: "misha")
            try await end("G2", in: -2)
            _ = try await story.signIn(browser, "misha")
            let page: String = try await browser.get("/identity/profile").body
            #expect(page.contains("Школа закрыла вам доступ к данным ребёнка с \((today - 2).day)") && page.contains("канцелярию"))
            #expect(!page.contains("Детей пока нет") && !page.contains("Анна"))
            try await restore("G2")
            try await expect(!browser.get("/identity/profile").body.contains("закрыла вам доступ"))
        }
    }

    @Test("The office ends and restores the rights on pages, and the log says so") func pages() async throws {
        try await school.story { [today, school] browser, story in
            try await school.give("S1", login: "savina")
            _ = try await story.signIn(browser, "savina")
            let parents: String = "/identity/people/\(try await school.id("P1").text)/parents"
            let rights: String = "\(parents)/\(try await school.id("G2").text)/rights"
            let stranger: String = "\(parents)/\(try await school.id("G3").text)/rights"
            let form: [String: String] = ["from": today.iso, "document": "court", "number": "2-14", "dated": (today - 9).iso]
            try await expect(browser.get(parents).body.contains("href=\"\(rights)\""))
            try await expect(browser.get(rights).body.contains("Первый день без прав"))
            try await expectEqual(browser.get(stranger).status, .notFound)
            try await expectEqual(browser.post(stranger, form).status, .notFound)
            for wrong in [["number": ""], ["dated": (today + 1).iso], ["from": (today + 400).iso], ["document": "x"]] {
                try await expectEqual(browser.post(rights, form.merging(wrong) { $1 }).status, .unprocessableContent)
            }
            for _ in 1...2 { try await expectEqual(browser.post(rights, form).status, .seeOther) }
            try await expect(browser.get(rights).body.contains("Решение суда № 2-14"))
            try await expect(browser.get(parents).body.contains("без прав с"))
            let card: String = "/identity/people/\(try await school.id("P1").text)"
            let own: String = "/identity/people/\(try await school.id("G2").text)"
            let search: String = Routes.address("/identity/search", query: ["q": "Ветров Михаил"])
            for page in [card, search] {
                let body: String = try await browser.get(page).body
                expect(body.contains("бывший представитель") && body.contains("href=\"\(rights)\"") && !body.contains(own), "\(page)")
            }
            try await expectEqual(browser.get(own).status, .notFound)
            let again: Browser.Seen = try await browser.post(parents, ["surname": "Ветров", "given": "Михаил", "gender": "male"])
            expect(again.status == .unprocessableContent && again.body.contains("отмените запись"))
            try await expectEqual(browser.post("\(rights)/restoration").status, .seeOther)
            try await expectEqual(school.rights("G2")?.children.count, 1)
            for page in [card, search] { try await expect(!browser.get(page).body.contains("бывший представитель")) }
            try await expectEqual(
                school.database.rows("select action from audit where action like 'parent-%' order by 1", as: String.self),
                ["parent-rights-ended", "parent-rights-restored"])
        }
    }

    @Test("The last school ends and restores a parent's rights to a pupil who has left") func leaver() async throws {
        try await school.story { [today, school] browser, story in
            try await school.give("S1", login: "savina")
            _ = try await story.signIn(browser, "savina")
            let anna: String = "/identity/people/\(try await school.id("P1").text)"
            let rights: String = "\(anna)/parents/\(try await school.id("G2").text)/rights"
            let stranger: String = "\(anna)/parents/\(try await school.id("G3").text)/rights"
            let form: [String: String] = ["from": today.iso, "document": "court", "number": "2-14", "dated": today.iso]
            try await expectEqual(browser.post("\(anna)/leaving").status, .seeOther)
            let leavers: String = try #require(try await browser.get("/identity/leavers").location)
            try await expect(browser.get(leavers).body.contains("href=\"\(rights)\""))
            try await expect(browser.get(rights).body.contains("href=\"\(leavers)\""))
            try await expectEqual(browser.post(stranger, form).status, .notFound)
            try await expectEqual(school.rights("G2")?.children.count, 1)
            try await expectEqual(browser.post(rights, form).status, .seeOther)
            try await expectEqual(school.rights("G2")?.children.count, 0)
            try await expect(browser.get(leavers).body.contains("href=\"\(rights)\""))
            try await expectEqual(browser.post("\(rights)/restoration").location, leavers)
            try await expectEqual(school.rights("G2")?.children.count, 1)
        }
    }
}
