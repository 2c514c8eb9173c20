import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Messaging
@testable import Notifier
@testable import Web

@Suite("The one stream of a family's home page", .database(NotifierService.migrations), .timeLimit(.minutes(5)))
struct FamilyStreamTests {
    private typealias Stream = AsyncStream<ServerEvent>

    private let school: SchoolOfTests = SchoolOfTests()
    /// A stream draws the later of its request's moment and the present, so this noon holds for the whole test.
    private let now: Date = SchoolZone.moscow.start(of: SchoolZone.moscow.day(of: Date()) + 2) + 12 * 3600

    private func open(_ query: String, by reader: UUID, on feed: CommittedChanges = LiveFeed.changes) async throws -> Stream {
        let pages: Pages = try await school.parts.pages
        let viewer: Viewer = Viewer(personID: reader, sessionID: .v7(), rightsNumber: 1, name: "", isPupil: reader == school.masha)
        let visit: Visit = Visit(
            viewer: viewer, isSignedIn: true, sections: [], closed: [], schools: [], language: .russian, now: now, zone: .moscow,
            method: .get, path: "/notifier/live", head: [:], subject: .oneself, wantsJSON: false, address: "", device: nil,
            parameters: [:], queryItems: Form(encoded: query), body: Data(), catalogue: pages.catalogue)
        return try await LivePage(database: school.database, pages: pages, feed: feed).events(ofFamily: visit)
    }

    /// Hands an event to its consumer, as a batch of its own.
    private func hear<Heard: Events.Event>(_ event: Heard, on queue: String = "notifier.feed") async throws {
        let parts: Parts = try await school.parts
        let hearing: Hearing = try #require(NotifierService.hearings(parts).first { $0.queue == queue })
        let subscription: Subscription = try #require(hearing.subscriptions.first { $0.name == Heard.name })
        try await school.database.transaction { try subscription.handle([Received(event)], queue, $0, parts.outbox) }
        await hearing.afterBatch?(school.database)
    }

    private func remark(_ text: String, about child: UUID) async throws {
        try await hear(
            RemarkChanged(
                remarkID: .v7(), version: 1, personID: child, day: SchoolZone.moscow.day(of: now), subject: "Алгебра", text: text,
                by: "А. М. Ветрова", at: now, ended: false))
    }

    private func grant(_ topics: [UUID: [Topic]], version: Int) async throws {
        let grants: [Guardianship] = topics.map { Guardianship(childID: $0.key, topics: $0.value, isPrimary: false, until: nil) }
        try await hear(RightsChanged(personID: school.aunt, version: Int64(version), roles: [], children: grants), on: "notifier.directory")
    }

    @Test("what happens between the page and its stream arrives, and withdrawn rights clear the open page") func gap() async throws {
        try await school.open()
        try await grant([school.masha: Topic.allCases, school.egor: Topic.allCases], version: 2)
        let home: String = try await school.withClient(at: now) { try await school.get($0, "/notifier/home", school.aunt).1 }
        let link: Substring = try #require(home.firstMatch(of: /data-live="\/notifier\/live\?([^"]*)"/)).output.1
        try await remark("опоздал", about: school.egor)
        let stream: Stream = try await open(String(link).replacing("&amp;", with: "&"), by: school.aunt)
        let article: String = "\"brief-\(school.egor.text)\""
        let first: ServerEvent? = await stream.first { $0.data.contains(article) }
        expect(home.contains(article) && first?.data.contains("опоздал") == true)
        try await grant([school.masha: Topic.allCases, school.egor: [.attendance]], version: 3)
        let narrowed: ServerEvent? = await stream.first { $0.data.contains(article) && !$0.data.contains("опоздал") }
        try await grant([school.masha: Topic.allCases], version: 4)
        let reload: ServerEvent? = await stream.first { $0.data.isEmpty }
        #expect(narrowed != nil && reload != nil)
    }

    @Test("a change of the reader's mailbox brings the count of messages") func unread() async throws {
        try await school.open()
        let feed: CommittedChanges = CommittedChanges(channel: "test")
        let stream: Stream = try await open("children=\(school.masha.text)&version=\(feed.version())", by: school.mother, on: feed)
        feed.note([LiveThreads.mailbox(of: school.mother)])
        await feed.tell(school.database)
        var events: Stream.Iterator = stream.makeAsyncIterator()
        let event: ServerEvent? = await events.next()
        expectEqual(event?.name, "unread")
        expectEqual(event?.data.contains(#""section":"messages""#), true)
    }

    @Test("JR-15: a remark wakes the mother's page and not the pupil's") func remarkWakesAdults() {
        let remark: RemarkChanged = RemarkChanged(
            remarkID: .v7(), version: 1, personID: school.masha, day: SchoolZone.moscow.day(of: now), text: "тайное", by: "А. М. Ветрова",
            at: now)
        let key: UUID = LiveFeed.key(of: WhenSomethingHappens.notice(of: remark, version: 1))
        #expect(LiveFeed.keys(of: school.masha, for: school.mother).contains(key))
        #expect(!LiveFeed.keys(of: school.masha, for: school.masha).contains(key))
    }

    @Test("JR-15: only changed children come, never a stranger's, and a remark only to whom it is open now", arguments: Seeds.of(1...8))
    func generated(seed: Int) async throws {
        try await school.open()
        var dice: SeededGenerator = SeededGenerator(seed: 9500 + seed)
        let names: [UUID: String] = [school.masha: "Маша", school.egor: "Егор"]
        let both: [UUID] = [school.masha, school.egor]
        for child in both { try await remark("тайное", about: child) }
        var version: Int = 1
        func changeRights(of reader: UUID) async throws -> [UUID: [Topic]] {
            guard reader == school.aunt else { return [reader: []] }
            var topics: [UUID: [Topic]] = [:]
            for child in both where dice.chance(80) { topics[child] = Topic.allCases.filter { $0 == .attendance || dice.chance(50) } }
            version += 1
            try await grant(topics, version: version)
            return topics
        }
        for reader in (1...3).flatMap({ _ in [school.aunt, school.aunt, school.masha] }) {
            // Nothing else wakes this feed, so each change brings exactly one event.
            let feed: CommittedChanges = CommittedChanges(channel: "test")
            let named: [UUID] = dice.chance(50) ? both : [school.masha]
            var topics: [UUID: [Topic]] = try await changeRights(of: reader)
            let query: String = "children=,x,\((named + named).map(\.text).joined(separator: ","))&version=\(feed.version())"
            var events: Stream.Iterator = try await open(query, by: reader, on: feed).makeAsyncIterator()
            var isAllowed: Bool = named.allSatisfy { topics[$0] != nil }
            for _ in 1...4 where isAllowed {
                topics = try await changeRights(of: reader)
                let child: UUID = named[dice.below(named.count)]
                feed.note([child] + both.filter { !named.contains($0) })
                await feed.tell(school.database)
                isAllowed = topics[child] != nil
                guard isAllowed else { break }
                let text: String = await events.next()?.data ?? ""
                for (one, name) in names { expect(text.contains(name) == (one == child) && text.contains(one.text) == (one == child)) }
                expectEqual(text.contains("тайное"), topics[child]?.contains(.remarks))
            }
            guard !isAllowed else { continue }
            let rest: [String?] = await [events.next()?.data, events.next()?.data]
            expectEqual(rest, ["", nil])
        }
    }
}
