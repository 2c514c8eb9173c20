import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore
@testable import Web

@Suite("The place of a day", .serialized, .database(JournalService.migrations))
struct PlaceOfDayTests: ClassChangeSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    private struct Diary: Decodable {
        let className: String
        let moves: [String]
        let whyEmpty: String
    }

    @Test("SC-01: diary, timetable and calendar follow an order dated ahead, which opens nothing early", arguments: [0, 1, 2])
    func ahead(kind: Int) async throws {
        try await open()
        let (isOwnSchool, isLeaving): (Bool, Bool) = (kind == 0, kind == 2)
        let next: UUID = isOwnSchool ? otherClass : theirClass
        try await write([:], on: 20, in: next, subject: "Химия", homework: "§ 77")
        let move: ComingMove = try ComingMove(day: day(23), schoolID: kind == 1 ? lyceum : school.school, classID: isLeaving ? nil : next)
        try await tell(school.masha, coming: [move])
        try await school.serve { [self] client in
            let pupil: Browser = try await school.reader(school.masha, client, isPupil: true)
            let week: String = try await pupil.get(school.diary + "?week=2026-11-23").body
            #expect(!week.contains("Биология") && week.contains("Химия") != isLeaving)
            expect(week.contains("§ 77") == isOwnSchool && !week.contains("name=\"done\""))
            let present: String = try await pupil.get(school.diary).body
            expect(present.contains("Биология") && present.contains("§ 77") == isOwnSchool)
            let told: String = "С 23 ноября " + ["учится в 7 «А»", "учится в другой школе, в 7 «В»", "в этой школе не учится"][kind]
            let before: Diary = try await json(pupil, school.diary)
            let after: Diary = try await json(pupil, school.diary + "?week=2026-11-30")
            expect(plain(before.className) == "7 «Б»" && before.moves.map(plain) == [told] && plain(present).contains(told))
            expect(plain(after.className) == ["7 «А»", "7 «В»", ""][kind] && after.moves.isEmpty)
            expectEqual(plain(after.whyEmpty), isLeaving ? told : "")
            let short: String = try await pupil.get("/journal/children/\(school.masha.text)/homework-in-short?day=2026-11-23").body
            expect(short.contains("§ 77") == isOwnSchool && !short.contains("name=\"done\""))
            let timetable: String = try await pupil.get("/journal/timetable?week=2026-11-23").body
            #expect(!timetable.contains("Биология") && timetable.contains("Химия") != isLeaving)
            expectEqual(plain(timetable).contains("Маша, 7 «А»"), isOwnSchool)
        }
        let today: Day = try day(20)
        let events: [ICalendar.Event] = try await school.database.read { [school] tx in
            let child: ChildRecord = try #require(try Directory.child(school.masha, in: tx))
            return try SchoolEvents.of(child, on: today, .moscow, holidays: "", cancelled: { $0 }, in: tx) ?? []
        }
        expect(events.count { $0.title == "Биология" } == 3 && events.contains { $0.title == "Химия" } != isLeaving)
        expectEqual(events.contains { "\($0)".contains("§ 77") }, isOwnSchool)
    }

    @Test("On the eve of a transfer the diary keeps its days in order and unfolds the first day there, without homework")
    func eveOfTransfer() async throws {
        try await open()
        try await write([:], on: 20, in: theirClass, subject: "Химия", homework: "§ 77")
        try await tell(school.masha, coming: [ComingMove(day: day(23), schoolID: lyceum, classID: theirClass)])
        try await school.serve(at: School.noon + 3600) { [self] client in
            let pupil: Browser = try await school.reader(school.masha, client, isPupil: true)
            try await expect(pupil.get(school.diary + "?week=2026-11-20").body.contains("spread--ahead"))
            let page: String = try await pupil.get(school.diary).body
            let first: String = try #require(page.components(separatedBy: "<section class=\"day").first { $0.contains("l-2026-11-23-") })
            expect(first.contains("Химия") && !first.contains("day-fold") && !page.contains("§ 77"))
        }
    }

    @Test("A future lesson lists the pupils of its day, and takes nothing for one who has yet to come") func roll() async throws {
        struct Gradebook: Decodable {
            struct Row: Decodable { let name: String }
            let rows: [Row]
            let awaited: String?
        }
        try await open()
        try await tell(school.masha, coming: [ComingMove(day: day(23), schoolID: school.school, classID: otherClass)])
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let now: Gradebook = try await json(head, school.gradebook + School.biology)
            let later: Gradebook = try await json(head, school.gradebook + School.biology + "&day=2026-11-25")
            expect(now.rows.count == 2 && later.rows.map(\.name) == ["Агапов Егор"] && later.awaited == nil)
            let path: String = "/journal/classes/\(otherClass.text)"
            let next: Gradebook = try await json(head, path + "/gradebook?day=2026-11-25")
            expect(next.rows.isEmpty && next.awaited == "Белова Маша")
            _ = try await head.post(path + "/lessons/2026-11-25/2", ["cell-\(school.masha.text)": "н"])
            try await expectEqual(school.database.rows("select count(*) from attendance", as: Int.self), [0])
        }
    }

    @Test("A pupil who changes school at noon counts where she has passed the gate") func transferAtNoon() async throws {
        try await open()
        let today: Day = try day(20)
        let event: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: lyceum, classID: theirClass, accountNumber: school.masha.text,
            pupilCode: school.masha.text, since: today,
            pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: today - 1)],
            begunDays: [BegunDay(day: today, schoolID: school.school, classID: school.schoolClass)])
        try await school.database.transaction { try Directory.apply([Told(event)], in: $0) }
        for (gate, expected) in [(school.school, [[1], []]), (lyceum, [[1], [1]])] as [(UUID, [[Int]])] {
            let passages: [[Int]] = try await school.database.transaction { [self] tx in
                try tx.execute(
                    """
                    insert into gate_passage (id, school_id, person_id, day, is_entering, passed_at)
                    values (\(UUID.v7()), \(gate), \(school.masha), \(today), true, \(School.noon))
                    """)
                var counts: [[Int]] = []
                for id in [school.schoolClass, theirClass] {
                    let record: ClassRecord = try #require(try Directory.schoolClass(id, in: tx))
                    let shown: ClassToday = try ClassToday.of(record, on: today, .moscow, in: tx)
                    counts.append(shown.pupils.filter { $0.child.id == school.masha }.map(\.day.passages.count))
                }
                return counts
            }
            expectEqual(passages, expected)
        }
    }

    @Test("MV-13: a leaver's family reads her given name, and her marks open on her last period") func leaver() async throws {
        struct Papers: Decodable { let name: String }
        try await open()
        try await school.database.transaction { [school] tx in
            let terms: String = "name,starts,ends\n1 четверть,2026-09-01,2026-10-23\n2-я четверть,2026-11-02,2026-12-28\n"
            _ = try ImportTerms(table: NamedRows(text: terms)).run(school: school.school, in: tx)
        }
        try await tell(school.masha, since: 2)
        try await school.serve { [self] client in
            let mother: Browser = try await school.reader(school.mother, client)
            let papers: Papers = try await json(mother, "/journal/children/\(school.masha.text)/leaving")
            expectEqual(papers.name, "Маша")
        }
        let today: Day = try day(20)
        let shown: ChildPeriod = try await school.database.read { [school] in
            try ChildPeriod(of: school.masha, key: nil, today: today, in: $0)
        }
        expectEqual(shown.period.key, "2026-1")
    }
}
