import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import JWTKit
import Kernel
import Postgres
import Support
import Testing

@testable import Web

/// Who comes in by a token or a device's key, and what a refusal tells.
extension DoorTests {
    @Test("a guardian enters; text is escaped; the page and its JSON are one; nothing inline may run") func entersAndReads() async throws {
        let token = try await token()
        let child = child
        try await withClient { client in
            let page = try await get(client, "/test/children/\(child.text)/diary", token)
            let text = String(buffer: page.body)
            #expect(page.status == .ok && text.contains("diary Asia/Kamchatka") && text.contains("&lt;script&gt;") && !text.contains("<script>"))
            #expect(page.headers[.contentSecurityPolicy]?.contains("unsafe") == false)
            #expect(!text.contains("style=") && !text.contains("onclick"))
            for (path, accept) in [("/test/children/\(child.text)/diary.json", "text/html"), ("/test/children/\(child.text)/diary", "application/json")] {
                let json = try await get(client, path, token, accept: accept)
                #expect(json.headers[.contentType] == "application/json; charset=utf-8")
                #expect(String(buffer: json.body).contains("\"heading\":\"diary Asia/Kamchatka\""))
            }
        }
    }

    @Test("A changed time zone reaches the next page of a reader who is signed in") func changedZone() async throws {
        let (path, token) = ("/test/children/\(child.text)/diary", try await token())
        try await withClient { client in
            #expect(String(buffer: try await get(client, path, token).body).contains("diary Asia/Kamchatka"))
            let moved = SchoolChanged(schoolID: school, version: 2, name: "Школа", timeZone: "Asia/Omsk", modules: [], contacts: [])
            try await database.transaction { try Directory.apply([Told(moved)], in: $0) }
            #expect(String(buffer: try await get(client, path, token).body).contains("diary Asia/Omsk"))
        }
    }

    @Test("no token, a stranger's signature, an unknown key, an expired one: sent to sign in or to renewal, programs get 401") func refusals() async throws {
        let path = "/test/children/\(child.text)/diary"
        let wrong = [try await token(by: ES256PrivateKey()), try await token(kid: .v7()), "rubbish", try await token() + "x"]
        let old = try await token(now: Date(timeIntervalSinceNow: -600))
        // An unsigned token that names itself unsigned.
        let none = "eyJhbGciOiJub25lIn0." + (try await token()).split(separator: ".")[1] + "."
        try await withClient { client in
            for bad in wrong + [none] {
                let sent = try await get(client, path, bad)
                #expect(sent.headers[.location]?.hasPrefix("/identity/sign-in?to=") == true)
            }
            try await expectEqual(get(client, path, nil).status, .seeOther)
            let renewed = try await get(client, path, old)
            #expect(renewed.headers[.location]?.hasPrefix("/identity/session/renewal?to=") == true)
            let json = try await get(client, path, nil, accept: "application/json")
            #expect(json.status == .unauthorized && json.headers[.contentType] == "application/problem+json")
        }
    }

    @Test("BY-10: a stranger's child, a missing child and a missing page look the same to the byte; a topic not granted looks different") func looks() async throws {
        let token = try await token()
        let (child, stranger) = (child, stranger)
        let now = Date()
        // The stranger lives in another zone: not even the hour below the page may tell of it.
        try await withClient(clock: { now }) { client in
            func answer(_ path: String, _ accept: String = "text/html") async throws -> String {
                let answer = try await get(client, path, token, accept: accept)
                let headers = answer.headers.filter { $0.name != .date }.map { "\($0.name): \($0.value)" }.sorted()
                return "\(answer.status)\n\(headers)\n\(String(buffer: answer.body))"
            }
            for accept in ["text/html", "application/json"] {
                let missing = try await answer("/test/children/\(UUID.v7().text)/diary", accept)
                #expect(missing.hasPrefix("404"))
                for path in [
                    "/test/children/\(stranger.text)/diary", "/test/children/\(stranger.text)/money", "/test/children/abc/diary", "/test/nowhere",
                    "/test/children/\(child.text)/note/\(UUID.v7().text)", "/test/children/\(stranger.text)/note/\(UUID.v7().text)",
                ] {
                    let seen = try await answer(path, accept)
                    #expect(seen == missing, "\(path)")
                }
            }
            try await expect(answer("/test/children/\(child.text)/money").hasPrefix("403"))
            try await expect(answer("/test/children/\(child.text)/diary").contains("Asia/Kamchatka"))
        }
    }

    @Test("a grant to a child whom the token does not name ends at the school's midnight, not at Moscow's") func lastDay() async throws {
        let guardian = UUID.v7()
        let zone = try #require(SchoolZone("Europe/Kaliningrad"))
        let lastDay = zone.day(of: Date())
        let grant = Guardianship(childID: stranger, topics: [.diary], isPrimary: false, until: lastDay)
        try await database.transaction { tx in
            try Directory.apply([Told(RightsChanged(personID: guardian, version: 1, roles: [], children: [grant]))], in: tx)
        }
        let claims = SessionToken(person: guardian, session: .v7(), rights: 1, name: "Ольга")
        let token = try await JWTKeyCollection().add(ecdsa: key, kid: JWKIdentifier(string: keyID.text))
            .sign(claims, kid: JWKIdentifier(string: keyID.text))
        for (seconds, status) in [(-1800.0, HTTPResponse.Status.ok), (1800.0, .notFound)] {
            try await withClient(clock: { zone.start(of: lastDay + 1) + seconds }) { client in
                try await expectEqual(get(client, "/test/diary", token).status, status)
            }
        }
    }

    @Test("BY-10: looks of staff and second adults at a child are told, those of who answers for it and refused ones are not") func looked() async throws {
        let (child, stranger, mother, director, looked) = (child, stranger, mother, director, looked)
        let tokens = [try await token(), try await token(of: father), try await token(of: director)]
        try await withClient { client in
            for token in tokens {
                for path in ["children/\(child.text)/diary", "children/\(child.text)/money", "children/\(stranger.text)/diary", "diary", "first", "letters", "desk", "open"] {
                    _ = try await get(client, "/test/\(path)", token)
                }
            }
        }
        let told = looked.withLock { $0 }
        #expect(told.allSatisfy { $0.child == child && $0.permission == "seeDiary" })
        // One child's page and the page of all his children; the director the child's page and whom he found.
        #expect(told.map(\.viewer) == [mother, mother, director, director])
        #expect(told.map(\.asGuardian) == [true, true, false, false])
    }

    @Test("rights that have changed and not arrived show nothing") func updating() async throws {
        let token = try await token(rights: 4)
        let child = child
        try await withClient { client in
            let answer = try await get(client, "/test/children/\(child.text)/diary", token)
            #expect(answer.status == .serviceUnavailable)
        }
    }

    @Test("a device enters with its key only") func devices() async throws {
        try await withClient { client in
            for (key, status) in [("right", HTTPResponse.Status.ok), ("wrong", .unauthorized)] {
                let answer = try await client.execute(
                    uri: "/test/device", method: .post, headers: [.authorization: "Bearer \(key)"], body: ByteBuffer(string: "{}"))
                #expect(answer.status == status)
            }
            let unknown = try await client.execute(uri: "/test/device", method: .post)
            #expect(unknown.headers[.contentType] == "application/problem+json")
            let nobody = try await client.execute(uri: "/test/nobody", method: .post, headers: [.authorization: "Bearer k"])
            #expect(nobody.status == .notFound && String(buffer: nobody.body).contains("Nobody has this card"))
            let open = try await get(client, "/test/open", nil)
            #expect(open.status == .ok && String(buffer: open.body).contains("out"))
        }
    }
}
