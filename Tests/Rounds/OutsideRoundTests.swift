import Foundation
import Logging
import Mail
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Notifier

@Suite("A poisoned item at another server") struct OutsideRoundTests {
    private let logger = Logger(label: "test")

    @Test("a device that the broker refuses keeps no other from its user, and stays due", .database(AccessService.migrations))
    func brokerUsers() async throws {
        let database: Database = TestDatabase.current.database
        let place = BrokerPlace(virtualHost: "rounds-\(UUID().uuidString.prefix(8).lowercased())")
        let management = Management(hosts: try BrokerManagement(address: TestServers.management))
        try await management.put("vhosts", place.virtualHost)
        try await RoundSeed.write(
            """
            select put('device', 'broker_user', '\(place.virtualHost).' || own(), 'password_hash',
                case own() when '\(RoundSeed.poisoned)' then 'no base64!' else encode(sha256(random()::text::bytea), 'base64') end)
            """, in: database)
        let users = BrokerUsers(database: database, management: management, broker: place, edgeExchange: "school.edge", logger: logger)
        for changed in [1, 0] {
            let failed = await #expect(throws: ItemsFailed.self) { try await users.round() }
            expect(failed.map { Array($0.errors.keys) } == ["device \(RoundSeed.poisoned)"] && failed?.changed == changed)
        }
        try await database.execute("update device set ended = true")
        try await expectEqual(users.round(), 1)
        try await management.delete("vhosts", place.virtualHost)
    }

    @Test("a returned letter that cannot be stored stays in the mailbox, and the next is read", .database(NotifierService.migrations))
    func returnedLetters() async throws {
        let database: Database = TestDatabase.current.database
        let folder: URL = FileManager.default.temporaryDirectory.appending(path: "returned-\(UUID())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        for (number, word) in [RoundSeed.poisoned, RoundSeed.healthy].enumerated() {
            try "Subject: \(word)\r\n\r\n\(word)\r\n".write(to: folder.appending(path: "\(number)"), atomically: true, encoding: .utf8)
        }
        let script: String = RoundSeed.folder.appending(path: "../Support/pop3_server.py").path
        let server = try await ServingProgram(try TestServers.python, [script, folder.path])
        defer { server.stop() }
        let mailbox = MailCollector(
            url: "pop3://127.0.0.1:\(server.port)", user: "returned@school.test", password: "right horse", requiresTLS: false)
        let returned = CollectReturned(context: JobContext(database, Outbox(service: "test"), logger: logger), mailbox: mailbox)
        try await RoundSeed.write("", in: database)
        try await RoundSeed.poison("unclear_return", in: database)
        await #expect(throws: ItemsFailed.self) { try await returned.collect() }
        try await expectEqual(database.rows("select count(*) from unclear_return", as: Int.self), [1])
        try await RoundSeed.heal(database)
        _ = try await returned.collect()
        try await expectEqual(database.rows("select count(*) from unclear_return", as: Int.self), [2])
    }
}
