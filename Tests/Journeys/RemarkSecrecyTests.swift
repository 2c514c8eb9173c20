import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Messaging
import NIOCore
import Postgres
import RabbitMQ
import Service
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import JournalCore
@testable import Ledger
@testable import Notifier
@testable import Web

/// JR-15, D-10: what teachers write for the parents alone reaches no pupil. He opens every address of every service himself, as a page, as
/// data and as a file; the walk reads the route books, so a new page is opened from its first day.
@Suite("No remark reaches the pupil") struct RemarkSecrecyTests {
    /// Stands in every word for the parents, and in no other.
    private static let secret = "Тайное"

    /// What was written about the child, corrected and taken back.
    private struct Words {
        let remarks: [RemarkChanged]
        let comments: [CommentChanged]
    }

    /// Writes, corrects and takes back words of both kinds through Journal, and gives what the others were told.
    private func write(_ seed: Int, _ world: World, in database: Database) async throws -> Words {
        var dice = SeededGenerator(seed: seed)
        let outbox = Outbox(service: "journal")
        let teacher = UUID.v7()
        let now = Date()
        let today = SchoolZone.moscow.day(of: now)
        // The first one stays as it is, so that there is something to find.
        for step in 0...6 {
            let isSecret = step == 0 || Bool.random(using: &dice)
            let id = UUID.v7()
            let word = isSecret ? Self.secret : "Открытое"
            let writing = WriteRemark(
                id: id, school: world.school, person: world.child, day: today, subject: nil, text: "\(word) \(seed) \(step)",
                isForParentsOnly: isSecret, by: teacher, byName: "А. М. Ветрова")
            let isCorrected = step > 0 && Bool.random(using: &dice)
            let isTakenBack = step > 0 && Bool.random(using: &dice)
            try await database.transaction { tx in
                try writing.run(at: now, in: tx, outbox: outbox)
                if isCorrected {
                    try Remark.own(id, about: world.child, by: teacher, in: tx)?.change(to: "\(word) иначе \(step)", in: tx, outbox: outbox)
                }
                if isTakenBack { try Remark.own(id, about: world.child, by: teacher, in: tx)?.change(to: nil, in: tx, outbox: outbox) }
            }
        }
        func all(_ table: String) async throws -> [(UUID, Int64, String, Bool)] {
            try await database.rows(
                "select id, version, body, ended from \(unescaped: table) where person_id = \(world.child)", as: UUID.self, Int64.self,
                String.self, Bool.self)
        }
        return Words(
            remarks: try await all("remark").map {
                RemarkChanged(
                    remarkID: $0.0, version: $0.1, personID: world.child, day: today, subject: nil, text: $0.2, by: "А. М. Ветрова",
                    at: now,
                    ended: $0.3)
            },
            comments: try await all("comment").map {
                CommentChanged(
                    commentID: $0.0, version: $0.1, personID: world.child, day: today, subject: nil, text: $0.2, by: "А. М. Ветрова",
                    at: now,
                    ended: $0.3)
            })
    }

    /// Founds a group of the child, whose teacher records today's meeting and writes to the parents from it. Returns the group.
    private func writeInMeeting(_ seed: Int, _ world: World, in database: Database) async throws -> UUID {
        let group: UUID = .v7()
        let today: Day = SchoolZone.moscow.day(of: Date())
        let purposes: [GroupPurpose] = [.extracurricular, .club, .extendedDay]
        try await database.transaction { tx in
            _ = try StudyGroups.found(group, .course, "Шахматы", "Шахматы", classes: [], school: world.school, in: tx)
            try purposes[abs(seed % purposes.count)].set(for: group, in: tx)
            _ = try GroupPeople.appoint(world.colleague, group, teaching: "Шахматы", from: today - 1, in: tx)
            _ = try GroupPeople.join(world.child, group, from: today - 1, in: tx)
            try GroupStates.changed([group], in: tx)
        }
        let token: String = try await world.token(world.colleague)
        try await Application(router: JournalService.router(JournalService.parts(database: database))).test(.router) { client in
            let teacher: Browser = Browser(client, cookies: [SessionToken.cookie: token])
            let lesson: [String: String] = ["topic": "Дебют", "homework": "Этюд", "cell-\(world.child.text)": "5"]
            try await expectEqual(teacher.post("/journal/groups/\(group.text)/lessons/\(today)/15", lesson).status, .seeOther)
            let remark: [String: String] = ["text": "\(Self.secret) о занятии", "lesson": "\(today)/15/\(group.text)"]
            try await expectEqual(teacher.post("/journal/children/\(world.child.text)/remarks", remark).status, .seeOther)
        }
        try await expectEqual(database.rows("select count(*) from remark where subject = 'Шахматы'", as: Int.self), [1])
        return group
    }

    // MARK: - Walking

    @Test("Journal: every page, export and file", .database(JournalService.migrations), arguments: Seeds.of(0..<3))
    func journal(seed: Int) async throws {
        let world = World()
        let database = TestDatabase.current.database
        try await world.settle(in: database)
        let things = try await World.OfJournal.settle(world, in: database)
        _ = try await write(seed, world, in: database)
        let club: UUID = try await writeInMeeting(seed, world, in: database)
        try await expect(walk(JournalService.self, world, things, club: club) >= 10, "his own pages open")
        let told = try await database.rows(
            "select type from outbox where convert_from(body, 'UTF8') like \("%\(Self.secret)%")", as: String.self)
        expectEqual(Set(told), [RemarkChanged.name], "no other event has it")
    }

