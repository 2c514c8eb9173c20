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

@Suite("Corrected passages, and the family's month", .database(AccessService.migrations)) struct CorrectionTests {
    private let school = SchoolWithLibrary()

    private func passages() async throws -> [Passage] {
        try await school.database.read { [school] in try Passage.of([school.masha], from: school.today - 60, to: school.today, in: $0) }
    }

    private func said() async throws -> [String] {
        try await passages().map { "\($0.direction == .entered ? "in" : "out") \(SchoolZone.moscow.timeOfDay(of: $0.occurredAt).text)" }
    }

    @Test("BY-09: the guard corrects and takes back with a reason; worked-out directions follow, and no late reading undoes it")
    func correcting() async throws {
        try await school.story { [self] client in
            try await school.addGate("gate-1")
            try await school.deliver(["08:10:05", "12:00:00", "14:00:00"].map { school.held(1, $0) })
            let addresses = try await passages().map { PassagePage.address(school: school.school, passage: $0.id) }
            let keeper = try await school.browser(client, school.gateGuard)
            let page = try await keeper.get(addresses[1]).body
            expect(page.contains("Белова Маша, 7\u{a0}«Б»") && page.contains("выход в 12:00") && page.contains(addresses[0]))
            let bare = try await keeper.post(addresses[1], ["take-back": "yes"])
            expect(bare.status == .unprocessableContent && bare.body.contains("Напишите причину"))

            let takeBack = ["take-back": "yes", "reason": "Карту приложил <брат>"]
            try await expectEqual(keeper.post(addresses[1], takeBack).location, addresses[1] + "?done=takenBack")
            try await expectEqual(keeper.post(addresses[1], takeBack).location, addresses[1] + "?done=unchanged")
            try await expectEqual(said(), ["in 8:10", "out 14:00"])
            try await expectEqual(school.database.rows("select is_inside from presence", as: Bool.self), [false])
            _ = try await keeper.post(addresses[0], ["direction": "entered", "at": "7:55", "reason": "Часы спешили"])
            try await school.deliver(["08:10:00", "11:59:50", "12:00:20"].map { school.held(1, $0) })
            try await expectEqual(said(), ["in 7:55", "out 14:00"])
            let ended = try await keeper.get(addresses[1]).body
            for text in ["Отменён выход в 12:00", "Карту приложил &lt;брат&gt;", "Вернуть проход"] {
                #expect(ended.contains(text), "\(text)")
            }
            try await expect(keeper.get(addresses[0]).body.contains("Был вход в 8:10, стал вход в 7:55"))

            _ = try await keeper.post(addresses[1], ["direction": "left", "at": "12:00", "reason": "Всё же она"])
            try await expectEqual(said(), ["in 7:55", "out 12:00", "in 14:00"])
            try await expectEqual(
                school.database.rows("select distinct made_by from passage_correction", as: UUID.self), [school.gateGuard])
            let told = try await school.database.rows("select count(*) from outbox where type = \(PassageChanged.name)", as: Int.self)
            expectEqual(told, [5], "three corrections, and the last passage turned twice")
            for stranger in [school.mother, school.teacher] {
                try await expectEqual(school.browser(client, stranger).post(addresses[0], takeBack).status, .notFound)
            }
            try await expectEqual(keeper.post(PassagePage.address(school: school.school, passage: .v7()), takeBack).status, .notFound)
        }
    }

    @Test("AX-01: the family reads that today's passage was taken back, without the guard's words; nobody stays inside by it")
    func today() async throws {
        try await school.story { [self] client in
            try await school.addGate("gate-1")
            try await school.deliver([school.held(0, "00:00:00", ["direction": "in"])])
            let id = try #require(try await passages().first).id
            let keeper = try await school.browser(client, school.gateGuard)
            let mother = try await school.browser(client, school.mother)
            let lastMinute = try #require(TimeOfDay("23:59"))
            let ahead = CorrectPassage(
                passage: id, school: school.school, change: .set(.left, lastMinute), reason: "?", by: school.gateGuard)
            await #expect(throws: CorrectPassage.Refused.notYet) {
                try await school.database.transaction {
                    try ahead.run(at: SchoolZone.moscow.start(of: school.today) + 60, in: $0, outbox: school.outbox)
                }
            }
            _ = try await keeper.post(
                PassagePage.address(school: school.school, passage: id), ["take-back": "yes", "reason": "Это был Волков"])
            let page = try await mother.get("/access/attendance").body
            expect(
                page.contains("вход не отмечен") && page.contains("Запись о входе в 0:00 отменила охрана") && !page.contains("Волков"))
            try await expectEqual(school.database.rows("select count(*) from presence", as: Int.self), [0])
        }
    }

    @Test("a passage of an earlier version stays as it is: it takes in its double touch, and later directions follow it") func stored()
        async throws
    {
        try await school.open()
        try await school.addGate("gate-1")
        try await school.deliver([school.held(1, "08:10:05"), school.held(1, "14:00:00")])
        try await school.database.execute("update reading set direction = null")
        let before = try await passages()
        try await school.deliver(["07:00:00", "08:10:00", "16:00:00"].map { school.held(1, $0) })
        try await expectEqual(said(), ["in 7:00", "in 8:10", "out 14:00", "in 16:00"])
        try await expectEqual(Array(passages()[1...2]), before)
    }

    @Test("BY-09: whoever came in the evening is on the list of who is inside until the morning") func night() async throws {
        try await school.open()
        try await school.addGate("gate-1")
        try await school.deliver([school.held(1, "22:00:00")])
        let (school, midnight) = (school, SchoolZone.moscow.start(of: school.today))
        let counts = try await school.database.read { tx in
            try [3.0, 7].map { try Presence.inside(school: school.school, on: school.today, at: midnight + $0 * 3600, in: tx).count }
        }
        expectEqual(counts, [1, 0])
    }

    @Test("AX-01: the month has each day's time and the sum, knows days off, and says where a touch is missing") func month() async throws {
        try await school.story { [self] client in
            try await school.addGate("gate-1")
            let monday = try #require(Day("2025-10-06"))
            let days = SchoolDaysChanged(
                schoolID: school.school, version: 1,
                terms: [TermDays(first: monday - 35, last: monday + 18), TermDays(first: monday + 28, last: monday + 80)],
                daysOff: [monday + 2])
            let marks = [
                (0, "8:00", Direction.entered), (0, "14:05", .left), (1, "8:00", .entered), (3, "9:00", .entered), (3, "11:00", .left),
                (35, "23:50", .entered), (36, "0:10", .left),
            ]
            try await school.database.transaction { tx in
                try Directory.apply([Told(days)], in: tx)
                for (day, time, way) in marks {
                    let moment = SchoolZone.moscow.date(monday + day, try #require(TimeOfDay(time)))
                    _ = try EnterByHand(person: school.masha, school: school.school, direction: way, place: "охрана")
                        .run(at: moment, writtenAt: moment, in: tx, outbox: school.outbox)
                }
            }
            let mother = try await school.browser(client, school.mother)
            let page = try await mother.get("/access/attendance?week=\(monday)").body
            let texts = [
                "Октябрь 2025: 3 дня в школе, не меньше 8 ч 5 мин", ">6:05<", ">?<", "нет записи о выходе", "За 1 день не хватает",
                "За неделю", "month=2025-09#month-", "month=2025-11#month-",
            ]
            for text in texts { #expect(page.contains(text), "\(text)") }
            // Three weekends, one day off, and a week of holidays.
            expectEqual(page.ranges(of: "calendar-off").count, 6 + 1 + 7)
            try await expect(mother.get("/access/attendance?month=2025-09").body.contains("Сентябрь 2025: проходов нет"))
            try await expect(mother.get("/access/attendance?week=\(monday + 35)").body.contains("<td>23:50</td><td>0:10</td>"))

            let next = ClassChanged(classID: .v7(), schoolID: .v7(), version: 1, grade: 7, letter: "А", ended: false)
            let moved = PupilChanged(
                personID: school.masha, version: 2, schoolID: next.schoolID, classID: next.classID, accountNumber: "0270000000",
                pupilCode: "I44F2EUE0", rosterNumber: nil, ended: false)
            let lessonDays = try await school.database.transaction { tx in
                try Directory.apply([Told(next)], in: tx)
                try Directory.apply([Told(moved)], in: tx)
                return try AttendanceMonth.learningDays(
                    of: Directory.children([school.masha], in: tx), among: Array(monday...(monday + 2)), in: tx
                ).mapValues { Set($0.filter(\.value.isSchoolDay).keys) }
            }
            expectEqual(lessonDays[school.masha], [monday, monday + 1], "after a move, the day off of her school of then")
            for odd in ["1900-01", "2199-12", "0000-00", "x"] {
                try await expectEqual(mother.get("/access/attendance?month=\(odd)").status, .ok)
            }
        }
    }
}
