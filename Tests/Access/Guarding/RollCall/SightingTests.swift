import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Sightings at the roll call and the guard's desk", .database(AccessService.migrations)) struct SightingTests {
    private struct Result: Decodable {
        struct Somebody: Decodable {
            let name: String
            let note: String
        }
        struct Group: Decodable { let people: [Somebody] }
        let missing: [Group]
        let isUnknown: Bool

        var names: [String] { missing.flatMap(\.people).map { "\($0.name): \($0.note)" } }
    }

    private let site = SchoolWithOnlineGate()
    private var school: SchoolWithLibrary { site.school }
    private var desk: String { "/access/schools/\(school.school.text)/inside" }

    /// Reports records of the first seconds of the day, which are before any moment of a test.
    private func report(_ number: Int, _ records: [Int: [PresenceKind]]) async throws {
        let people: [PersonPresence] = records.map { pupil, kinds in
            PersonPresence(
                personID: school.pupils[pupil], records: kinds.map { PresenceRecord(kind: $0, second: 0) }, dayEndsAt: TimeOfDay("23:59"))
        }
        let event = PresenceReported(
            schoolID: school.school, classID: school.schoolClass, day: school.today, reportedAt: site.at("0:00") + Double(number),
            people: people)
        try await site.database.transaction { try WhenPresenceIsReported.store(event, in: $0) }
    }

    private func result(_ call: String, _ keeper: Browser) async throws -> Result {
        try JSONDecoder().decode(Result.self, from: Data(try await keeper.get(call, accept: "application/json").body.utf8))
    }

    @Test("BY-09: the roll waits for whoever was seen and names the evidence; the guard counts nobody in doubt")
    func evidence() async throws {
        try await school.story { [self] client in
            try await school.openGate()
            try await school.pass(0, .entered, at: site.at("0:00"))
            try await report(2, [0: [.doorList, .pickup], 1: [.lesson], 2: [.purchase, .absence], 3: [.lesson, .release]])
            try await report(1, [:])
            let keeper = try await school.browser(client, school.gateGuard)
            let page: String = try await keeper.get(desk).body
            expect(page.contains("1 из 5") && page.contains("на занятии в 0:00") && !page.contains("Гусева"))
            let teacher = try await school.browser(client, school.teacher)
            let list = try JSONDecoder().decode(RollCallList.self, from: Data(try await teacher.get("/access/roll-call/list").body.utf8))
            expectEqual(list.groups.first?.people.map { $0.seen != nil }, [false, true, true, false, false])

            let call: String = try #require(try await keeper.post("/access/roll-calls").location)
            let first: [String] = ["Белова Маша: вход в 0:00", "Волков Егор: на занятии в 0:00"]
            try await expectEqual(result(call, keeper).names, first + ["Гусева Анна: у кассы столовой в 0:00"])
            // The cashier undoes a slip, and a teacher's phone reports late.
            try await report(3, [1: [.lesson], 4: [.doorList]])
            let corrected: [String] = first + ["Ежова Нина: в продлёнке, отметка в 0:00"]
            try await expectEqual(result(call, keeper).names, corrected)
            _ = try await keeper.post("\(call)/end")
            try await site.database.execute("delete from presence_report")
            let kept: Set<UUID> = try await site.database.read { tx in
                let record: SchoolRecord = try #require(try Directory.school(school.school, in: tx))
                let later: Date = school.now + 4 * 86_400
                return Set(try RollCall.all(at: record.id, in: tx).flatMap { try $0.sighted(at: record, now: later, in: tx).keys })
            }
            expectEqual(kept, [school.pupils[1], school.pupils[4]])
        }
    }

    @Test("BY-09: an exit ends a sighting, and a sighting does not make a roll without gates and lessons look whole")
    func onlyAdds() async throws {
        try await school.story { [self] client in
            try await school.openGate()
            try await report(1, [0: [.lesson], 1: [.lesson]])
            let keeper = try await school.browser(client, school.gateGuard)
            let call: String = try #require(try await keeper.post("/access/roll-calls").location)
            try await expect(result(call, keeper).isUnknown)
            try await expect(keeper.get("/access/roll-call/list").body.contains("\"expectsEverybody\":true"))
            try await school.pass(0, .left, at: site.at("0:00") + 5)
            let seen: [UUID] = try await site.database.read { tx in
                let record: SchoolRecord = try #require(try Directory.school(school.school, in: tx))
                return Array(try (ExpectedBySightings(at: record, site.at("12:00"), in: tx).people[record.id] ?? [:]).keys)
            }
            expectEqual(seen, [school.pupils[1]])
        }
    }

    @Test("BY-09: an empty cell adds a pupil to the roll, but only a record of his own overrules his exit", arguments: 0..<6)
    func emptyCells(seed: Int) async throws {
        try await school.open()
        try await school.openGate()
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        var people: [PersonPresence] = []
        var awaited: Set<UUID> = []
        var present: Set<UUID> = []
        for (place, pupil) in school.pupils.enumerated() {
            var isPresent: Bool = dice.chance(50)
            var isAwaited: Bool = isPresent
            var isOut: Bool = false
            if isPresent { try await school.pass(place, .entered, at: site.at("8:00")) }
            let exitBefore: Int = 9 + dice.below(5)
            var records: [PresenceRecord] = []
            for hour in 9...12 {
                if hour == exitBefore {
                    try await school.pass(place, .left, at: site.at("\(hour - 1):50"))
                    (isOut, isPresent, isAwaited) = (true, false, false)
                }
                guard hour < 12, dice.chance(60) else { continue }
                let isOwn: Bool = dice.chance(20)
                let isDoubtful: Bool = !isOwn && dice.chance(50)
                records.append(PresenceRecord(kind: .lesson, second: hour * 3600, isFromEmptyCell: !isOwn, isDoubtful: isDoubtful))
                isOut = isOut && !isOwn
                isAwaited = !isOut
                isPresent = !isOut && (isPresent || !isDoubtful)
            }
            if !records.isEmpty { people.append(PersonPresence(personID: pupil, records: records, dayEndsAt: TimeOfDay("14:00"))) }
            if isAwaited { awaited.insert(pupil) }
            if isPresent { present.insert(pupil) }
        }
        try await store(people, of: school.schoolClass)
        let found: (roll: Set<UUID>, desk: Set<UUID>) = try await site.database.read { tx in
            let record: SchoolRecord = try #require(try Directory.school(school.school, in: tx))
            let alarm: Date = site.at("12:30")
            let seen: [UUID: ExpectedBySightings.Entry] = try ExpectedBySightings(at: record, alarm, in: tx).people[record.id] ?? [:]
            let entered: Set<UUID> = try Whereabouts(at: record, until: alarm, isPast: true, in: tx).inside(nil)
            return (entered.union(seen.keys), Set(try PeopleInside(at: record.id, on: school.today, now: alarm, in: tx).since.keys))
        }
        expectEqual(found.roll, awaited)
        expectEqual(found.desk, present)
    }

    private func store(_ people: [PersonPresence], of schoolClass: UUID?) async throws {
        let event: PresenceReported = PresenceReported(
            schoolID: school.school, classID: schoolClass, day: school.today, reportedAt: site.at("0:00"), people: people)
        try await site.database.transaction { try WhenPresenceIsReported.store(event, in: $0) }
    }

    /// Gives the school a member of staff who has a name and no card.
    private func hire(_ surname: String, as role: Role) async throws -> UUID {
        let id: UUID = .v7()
        let person: PersonChanged = PersonChanged(
            personID: id, version: 1, name: PersonName(surname: surname, given: "Анна"), gender: .female, accent: .sea, isPupil: false)
        let roles: [RoleHeld] = [RoleHeld(schoolID: school.school, role: role)]
        try await site.database.transaction { tx in
            try Directory.apply([Told(person)], in: tx)
            try Directory.apply([Told(RightsChanged(personID: id, version: 1, roles: roles, children: []))], in: tx)
        }
        return id
    }

    @Test("BY-09: a teacher who wrote is expected until her lessons end, and a cashier for an hour after a sale") func staff() async throws
    {
        try await school.open()
        let teacher: UUID = try await hire("Ветрова", as: .subjectTeacher)
        let cashier: UUID = try await hire("Зуева", as: .cashier)
        let buyer: UUID = try await hire("Котова", as: .librarian)
        let atTill: [PresenceRecord] = [PresenceRecord(kind: .purchase, second: 10 * 3600)]
        let inLesson: [PresenceRecord] = [PresenceRecord(kind: .lesson, second: 9 * 3600)]
        try await store(
            [
                PersonPresence(personID: teacher, records: inLesson, dayEndsAt: TimeOfDay("13:00")),
                PersonPresence(personID: cashier, records: atTill), PersonPresence(personID: buyer, records: atTill),
            ], of: nil)
        let day: [(String, Set<UUID>)] = [
            ("9:30", [teacher]), ("10:10", [teacher, cashier, buyer]), ("10:55", [teacher, cashier]), ("11:05", [teacher]), ("13:20", []),
        ]
        for (time, expected) in day {
            let seen: Set<UUID> = try await site.database.read { tx in
                let record: SchoolRecord = try #require(try Directory.school(school.school, in: tx))
                return Set(try (ExpectedBySightings(at: record, site.at(time), in: tx).people[record.id] ?? [:]).keys)
            }
            expectEqual(seen, expected, "\(time)")
        }
    }

    @Test("BY-09: a roll call waits for whoever began it, and is announced to all of the school's staff and to nobody else")
    func beginner() async throws {
        try await school.story { [self] client in
            let nurse: UUID = try await hire("Ветрова", as: .nurse)
            let cook: UUID = try await hire("Зуева", as: .kitchen)
            let neighbour: UUID = try await school.neighbour().gateGuard
            @Sendable func notice(to person: UUID) async throws -> String {
                let page: Browser.Seen = try await school.browser(client, person).get("/access/roll-call/running")
                expectEqual(page.status, .ok)
                return page.body.trimmingCharacters(in: .whitespacesAndNewlines)
            }
            try await expectEqual(notice(to: cook), "")
            let phone: Browser = try await school.browser(client, nurse)
            let call: String = try #require(try await phone.post("/access/roll-calls").location)
            let list: RollCallList = try JSONDecoder().decode(
                RollCallList.self, from: Data(try await phone.get("/access/roll-call/list").body.utf8))
            expectEqual(list.groups.flatMap(\.people).filter { $0.seen != nil }.map(\.id), [nurse.text])
            try await expect(notice(to: school.teacher).contains("href=\"/access/roll-call?school=\(school.school.text)"))
            let plain: String = try await notice(to: cook)
            expect(plain.contains("перекличка") && !plain.contains("href"))
            for stranger in [school.mother, school.masha, neighbour] { try await expectEqual(notice(to: stranger), "") }
            let keeper: Browser = try await school.browser(client, school.gateGuard)
            _ = try await keeper.post("\(call)/end")
            try await expectEqual(notice(to: cook), "")
            try await expect(result(call, keeper).names.contains("Ветрова Анна: начал(а) перекличку"))
            try await expect(result(call, keeper).isUnknown)
        }
    }

    @Test("a lesson's teacher is known by her identifier, and a pupil in no subgroup has the lessons of all of them")
    func lessons() async throws {
        try await school.open()
        try await site.equip()
        try await site.setRule(lastGrade: 7)
        let name = PersonName(surname: "Ветрова", given: "Анна")
        let namesakes: [PersonChanged] = [school.teacher, site.head].map {
            PersonChanged(personID: $0, version: 1, name: name, gender: .female, accent: .sea, isPupil: false)
        }
        try await site.database.transaction { try Directory.apply(namesakes.map { Told($0) }, in: $0) }
        let lesson = LessonSlot(
            lessonID: .v7(), number: 1, startsAt: SchoolWithOnlineGate.time("9:00"), endsAt: SchoolWithOnlineGate.time("9:45"),
            subject: "Труд", teacher: name.full, teacherIDs: [site.head], isCancelled: false, isClub: false, groupID: .v7())
        try await site.publish([1: [lesson]])
        let expected: Set<UUID> = try await site.database.read { tx in
            let record: SchoolRecord = try #require(try Directory.school(school.school, in: tx))
            return Set(try (ExpectedByLessons(at: record, site.at("9:30"), in: tx).people[record.id] ?? [:]).keys)
        }
        expectEqual(expected, Set(school.pupils + [site.head]))
        try await expectEqual(site.verdict("out", at: "9:30"), .refused(.earlyLeave))
    }
}
