import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import JWTKit
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Access

/// A school with a gate, two children of one family, a guard and an operator, behind its real routes.
private struct Gate: Sendable {
    let database = TestDatabase.current.database
    let outbox = Outbox(service: "access")
    let school = UUID.v7()
    let schoolClass = UUID.v7()
    let masha = UUID.v7()
    let egor = UUID.v7()
    let mother = UUID.v7()
    let guardsman = UUID.v7()
    let operatorOfSystem = UUID.v7()
    let teacher = UUID.v7()
    let key = ES256PrivateKey()
    let keyID = UUID.v7()
    static let card = "0001234567"

    private func open() async throws {
        func rights(_ person: UUID, _ role: Role?, _ children: [UUID] = []) -> Told<RightsChanged> {
            Told(
                RightsChanged(
                    personID: person, version: 1, roles: role.map { [RoleHeld(schoolID: school, role: $0, classID: nil)] } ?? [],
                    children: children.map { Guardianship(childID: $0, topics: Topic.allCases, isPrimary: true, until: nil) }))
        }
        func person(_ id: UUID, _ surname: String, _ given: String, _ gender: Gender, isPupil: Bool = true) -> Told<PersonChanged> {
            Told(
                PersonChanged(
                    personID: id, version: 1, name: PersonName(surname: surname, given: given, patronymic: nil), gender: gender, accent: .sea,
                    rosterNumber: nil, schoolID: school, classID: isPupil ? schoolClass : nil, isPupil: isPupil, ended: false))
        }
        let pupils = [masha, egor].enumerated().map { place, child in
            Told(
                PupilChanged(
                    personID: child, version: 1, schoolID: school, classID: schoolClass, accountNumber: "027000000\(place)",
                    pupilCode: "I44F2EUE\(place)", rosterNumber: nil, ended: false))
        }
        let people = [
            person(masha, "Белова", "Маша", .female), person(egor, "Белов", "Егор", .male),
            person(teacher, "Громова", "Ирина", .female, isPupil: false),
        ]
        let told = [rights(mother, nil, [masha, egor]), rights(guardsman, .gateGuard), rights(operatorOfSystem, .operatorOfSystem), rights(teacher, .subjectTeacher)]
        try await database.transaction { [self] tx in
            try Directory.apply(
                [
                    Told(
                        SigningKeyChanged(
                            keyID: keyID, version: 1, algorithm: "ES256", publicKey: key.publicKey.pemRepresentation,
                            validFrom: Date(timeIntervalSince1970: 0), validUntil: .distantFuture, ended: false))
                ], in: tx)
            try Directory.apply(
                [Told(SchoolChanged(schoolID: school, version: 1, name: "Набережная", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false))],
                in: tx)
            try Directory.apply([Told(ClassChanged(classID: schoolClass, schoolID: school, version: 1, grade: 7, letter: "Б", ended: false))], in: tx)
            try Directory.apply(people, in: tx)
            try Directory.apply(pupils, in: tx)
            try Directory.apply(told, in: tx)
        }
    }

    func story(maximumStreams: Int = .max, _ tell: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        try await open()
        let parts = try await AccessService.parts(database: database)
        let router = Router()
        WebHost(
            pages: parts.pages, database: parts.database, publicAddress: parts.publicAddress, logger: Logger(label: "test"),
            maximumStreams: maximumStreams
        ).register(AccessRoutes(parts: parts, users: nil).book, on: router)
        try await Application(router: router).test(.router) { try await tell($0) }
    }

    func get(_ client: TestClient, _ person: UUID, _ path: String) async throws -> Browser.Seen {
        try await browser(client, person).get(path)
    }

    func post(_ client: TestClient, _ person: UUID, _ path: String, _ form: [String: String]) async throws -> Browser.Seen {
        try await browser(client, person).post(path, form)
    }

    func browser(_ client: TestClient, _ person: UUID) async throws -> Browser {
        let kids = person == mother ? [masha, egor].map { SessionToken.Kid(id: $0, name: "Маша", accent: "sea") } : []
        let keys = await JWTKeyCollection().add(ecdsa: key, kid: JWKIdentifier(string: keyID.text))
        let token = try await keys.sign(
            SessionToken(person: person, session: .v7(), rights: 1, name: "Кто-то", kids: kids), kid: JWKIdentifier(string: keyID.text))
        return Browser(client, cookies: [SessionToken.cookie: token])
    }

