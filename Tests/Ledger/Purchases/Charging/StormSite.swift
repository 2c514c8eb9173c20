import Curl
import Directory
import Events
import Foundation
import HTTPTypes
import JWTKit
import Kernel
import Logging
import Messaging
import Postgres
import RabbitMQ
import Service
import Support
import Synchronization
import Testing
import Web

@testable import Ledger

/// A database and a virtual host of one test's own on the ``StormServers``, two copies of the real executable on them, and a school
/// with its families; copies and servers can be killed and come back.
///
/// Copies 0 and 1 are Ledger's. Two of Canteen, 2 and 3, are there when `CanteenOfStorm` has made room for them.
final class StormSite: Sendable {
    struct NobodyAnswers: Error {
        let path: String
    }

    /// How long anything may take before the test gives up: never reached by a machine that does anything at all.
    static let patience = Duration.seconds(300)

    struct Family: Sendable {
        let guardian = UUID.v7()
        let children = (0..<3).map { _ in UUID.v7() }
    }

    private let servers: StormServers
    /// The name of its database, of its virtual host and of its folder.
    private let room = "storm_\(UUID().uuidString.lowercased().prefix(8))"
    private var folder: String { "\(servers.folder)/\(room)" }
    let school = UUID.v7()
    let families = (0..<6).map { _ in Family() }
    let accountant = UUID.v7()
    let tutor = UUID.v7()
    let club = UUID.v7()
    let broker: BrokerConfiguration
    /// Ledger's own schema, as an administrator sees it.
    let ledger: Database
    let amqp: String
    private let variables: [String: String]
    private let copies = Mutex<[Int: ChildProcess]>([:])
    private let key = ES256PrivateKey()
    private let keyID = UUID.v7()
    /// Waits longer than a copy does for its database: what was not answered is not being done any more when it is sent again.
    private static let web = HTTPClient(within: .seconds(60), upTo: 1 << 20)

    var children: [UUID] { families.flatMap(\.children) }
    var conninfo: String { "\(servers.postgres) dbname=\(room)" }

    /// Where the executables of this build are: beside the tests.
    private static let programs = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath().deletingLastPathComponent()

    /// - Parameter variables: further settings of every copy.
    init(variables: [String: String] = [:]) async throws {
        self.variables = variables
        servers = try #require(StormServers.running, "a storm belongs to the suite StormTests")
        amqp = "\(servers.amqp)/\(room)"
        broker = try BrokerConfiguration(url: amqp, heartbeatSeconds: 5, name: "storm")
        ledger = Database(
            DatabaseConfiguration(conninfo: "\(servers.postgres) dbname=\(room)", poolSize: 3, schema: "ledger"), logger: Logger(label: "storm"))
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        try await servers.makeRoom(room)
        try await migrate(0)
        let parts = try await LedgerService.parts(database: ledger, settings: ["rabbitmq.url": amqp])
        let channel = BrokerChannel(broker)
        var topology = Topology.shared
        for hearing in LedgerService.hearings(parts) + [.peers(of: "ledger", republications: [])] {
            topology = try topology.merging(hearing.topology)
        }
        // Who looked at a child is said to Identity: its queue is there, whether or not it listens.
        topology = try topology.merging(.consumed("identity.looks", from: "school.commands", keys: [RecordLooks.name, RecordAPIKeyUse.name]))
        topology = try topology.merging(.consumed("notifier.protections", from: "school.commands", keys: [ReportWeakening.name]))
        try await channel.declare(topology)
        await channel.close()
        try await openSchool()
    }

    private static func service(of copy: Int) -> String { copy < 2 ? "ledger" : "canteen" }
    private static func program(of copy: Int) -> String { programs.appendingPathComponent(service(of: copy).capitalized).path }

    /// Makes the schema of a copy's service.
    func migrate(_ copy: Int) async throws {
        try await ChildProcess.run(Self.program(of: copy), ["migrate", "--admin", conninfo], environment: environment(copy))
    }

