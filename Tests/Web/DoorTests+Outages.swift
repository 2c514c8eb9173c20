import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Support
import Testing

@testable import Web

/// What a proxy or a phone needs to serve pages in a service's place.
extension DoorTests {
    @Test("only a proxy that offers it serves shared assets and renews a token, and it renews only for a quick page that a person opens")
    func proxyOffers() async throws {
        let expired: String = "\(SessionToken.cookie)=\(try await token(now: Date() - 900))"
        try await withClient { client in
            func ask(_ path: String, _ method: HTTPRequest.Method = .get, without: HTTPField.Name = .age) async throws -> TestResponse {
                var headers: HTTPFields = [.zvonokProxy: "assets renewal", .cookie: expired, .accept: "text/html,application/xhtml+xml"]
                headers[without] = nil
                return try await client.execute(uri: path, method: method, headers: headers)
            }
            let diary: String = "/test/children/\(child.text)/diary"
            try await expectEqual(ask(diary).headers[.xAccelRedirect], "@renewal")
            let others: [TestResponse] = try await [
                ask(diary, .post), ask(diary, .head), ask("/test/report"), ask(diary, without: .zvonokProxy), ask(diary, without: .cookie),
                ask(diary, without: .accept),
            ]
            for other in others { expect(other.status.kind == .redirection && other.headers[.xAccelRedirect] == nil) }
            try await expect(String(buffer: ask("/test/offline").body).contains("href=\"/shared/assets/zvonok."))
            try await expect(String(buffer: ask("/test/offline", without: .zvonokProxy).body).contains("href=\"/test/assets/zvonok."))
        }
    }

    @Test("a service stands in for a failed one with the reader's other sections, and never leads to another site")
    func outage() async throws {
        let valid: String = "\(SessionToken.cookie)=\(try await token())"
        let expired: String = "\(SessionToken.cookie)=\(try await token(now: Date() - 900)); \(SessionToken.renewalCookie)=1"
        try await withClient { client in
            func ask(_ failed: String, _ cookie: String = "") async throws -> TestResponse {
                try await client.execute(uri: "/test/outage", method: .get, headers: [.zvonokFailed: failed, .cookie: cookie])
            }
            func page(_ failed: String, _ cookie: String = "") async throws -> String {
                let answer: TestResponse = try await ask(failed, cookie)
                expect(answer.status == .serviceUnavailable)
                return String(buffer: answer.body)
            }
            let services: Set<String> = ["identity", "ledger", "canteen", "access", "journal", "notifier"]
            for service in services {
                let text: String = try await page(service == "notifier" ? "GET /" : "GET /\(service)/page", valid)
                expect(Set(text.matches(of: /data-service="(\w+)"/).map { String($0.output.1) }) == services.subtracting([service]))
            }
            // Without `data-away` scripts take the page for a sign-out, and erase the till's copy and typed text.
            let signIn: String = try await page("GET /identity/session/renewal?to=/", expired)
            expect(signIn.contains("Войти сейчас нельзя") && signIn.contains("<body data-away") && !signIn.contains("data-service"))
            let form: String = try await page("POST /ledger/desk", expired)
            #expect(form.contains("могло не дойти") && !form.contains("Проверить снова"))
            try await expectEqual(ask("GET /").headers[.location], "/identity/sign-in")
            try await expectEqual(ask("GET /ledger/money", expired).headers[.location], "/identity/session/renewal?to=%2Fledger%2Fmoney")
            for address in ["//other.test", "/\\other.test", "/\t/other.test", "https://other.test"] {
                try await expect(!page("GET \(address)", valid).contains("other.test"))
            }
            try await expectEqual(get(client, "/test/outage", nil).status, .notFound)
        }
    }

    @Test("BY-17: a page says whose it is and what a family may keep")
    func pocket() async throws {
        let token = try await token()
        let (mother, child) = (mother, child)
        try await withClient { client in
            func read(_ path: String) async throws -> TestResponse { try await get(client, path, nil) }
            let page = try await get(client, "/test/open", token)
            expect(page.headers[.zvonokReader] == mother.text)
            let kept = try #require(String(buffer: page.body).firstMatch(of: /data-pocket="([^"]*)"/)?.output.1).split(separator: " ")
            expect(kept.first == "/" && kept.contains("/journal/children/\(child.text)/diary"))
            #expect(!kept.contains { $0.hasPrefix("/ledger") })
            let nobody = try await read("/test/offline")
            expect(nobody.status == .ok && nobody.headers[.zvonokReader] == nil && !String(buffer: nobody.body).contains("data-pocket"))
        }
    }
}