    /// A device, a card of Masha's, and her way in this moment.
    func enter() async throws {
        let (school, masha, outbox) = (school, masha, outbox)
        try await database.transaction { tx in
            _ = try RegisterDevice(school: school, name: "gate-1", place: "Главный вход", direction: nil).run(in: tx, outbox: outbox)
            try AssignCard(person: masha, number: CardNumber(Self.card), kind: .serviceCard).run(in: tx, outbox: outbox)
        }
        let now = Date()
        func reading(_ seq: Int, _ card: String) -> RawMessage {
            RawMessage(
                routingKey: "device.gate-1.reading",
                body: Array("{\"boot\":1,\"seq\":\(seq),\"at\":\"\(now.iso8601)\",\"card\":\"\(card)\",\"direction\":\"in\"}".utf8), receivedAt: now)
        }
        let messages = [reading(1, Self.card), reading(2, "0009999999")]
        try await database.transaction { try WhenReadingArrives.react(to: messages, in: $0, outbox: outbox) }
    }
}

@Suite("Pages of Access", .serialized, .database(AccessService.migrations)) struct PagesTests {
    private let gate = Gate()

    private static func isWhole(_ seen: Browser.Seen) {
        #expect(seen.status == .ok)
        for wrong in ["[[", "{{", " style="] { #expect(!seen.body.contains(wrong)) }
    }

    @Test("a list of cards by name and class changes nothing before it was looked at; whom nobody knows comes back as a file")
    func cardLists() async throws {
        try await gate.story { [gate] client in
            let reader = try await gate.browser(client, gate.guardsman)
            let list = "ФИО;Класс;Номер карты\nБелова Маша;7-Б;123456\nЕгор Белов;7Б;23456789\nНиктоев Пётр;7Б;23456790\n"
            let path = "/access/schools/\(gate.school.text)/card-lists"
            Self.isWhole(try await reader.get(path))
            let address = try #require(try await reader.post(path, [:], file: "file", named: "карты.csv", Data(list.utf8)).location)
            let seen = try await reader.get(address)
            Self.isWhole(seen)
            for text in ["Что изменит список", "Белова Маша", "карт выдано", "Строка", "нет человека"] { #expect(seen.body.contains(text), "\(text)") }
            try await expectEqual(gate.database.rows("select count(*) from card", as: Int.self), [0])
            let done = try await reader.visit(try #require(try await reader.post(address).location))
            #expect(done.body.contains("Список загружен частично") && done.body.contains("1 строка не загружена"))
            try await expectEqual(gate.database.rows("select written from card order by 1", as: String.self), ["0000123456", "0023456789"])
            try await expect(reader.bytes(address + "/refused").starts(with: Data("PK".utf8)))
            let early = Data("person_number;number\n777001;0023456791\n".utf8)
            let waiting: String = try #require(try await reader.post(path, [:], file: "file", named: "карты.csv", early).location)
            _ = try await reader.post(waiting)
            let result: String = try await reader.get(waiting).body
            #expect(result.contains("Ни одна карта пока не выдана") && !result.contains("Список загружен"))
            try await expectEqual(gate.get(client, gate.mother, path).status, .notFound)
        }
    }

    @Test("an operator loads who a terminal's users are, then what it has stored; whom nobody knows is told, and nothing is counted twice")
    func terminalLogs() async throws {
        try await gate.story { [gate] client in
            let reader = try await gate.browser(client, gate.operatorOfSystem)
            let place = "/access/schools/\(gate.school.text)"
            try await expect(reader.get("\(place)/terminal-logs").body.contains("Сначала зарегистрируйте"))
            let (school, outbox) = (gate.school, gate.outbox)
            _ = try await gate.database.transaction {
                try RegisterDevice(school: school, name: "wall", place: "Вход", direction: nil).run(in: $0, outbox: outbox)
            }
            let day = SchoolZone.moscow.day(of: Date()) - 1
            func bring(_ list: String, _ name: String, _ text: String) async throws -> String {
                let answer = try await reader.post("\(place)/\(list)", ["about": "wall"], file: "file", named: name, Data(text.utf8))
                return try #require(answer.location, "\(answer.body)")
            }
            let marks = [("901", "08:05:11"), ("902", "09:00:00"), ("901", "13:40:02")].map { "      \($0)\t\(day) \($1)\t1\t0\t1\t0\n" }
            let log = marks.joined()
            let early = try await reader.get(try await bring("terminal-logs", "attlog.dat", log))
            Self.isWhole(early)
            #expect(early.body.contains("901, 902") && early.body.contains("Сначала загрузите список") && !early.body.contains("Загрузить</button>"))
            let spelled = "Номер в терминале;ФИО;Класс\n1,23E+08;Белова Маша;7Б\n"
            try await expect(reader.get(try await bring("terminal-users", "short.csv", spelled)).body.contains("сократила это число"))
            let users = try await bring("terminal-users", "users.csv", "Номер в терминале;ФИО;Класс\n0901;Белова Маша;7-Б\n902;Никтоев Пётр;7Б\n")
            try await expect(reader.get(users).body.contains("нет человека"))
            _ = try await reader.post(users)
            let address = try await bring("terminal-logs", "attlog.dat", log)
            let seen = try await reader.get(address)
            #expect(seen.body.contains("Загрузить</button>") && seen.body.contains("Вход (wall)") && seen.body.contains("чей номер 902"))
            try await expectEqual(gate.database.rows("select count(*) from passage", as: Int.self), [0])
            for _ in 1...2 { _ = try await reader.post(address) }
            let passages = try await gate.database.rows("select direction from passage order by occurred_at", as: String.self)
            #expect(passages == ["entered", "left"])
            let again = try await bring("terminal-logs", "attlog.dat", log)
            try await expect(!reader.get(again).body.contains("Загрузить</button>"))
            for stranger in [gate.mother, gate.guardsman] { try await expectEqual(gate.get(client, stranger, address).status, .notFound) }
        }
    }

    @Test("BY-09: the guard reads who is inside, class by class, with a way to each child's cards; one sentence is read aloud")
    func inside() async throws {
        let path = "/access/schools/\(gate.school.text)/inside"
        try await gate.story { [gate] client in
            let nobody = try await gate.get(client, gate.guardsman, path)
            Self.isWhole(nobody)
            #expect(nobody.body.contains("7\u{a0}«Б»") || nobody.body.contains("7 «Б»"))
            try await gate.enter()
            let page = try await gate.get(client, gate.guardsman, path)
            Self.isWhole(page)
            for text in [
                "Белова Маша", "/access/children/\(gate.masha.text)/cards", "id=\"class-7Б\" data-printed", "data-say", "data-live=\"\(path)/live\"", "0009999999",
            ] { #expect(page.body.contains(text), "\(text)") }
            #expect(!page.body.contains("Белов Егор"))
            // The whole list is no announcement: only the sentence in it is.
            #expect(!page.body.contains("aria-live"))
            try await expectEqual(gate.get(client, gate.guardsman, "/access/inside").location, path)
            for stranger in [gate.mother, gate.teacher, gate.operatorOfSystem] { try await expectEqual(gate.get(client, stranger, path).status, .notFound) }
        }
    }

    @Test("AX-01: while the gates' data are missing, the family is told neither that a child is in nor that he has not come")
    func attendanceWithoutData() async throws {
        try await gate.story { [gate] client in
            try await gate.enter()
            for isMissing in [true, false] {
                let until: Date = isMissing ? Date(timeIntervalSince1970: 1e9) : .distantFuture
                let event: PassagesConfirmed = PassagesConfirmed(
                    schoolID: gate.school, checkedAt: until, day: Day(daysSince1970: 0), passageCount: 0,
                    buildings: [.init(buildingID: gate.school, completeUntil: until)])
                try await gate.database.transaction { try GateGaps.store([event], in: $0) }
                let page: String = try await gate.get(client, gate.mother, "/access/attendance").body
                #expect(page.ranges(of: "нет данных турникетов с").count == (isMissing ? 2 : 0))
                #expect(["вход не отмечен", "в школе с"].allSatisfy { page.contains($0) != isMissing })
            }
        }
    }

    @Test("AX-01: a page that polls gets the child's day only when it has changed") func polledAttendance() async throws {
        try await gate.story(maximumStreams: 0) { [gate] client in
            let path: String = "/access/children/\(gate.masha.text)/attendance/live"
            let first: String = try await gate.get(client, gate.mother, path).body
            let cursor: Substring = try #require(first.firstMatch(of: /\nid: (.+)\n/)).output.1
            let quiet: String = try await gate.get(client, gate.mother, "\(path)?after=\(cursor)").body
            try await gate.enter()
            let entered: String = try await gate.get(client, gate.mother, "\(path)?after=\(cursor)").body
            expectEqual([first.contains("вход не отмечен"), quiet.hasPrefix("retry: "), entered.contains("в школе с")], [true, true, true])
        }
    }

    @Test("AX-01: the family reads the day of each child, and pages through the weeks")
    func attendance() async throws {
        try await gate.story { [gate] client in
            let empty = try await gate.get(client, gate.mother, "/access/attendance")
            Self.isWhole(empty)
            #expect(empty.body.ranges(of: "вход не отмечен<").count == 2)
            try await gate.enter()
            let page = try await gate.get(client, gate.mother, "/access/attendance")
            Self.isWhole(page)
            for text in ["Вошла в школу (Главный вход)", "rel=\"prev\"", "data-say", "?week="] { #expect(page.body.contains(text), "\(text)") }
            // Where the child is now belongs to the present week.
            let past = try await gate.get(client, gate.mother, "/access/attendance?week=2026-09-07")
            Self.isWhole(past)
            #expect(page.body.contains("в школе с") && !past.body.contains("в школе с") && !past.body.contains("data-live"))
            Self.isWhole(try await gate.get(client, gate.mother, "/access/children/\(gate.masha.text)/attendance"))
        }
    }

    @Test("A device is registered once, shows its password once, and is asked twice before it is taken out of service")
    func devices() async throws {
        let path = "/access/schools/\(gate.school.text)/devices"
        try await gate.story { [gate] client in
            let none = try await gate.get(client, gate.operatorOfSystem, path)
            Self.isWhole(none)
            #expect(none.body.contains("Устройств пока нет") || none.body.contains("class=\"state\""))
            let made = try await gate.post(client, gate.operatorOfSystem, path, ["name": "gate-7", "place": "Двор", "direction": ""])
            #expect(made.status == .created && made.body.contains("device/gate-7/reading, QoS 1") && made.body.contains(">device.gate-7<"))
            let wrong = try await gate.post(client, gate.operatorOfSystem, path, ["name": "gate-7", "place": "", "direction": "left"])
            #expect(wrong.status == .unprocessableContent && wrong.body.contains("aria-invalid") && wrong.body.contains("value=\"gate-7\""))
            #expect(wrong.body.contains("value=\"left\" selected"))
            let page = try await gate.get(client, gate.operatorOfSystem, path)
            Self.isWhole(page)
            #expect(page.body.contains("details class=\"confirm\"") && !page.body.contains("<dd><b>"))
            let end = try #require(page.body.firstMatch(of: /action="(\/access\/devices\/[^"]*\/end)"/)).output.1
            try await expectEqual(gate.post(client, gate.guardsman, String(end), [:]).status, .notFound)
            try await expectEqual(gate.post(client, gate.operatorOfSystem, String(end), [:]).location, path)
            expect(!(try await gate.get(client, gate.operatorOfSystem, path)).body.contains("gate-7"))
        }
    }

    @Test("AX-05: a card is given in any notation, blocked and opened again; a wrong number comes back with words beside it")
    func cards() async throws {
        let path = "/access/children/\(gate.masha.text)/cards"
        try await gate.story { [gate] client in
            let none = try await gate.get(client, gate.guardsman, path)
            Self.isWhole(none)
            #expect(none.body.contains("autofocus"))
            let wrong = try await gate.post(client, gate.guardsman, path, ["number": "не номер", "kind": "bracelet"])
            #expect(wrong.body.contains("value=\"bracelet\" selected"), "what was chosen stays")
            #expect(wrong.status == .unprocessableContent && wrong.body.contains("value=\"не номер\"") && wrong.body.contains("number-wrong"))
            try await expectEqual(gate.post(client, gate.guardsman, path, ["number": Gate.card, "kind": "bracelet"]).location, path)
            let page = try await gate.get(client, gate.guardsman, path)
            Self.isWhole(page)
            let status = try #require(page.body.firstMatch(of: /action="(\/access\/cards\/[^"]*\/status)"/)).output.1
            #expect(page.body.contains("value=\"blocked\"") && page.body.contains("браслет"))
            // In the form in which the guard knows the card.
            #expect(page.body.contains(">\(Gate.card)</th>"))
            try await expectEqual(gate.post(client, gate.guardsman, String(status), ["status": "blocked"]).location, path)
            try await expect(gate.get(client, gate.guardsman, path).body.contains("value=\"active\""))
            try await expectEqual(gate.get(client, gate.mother, path).status, .notFound)
        }
    }
}
