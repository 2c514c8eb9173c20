import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Journal
@testable import JournalCore

@Suite("A family's calendar", .serialized, .database(JournalService.migrations)) struct CalendarTests {
    @Test("BY-16: an independent reader finds lessons, control works and days off behind the address, until it is taken back")
    func reading() async throws {
        let school = School()
        try await school.story { client in
            let biologist = try await school.reader(school.biologist, client)
            let form = ["work": "Контрольная; «Листья, корни»", "homework": "§ 13\nи рисунок"]
            try await expectEqual(biologist.post(school.lesson, form).status, .seeOther)
            try await school.database.transaction { tx in
                _ = try ImportCalendar(table: NamedRows(text: "date,works_as,name\n2026-11-27,holiday,Праздник\n")).run(
                    school: school.school, in: tx)
            }
            try await school.database.execute(
                """
                insert into control_work (id, school_id, class_id, subject, day, number, title, planned_by, planned_by_name, planned_at)
                values (\(UUID.v7()), \(school.school), \(school.schoolClass), 'Биология', '2026-11-25', 2, 'Контрольная: клетка',
                    \(school.biologist), 'А. П. Ветрова', now())
                """)
            let menu = MenuPublished(
                menuID: .v7(), version: 2, schoolID: school.school, day: Day(daysSince1970: 20_782), meals: [],
                orderUntil: Date(timeIntervalSince1970: 1_795_586_400))
            let earlier = MenuPublished(menuID: menu.menuID, version: 1, schoolID: school.school, day: menu.day, meals: [], orderUntil: nil)
            try await school.database.transaction { tx in
                for told in [menu, earlier] { try MealCutOff.remember(Received(told), in: tx) }
            }
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let page = "/journal/children/\(school.masha.text)/calendar"
            let made = try await mother.post(page)
            for wrong in ["[[", "{{", " style="] { #expect(!made.body.contains(wrong)) }
            let address = try #require(made.body.firstMatch(of: /https:\/\/localhost(\/journal\/calendars\/\w+)/)?.output.1)
            let program = Browser(client)
            let calendar = try await program.get(String(address), accept: "text/calendar")
            expect(calendar.status == .ok && calendar.type?.hasPrefix("text/calendar") == true)
            #expect(calendar.body.split(separator: "\r\n").allSatisfy { $0.utf8.count <= 75 })
            let file = "/tmp/calendar-\(UUID().uuidString).ics"
            try calendar.body.write(toFile: file, atomically: true, encoding: .utf8)
            defer { try? FileManager.default.removeItem(atPath: file) }
            let script = Repository.file("Tests/Journal/read_calendar.py").path
            let (end, said) = try await ChildProcess.outcome(try TestServers.python, ["-W", "ignore", script, file])
            expectEqual(end, .exited(0), "\(said)")
            let events = Set(said.split(separator: "\n").map(String.init))
            for event in [
                "2026-11-20T07:30:00+00:00|2026-11-20T08:15:00+00:00|Биология: Контрольная; «Листья, корни»|12",
                "2026-11-25T06:25:00+00:00|2026-11-25T07:10:00+00:00|Биология: Контрольная: клетка|12",
                "2026-11-27|2026-11-28|Праздник|",
                "2026-11-25T05:45:00+00:00|2026-11-25T06:00:00+00:00|Питание на 25\u{a0}ноября: заказать или отменить до 9:00|",
            ] {
                #expect(events.contains(event), "\(event) is not in \(said)")
            }
            #expect(!events.contains { $0.hasPrefix("2026-11-27T") })
            try await expect(!mother.get(page).body.contains(String(address)), "it is shown once")
            let link = try #require(try await school.database.rows("select id from calendar_link", as: UUID.self).first)
            let other = try await school.reader(school.classTeacher, client)
            try await expectEqual(other.post("\(page)/\(link.text)/end").status, .notFound)
            try await expectEqual(mother.post("\(page)/\(link.text)/end").status, .seeOther)
            try await expectEqual(program.get(String(address)).status, .notFound)
        }
    }

    @Test("BY-16: a cancelled lesson says so in its title and when it changed; HEAD finds the address; the page warns of Google")
    func cancelled() async throws {
        let school = School()
        try await school.story { client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let made = try await mother.post("/journal/children/\(school.masha.text)/calendar").body
            #expect(made.contains("раз или два в сутки"))
            let address = String(try #require(made.firstMatch(of: /https:\/\/localhost(\/journal\/calendars\/\w+)/)?.output.1))
            let lesson = LessonKey(classID: school.schoolClass, day: try #require(Day("2026-11-25")), number: 2).lessonID
            func event() async throws -> [String] {
                let events = try await Browser(client).get(address).body.components(separatedBy: "BEGIN:VEVENT")
                let lines = try #require(events.first { $0.contains("UID:\(lesson.text)@") }).components(separatedBy: "\r\n")
                return lines.filter { line in ["SUMMARY", "SEQUENCE", "LAST-MODIFIED"].contains(where: line.hasPrefix) }
            }
            try await expectEqual(event(), ["SUMMARY:Биология"])
            let change = "/journal/schools/\(school.school.text)/substitutions/2026-11-25/\(lesson.text)"
            try await expectEqual(school.reader(school.director, client).post(change + "/cancellation").status, .seeOther)
            let moment = School.noon.iso8601.prefix(19).filter { $0 != "-" && $0 != ":" }
            try await expectEqual(event(), ["SUMMARY:Отменён: Биология", "SEQUENCE:1", "LAST-MODIFIED:\(moment)Z"])
            try await school.database.execute("update calendar_event set changed_at = '2026-11-19 10:00:07Z' where changes > 0")
            try await expectEqual(event().last, "LAST-MODIFIED:20261119T100007Z", "reading it again changes nothing")

            let whole = try await client.execute(uri: address, method: .get)
            let head = try await client.execute(uri: address, method: .head)
            expect(head.status == .ok && head.headers == whole.headers && head.body.readableBytes == 0)
            try await expectEqual(client.execute(uri: address + "x", method: .head).status, .notFound)
        }
    }

    @Test("BY-16: somebody's addresses end with all his sessions; not those of others, nor one that he makes afterwards")
    func signedOutEverywhere() async throws {
        let school = School()
        try await school.story { client in
            let page = "/journal/children/\(school.masha.text)/calendar"
            func make(as person: UUID) async throws -> String {
                let isPupil = person == school.masha
                let made = try await school.reader(person, client, kids: isPupil ? [] : [school.masha], isPupil: isPupil).post(page)
                return String(try #require(made.body.firstMatch(of: /https:\/\/localhost(\/journal\/calendars\/\w+)/)?.output.1))
            }
            func works(_ address: String) async throws -> Bool { try await Browser(client).get(address).status == .ok }
            func hear(_ sessions: [UUID], at moment: Date) async throws {
                let ended = SignInsEnded(personID: school.mother, sessionIDs: sessions, at: moment)
                try await school.database.transaction { try CalendarLink.end(after: ended, in: $0) }
            }
            let mothers = try await make(as: school.mother)
            let pupils = try await make(as: school.masha)
            try await hear([], at: School.noon - 1)
            try await expect(works(mothers))
            try await hear([], at: School.noon + 1)
            try await expect(!works(mothers))
            // Made in a session that Identity had ended a moment before.
            let late = try await make(as: school.mother)
            try await expect(works(late))
            let sessions = try await school.database.rows(
                "select session_id from calendar_link where person_id = \(school.mother) and not ended", as: UUID.self)
            try await hear(sessions, at: School.noon - 1)
            try await expect(!works(late))
            try await expect(works(pupils))
        }
    }
}