    /// The variables of a copy's configuration.
    private func environment(_ copy: Int) -> [String: String] {
        let host = servers.postgres.split(separator: " ").filter { !$0.hasPrefix("user=") && !$0.hasPrefix("password=") }.joined(separator: " ")
        return [
            "POSTGRES_URL": "\(host) dbname=\(room) user=\(Self.service(of: copy)) password=of-the-storm", "RABBITMQ_URL": amqp,
            "HTTP_PORT": "\(port(copy))", "HEALTH_PORT": "\(healthPort(copy))", "HTTP_PUBLIC_ADDRESS": "https://localhost", "LOG_LEVEL": "warning", "LOG_SPANS": "false",
        ].merging(variables) { $1 }
    }

    func port(_ copy: Int) -> Int { servers.base + 90 + copy }
    private func healthPort(_ copy: Int) -> Int { servers.base + 94 + copy }

    // MARK: - Copies and servers

    /// Starts a copy; which of them answers does not matter to anybody.
    func start(_ copy: Int) throws {
        let process = try ChildProcess(
            Self.program(of: copy), ["serve"], environment: environment(copy), output: "\(folder)/copy-\(copy).log")
        try "\(process.id)\n".write(toFile: "\(folder)/copy-\(copy).pid", atomically: true, encoding: .utf8)
        copies.withLock { $0[copy] = process }
    }

    /// `kill -9`.
    func kill(_ copy: Int) {
        copies.withLock { $0.removeValue(forKey: copy) }?.kill9()
        forget(copy)
    }

    /// Its number may be another process's from now on.
    private func forget(_ copy: Int) { try? FileManager.default.removeItem(atPath: "\(folder)/copy-\(copy).pid") }

    func isRunning(_ copy: Int) -> Bool { copies.withLock { $0[copy].map { $0.end == nil } ?? false } }

    /// Whether a copy is ready. One that is asked to leave while it starts is ended by the signal, as any program.
    func isServing(_ copy: Int) async -> Bool {
        (try? await Self.web.send(.get, "http://127.0.0.1:\(healthPort(copy))/ready"))?.status == .ok
    }

    /// What a copy has said.
    func log(_ copy: Int) -> String { (try? String(contentsOfFile: "\(folder)/copy-\(copy).log", encoding: .utf8)) ?? "" }

    /// Asks all copies to leave and waits for them.
    func stop() async throws -> [ChildProcess.End?] {
        let all = copies.withLock { all in
            defer { all = [:] }
            return all
        }
        for process in all.values { process.signal(SIGTERM) }
        try await eventually(within: Self.patience, "all copies leave") { all.values.allSatisfy { $0.end != nil } }
        for copy in all.keys { forget(copy) }
        return all.values.map(\.end)
    }

    /// `kill -9` for `postgres` or `rabbitmq`; returns when it is back.
    func restart(_ server: String) async throws { try await servers.restart(server) }

    /// A command of `ledger`, until it could do its work: the database may be away.
    @discardableResult
    func command(_ words: String...) async throws -> String {
        try await persistently(within: Self.patience, whenever: { $0 is ChildProcess.Failed }) {
            try await ChildProcess.run(Self.program(of: 0), words, environment: environment(0))
        }
    }

    /// `ledger verify`.
    func verify() async throws -> String { try await ChildProcess.run(Self.program(of: 0), ["verify"], environment: environment(0)) }

    func end() async {
        for copy in 0...3 { kill(copy) }
        await ledger.close()
        await servers.clearRoom(room)
    }

    // MARK: - People

