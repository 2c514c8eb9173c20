import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Directory

/// Services are deployed one by one: rights pass between versions that know remarks as a topic and versions that do not.
@Suite("Remarks as a topic", .database(Migrations.messaging, DirectoryParts.migrations)) struct RemarksTopicTests {
    let database = TestDatabase.current.database

    /// A grant as versions read it that know seven topics.
    private struct EarlierGrant: Decodable {
        enum Word: String, Decodable { case diary, attendance, meals, money, messages, portfolio, certificate }
        let topics: [Word]
    }

    private func grant(_ child: UUID, _ fields: String) throws -> Guardianship {
        try EventCoding.decoder.decode(Guardianship.self, from: Data(#"{"childID": "\#(child.text)", \#(fields)}"#.utf8))
    }

    @Test("an earlier version reads a grant of every topic, and this one passes over the topics of a later one") func versions() throws {
        let whole = Guardianship(childID: .v7(), topics: Topic.allCases, isPrimary: true)
        let written = try EventCoding.encoder.encode(whole)
        try expectEqual(EventCoding.decoder.decode(EarlierGrant.self, from: written).topics.count, 7)
        try expectEqual(EventCoding.decoder.decode(Guardianship.self, from: written).topics, Topic.allCases)
        let later = try grant(.v7(), #""topics": ["meals"], "furtherTopics": ["sleep", "remarks"], "isPrimary": false"#)
        expectEqual(later.topics, [.meals, .remarks])
    }

    @Test(
        "parents keep remarks in earlier messages and in what was stored of them; other adults need the tick",
        arguments: [
            (#""topics": ["diary"], "isPrimary": true"#, true), (#""topics": ["diary"], "isPrimary": false, "isLegal": true"#, true),
            (#""topics": ["diary"], "isPrimary": false, "isLegal": false"#, false), (#""topics": ["meals"], "isPrimary": true"#, false),
            (#""topics": ["diary"], "furtherTopics": [], "isPrimary": false, "isLegal": false"#, false),
            (#""topics": [], "furtherTopics": ["remarks"], "isPrimary": false, "isLegal": false"#, true),
        ])
    func kept(fields: String, reads: Bool) async throws {
        let adult = UUID.v7()
        let child = UUID.v7()
        let told = try grant(child, fields)
        expectEqual(told.topics.contains(.remarks), reads)
        let rights = Told(RightsChanged(personID: adult, version: 1, roles: [], children: [told]))
        try await database.transaction { try Directory.apply([rights], in: $0) }
        func readers() async throws -> [UUID] {
            try await database.read { try Directory.guardians(of: child, topic: .remarks, on: World.today, in: $0) }
        }
        try await expectEqual(readers(), reads ? [adult] : [])
        guard !fields.contains("furtherTopics") else { return }
        let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../Shared/Directory/Migrations/004-remarks.sql")
        let migration = try String(contentsOf: file.standardized, encoding: .utf8)
        try await database.transaction { tx in
            try tx.execute("update directory_guardianship set topics = array_remove(topics, 'remarks')")
            try tx.script(migration)
        }
        try await expectEqual(readers(), reads ? [adult] : [])
    }
}
