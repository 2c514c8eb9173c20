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

@testable import Journal
@testable import JournalCore

extension School {
    /// Enters a period for 7 «Б», or for one pupil, lets Journal hear of it, and returns its address.
    @discardableResult
    func keepAtHome(
        _ kind: HomePeriodKind, _ first: String, _ last: String, pupil: UUID? = nil, by head: Browser
    ) async throws -> String {
        let who: [String: String] = pupil.map { ["pupil": $0.text] } ?? ["class": schoolClass.text, "reason": "Мороз"]
        let form = ["kind": kind.rawValue, "first": first, "last": last, "order": "№ 112", "sure": "1"].merging(who) { $1 }
        let saved = try await head.post("/journal/schools/\(school.text)/home-periods", form)
        try await hearOwnDays()
        return String(try #require(saved.location).prefix { $0 != "?" })
    }

    func withdrawPeriod(at address: String, by head: Browser) async throws {
        try await expectEqual(head.post(address + "/withdrawal", ["sure": "1"]).status, .seeOther)
        try await hearOwnDays()
    }

    func hearOwnDays() async throws {
        try await database.transaction { [self] in try WhenSchoolDaysChange.react(at: [school], School.noon, in: $0, outbox) }
    }
}

extension Browser {
    /// The body of a page that opens, with ordinary spaces.
    func plainPage(_ address: String) async throws -> String {
        let seen = try await get(address)
        expect(seen.status == .ok && !seen.body.contains("[[") && !seen.body.contains("{{"), "\(address)")
        return seen.body.replacing("\u{A0}", with: " ").replacing("&amp;", with: "&")
    }
}

@Suite("Attendance of pupils at home", .serialized, .database(JournalService.migrations)) struct AttendanceAtHomeTests {
    private let school = School()
    private var today: String { "/journal/classes/\(school.schoolClass.text)/today" }
    private var headsPage: String { "/journal/schools/\(school.school.text)/today" }
    private var wednesday: String { school.lesson.replacing("2026-11-20/3", with: "2026-11-18/2") }

    private func register(of pupil: UUID) async throws -> [String] {
        try await school.database.rows(
            "select concat_ws(' ', state, reason) from attendance where person_id = \(pupil) order by lesson_day", as: String.self)
    }

    /// Two fields of each published event of a type that is about Masha.
    private func told(_ type: String, _ first: String, _ second: String) async throws -> [String] {
        try await school.database.rows(
            """
            select concat_ws(' ', data ->> \(first)::text, data ->> \(second)::text) from (
                select seq, convert_from(body, 'UTF8')::jsonb -> 'data' as data from outbox where type = \(type)) said
            where (data ->> 'personID')::uuid = \(school.masha) order by seq
            """, as: String.self)
    }

    @Test("HM-2, HM-10: on a frost day «н» has a valid reason, also for past days; withdrawing takes back only that reason")
    func frost() async throws {
        try await school.story { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let head = try await school.reader(school.director, client)
            let (masha, egor) = ("cell-\(school.masha.text)", "cell-\(school.egor.text)")
            try await expectEqual(teacher.post(wednesday, [masha: "н", egor: "у/п"]).status, .seeOther)
            let period = try await school.keepAtHome(.mayStayHome, "2026-11-18", "2026-11-20", by: head)
            try await school.hearOwnDays()
            try await expectEqual(teacher.post(school.lesson, [masha: "н", egor: "н"]).status, .seeOther)
            try await expectEqual(register(of: school.masha), ["excused valid", "excused valid"])
            let reason = ["pupil": school.egor.text, "reason": "family", "from": "2026-11-20", "until": "2026-11-20"]
            let classTeacher = try await school.reader(school.classTeacher, client)
            try await expectEqual(classTeacher.post(today.replacing("/today", with: "/reasons"), reason).status, .seeOther)

            try await school.withdrawPeriod(at: period, by: head)
            try await expectEqual(register(of: school.masha), ["absent", "absent"])
            try await expectEqual(register(of: school.egor), ["excused valid", "excused valid"])
            let events: [String] = try await told(AttendanceChanged.name, "version", "reason")
            expect(events.prefix(3) == ["1", "2 valid", "1 valid"] && Set(events.dropFirst(3)) == ["3", "2"])
        }
    }

    @Test("HM-2: a press of «н» on a frost day can be undone") func keypad() async throws {
        try await school.story { [self] client in
            try await school.keepAtHome(.mayStayHome, "2026-11-20", "2026-11-20", by: school.reader(school.director, client))
            let teacher = try await school.reader(school.biologist, client)
            let token = UUID.v7().text
            _ = try await teacher.post(school.lesson + "/keypad", ["key": "н", "pupil": school.masha.text, "press": token])
            try await expectEqual(register(of: school.masha), ["excused valid"])
            _ = try await teacher.post(school.lesson + "/keypad", ["key": "undo", "undone": token])
            try await expectEqual(register(of: school.masha), ["present"])
        }
    }

    @Test("HM-5, HM-6, HM-10: a class that learns remotely is at home, nobody is missing, and an alarm ends") func remote() async throws {
        try await school.story { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let head = try await school.reader(school.director, client)
            try await school.tellCard(of: school.masha)
            try await school.tellPassage(of: school.egor)
            let round = DiscrepancyRound(context: JobContext(school.database, school.outbox))
            for seconds in [-3600.0, 0] { try await round.round(at: School.noon + seconds) }
            try await expect(teacher.plainPage(school.lesson + "/keypad").contains("н?"))

            try await school.keepAtHome(.remote, "2026-11-20", "2026-11-27", by: head)
            try await expectEqual(told(DiscrepancyChanged.name, "version", "ended"), ["1 false", "2 true"])
            let keypad = try await teacher.plainPage(school.lesson + "/keypad")
            #expect(!keypad.contains("н?") && keypad.contains("Уроки идут дистанционно по 27 ноября. Мороз"))
            try await expectEqual(teacher.post(school.lesson, ["cell-\(school.masha.text)": "н"]).status, .seeOther)
            try await expectEqual(register(of: school.masha), ["absent"])
            for seconds in [0.0, 3600] { try await expectEqual(round.round(at: School.noon + seconds), 0) }
            let page = try await head.plainPage(headsPage)
            expect(page.contains("В школе 1 из 1") && page.contains("дома, в школе не ждём: 1") && !page.contains("не пришёл"))
            let own = try await school.reader(school.classTeacher, client).plainPage(today)
            expect(own.contains("Дома: 1") && !own.contains("id=\"troubles\"") && !own.contains("id=\"missing\""))
        }
    }

    @Test("HM-2: a pupil taught at home is not present by an empty cell, and owes the class no lessons") func taughtAtHome() async throws {
        try await school.story { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let head = try await school.reader(school.director, client)
            try await school.keepAtHome(.taughtAtHome, "2026-11-19", "2026-12-28", pupil: school.masha, by: head)
            try await school.keepAtHome(.suspended, "2026-11-11", "2026-11-12", by: head)
            try await expectEqual(teacher.post(school.lesson, ["topic": "Листья"]).status, .seeOther)
            try await expect(head.plainPage(headsPage).contains("В школе 1 из 1"))
            try await expect(teacher.plainPage(school.gradebook + School.biology).contains("дома по приказу, по 28 декабря"))
            let friday: Day = SchoolZone.moscow.day(of: School.noon)
            let due: [Int] = try await school.database.read { [school] tx in
                let absences = try ClassAbsences(
                    school: school.school, [school.schoolClass: friday - 11...friday],
                    enrolled: [school.schoolClass: [school.masha, school.egor]], dueBy: try SchoolStays(ofSchool: school.school, in: tx),
                    in: tx)
                return [school.masha, school.egor].map { absences.tally(of: $0, in: school.schoolClass).due }
            }
            expectEqual(due, [3, 5])
        }
    }

    @Test("the head's page offers the form for a class of which a fifth is ill, until the class is sent home") func illness() async throws {
        try await school.story { [self] client in
            let third = UUID.v7()
            try await school.database.transaction { [school] in try Directory.apply([Told(school.pupil(third, 3))], in: $0) }
            let cells = Dictionary(uniqueKeysWithValues: [school.masha, school.egor, third].map { ("cell-\($0.text)", "б") })
            try await expectEqual(school.reader(school.biologist, client).post(school.lesson, cells).status, .seeOther)
            let head = try await school.reader(school.director, client)
            let form = "/journal/schools/\(school.school.text)/home-periods/new?class=\(school.schoolClass.text)&kind=suspended"
            try await expect(head.plainPage(headsPage).contains(form))
            try await expectEqual(head.get(form).status, .ok)
            try await school.keepAtHome(.suspended, "2026-11-23", "2026-11-27", by: head)
            try await expect(!head.plainPage(headsPage).contains(form))
        }
    }

    @Test("JR-18: a note about a past day waits on the class teacher's page, and is confirmed with the others")
    func pastNote() async throws {
        try await school.story { [self] client in
            let biologist = try await school.reader(school.biologist, client)
            try await expectEqual(biologist.post(wednesday, ["cell-\(school.masha.text)": "н"]).status, .seeOther)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let note = ["reason": "illness", "from": "2026-11-18", "words": "кашель-7"]
            try await expectEqual(mother.post("/journal/children/\(school.masha.text)/absence", note).status, .seeOther)
            let teacher = try await school.reader(school.classTeacher, client)
            let page = try await teacher.plainPage(today)
            #expect(page.contains("кашель-7") && !page.contains("id=\"excused\""))
            try await expectEqual(teacher.post(today.replacing("/today", with: "/absence-notes/confirmation")).status, .seeOther)
            try await expectEqual(register(of: school.masha), ["excused illness"])
            try await expect(!teacher.plainPage(today).contains("кашель-7"))
        }
    }
}
