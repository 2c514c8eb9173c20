import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import JWTKit
import Kernel
import Logging
import Messaging
import Postgres
import Support
import Synchronization
import Testing

@testable import Web

private struct Typed: Page {
    static let template = "refused-form"
    let title = "Предел"
    let section = ""
    let limit: Field
}

/// How often something was done.
private final class Count: Sendable {
    private let value = Atomic(0)
    func one() { value.add(1, ordering: .relaxed) }
    var now: Int { value.load(ordering: .relaxed) }
}

private final class Clubs: Sendable {
    let owners = Mutex<[UUID: UUID]>([:])
}

/// Forms as browsers send them: what is refused, and what is sent again.
@Suite("Forms", .database(.messaging, DirectoryParts.migrations, .web)) struct FormTests {
    let database = TestDatabase.current.database
    let key = ES256PrivateKey()
    let keyID = UUID.v7()
    let school = UUID.v7()
    let director = UUID.v7()
    let teacher = UUID.v7()
    private let made = Count()

    private func withClient(_ body: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        let key = key
        let keyID = keyID
        let school = school
        let director = director
        let teacher = teacher
        let made = made
        try await database.transaction { tx in
            try Directory.apply(
                [
                    Told(
                        SchoolChanged(
                            schoolID: school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
                    )
                ], in: tx)
            try Directory.apply(
                [director, teacher].map {
                    Told(RightsChanged(personID: $0, version: 1, roles: [RoleHeld(schoolID: school, role: .director)], children: []))
                }, in: tx)
            try Directory.apply(
                [
                    Told(
                        SigningKeyChanged(
                            keyID: keyID, version: 1, algorithm: "ES256", publicKey: key.publicKey.pemRepresentation,
                            validFrom: Date(timeIntervalSinceNow: -9), validUntil: Date(timeIntervalSinceNow: 999), ended: false))
                ], in: tx)
        }
        let refuse: @Sendable (Visit) async throws -> Typed = { visit in
            Typed(limit: .text("limit", "Предел", value: try await visit.form()["limit"] ?? "", wrong: "Напишите сумму."))
        }
        let clubs = Clubs()
        var book = RouteBook(service: "test")
        book.form("/test/limit", .enterLessons, about: .anySchool, again: { visit, _ in try await refuse(visit) }) { _ in
            throw FieldErrors(["limit": "x"])
        }
        book.page("/test/limit", .enterLessons, about: .anySchool) { _ in Typed(limit: .text("limit", "Предел")) }
        book.open(.post, "/test/entrance") { .page(try await refuse($0), .unprocessableContent) }
        book.open(.post, "/test/secret") { .page(try await refuse($0), .unprocessableContent).with(.cacheControl, "no-store") }
        book.post("/test/things", .enterLessons, about: .anySchool, inputs: Input.raw("name")) { visit in
            let name = try await visit.form()["name"] ?? ""
            if name.isEmpty { throw FieldErrors(["name": "x"]) }
            try await Task.sleep(for: .milliseconds(30))
            made.one()
            return .seeOther("/test/things/\(made.now)")
        }
        // Everybody has clubs of his own, which nobody else finds.
        book.post("/test/clubs", .enterLessons, about: .anySchool, inputs: Input.raw("id").optional) { [database] visit in
            let form = try await visit.form()
            let id = form.newID("club", of: visit.viewer.personID, at: visit.now)
            try await database.transaction { try FormTokens.note(form, made: id, as: "club", visit, in: $0) }
            clubs.owners.withLock { $0[id] = visit.viewer.personID }
            return .seeOther("/test/clubs/\(id.text)")
        }
        let ofClub = RouteSubject.resolved { visit, _ in
            let club = try visit.uuid("club")
            return clubs.owners.withLock { $0[club] } == visit.viewer.personID ? .school(school) : nil
        }
        book.post("/test/clubs/{club}", .enterLessons, about: ofClub, inputs: Input.raw("name").optional) { visit in
            .seeOther("/test/clubs/\(try visit.uuid("club").text)?name=\(try await visit.form()["name"] ?? "")")
        }
        var pages = try Pages(nil, prefix: "/test")
        try pages.add(
            Typed.template,
            "{{<layout}}{{$main}}{{#page}}<form>{{#limit}}{{> field}}{{/limit}}{{> once}}</form>{{/page}}{{/main}}{{/layout}}")
        let router = Router()
        WebHost(pages: pages, database: database, publicAddress: "https://school.test", logger: Logger(label: "test")).register(
            book, on: router)
        try await Application(router: router).test(.router) { try await body($0) }
    }

    private func cookie(of person: UUID) async throws -> String {
        let id = JWKIdentifier(string: keyID.text)
        let keys = await JWTKeyCollection().add(ecdsa: key, kid: id)
        return
            "\(SessionToken.cookie)=\(try await keys.sign(SessionToken(person: person, session: .v7(), rights: 1, name: "А", kids: []), kid: id))"
    }

    private func post(
        _ client: TestClient, _ path: String, _ body: String, _ cookie: String?, byBrowser: Bool = true
    ) async throws -> TestResponse {
        var headers: HTTPFields = [.accept: "text/html", .contentType: "application/x-www-form-urlencoded", .origin: "https://school.test"]
        if byBrowser { headers[.secFetchMode] = "navigate" }
        if let cookie { headers[.cookie] = cookie }
        return try await client.execute(uri: path, method: .post, headers: headers, body: ByteBuffer(string: body))
    }

    private func get(_ client: TestClient, _ path: String, _ cookie: String?) async throws -> TestResponse {
        var headers: HTTPFields = [.accept: "text/html"]
        if let cookie { headers[.cookie] = cookie }
        return try await client.execute(uri: String(path.prefix { $0 != "#" }), method: .get, headers: headers)
    }

    @Test(
        "a browser fetches a refused form as a page of its own, as often as it likes; nobody else can, and a program is answered directly")
    func refused() async throws {
        let own = try await cookie(of: director)
        let other = try await cookie(of: teacher)
        let database = database
        try await withClient { client in
            let sent = try await post(client, "/test/limit", "limit=%D0%BC%D0%BD%D0%BE%D0%B3%D0%BE-17", own)
            let place = try #require(sent.headers[.location])
            expect(sent.status == .seeOther && place.hasPrefix("/test/limit?refused=") && place.hasSuffix("#limit"))
            let path = String(place.prefix { $0 != "#" })
            for _ in 1...2 {
                let page = try await get(client, path, own)
                let text = String(buffer: page.body)
                expect(page.status == .ok && text.contains("value=\"много-17\"") && text.contains("Напишите сумму."))
                expect(page.headers[.cacheControl]?.contains("no-store") == true && page.headers[.contentSecurityPolicy] != nil)
            }
            // Another's, a wrong one: the page of the address, as if it had been asked for.
            for (path, reader) in [(path, other), ("/test/limit?refused=\(UUID().text)", own)] {
                let page = try await get(client, path, reader)
                expect(page.status == .seeOther && page.headers[.location] == "/test/limit")
            }
            try await expectEqual(get(client, path, nil).headers[.location]?.hasPrefix("/identity/sign-in"), true)
            let kept = try await database.rows("select sealed from web_refused_page", as: Data.self)
            expect(
                kept.count == 1 && kept.allSatisfy { $0.range(of: Data("много".utf8)) == nil && $0.range(of: Data("html".utf8)) == nil })
            try await expectEqual(post(client, "/test/limit", "limit=x", own, byBrowser: false).status, .unprocessableContent)
            try await expectEqual(get(client, "/test/entrance", nil).status, .notFound)
        }
    }

    @Test("a program names what it made by its token; the same token of another hides nothing and opens nothing") func tokens() async throws
    {
        let own = try await cookie(of: director)
        let other = try await cookie(of: teacher)
        try await withClient { client in
            func send(_ path: String, _ body: String, _ cookie: String) async throws -> String? {
                try await post(client, path, body, cookie, byBrowser: false).headers[.location]
            }
            let token = UUID().text
            let first = try #require(try await send("/test/clubs", "id=\(token)", own))
            #expect(first != "/test/clubs/\(token)")
            try await expectEqual(send("/test/clubs/\(token)", "name=a", own), "\(first)?name=a")
            try await expectEqual(post(client, "/test/clubs/\(token)", "name=a", other, byBrowser: false).status, .notFound)
            let second = try #require(try await send("/test/clubs", "id=\(token)", other))
            try await expectEqual(send("/test/clubs/\(token)", "name=b", other), "\(second)?name=b")
            _ = try await send("/test/clubs", "id=\(first.suffix(36))", other)
            for path in [first, "/test/clubs/\(token)"] { try await expectEqual(send(path, "name=c", own), "\(first)?name=c") }
        }
    }

    @Test("behind an open door a refused form opens in the browser that sent it alone; one with secrets is not kept")
    func open() async throws {
        let database = database
        try await withClient { client in
            let sent = try await post(client, "/test/entrance", "limit=olga", nil)
            let place = try #require(sent.headers[.location])
            let cookie = try #require(sent.headers[.setCookie]?.split(separator: ";").first.map(String.init))
            expect(String(buffer: try await get(client, place, cookie).body).contains("value=\"olga\""))
            try await expectEqual(get(client, place, nil).status, .notFound)
            try await expectEqual(get(client, place, "\(RefusedPages.cookie)=\(UUID().text)").status, .notFound)
            // The next one of the same browser needs no new name for it.
            let next = try await post(client, "/test/entrance", "limit=anna", cookie)
            expectNil(next.headers[.setCookie])
            expect(String(buffer: try await get(client, try #require(next.headers[.location]), cookie).body).contains("value=\"anna\""))
            try await expectEqual(post(client, "/test/secret", "limit=x", cookie).status, .unprocessableContent)
            try await expectEqual(database.rows("select count(*) from web_refused_page", as: Int.self), [2])
        }
    }

    @Test("refused pages are over after a day, and the oldest go when there are too many") func over() async throws {
        let pages = RefusedPages(database: database)
        let now = Date()
        let old = try await pages.keep("старая", for: "a", at: now - RefusedPages.life - 1)
        let young = try await pages.keep("новая", for: "a", at: now)
        try await expect(pages.page(old, for: "a", at: now) == nil)
        try await expectEqual(pages.page(young, for: "a", at: now), Data("новая".utf8))
        try await expectEqual(database.rows("select count(*) from web_refused_page", as: Int.self), [1])
        try await database.execute("select setval(pg_get_serial_sequence('web_refused_page', 'number'), \(RefusedPages.most + 10))")
        _ = try await pages.keep("последняя", for: "a", at: now)
        try await expect(pages.page(young, for: "a", at: now) == nil)
    }

    @Test(
        "a form that makes something does it once, pressed twice at once or sent again after Back; another wish is done, a refused one may come again"
    )
    func once() async throws {
        let own = try await cookie(of: director)
        let other = try await cookie(of: teacher)
        let made = made
        try await withClient { client in
            let together = try await withThrowingTaskGroup(of: String?.self) { group in
                for _ in 1...6 { group.addTask { try await post(client, "/test/things", "name=a&once=1", own).headers[.location] } }
                return try await group.reduce(into: Set<String?>()) { $0.insert($1) }
            }
            expect(together == ["/test/things/1"] && made.now == 1)
            try await expectEqual(post(client, "/test/things", "once=1&name=a", own).headers[.location], "/test/things/1")
            for (body, reader, count) in [
                ("name=b&once=1", own, 2), ("name=a&once=2", own, 3), ("name=a&once=1", other, 4), ("name=a", own, 5), ("name=a", own, 6),
            ] {
                _ = try await post(client, "/test/things", body, reader)
                expectEqual(made.now, count, "\(body)")
            }
            for _ in 1...2 {
                try await expectEqual(post(client, "/test/things", "name=&once=9", own, byBrowser: false).status, .unprocessableContent)
            }
        }
    }
}

@Suite("Two people at one field") struct WishTests {
    @Test("nobody writes over another's words unseen, nobody is asked for nothing, and the last decision holds", arguments: 0..<200)
    func story(seed: Int) {
        var dice = SeededGenerator(seed: seed)
        let words = ["", "а", "б", " в "]
        var stands = words.randomElement(using: &dice) ?? ""
        // What his page shows, and what he has typed there.
        let shown = stands
        var form = ["f": [words.randomElement(using: &dice) ?? ""], "was": [shown]]
        func tidy(_ text: String) -> String { text.trimmingCharacters(in: .whitespaces) }
        for _ in 1...6 {
            if Bool.random(using: &dice) { stands = words.randomElement(using: &dice) ?? "" }
            let typed = form["f"]?[0] ?? ""
            let was = form["was"]?[0] ?? ""
            switch Form(values: form).edit(of: "f", was: "was", choice: "take", now: stands) {
            case .nothing:
                expect(tidy(typed) == tidy(was) || tidy(typed) == tidy(stands) || form["take"]?.last == "theirs")
                return
            case .write(let text):
                expect(text == tidy(typed) && tidy(was) == tidy(stands) && form["take"]?.last != "")
                return
            case .conflict:
                expect(tidy(typed) != tidy(stands) && (tidy(was) != tidy(stands) || form["take"] == [""]))
                form["was"] = [stands]
                form["take"] = [[""], ["", "mine"], ["", "theirs"]].randomElement(using: &dice)
            }
        }
    }

    @Test("a program that does not say what it saw writes as it always did") func program() {
        expectEqual(Form(values: ["f": ["а"]]).edit(of: "f", was: "was", choice: "take", now: "б"), .write("а"))
        expectEqual(Form(values: [:]).edit(of: "f", was: "was", choice: "take", now: "б"), .nothing)
    }
}
