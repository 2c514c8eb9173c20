import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Support
import Testing
import Web

@testable import Notifier
@testable import Service

/// A school whose SMS go to a program on loopback, and a mother who has signed for her number.
struct SMSSchool: Sendable {
    /// What `sms_ru.py` was asked, or what `kannel.py` delivered.
    struct Text: Decodable, Sendable {
        let phone, text: String
        let ttl, coding, from: String?
    }

    /// Its signs must survive a query and a form.
    static let secret: String = "p+s w&d"

    let school: TalkingSchool
    let browsers: Browsers
    let parts: Parts
    let program: ServingProgram
    private let sender: SendPings

    var id: UUID { school.schools[0] }
    var mother: UUID { school.mother(0).id }
    var child: UUID { school.pupil(0).id }
    var database: Database { school.database }
    var texts: [Text] { get throws { try program.lines.map { try JSONDecoder().decode(Text.self, from: Data($0.utf8)) } } }

    static func start(_ script: String, _ arguments: [String] = []) async throws -> ServingProgram {
        try await ServingProgram(try TestServers.python, [Repository.file("Tests/Notifier/\(script)").path, secret] + arguments)
    }

    /// Tells a story against the emulator of SMS.RU, which gives the first requests these fates.
    static func withSMSRu(_ fates: [String] = [], _ tell: @escaping @Sendable (SMSSchool) async throws -> Void) async throws {
        let program: ServingProgram = try await start("sms_ru.py", fates)
        try await story(program, ["sms.sender": "sms.ru", "sms.url": program.address + "/sms/send"], tell)
    }

    static func withKannel(
        password: String = secret, hasCentre: Bool = true, _ tell: @escaping @Sendable (SMSSchool) async throws -> Void
    ) async throws {
        let program: ServingProgram = try await start("kannel.py", hasCentre ? [] : ["--no-centre"])
        let settings: [String: String] = [
            "sms.sender": "kannel", "sms.url": program.address + "/cgi-bin/sendsms", "sms.username": "zvonok", "sms.secret": password,
            "sms.from": "School7",
        ]
        try await story(program, settings, tell)
    }

    private static func story(
        _ program: ServingProgram, _ own: [String: String], _ tell: @escaping @Sendable (SMSSchool) async throws -> Void
    ) async throws {
        let settings: [String: String] = ["sms.secret": secret, "push.hosts": ""].merging(own) { $1 }
        let school: TalkingSchool = TalkingSchool(seed: 12)
        try await school.story(settings) { browsers in
            try await school.database.transaction { tx in
                try InformationApplication(
                    personID: school.mother(0).id, schoolID: school.schools[0], email: "a@example.org", phone: "+79990000714",
                    day: school.today
                )
                .record(by: school.person(.secretary).id, in: tx)
            }
            let parts: Parts = try await school.parts(settings)
            try await tell(SMSSchool(school: school, browsers: browsers, parts: parts, program: program, sender: SendPings(parts)))
        }
    }

    /// Does what `notifier sms-limit` does, and returns its line.
    @discardableResult
    func allow(limit: Int? = nil, kinds: Set<AlertKind>? = nil, at now: Date = Date()) async throws -> String {
        try await database.transaction { try SMSLimitCommand.set(limit: limit, kinds: kinds, for: id, at: now, in: $0) }
    }

    /// Ticks these kinds for SMS, and switches the quiet hours off.
    func choose(_ kinds: [AlertKind]) async throws {
        let ticks: [(String, String)] = kinds.map { ("on", SubscriptionPage.value(child, $0, .gateway)) }
        let browser: Browser = try await browsers.of(school.mother(0))
        try await expectEqual(browser.post("/notifier/subscription", ticks + [("from", "0"), ("until", "0")]).status, .seeOther)
    }

    /// Lets the child enter school, and returns the time as an SMS gives it.
    @discardableResult
    func childComes() async throws -> String {
        let now: Date = Date()
        let passage: PassageRecorded = PassageRecorded(
            passageID: .v7(), personID: child, schoolID: id, deviceID: .v7(), place: "главный вход", direction: .entered,
            occurredAt: now, receivedAt: now, day: SchoolZone.moscow.day(of: now), repaired: false)
        try await database.transaction { tx in
            try NotifierHearings.tell([Received(passage)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
        }
        return Words(catalogue: parts.pages.catalogue, language: .russian, zone: .moscow).format.time(now)
    }

    /// Queues pings to the mother, whose short text is their kind.
    func queue(_ kind: AlertKind, count: Int = 1, at now: Date = Date()) async throws {
        let pings: [Ping] = (0..<count).map { _ in
            Ping(
                id: .v7(), personID: mother, channel: .gateway, kind: kind, title: "Маша", text: "The long text", path: "/",
                expiresAt: now + 4 * 3600, schoolID: id, smsText: kind.rawValue)
        }
        try await database.transaction { try PingQueue.add(pings, at: now, in: $0) }
    }

    /// Runs the sender several times, each time late enough for a retry.
    func send(rounds: Int = 1, at now: Date = Date()) async throws {
        for round in 0..<rounds {
            _ = try await sender.round(at: now + (round == 0 ? 0 : 600))
            await sender.finish()
        }
    }

    func states() async throws -> [String] { try await database.rows("select state from ping order by state", as: String.self) }

    func finding() async throws -> ReadinessFinding { try await Self.finding(parts) }

    static func finding(_ parts: Parts) async throws -> ReadinessFinding {
        let readiness = await Readiness.examine(NotifierService.checks(parts).filter { $0.name == "gateway" }, limit: .seconds(60))
        #expect(readiness.ready, "the pages go on")
        return try #require(readiness.checks.first)
    }
}
