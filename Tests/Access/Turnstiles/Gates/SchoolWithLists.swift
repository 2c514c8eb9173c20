import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support

@testable import Access

/// A gate as the manual describes it: it collects parts, and applies changes only to the version that they start from.
struct ModelGate: Sendable {
    private(set) var version: Int64 = 0
    private(set) var entries: [String: GateList.Entry] = [:]
    private var collected: [[Int64?]: [Int: GateList]] = [:]

    /// - Returns: whether a message is complete, so that the gate sends its status.
    mutating func take(_ part: GateList) -> Bool {
        let key = [part.version, part.since]
        collected[key, default: [:]][part.part] = part
        guard let parts = collected[key]?.values, parts.count == part.parts else { return false }
        collected[key] = nil
        guard part.since == nil || part.since == version else { return true }
        if part.since == nil { entries = [:] }
        for entry in parts.flatMap(\.remove) { entries[entry.card] = nil }
        for entry in parts.flatMap(\.add) { entries[entry.card] = entry }
        version = part.version
        return true
    }
}

/// Two schools whose gates keep lists, with a clock that the test moves and no broker.
final class SchoolWithLists {
    let database = TestDatabase.current.database
    let outbox = Outbox(service: "access")
    let school = UUID.v7()
    let other = UUID.v7()
    let replies = ModeReplies.Owed()
    /// Noon in Moscow.
    var now = SchoolZone.moscow.start(of: SchoolZone.moscow.day(of: Date())) + 12 * 3600
    var gates: [String: ModelGate] = [:]
    private var version: Int64 = 0

    var today: Day { SchoolZone.moscow.day(of: now) }

    @discardableResult
    func register(
        _ name: String, at school: UUID? = nil, _ format: CardFormat = CardFormat(notation: .hex), broker: BrokerPlace = BrokerPlace()
    ) async throws -> RegisterDevice.Credentials {
        let device = RegisterDevice(
            school: school ?? self.school, name: name, place: "Вход", direction: nil, broker: broker,
            settings: DeviceSettings(cards: format, keepsList: true))
        gates[name] = ModelGate()
        return try await database.transaction { [outbox] in try device.run(in: $0, outbox: outbox) }
    }

    /// Places pupils as Identity's events do.
    func place(_ pupils: [UUID], at school: UUID, ended: Bool = false) async throws {
        version += 1
        let told = pupils.map {
            Told(
                PupilChanged(
                    personID: $0, version: version, schoolID: school, classID: nil, accountNumber: $0.text, pupilCode: "I44F2EUE1",
                    rosterNumber: nil, ended: ended))
        }
        try await database.transaction { [outbox] tx in
            try Directory.apply(told, in: tx)
            try WhenPupilsLeave.react(pupils, in: tx, outbox: outbox)
        }
    }

    func employ(_ person: UUID, at schools: [UUID]) async throws {
        version += 1
        let roles = schools.map { RoleHeld(schoolID: $0, role: .librarian, classID: nil) }
        let told = Told(RightsChanged(personID: person, version: version, roles: roles, children: []))
        try await database.transaction { try Directory.apply([told], in: $0) }
    }

    @discardableResult
    func issue(_ hex: String, to person: UUID) async throws -> UUID {
        let assign = AssignCard(person: person, number: try CardNumber(hex, as: .hex), kind: .serviceCard)
        let outcome = try await database.transaction { [outbox] in try assign.run(in: $0, outbox: outbox) }
        switch outcome {
        case .assigned(let id), .unchanged(let id): return id
        }
    }

    func set(_ card: UUID, _ status: CardStatus) async throws {
        _ = try await database.transaction { [outbox] in try ChangeCard(card: card, status: status).run(in: $0, outbox: outbox) }
    }

    /// One round of the sender.
    func sent() async throws -> [(gate: String, part: GateList)] { try await Self.sent(at: now, in: database) }

    static func sent(at now: Date, in database: Database) async throws -> [(gate: String, part: GateList)] {
        var letters: [GatePost.Letter] = []
        for school in try await DueLists.schools(at: now, in: database) {
            letters += try await database.transaction { try DueLists.letters(of: school, at: now, in: $0) }
        }
        return try letters.map { ($0.name, try JSONDecoder().decode(GateList.self, from: Data($0.body))) }
    }

    func say(_ body: String, from name: String) async throws {
        let message = RawMessage(routingKey: "device.\(name).status", body: Array(body.utf8), receivedAt: now)
        try await database.transaction { [replies] in try WhenStatusArrives.react(to: [message], replies: replies, in: $0) }
    }

    func confirm(_ name: String) async throws { try await say(#"{"list":\#(gates[name]?.version ?? 0)}"#, from: name) }

    /// One round in which nothing is lost.
    @discardableResult
    func deliver() async throws -> [GateList] {
        let all = try await sent()
        for (name, part) in all where gates[name]?.take(part) == true { try await confirm(name) }
        return all.map(\.part)
    }

    /// What opens at a gate after one round.
    func opening(at name: String) async throws -> Set<String> {
        try await deliver()
        return Set(gates[name]?.entries.keys.map(\.self) ?? [])
    }

    func state(of name: String) async throws -> AllowList.State? {
        try await database.read { tx in try Device.named([name], in: tx)[name].flatMap { try AllowList.state(of: $0, in: tx) } }
    }

    func count(_ rows: String) async throws -> Int {
        try await database.rows("select count(*) from \(unescaped: rows)", as: Int.self).first ?? 0
    }
}
