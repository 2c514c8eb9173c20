import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Logging
import Postgres
import Service
import Support
import Synchronization
import Tables
import Testing

@testable import Access
@testable import Lists
@testable import Web

@Suite("Long lists and pasted cells", .database(AccessService.migrations)) struct LongListTests {
    /// Lets a test decide when each piece of work ends.
    private final class Work: Sendable {
        let begun: Mutex<Int> = Mutex<Int>(0)
        let allowed: Mutex<Int> = Mutex<Int>(0)

        func run(_ visit: Visit) async throws -> Answer {
            let number: Int = begun.withLock { count in
                count += 1
                return count
            }
            RowsDone(of: 10, for: visit).add(4)
            try await eventually { self.allowed.withLock { $0 >= number } }
            guard number != 2 else { throw FieldErrors(["file": "Не тот файл"]) }
            return .json(number)
        }
    }

    private let database: Database = TestDatabase.current.database

    @Test("One long list is worked on while three wait and more are refused; each response is its sender's alone, at any replica")
    func queue() async throws {
        var school: EdgeSchool = EdgeSchool()
        try await school.settle(in: database)
        let work: Work = Work()
        var book: RouteBook = RouteBook(service: "test")
        book.post("/test/lists", .seeOneself, about: .oneself) { try await work.run($0) }
        book.get("/test/lists/{list}", .seeOneself, about: .oneself) { $0.isAboutLongList ? try await work.run($0) : .noContent }
        book.markHeavy(from: "/test/lists") { !$0.path.hasSuffix("usual") }
        let replicas: [Router<BasicRequestContext>] = try (1...2).map { _ in
            let router: Router<BasicRequestContext> = Router()
            var host: WebHost = try WebHost(
                pages: Pages(nil, prefix: "/test"), database: database, publicAddress: "https://localhost", logger: Logger(label: "test"))
            host.patience = WebHost.Patience(page: .zero, other: .zero)
            host.register(book, on: router)
            return router
        }
        let second = Application(router: replicas[1])
        try await Application(router: replicas[0]).test(.router) { [school] one in
            try await second.test(.router) { other in try await play(work, school, one, other) }
        }
    }

    private func play(_ work: Work, _ school: EdgeSchool, _ one: TestClient, _ other: TestClient) async throws {
        let staff: Browser = Browser(one, headers: school.head(of: "staff"))
        let mother: Browser = Browser(one, headers: school.head(of: "mother"))
        let watcher: Browser = Browser(other, headers: school.head(of: "staff") + [.secFetchMode: "navigate"])
        let first: String = try #require(try await staff.get("/test/lists/a?x=1").location)
        try await eventually { try await watcher.get(first).body.contains("max=\"10\" value=\"4\"") }
        try await expectEqual(staff.get("/test/lists/a?x=1").location, first)
        try await expectEqual(staff.get(first).location, first)
        let refused: String = try #require(try await staff.post("/test/lists").location)
        try await expect(watcher.get(refused).body.contains("ждёт своей очереди"))
        try await expectEqual(staff.get("/test/lists/b").status, .tooManyRequests)
        try await expectEqual(staff.get("/test/lists/usual").status, .noContent)
        expectEqual(work.begun.withLock { $0 }, 1)

        work.allowed.withLock { $0 = 2 }
        try await eventually { try await watcher.get(first).body == "1" }
        try await eventually { try await watcher.get(refused).status == .unprocessableContent }
        try await expectEqual(mother.get(first).location, "/test/lists/a?x=1")
        try await expectEqual(mother.get(refused).status, .notFound)
        try await expectEqual(staff.get(first.replacing("/a?", with: "/b?")).location, "/test/lists/b?x=1")

        // HEAD is no download in the school's log, so GET neither joins its work nor reads its response.
        let head: HTTPFields = school.head(of: "staff")
        let probed: String = try #require(try await one.execute(uri: "/test/lists/c", method: .head, headers: head).headers[.location])
        try await expectEqual(staff.get(probed).location, "/test/lists/c")
        let fetched: String = try #require(try await staff.get("/test/lists/c").location)
        #expect(fetched != probed)
        work.allowed.withLock { $0 = 4 }
        try await eventually { try await database.rows("select count(status) from web_deferred_response", as: Int.self) == [4] }

        try await database.execute("update web_deferred_response set seen_at = now() - interval '61 minutes'")
        try await expectEqual(watcher.get(first).location, "/test/lists/a?x=1")
        try await database.execute(
            "update web_deferred_response set status = null, headers = null, body = null, seen_at = now() - interval '2 hours'")
        try await expectEqual(watcher.get(first).status, .conflict)
        try await DeferredResponses(database).deleteOld()
        try await expectEqual(watcher.get(first).location, "/test/lists/a?x=1")

        let queue: LongListQueue = LongListQueue()
        for _ in 1...4 { try queue.enter(UUID()) }
        #expect(throws: Problem.self) { try queue.enter(UUID()) }
    }

    @Test("A list is long by its rows or its cells, however small its file is") func measured() async throws {
        for (count, isLong) in [(2_000, false), (3_000, true)] {
            let rows: Data = Data(String(repeating: "a;b\r\n", count: count).utf8)
            let row: String = "<table-row number-rows-repeated='\(count)'><table-cell><p>a</p></table-cell></table-row>"
            let files: [Data] = try await [
                rows, Data(String(repeating: String(repeating: "a\t", count: 200) + "\n", count: count / 10).utf8),
                ZipWriter.zip([("users.csv", rows)]), ZipWriter.zip([("content.xml", Data("<table>\(row)</table>".utf8))]),
            ]
            expectEqual(files.map { LongList.isLong($0) }, [isLong, isLong, isLong, isLong])
        }
    }

    @Test("Ranges unfold only into as many inventory numbers as a list takes") func ranges() async throws {
        let text: String = "Название;Инвентарные номера\nАлгебра;101-106\nФизика;201-206\nХимия;106-107\n"
        let table: Table = try Table(TableFile(text: text), as: [ImportBooks.kind])
        let found: [Int] = try await database.dryRun { tx in
            let report = try ImportBooks(school: UUID(), table: NamedRows(table), maximumNumbers: 10).run(in: tx, at: Date())
            return [report.copies] + report.bad.map(\.line)
        }
        expectEqual(found, [7, 3, 4])
    }

    @Test("Pasted cells are loaded like a file, a long list through the background; refused cells stay in their field")
    func pasted() async throws {
        var school: EdgeSchool = EdgeSchool()
        try await school.settle(in: database)
        let router = try await AccessService.router(AccessService.parts(database: database))
        let route: String = ListDoor.books.path
        let address: String = try #require(school.requests(.post, route).first).address
        try await Application(router: router).test(.router) { [school] client in
            let staff: Browser = Browser(client, headers: school.head(of: "staff"))
            for (number, blanks, deferred) in [(1, 0, 0), (2, 3_000, 3)] {
                let cells: String = "\tАвтор\tНазвание\r\n\tЛосев\tКнига \(number)\r\n" + String(repeating: "\n", count: blanks)
                let preview: String = try #require(try await staff.post(address, ["text": cells]).location)
                try await expect(staff.get(preview).body.contains("Книга \(number)"))
                try await expectEqual(staff.post(preview).location, preview)
                try await eventually { try await database.rows("select count(taken_at) from brought_list", as: Int.self) == [number] }
                try await expectEqual(database.rows("select count(*) from web_deferred_response", as: Int.self), [deferred])
            }
            let both: Browser.Seen = try await staff.post(address, ["text": "<b>\tЛосев"], file: "file", named: "a.csv", Data("a".utf8))
            expect(both.status == .unprocessableContent && both.body.contains("Оставьте что-то одно"))
            #expect(both.body.contains("&lt;b&gt;\tЛосев</textarea>"))
            try await expect(staff.post(address, ["text": " \t\r\n"]).body.contains("Выберите файл"))
        }
    }
}