    /// The school and its pupils, as Identity tells of them.
    var opened: SchoolChanged {
        SchoolChanged(schoolID: school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
    }
    var pupils: [PupilChanged] {
        children.enumerated().map { place, child in
            PupilChanged(
                personID: child, version: 1, schoolID: school, accountNumber: "02700000\(10 + place)", pupilCode: "I44F2EU\(10 + place)", ended: false)
        }
    }

    private func openSchool() async throws {
        let now = Date()
        let pupils = pupils
        let signing = SigningKeyChanged(
            keyID: keyID, version: 1, algorithm: "ES256", publicKey: key.publicKey.pemRepresentation,
            validFrom: Date(timeIntervalSince1970: 0), validUntil: now + 86_400, ended: false)
        func role(_ person: UUID, _ role: Role) -> RightsChanged {
            RightsChanged(
                personID: person, version: 1, roles: [RoleHeld(schoolID: school, role: role, classID: nil)], children: [], ended: false)
        }
        let rights = [role(accountant, .accountant), role(tutor, .tutor)] + families.map { family in
            RightsChanged(
                personID: family.guardian, version: 1, roles: [],
                children: family.children.map { Guardianship(childID: $0, topics: Topic.allCases, isPrimary: true, until: nil) }, ended: false)
        }
        let offer = OfferService(
            id: club, school: school, provider: "Школа", title: "Кружок", about: "",
            terms: .init(rhythm: .month, from: SchoolZone.moscow.day(of: now) - 40, until: nil), price: .roubles(300), places: nil,
            audience: .init(grades: [], classes: []), by: accountant)
        try await ledger.transaction { [school, opened] tx in
            let outbox = Outbox(service: "ledger")
            try tx.openBooks(of: school, version: 1, zone: .moscow, at: now)
            for pupil in pupils { try WhenPupilAppears(pupil: pupil, version: 1).react(in: tx, outbox, at: now) }
            try Directory.apply([Told(opened)], in: tx)
            try Directory.apply(pupils.map { Told($0) }, in: tx)
            try Directory.apply([Told(signing)], in: tx)
            try Directory.apply(rights.map { Told($0) }, in: tx)
            try offer.run(in: tx, at: now)
        }
    }

    // MARK: - Asking

    /// Sends a form until some copy has answered it: the form's id makes it count once, however often it is sent.
    func post(_ path: String, _ form: [String: String], by person: UUID) async throws -> Int {
        let kids = families.first { $0.guardian == person }?.children ?? []
        let token = SessionToken(
            person: person, session: .v7(), rights: 1, name: "", kids: kids.map { .init(id: $0, name: "Ребёнок", accent: "sea") })
        let signed = try await JWTKeyCollection().add(ecdsa: key, kid: JWKIdentifier(string: keyID.text))
            .sign(token, kid: JWKIdentifier(string: keyID.text))
        let body = form.map { "\($0)=\($1.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "")" }.joined(separator: "&")
        var attempt = Int.random(in: 0...1)
        return try await persistently(within: Self.patience) {
            attempt += 1
            let answer = try await Self.web.send(
                .post, "http://127.0.0.1:\(port(attempt % 2))\(path)",
                [
                    .cookie: "\(SessionToken.cookie)=\(signed)", .origin: "https://localhost", .accept: "application/json",
                    .contentType: "application/x-www-form-urlencoded",
                ], body: Data(body.utf8))
            guard answer.status.code < 500 else { throw NobodyAnswers(path: path) }
            return answer.status.code
        }
    }

    /// What a till tells Canteen, by its key, until some copy has answered it.
    func tell(_ path: String, _ body: Data, key: String) async throws -> (status: Int, body: Data) {
        var copy = Int.random(in: 2...3)
        return try await persistently(within: Self.patience) {
            copy = 5 - copy
            let answer = try await Self.web.send(
                .post, "http://127.0.0.1:\(port(copy))\(path)",
                [.authorization: "Bearer \(key)", .accept: "application/json", .contentType: "application/json"], body: body)
            guard answer.status.code < 500 else { throw NobodyAnswers(path: path) }
            return (answer.status.code, answer.body)
        }
    }
}
