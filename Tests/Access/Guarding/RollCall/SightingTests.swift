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
            try await expectEqual(result(call, keeper).names, first + ["Гусева Анна: покупка в столовой в 0:00"])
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
