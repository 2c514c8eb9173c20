import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Support
import Testing

@testable import Web

/// Forms that are refused, sent back or sent on to a sign-in.
extension DoorTests {
    @Test("a form sent without a sign-in leads back to its page, with that page's query") func formLeadsBack() async throws {
        let path: String = "/test/children/\(child.text)/diary"
        try await withClient { client in
            let headers: HTTPFields = [.accept: "text/html", .referer: "https://localhost/test/page?subject=%D0%AF&number=2"]
            let answer: TestResponse = try await client.execute(uri: path, method: .post, headers: headers)
            expectEqual(answer.headers[.location], Routes.address("/identity/sign-in", query: ["to": "/test/page?subject=%D0%AF&number=2"]))
        }
    }

    @Test("a form with a heap of accents comes back without it, and says why") func overweight() async throws {
        let token = try await token()
        let child = child
        try await withClient { client in
            let browser = Browser(client, cookies: [SessionToken.cookie: token])
            let page = try await browser.post(
                "/test/children/\(child.text)/limit", ["limit": "1" + String(repeating: "\u{301}", count: 20_000), "once": "1"],
                origin: "https://school.test")
            #expect(page.status == .unprocessableContent && page.body.contains("typed  Слишком длинный текст"))
        }
    }

    @Test("a form comes back with what was typed and what is wrong with it; a program gets the fields") func formAgain() async throws {
        let token = try await token()
        let child = child
        try await withClient { client in
            func post(_ accept: String) async throws -> TestResponse {
                try await client.execute(
                    uri: "/test/children/\(child.text)/limit", method: .post,
                    headers: [
                        .accept: accept, .contentType: "application/x-www-form-urlencoded", .cookie: "\(SessionToken.cookie)=\(token)", .origin: "https://school.test",
                    ], body: ByteBuffer(string: "limit=9999"))
            }
            let page = try await post("text/html")
            #expect(page.status == .unprocessableContent && String(buffer: page.body).contains("typed 9999 too &lt;much&gt;"))
            let json = try await post("application/json")
            #expect(json.status == .unprocessableContent && json.headers[.contentType] == "application/problem+json")
            #expect(String(buffer: json.body).contains("\"errors\":{\"limit\":\"too <much>\"}"))
        }
    }

    @Test("a request that is too large is told so with the limit, in the reader's words or as problem+json; strangers learn nothing by it")
    func tooLarge() async throws {
        let token = try await token()
        let (child, stranger) = (child, stranger)
        let large = ByteBuffer(repeating: UInt8(ascii: "a"), count: Oversize.usual + 1)
        try await withClient { client in
            func post(_ path: String, _ accept: String, _ token: String?, _ body: ByteBuffer? = nil) async throws -> TestResponse {
                var headers: HTTPFields = [.accept: accept, .contentType: "application/x-www-form-urlencoded", .origin: "https://school.test"]
                if let token { headers[.cookie] = "\(SessionToken.cookie)=\(token)" }
                return try await client.execute(uri: path, method: .post, headers: headers, body: body ?? large)
            }
            let path = "/test/children/\(child.text)/limit"
            let page = try await post(path, "text/html", token)
            #expect(page.status == .contentTooLarge && String(buffer: page.body).contains("За один раз можно отправить не больше 1\u{a0}МБ."))
            let json = try await post(path, "application/json", token)
            #expect(json.status == .contentTooLarge && json.headers[.contentType] == "application/problem+json")
            #expect(String(buffer: json.body).contains("\"status\":413"))
            #expect(String(buffer: json.body).contains(/"message":"[А-Я]/), "a script shows the title in the reader's language")
            try await expectEqual(post("/test/children/\(stranger.text)/limit", "text/html", token).status, .notFound)
            try await expectEqual(post(path, "text/html", nil).status, .seeOther)
            // To the last byte that is read, it is a form as any other.
            let most = ByteBuffer(string: "limit=" + String(repeating: "9", count: Oversize.usual - 6))
            try await expectEqual(post(path, "text/html", token, most).status, .unprocessableContent)
        }
    }

    @Test("a form whose token has run out is sent to renewal with what was typed, and by whoever cannot renew it to sign in") func formRenewal() async throws {
        let old = try await token(now: Date(timeIntervalSinceNow: -600))
        let child = child
        try await withClient { client in
            func post(_ cookie: String?) async throws -> TestResponse {
                var headers: HTTPFields = [.contentType: "application/x-www-form-urlencoded", .origin: "https://school.test"]
                if let cookie { headers[.cookie] = cookie }
                return try await client.execute(uri: "/test/children/\(child.text)/diary?day=1", method: .post, headers: headers, body: ByteBuffer(string: "a=b"))
            }
            let renewed = try await post("\(SessionToken.cookie)=\(old)")
            // 307: the browser repeats the form there, and it is repeated here afterwards.
            #expect(renewed.status == .temporaryRedirect)
            #expect(renewed.headers[.location] == "/identity/session/renewal?again=1&to=%2Ftest%2Fchildren%2F\(child.text)%2Fdiary%3Fday%3D1")
            let unknown = try await post(nil)
            #expect(unknown.status == .seeOther && unknown.headers[.location]?.hasPrefix("/identity/sign-in") == true)
        }
    }

    @Test("a form from another site changes nothing") func origin() async throws {
        let token = try await token()
        let child = child
        try await withClient { client in
            func post(_ extra: HTTPFields) async throws -> TestResponse {
                var headers: HTTPFields = [.contentType: "application/x-www-form-urlencoded", .cookie: "\(SessionToken.cookie)=\(token)"]
                for field in extra { headers.append(field) }
                return try await client.execute(uri: "/test/children/\(child.text)/diary", method: .post, headers: headers, body: ByteBuffer(string: "a=b"))
            }
            let own = try await post([.origin: "https://school.test"])
            #expect(own.headers[.location] == "/done?b")
            let refused: [HTTPFields] = [[.origin: "https://evil.test"], [.secFetchSite: "cross-site"], [:]]
            for fields in refused {
                let answer = try await post(fields)
                #expect(answer.status == .forbidden)
            }
            let same = try await post([.secFetchSite: "same-origin"])
            #expect(same.status == .seeOther)
        }
    }
}
