import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Authorities that publish news", .database(NotifierService.migrations)) struct PublisherTests {
    let database = TestDatabase.current.database

    /// The identifier that released versions derive from a name in lower case.
    private func released(_ words: String) -> UUID {
        .derived(from: UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)), "authority \(words)")
    }

    private func id(of name: String, _ kind: Publisher.Kind = .authority) async throws -> UUID {
        try await database.read { try Publisher.authority(kind, name, in: $0).id }
    }

    @Test("case, spaces and «ё» make no second authority") func folding() async throws {
        for name in ["Комитет  по делам МОЛОДЁЖИ", "комитет по делам молоде\u{308}жи"] {
            try await expectEqual(id(of: name), released("комитет по делам молодежи"))
        }
    }

    @Test("an authority stored with a separate accent keeps its identifier") func stored() async throws {
        let known = Publisher(id: released("раи\u{306}он"), kind: .authority, name: "Раи\u{306}он")
        let story = NewsStory(
            id: .v7(), publisher: known, schoolID: .v7(), writtenBy: .v7(), title: "Ярмарка", text: "В субботу.", publishedAt: Date(),
            isWithdrawn: false)
        try await database.transaction { try story.publish(in: $0) }
        for name in [known.name, "Район"] { try await expectEqual(id(of: name), known.id) }
        try await expect(id(of: "Район", .regionalOperator) != known.id)
    }
}
