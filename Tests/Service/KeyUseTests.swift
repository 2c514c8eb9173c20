import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Service

@Suite("The use of API keys", .database(.messaging)) struct KeyUseTests {
    private struct Envelope: Decodable { let data: RecordAPIKeyUse }

    @Test("A process reports its running total when that has grown, and only a first use is urgent")
    func totals() async throws {
        let database: Database = TestDatabase.current.database
        let outbox: Outbox = Outbox(service: "bell")
        let use: APIKeyUse = APIKeyUse(keyID: .v7(), schoolID: .v7(), day: Day(daysSince1970: 20_777), scope: .meals, requests: 1)
        let book: KeyUseBook = KeyUseBook()
        for _ in 0..<2 { book.note(use) }
        #expect(book.hasNews)
        for _ in 0..<2 { try await book.carry(into: outbox, database) }
        book.note(use)
        #expect(!book.hasNews)
        try await book.carry(into: outbox, database)

        let bodies: [Data] = try await database.rows("select body from outbox order by seq", as: Data.self)
        let sent: [RecordAPIKeyUse] = try bodies.map { try EventCoding.decoder.decode(Envelope.self, from: $0).data }
        expectEqual(sent.map { $0.uses.map(\.requests) }, [[2], [3]])
        expectEqual(Set(sent.map(\.counterID)).count, 1)
    }
}
