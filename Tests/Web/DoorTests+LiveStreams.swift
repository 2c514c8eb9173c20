import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Support
import Testing

@testable import Web

/// Live streams, their limit, and the polls that stand in for them.
extension DoorTests {
    @Test("a live page gets its events as the standard frames them, and a program without a token gets 401") func live() async throws {
        let token = try await token()
        let child = child
        try await withClient { client in
            let answer = try await get(client, "/test/children/\(child.text)/live", token, accept: "text/event-stream")
            expectEqual(answer.headers[.contentType], "text/event-stream")
            expectEqual(answer.headers[.xAccelBuffering], "no")
            expectEqual(String(buffer: answer.body), "retry: 2000\n\nevent: change\ndata: <p>1</p>\ndata: <p>2</p>\n\n")
            let out = try await get(client, "/test/children/\(child.text)/live", nil, accept: "text/event-stream")
            expectEqual(out.status, .unauthorized)
            expectEqual(out.headers[.contentType], "application/problem+json")
        }
    }

    @Test("a stream that has ended leaves its place to the next") func places() async throws {
        let token: String = try await token()
        try await withClient(maximumStreams: 1) { [child] client in
            for _ in 1...3 {
                let answer = try await get(client, "/test/children/\(child.text)/live", token, accept: "text/event-stream")
                expect(String(buffer: answer.body).hasPrefix("retry: 2000\n\n"))
            }
        }
    }

    @Test("without a place a page polls behind the same door, and a client that only knows the standard is paced too")
    func polls() async throws {
        let token: String = try await token()
        try await withClient(maximumStreams: 0) { [child, stranger] client in
            let headers: HTTPFields = [.accept: "text/event-stream", .cookie: "\(SessionToken.cookie)=\(token)", .lastEventID: "last"]
            let answer = try await client.execute(uri: "/test/children/\(child.text)/live?after=0", method: .get, headers: headers)
            expectEqual(answer.headers[.contentType], "text/event-stream")
            expect(String(buffer: answer.body).contains(/^event: change\ndata: last\n\nretry: [234]\d{4}\nid: next\nevent: poll\n/))
            try await expectEqual(get(client, "/test/children/\(stranger.text)/live", token, accept: "text/event-stream").status, .notFound)
            let board = try await get(client, "/test/children/\(child.text)/board", token, accept: "text/event-stream")
            expectEqual(String(buffer: board.body), "retry: 2000\n\n")
        }
    }
}