    @Test("Notifier: feed, day, letters and alerts", .database(NotifierService.migrations), arguments: Seeds.of(0..<3))
    func notifier(seed: Int) async throws {
        let world = World()
        let database = TestDatabase.current.database
        try await world.settle(in: database)
        let things = try await World.OfNotifier.settle(world, in: database)
        let words = try await TestDatabase.with(JournalService.migrations) { journal in
            try await write(seed, world, in: journal.database)
        }
        let people = [world.child, world.mother]
        try await database.transaction { tx in
            try NotifierHearings.remember(
                contacts: people.map {
                    Received(
                        ContactChanged(
                            personID: $0, version: 1, email: "\($0.text)@example.org", emailConfirmed: true,
                            phone: nil, language: "ru",
                            ended: false))
                }, in: tx)
            try NotifierHearings.tell(words.remarks.map { Received($0) }, in: tx) {
                WhenSomethingHappens.notice(of: $0.event, version: $0.version)
            }
            try NotifierHearings.tell(words.comments.map { Received($0) }, in: tx) {
                WhenSomethingHappens.notice(of: $0.event, version: $0.version)
            }
        }
        try await expect(walk(NotifierService.self, world, things) >= 3, "his own pages open")
        try await expectEqual(database.rows("select count(*) from alert where person_id = \(world.child)", as: Int.self), [0])

        // The letter of the day, for both of them at any hour.
        try await database.execute(
            """
            insert into letter_choice (person_id, rhythm, send_at, weekday, unsubscribe_token)
            select person_id, 'daily', '00:00', 1, gen_random_uuid() from contact on conflict (person_id) do update set send_at = '00:00'
            """)
        try await database.execute("delete from digest")
        let parts = try await NotifierService.parts(database: database, settings: ["http.publicAddress": "https://school.test"])
        let digests = Digests(pages: parts.pages, publicAddress: "https://school.test", lag: -300)
        let letters = try await database.transaction { try digests.build(at: Date(), in: $0) }.letters
        #expect(letters.contains { $0.personID == world.mother && $0.text.contains(Self.secret) }, "she reads it")
        expect(letters.allSatisfy { $0.personID == world.mother || !$0.text.contains(Self.secret) && !$0.html.contains(Self.secret) })
    }

    @Test("The others never hear of it", .database(LedgerService.migrations)) func others() async throws {
        func hears<S: SchoolService>(_ service: S.Type) async throws -> Bool {
            let parts = try await S.parts(database: TestDatabase.current.database)
            return S.hearings(parts).contains { hearing in
                hearing.topology.bindings.contains {
                    $0.exchange == "school.events" && ($0.key == RemarkChanged.name || $0.key.contains("#") || $0.key.contains("*"))
                }
            }
        }
        try await expect(hears(NotifierService.self))
        let others = [
            try await hears(IdentityService.self), try await hears(LedgerService.self), try await hears(CanteenService.self),
            try await hears(AccessService.self), try await hears(JournalService.self),
        ]
        #expect(others.allSatisfy { !$0 })
    }

    /// Opens everything as the pupil, and as his mother, who must find it somewhere.
    ///
    /// - Returns: how many addresses were opened to the pupil.
    private func walk<S: SchoolService>(
        _ service: S.Type, _ world: World, _ things: @escaping StrangerTests.Things, club: UUID? = nil
    ) async throws -> Int {
        let parts = try await S.parts(database: TestDatabase.current.database)
        let book = S.routes(parts)
        let pupil = try await world.token(world.child, isPupil: true)
        let mother = try await world.token(world.mother, kids: [world.child])
        let secret = Self.secret
        return try await Application(router: try S.router(parts)).test(.router) { client in
            var opened = 0
            var found = 0
            for route in book.routes where route.method == .get {
                guard case .permitted = route.door, case .answer = route.act else { continue }
                let known = things(route.path).merging(
                    ["child": world.child, "class": world.ownClass, "group": world.ownGroup, "school": world.school]
                ) { $1 }
                let path = PathParameters.filled(route.path, day: SchoolZone.moscow.day(of: Date()).iso) { known[$0] }
                let paths: Set<String> = [path, path.replacing(world.ownGroup.text, with: (club ?? world.ownGroup).text)]
                for (path, accept) in paths.flatMap({ [($0, "text/html"), ($0, "application/json")] }) {
                    let his = try await Self.read(client, path, pupil, accept)
                    #expect(!his.text.contains(secret), "\(path) as \(accept)")
                    #expect(his.status.code < 500, "\(path): \(his.status)")
                    if his.status == .ok { opened += 1 }
                    if try await Self.read(client, path, mother, accept).text.contains(secret) { found += 1 }
                }
            }
            #expect(found > 0, "his mother reads it")
            return opened
        }
    }

    static func read(
        _ client: TestClient, _ path: String, _ token: String, _ accept: String
    ) async throws -> (status: HTTPResponse.Status, text: String) {
        let response = try await client.execute(
            uri: path, method: .get, headers: [.accept: accept, .cookie: "\(SessionToken.cookie)=\(token)"])
        let bytes = Data(response.body.readableBytesView)
        // A workbook is packed: what is in it is looked through file by file.
        guard bytes.starts(with: Data("PK".utf8)) else { return (response.status, String(buffer: response.body)) }
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).zip")
        defer { try? FileManager.default.removeItem(at: file) }
        try bytes.write(to: file)
        let unpack = """
            import sys, zipfile
            with zipfile.ZipFile(sys.argv[1]) as packed:
                for name in packed.namelist():
                    print(packed.read(name).decode("utf-8", "replace"))
            """
        return (response.status, try await ChildProcess.run(try TestServers.python, ["-c", unpack, file.path]))
    }
}
