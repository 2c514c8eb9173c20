import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Support
import Testing

@testable import Web

/// The answers to HEAD and to undeclared addresses.
extension DoorTests {
    @Test("an address that nobody declared is not found by any method, and says nothing else") func methods() async throws {
        let token = try await token()
        try await withClient { client in
            for method in [HTTPRequest.Method.get, .post, .put, .delete, .patch] {
                let answer = try await client.execute(
                    uri: "/test/open/x", method: method, headers: [.cookie: "\(SessionToken.cookie)=\(token)"])
                expect(answer.status == .notFound && answer.headers[.contentSecurityPolicy] != nil, "\(method)")
            }
        }
    }

    @Test("HEAD answers as GET does, without the body: pages, refusals, assets and streams") func head() async throws {
        let (token, child) = (try await token(), child.text)
        let script = try Assets(nil, prefix: "/test").address(of: "app.js")
        let paths = [
            "/test/open", "/test/open.json", "/test/open/x", "/test/children/\(child)/diary", "/test/children/\(UUID().text)/diary",
            "/test/children/\(child)/live", "/test/first", script, "/test/openapi.json", "/test/offline",
        ]
        try await withClient { client in
            for path in paths {
                for headers: HTTPFields in [[:], [.cookie: "\(SessionToken.cookie)=\(token)"]] {
                    let whole = try await client.execute(uri: path, method: .get, headers: headers)
                    let head = try await client.execute(uri: path, method: .head, headers: headers)
                    expect(head.status == whole.status && head.headers == whole.headers, "\(path)")
                    expect(head.body.readableBytes == 0, "\(path)")
                }
            }
        }
    }
}
