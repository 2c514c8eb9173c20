import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

/// It is 12:47 on Friday, 20 November. 7 «Б» has biology on Wednesdays (2) and Fridays (3), and history on Fridays (4).
@Suite("What a change of lessons says and restores", .serialized, .database(JournalService.migrations)) struct ChangedLessonTests {
    private let school: School = School()
    private var root: String { "/journal/schools/\(school.school.text)" }
    private var book: String { "/journal/classes/\(school.schoolClass.text)" }

    private func send(_ user: Browser, _ address: String, _ fields: [String: String] = [:]) async throws {
        let seen: Browser.Seen = try await user.post(address, fields)
        try #require(seen.status == .seeOther, "\(address) \(fields)")
    }

    private func write(_ user: Browser, _ hour: String, _ fields: [String: String]) async throws {
        try await send(user, "\(book)/lessons/2026-\(hour)", fields.merging(["weight": "1"]) { own, _ in own })
    }

    private func announce(_ user: Browser, _ hour: String, asks: Bool = false) async throws {
        var fields: [String: String] = ["subject": "Биология", "lesson": "2026-\(hour)", "title": "Клетка", "reason": "Так надо"]
        if asks { fields["ask"] = "1" }
        try await send(user, book + "/control-works", fields)
    }

    /// Returns the address that changes the lesson of an hour such as `11-25/2`.
    private func change(_ hour: String) throws -> String {
        let home: Day = try #require(Day("2026-\(hour.prefix(5))"))
        let number: Int = try #require(Int(hour.dropFirst(6)))
        return "\(root)/substitutions/\(home.iso)/\(LessonKey(classID: school.schoolClass, day: home, number: number).lessonID.text)"
    }

    private func texts(_ query: SQL) async throws -> [String] { try await school.database.rows(query, as: String.self) }

    private func absences() async throws -> [String] {
        try await texts("select state from attendance where state <> 'present' order by state")
    }

    private func topics() async throws -> [String] {
        try await texts("select to_char(day, 'MM-DD ') || concat_ws(' ', topic, homework) from lesson where topic is not null order by day")
    }

    @Test("LS-15: a cancellation names the absences and owed marks that it clears, and its withdrawal restores them")
    func cancelledAbsences() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await write(head, "11-20/3", ["cell-\(school.masha.text)": "н", "cell-\(school.egor.text)": "оп"])
            try await school.database.execute(
                """
                insert into owed_mark (lesson_id, person_id, place, noted_by_name, noted_at)
                select id, \(school.masha), 1, 'Ветрова', now() from lesson
                """)
            let lesson: String = try change("11-20/3")
            let page: String = try await head.get(lesson).body
            expect(page.contains("Пропуски и опоздания (2)") && page.contains("Долги по оценкам (1)"))
            for _ in 1...2 { try await send(head, lesson + "/cancellation") }
            try await expectEqual(absences() + texts("select noted_by_name from owed_mark"), [])
            let returning: String = try await head.get(lesson).body
            for text in ["пропуски и опоздания (2) восстановятся", "долги по оценкам (1) восстановятся"] {
                expect(returning.contains(text), "\(text)")
            }
            for _ in 1...2 { try await send(head, lesson + "/return") }
            try await expectEqual(absences() + texts("select noted_by_name from owed_mark"), ["absent", "late", "Ветрова"])
            let told: [String] = try await texts(
                """
                select data ->> 'state'
                from (select convert_from(body, 'UTF8')::jsonb -> 'data' as data from outbox where type = \(AttendanceChanged.name)) e
                where data ->> 'version' = '3' order by 1
                """)
            expectEqual(told, ["absent", "late"])
        }
    }

    @Test("LS-15: a withdrawn move restores absences, except for a pupil about whom the teacher has entered something since")
    func movedAbsences() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await write(head, "11-20/3", ["cell-\(school.masha.text)": "н", "cell-\(school.egor.text)": "оп"])
            let lesson: String = try change("11-20/3")
            let moved: [String: String] = [
                "teacher": school.biologist.text, "subject": "Биология", "room": "12", "day": "2026-11-20", "number": "2",
            ]
            try await send(head, lesson, moved)
            try await expectEqual(absences(), [])
            try await school.database.execute("update attendance set version = version + 2 where person_id = \(school.egor)")
            try await send(head, lesson + "/return")
            try await expectEqual(absences(), ["absent"])
        }
    }

    @Test("LS-7: forms offer today as a timetable's first day until its first lesson begins", arguments: [false, true])
    func firstDay(hasBegun: Bool) async throws {
        try await school.open()
        let now: Date = hasBegun ? School.noon : School.noon - 3 * 3600
        try await school.serve(at: now) { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let today: Day = try #require(Day("2026-11-20"))
            let offered: Day = hasBegun ? today + 1 : today
            let line: String = try await texts("select id::text from timetable_line where weekday = 3").joined()
            for path in ["/timetable-files", "/timetable-lines", "/timetable-lines/\(line)"] {
                try await expect(head.get(root + path).body.contains("name=\"from\" type=\"date\" value=\"\(offered.iso)\""), "\(path)")
            }
            let drafted: [Day] = try await school.database.read { [school] tx in
                var draft: TimetableDraft = TimetableDraft(school: school.school, from: today)
                let older: Day = try draft.current(at: now, in: .moscow, tx).from
                draft.namedOn = today
                return [older, try draft.current(at: now, in: .moscow, tx).from]
            }
            expectEqual(drafted, [offered, today])
            try await school.database.execute("delete from timetable_line")
            try await expect(head.get(root + "/timetable-files").body.contains("value=\"2026-11-20\""))
        }
    }

    @Test("LS-15: the topic and homework of a lost test move on in order and return with it; a topic that passes a test is named")
    func topicsAroundTest() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await write(head, "11-25/2", ["topic": "А"])
            try await write(head, "11-27/3", ["topic": "Б", "homework": "Повторить"])
            try await write(head, "12-02/2", ["topic": "В"])
            try await announce(head, "11-27/3")
            let planned: [String] = try await topics()
            try await expect(head.get(change("11-25/2")).body.contains("«А» окажется после контрольной «Клетка»"))
            let lesson: String = try change("11-27/3")
            try await expect(head.get(lesson).body.contains("«Б» переносится"))
            try await send(head, lesson + "/cancellation")
            try await expectEqual(topics(), ["11-25 А", "12-02 Б Повторить", "12-04 В"])
            try await send(head, lesson + "/return")
            try await expectEqual(topics() + texts("select kind from displaced_record"), planned)
        }
    }

    private func columns() async throws -> [String] {
        try await texts(
            """
            select to_char(day, 'MM-DD ') || concat_ws(' ', title, w.tenths, w.maximum_points) from lesson cross join lateral (
                select 1 as place, work as title, coalesce(tenths, weight * 10) as tenths, maximum_points
                union all select place, title, tenths, maximum_points from further_work where lesson_id = lesson.id) w
            where title is not null order by day, place
            """)
    }

    @Test("LS-15: a topic and its homework move on without the columns of their lost test, and get them back with it")
    func testColumns() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await announce(head, "11-27/3")
            try await write(head, "11-27/3", ["topic": "Б", "homework": "Повторить", "work": "Клетка", "weight": "3"])
            try await school.database.execute("update lesson set maximum_points = 25")
            try await school.database.execute(
                """
                insert into further_work (lesson_id, place, title, tenths)
                select id, 2, 'Диктант', 20 from lesson union all select id, 3, 'Тетрадь', 10 from lesson
                """)
            try await write(head, "12-02/2", ["topic": "В"])
            let planned: [String] = try await topics() + columns()
            let lesson: String = try change("11-27/3")
            try await expect(head.get(lesson).body.contains("«Б» переносится"))
            try await send(head, lesson + "/cancellation")
            try await expectEqual(topics() + columns(), ["12-02 Б Повторить", "12-04 В", "12-02 Тетрадь 10"])
            try await expect(head.get(book + "/control-works" + School.biology).body.contains("id=\"lost\""))
            try await send(head, change("12-02/2") + "/cancellation")
            try await expectEqual(topics() + columns(), ["12-04 Б Повторить", "12-09 В", "12-04 Тетрадь 10"])
            for hour in ["11-27/3", "12-02/2"] { try await send(head, change(hour) + "/return") }
            try await expectEqual(topics() + columns() + texts("select kind from displaced_record"), planned)

            try await send(head, lesson + "/cancellation")
            try await announce(head, "12-09/2")
            try await send(head, lesson + "/return")
            try await expectEqual(topics() + columns(), ["11-27 Б Повторить", "12-02 В", "11-27 Тетрадь 10"])
        }
    }

    @Test("LS-15: a lesson with nothing but a lost test's column pushes no topic on")
    func onlyTest() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await announce(head, "11-27/3")
            try await write(head, "11-27/3", ["work": "Клетка", "weight": "3"])
            try await write(head, "12-02/2", ["topic": "В"])
            try await send(head, change("11-27/3") + "/cancellation")
            try await expectEqual(topics() + columns(), ["12-02 В", "11-27 Клетка 30"])
        }
    }

    @Test("LS-15: a preview lists homework that is due in the next lesson if that lesson's day changes")
    func undatedHomework() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await write(head, "11-20/3", ["topic": "Листья", "homework": "Гербарий"])
            let page: String = try await head.get(change("11-25/2")).body
            expect(page.contains(/«Гербарий» переносится: 25\sноября → 27\sноября/))
            expect(page.contains("Что сдвинется, если отменить урок</h2>"))
            try await expect(!head.get(change("11-27/3")).body.contains("«Гербарий»"))
        }
    }

    @Test("LS-15: a lost test ends its permission, heads the teacher's page, and is offered a permitted day of a later term")
    func lostTest() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await announce(teacher, "12-25/3", asks: true)
            let request: String = try await texts("select id::text from control_work_request").joined()
            try await send(head, "\(book)/control-works/\(request)/answer", ["allows": "yes"])
            try await send(head, change("12-25/3") + "/cancellation")
            let told: [String] = try await texts(
                """
                select data ->> 'ended' from (
                    select convert_from(body, 'UTF8')::jsonb -> 'data' as data from outbox where type = \(ControlWorkRequestChanged.name)) e
                order by (data ->> 'version')::int desc limit 1
                """)
            expectEqual(told, ["true"])
            let page: String = try await teacher.get("/journal/gradebook").body
            expect(page.components(separatedBy: "id=\"lost-tests\"").dropFirst().joined().contains("id=\"today\""))

            // Only a lesson that is neither the first nor the last of its day is permitted.
            let terms: String = "name,starts,ends\n2-я четверть,2026-11-02,2026-12-28\n3-я четверть,2027-01-11,2027-03-19\n"
            let lines: String = School.timetable + "\n7Б,fri,2,Музыка,S3,15"
            let first: Day = try #require(Day("2027-01-11"))
            try await school.database.transaction { [school] tx in
                _ = try ImportTerms(table: NamedRows(text: terms)).run(school: school.school, in: tx)
                _ = try ImportTimetable(table: NamedRows(text: lines)).run(school: school.school, from: first, at: School.noon, in: tx)
            }
            try await expect(teacher.get(book + "/control-works" + School.biology).body.contains("value=\"2027-01-15/3\" selected"))
        }
    }

    @Test("LS-14: a lesson with marks says so, and is offered neither a cancellation nor a swap")
    func marks() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let before: String = try await head.get(change("11-20/3")).body
            expect(before.contains("/cancellation") && before.contains("swap=yes"))
            try await write(head, "11-20/3", ["cell-\(school.masha.text)": "5"])
            let page: String = try await head.get(change("11-20/3")).body
            expect(page.contains("id=\"marked\"") && !page.contains("/cancellation") && !page.contains("swap=yes"))
            let other: String = try await head.get(change("11-20/4")).body
            expect(other.contains("/cancellation") && !other.contains("swap=yes"))
        }
    }
}
