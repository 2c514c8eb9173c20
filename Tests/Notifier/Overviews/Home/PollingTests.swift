import CoreMetrics
import Foundation
import Hummingbird
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Notifier
@testable import Web

@Suite("Live pages on a replica that has too many streams", .database(NotifierService.migrations), .timeLimit(.minutes(5)))
struct PollingTests {
    private let school: SchoolOfTests = SchoolOfTests()

    private func withFullReplica(_ body: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        try await school.open()
        // What the fixtures have noted is told before a page takes its version.
        await LiveFeed.changes.tell(school.database)
        let parts: Parts = try await NotifierService.parts(database: school.database, settings: ["http.maximumStreams": "0"])
        try await Application(router: NotifierService.router(parts)).test(.router) { try await body($0) }
    }

    /// Returns a poll's events and its cursor, and checks how it ends.
    private func poll(_ address: String, by reader: UUID, _ client: TestClient) async throws -> (events: String, cursor: String) {
        let text: String = try await school.get(client, address, reader, accept: "text/event-stream").1
        let end = try #require(text.firstMatch(of: /retry: (\d+)\nid: ([\w.-]+)\nevent: poll\ndata: \1\n\n$/))
        expect(LivePoll.pause.contains(Int(end.output.1) ?? 0))
        return (String(text[..<end.range.lowerBound]), String(end.output.2))
    }

    private func change(_ key: UUID) async {
        LiveFeed.changes.note([key])
        await LiveFeed.changes.tell(school.database)
    }

    @Test("a family's poll brings only the children who have changed since the page or the last poll") func family() async throws {
        let both: [UUID] = [school.masha, school.egor]
        try await withFullReplica { client in
            let address: String = "/notifier/live?children=\(both[0].text),\(both[1].text)&version=\(LiveFeed.changes.version())"
            let quiet = try await poll(address, by: school.mother, client)
            expectEqual(quiet.events, "")
            await change(school.egor)
            let changed = try await poll("\(address)&after=\(quiet.cursor)", by: school.mother, client)
            expectEqual(both.map { changed.events.contains("brief-\($0.text)") }, [false, true])
            try await expectEqual(poll("\(address)&after=\(changed.cursor)", by: school.mother, client).events, "")
            let whole = try await poll("\(address)&after=0", by: school.mother, client)
            expectEqual(both.map { whole.events.contains("brief-\($0.text)") }, [true, true])
        }
    }

    @Test("a family's poll brings the count of messages only after the reader's own mailbox has changed") func unread() async throws {
        try await withFullReplica { client in
            let address: String = "/notifier/live?children=\(school.masha.text)&version=\(LiveFeed.changes.version())"
            await LiveThreads.wake([school.masha], school.database)
            try await expectEqual(poll(address, by: school.mother, client).events, "")
            await LiveThreads.wake([school.mother], school.database)
            let events: String = try await poll(address, by: school.mother, client).events
            expect(events.hasPrefix("event: unread\n"))
            expectEqual([#""section":"messages""#, #""count":0"#, "event: kid"].map { events.contains($0) }, [true, true, false])
        }
    }

    @Test("a poll about somebody else's child only reloads the page") func stranger() async throws {
        try await withFullReplica { client in
            let address: String = "/notifier/live?children=\(school.egor.text)&version=\(LiveFeed.changes.version())"
            try await expectEqual(poll(address, by: school.masha, client).events, ServerEvent("kid", "").frame)
        }
    }

    @Test("JR-15: one child's first poll brings his article, and a remark brings it again to adults only") func child() async throws {
        try await withFullReplica { client in
            let address: String = "/notifier/children/\(school.masha.text)/live"
            for reader in [school.mother, school.masha] {
                let first = try await poll(address, by: reader, client)
                expect(first.events.contains("Маша"))
                await change(LiveFeed.remarks(about: school.masha))
                let next = try await poll("\(address)?after=\(first.cursor)", by: reader, client)
                expectEqual(next.events.isEmpty, reader == school.masha)
            }
        }
    }

    @Test("the list of threads is sent again only after the mailbox has changed") func threads() async throws {
        try await withFullReplica { client in
            let first = try await poll("/notifier/messages/live", by: school.mother, client)
            let address: String = "/notifier/messages/live?after=\(first.cursor)"
            let quiet = try await poll(address, by: school.mother, client)
            await LiveThreads.wake([school.mother], school.database)
            let changed = try await poll(address, by: school.mother, client)
            expectEqual([first, quiet, changed].map { $0.events.hasPrefix("event: change") }, [true, false, true])
        }
    }

    @Test("every live page of Notifier can poll") func everyRoute() async throws {
        let routes: [RouteBook.Route] = try await NotifierService.routes(school.parts).routes
        let live: [RouteBook.Route] = routes.filter { if case .live = $0.act { true } else { false } }
        expect(!live.isEmpty)
        expectEqual(live.filter { $0.poll == nil }.map(\.path), [])
    }

    @Test("the operator sees the open streams and the polls") func metrics() {
        let noted: NotedMetrics = NotedMetrics()
        withMetricsFactory(noted) {
            let limit: LiveStreamLimit = LiveStreamLimit(maximum: 1)
            let places: [LiveStreamLimit.Place?] = [limit.admit(canPoll: true), limit.admit(canPoll: true), limit.admit(canPoll: false)]
            for place in places + places { place?.release() }
        }
        expectEqual(noted.values("zvonok_live_streams"), [0, 1, 2, 1, 0])
        expectEqual(noted.values("zvonok_live_polls_total"), [0, 1])
    }
}
