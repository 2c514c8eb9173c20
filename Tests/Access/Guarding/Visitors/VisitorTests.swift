import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Visitors, and people without a card", .serialized, .database(AccessService.migrations)) struct VisitorTests {
    private let school = SchoolWithLibrary()

    // MARK: - Who is inside

    private static func card(_ place: Int) -> String { "000\(2_001_000 + place * 7)" }

    /// What reaches the service, and when: a message of the gate, or the guard's button.
    private enum Arrival: Sendable {
        case gate(String)
        case hand(UUID, Direction, Date)
    }

    private func openGate() async throws {
        let (school, outbox) = (school, school.outbox)
        try await school.database.transaction { tx in
            _ = try RegisterDevice(school: school.school, name: "gate-1", place: "Главный вход", direction: nil).run(in: tx, outbox: outbox)
            for (place, pupil) in school.pupils.enumerated() {
                try AssignCard(person: pupil, number: CardNumber(Self.card(place)), kind: .serviceCard).run(in: tx, outbox: outbox)
            }
        }
    }

    private func take(_ arrival: Arrival, at now: Date) async throws {
        let place = school.school
        let outbox = school.outbox
        try await school.database.transaction { tx in
            switch arrival {
            case .gate(let body):
                let message = RawMessage(routingKey: "device.gate-1.reading", body: Array(body.utf8), receivedAt: now)
                try WhenReadingArrives.react(to: [message], in: tx, outbox: outbox)
            case .hand(let person, let way, let time):
                let entry = EnterByHand(person: person, school: place, direction: way, place: "записала охрана")
                _ = try entry.run(at: time, writtenAt: now, in: tx, outbox: outbox)
            }
        }
    }

    private static func reading(_ number: Int, _ place: Int, _ way: Direction, at time: Date, isStored: Bool = false) -> String {
        let way = way == .entered ? "in" : "out"
        let one = "\"seq\":\(number),\"at\":\"\(time.iso8601)\",\"card\":\"\(card(place))\",\"direction\":\"\(way)\""
        return isStored ? "{\"boot\":1,\"readings\":[{\(one)}]}" : "{\"boot\":1,\(one)}"
    }

    @Test(
        "BY-09: who is inside is right after any order of passages by gate and by hand, late ones and doubled ones",
        arguments: Seeds.of(0..<6))
    func inside(seed: Int) async throws {
        try await school.open()
        try await openGate()
        var dice = SeededGenerator(seed: seed)
        var arrivals: [(at: Date, what: Arrival)] = []
        var last: [UUID: (way: Direction, at: Date)] = [:]
        var number = 0
        for (place, pupil) in school.pupils.enumerated() {
            var time = school.now - 3600 + Double(dice.below(60))
            var way = Direction.entered
            for _ in 0...dice.below(6) {
                time += Double(110 + dice.below(300))
                number += 2
                if dice.chance(40) {
                    // The guard writes it down at once, or from a sheet of paper when the light is on again.
                    let written = dice.chance(30) ? time + Double(dice.below(3000)) : time
                    arrivals.append((written, .hand(pupil, way, time)))
                    // Pressed twice, or the card was in the other pocket.
                    if dice.chance(40) { arrivals.append((written + 4, .hand(pupil, way, time + 4))) }
                    if dice.chance(40) { arrivals.append((time + 9, .gate(Self.reading(number, place, way, at: time + 9)))) }
                } else {
                    let isLate = dice.chance(40)
                    let told = Self.reading(number, place, way, at: time, isStored: isLate)
                    arrivals.append((isLate ? time + Double(dice.below(3000)) : time, .gate(told)))
                    // The broker repeats a message, a hand its card.
                    if dice.chance(30) { arrivals.append((time + Double(3000 + dice.below(600)), .gate(told))) }
                    if dice.chance(30) { arrivals.append((time + 20, .gate(Self.reading(number + 1, place, way, at: time + 20)))) }
                }
                last[pupil] = (way, time)
                way = way.opposite
            }
        }
        for arrival in arrivals.sorted(by: { $0.at < $1.at }) { try await take(arrival.what, at: arrival.at) }
        let here = school.school
        let today = school.today
        let inside = try await school.database.read { try Presence.inside(school: here, on: today, in: $0) }
        let expected = last.filter { $0.value.way == .entered }
        expectEqual(Set(inside.keys), Set(expected.keys))
    }

    @Test("BY-09: pressed twice, and the card found after all: it is one passage; the family reads who has written it down")
    func forgottenCard() async throws {
        try await school.story { [self] client in
            try await openGate()
            let path = "/access/schools/\(school.school.text)/by-hand"
            let keeper = try await school.browser(client, school.gateGuard)
            try await expect(keeper.get(path).body.contains("autofocus"))
            let asked = try #require("\(path)?who=белова".addingPercentEncoding(withAllowedCharacters: .urlQueryAllowed))
            let found = try await keeper.get(asked)
            expect(found.body.contains("Белова Маша") && found.body.contains("value=\"entered\"") && !found.body.contains("Гусева"))
            let form = ["person": school.masha.text, "way": "entered"]
            let first = try await keeper.visit(try #require(try await keeper.post(path, form).location))
            #expect(first.body.contains("Вход записан") && first.body.contains("Белова Маша"))
            let again = try await keeper.visit(try #require(try await keeper.post(path, form).location))
            #expect(again.body.contains("Уже записано"))
            let now = Date()
            try await take(.gate(Self.reading(1, 0, .entered, at: now)), at: now)
            try await expectEqual(school.database.rows("select direction from passage", as: String.self), ["entered"])
            try await expectEqual(
                school.database.rows(
                    "select count(*) from outbox where type = \(PassageRecorded.name)", as: Int.self), [1])
            let list = try await keeper.get("/access/schools/\(school.school.text)/inside")
            #expect(list.body.contains(", записала охрана"))
            let mother = try await school.browser(client, school.mother)
            try await expect(mother.get("/access/attendance").body.contains("Вошла в школу (записала охрана)"))
            // Out again, as through the gate.
            try await expectEqual(keeper.post(path, ["person": school.masha.text, "way": "left"]).location?.contains("done=left"), true)
            let here = school.school
            let today = school.today
            let inside = try await school.database.read { try Presence.inside(school: here, on: today, in: $0) }
            #expect(inside.isEmpty)
            // From a sheet of paper, and the sheet lay there twice.
            let earlier = ["person": school.pupils[1].text, "way": "entered", "at": "00:00"]
            try await expectEqual(keeper.post(path, earlier).location?.contains("done=entered"), true)
            try await expectEqual(keeper.post(path, earlier).location?.contains("done=known"), true)
            try await expectEqual(keeper.post(path, earlier.merging(["at": "noon"]) { $1 }).status, .badRequest)
            try await expectEqual(keeper.post(path, ["person": UUID.v7().text, "way": "left"]).status, .notFound)
            try await expectEqual(keeper.post(path, ["person": school.masha.text, "way": "up"]).status, .badRequest)
            for stranger in [school.mother, school.teacher, school.masha] {
                let browser = try await school.browser(client, stranger)
                try await expectEqual(browser.get(path).status, .notFound)
                try await expectEqual(browser.post(path, form).status, .notFound)
            }
        }
    }

    // MARK: - Visitors

    /// The class teacher has a name, by which the guard finds her.
    private func nameTeacher() async throws {
        let known = PersonChanged(
            personID: school.teacher, version: 1, name: PersonName(surname: "Ветрова", given: "Анна", patronymic: "Михайловна"),
            gender: .female, accent: .sea, rosterNumber: nil, schoolID: school.school, classID: nil, isPupil: false, ended: false)
        try await school.database.transaction { try Directory.apply([Told(known)], in: $0) }
    }

    private func told() async throws -> Int {
        try await school.database.rows("select count(*) from outbox where type = \(VisitChanged.name)", as: Int.self).first ?? 0
    }

    @Test("BY-09: the teacher announces a mother; the guard lets her in by the number of her pass and notes that she has gone")
    func announced() async throws {
        try await school.story { [self] client in
            try await nameTeacher()
            let teacher = try await school.browser(client, school.teacher)
            try await expect(teacher.get("/access/visitors").body.contains("Вы никого не ждёте"))
            let wrong = try await teacher.post(
                "/access/visitors", ["name": "", "purpose": "о поездке", "from": "2020-01-01", "begins": "11:00", "ends": "10:00"])
            expect(wrong.status == .unprocessableContent && wrong.body.contains("value=\"о поездке\""))
            for text in ["Напишите, кто придёт.", "Этот день уже прошёл.", "Время ухода должно быть позже времени прихода."] {
                #expect(wrong.body.contains(text), "\(text)")
            }
            let form = ["name": "Лосева Нина Ильинична", "purpose": "о поездке", "from": school.today.iso, "once": UUID().text]
            let place = try #require(try await teacher.post("/access/visitors", form).location)
            try await expectEqual(teacher.post("/access/visitors", form).location, place, "sent again it is the same pass")
            let pass = try await teacher.get(place)
            let number = String(try #require(pass.body.firstMatch(of: /class="sheet-number">(\d{6})</)).output.1)
            #expect(pass.body.contains("Лосева Нина Ильинична") && pass.body.contains("<path class=\"sheet-qr-ink\""))

            let keeper = try await school.browser(client, school.gateGuard)
            let desk = "/access/schools/\(school.school.text)/visitors"
            let expected = try await keeper.get(desk)
            #expect(expected.body.contains("Лосева Нина Ильинична") && expected.body.contains("Пропустить"))
            try await expectEqual(keeper.post("\(desk)/pass", ["pass": "000000"]).status, .unprocessableContent)
            let entered = try await keeper.visit(try #require(try await keeper.post("\(desk)/pass", ["pass": number]).location))
            #expect(entered.body.contains("Вход записан: Лосева Нина Ильинична") && entered.body.contains("Ветрова"))
            // The reader beeped, and she held the picture to it once more.
            try await expectEqual(keeper.post("\(desk)/pass", ["pass": number]).location?.contains("done=known"), true)
            try await expectEqual(told(), 1)
            try await expect(teacher.get("/access/visitors").body.contains("в школе с"))
            let list = try await keeper.get("/access/schools/\(school.school.text)/inside")
            #expect(list.body.contains("id=\"visitors\"") && list.body.contains("Лосева Нина Ильинична"))

            let exit = String(try #require(entered.body.firstMatch(of: /action="(\/access\/visitors\/[^"]*\/exit)"/)).output.1)
            for stranger in [school.mother, school.masha, school.librarian] {
                let browser = try await school.browser(client, stranger)
                try await expectEqual(browser.get(place).status, .notFound)
                try await expectEqual(browser.get(desk).status, .notFound)
                try await expectEqual(browser.post(exit).status, .notFound)
            }
            try await expectEqual(keeper.post(exit).location?.contains("done=wentOut"), true)
            try await expectEqual(keeper.post(exit).location?.contains("done=known"), true)
            try await expectEqual(told(), 2)
            try await expect(!keeper.get("/access/schools/\(school.school.text)/inside").body.contains("Лосева"))
        }
    }

    @Test("BY-09: whoever comes without a word is written down in one form, and his host is told; a visitor taken back does not come in")
    func unannounced() async throws {
        try await school.story { [self] client in
            try await nameTeacher()
            let desk = "/access/schools/\(school.school.text)/visitors"
            let keeper = try await school.browser(client, school.gateGuard)
            let wrong = try await keeper.post(desk, ["name": "Курьер", "host": "Никтоев"])
            expect(wrong.status == .unprocessableContent && wrong.body.contains("value=\"Курьер\""))
            try await expectEqual(told(), 0)
            let done = try await keeper.visit(try #require(try await keeper.post(desk, ["name": "Курьер", "host": "ветр"]).location))
            #expect(done.body.contains("Вход записан: Курьер. Сообщили:"))
            try await expectEqual(told(), 1)
            // The host reads of him too; nobody else's page has him.
            let teacher = try await school.browser(client, school.teacher)
            try await expect(teacher.get("/access/visitors").body.contains("Курьер"))
            let librarian = try await school.browser(client, school.librarian)
            try await expect(!librarian.get("/access/visitors").body.contains("Курьер"))

            let pass = try #require(try await teacher.post("/access/visitors", ["name": "Лосев Фёдор"]).location)
            let visitor = pass.replacing("/pass", with: "")
            try await expectEqual(librarian.post("\(visitor)/cancellation").status, .notFound)
            try await expectEqual(teacher.post("\(visitor)/cancellation").location, "/access/visitors?done=cancelled")
            try await expectEqual(keeper.post("\(visitor)/entry").location?.contains("done=notExpected"), true)
            try await expect(!keeper.get(desk).body.contains("Лосев"))
        }
    }

    @Test("What is kept of a visitor ends after the school's term; whoever was told of him forgets his name the next day")
    func term() async throws {
        try await school.open()
        try await nameTeacher()
        let school = school
        let id = UUID.v7()
        let came = school.today - 20
        let now = school.now
        let facts = Visitor.Facts(name: "Лосев Фёдор", host: school.teacher, from: came, until: came)
        let admit = AdmitVisitor(visitor: id, gateGuard: school.gateGuard, today: came, now: now - 20 * 86_400, outbox: school.outbox)
        let outcome = try await school.database.transaction { tx -> AdmitVisitor.Outcome in
            try AnnounceVisitor(school: school.school, facts: facts, by: school.teacher).run(id, at: now - 20 * 86_400, in: tx)
            return try admit.letIn(in: tx)
        }
        expectEqual(outcome, .cameIn)
        let forget = EraseVisitors(context: JobContext(school.database, school.outbox))
        try await expectEqual(forget.round(at: now), 1, "nobody has noted that he has gone")
        try await expectEqual(told(), 2)
        try await expectEqual(forget.round(at: now), 0, "a year is the usual term")
        try await school.database.transaction { try VisitorTerm.set(20, for: school.school, in: $0) }
        try await expectEqual(forget.round(at: now), 0)
        try await school.database.transaction { try VisitorTerm.set(19, for: school.school, in: $0) }
        try await expectEqual(forget.round(at: now), 1)
        try await expectEqual(school.database.rows("select count(*) from visit", as: Int.self), [0])
    }
}
