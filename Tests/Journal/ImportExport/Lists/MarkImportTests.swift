import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Journal
@testable import JournalCore

/// 7 «Б» has biology on Wednesdays and Fridays, and history on Fridays. Today is Friday, 20 November 2026.
@Suite("A school brings its marks", .serialized, .database(JournalService.migrations)) struct MarkImportTests {
    private let school = School()
    private let otherClass: UUID = .v7()

    private var door: String { "/journal/schools/\(school.school.text)/mark-lists" }

    /// Uploads a sheet and returns the address of its preview.
    private func upload(_ sheet: String, _ text: String, by head: Browser) async throws -> String {
        let book: Data = SampleBook([.init(sheet, text)]).xlsx
        return try #require(try await head.post(door, [:], file: "file", named: "журнал.xlsx", book).location)
    }

    /// Uploads and loads a sheet, and returns its preview.
    @discardableResult
    private func load(_ sheet: String, _ text: String, by head: Browser) async throws -> String {
        let address: String = try await upload(sheet, text, by: head)
        let preview: String = try await head.get(address).body
        #expect(!preview.contains("[[") && !preview.contains("{{"))
        try await expectEqual(head.post(address, ["take": "yes"]).location, address)
        return preview
    }

    private func field(_ key: String) -> String {
        MarkQuestion(key: key, label: Sentence(""), value: "", isOpen: true).input.name
    }

    /// Marks and absences as `11-18 7Б Маша 5`.
    private func stored() async throws -> [String] {
        let lines: [String] = try await school.database.rows(
            """
            select concat_ws(' ', to_char(day, 'MM-DD'),
                case when class_id = \(school.schoolClass) then '7Б' else '7А' end,
                case when person_id = \(school.masha) then 'Маша' else 'Егор' end, value)
            from (select lesson_id, person_id, value from mark
                union all select lesson_id, person_id, state from attendance) cell
            join lesson on lesson.id = lesson_id
            """, as: String.self
        )
        return lines.sorted()
    }

    private func news() async throws -> [String] {
        try await school.database.rows(
            """
            select type from outbox where type ~ '[.](mark|attendance|result)[.]'
                and not convert_from(body, 'UTF8')::jsonb ? 'republished'
            """, as: String.self)
    }

    private func command(_ list: PupilList, _ text: String) async throws -> ImportReport {
        let list = ImportPupilList(list: list, table: try NamedRows(text: text))
        return try await school.database.transaction { [school] in
            try list.run(school: school.school, at: School.noon, in: $0, outbox: school.outbox)
        }
    }

    /// Masha moves to 7 «А» on 16 November; Egor is recorded only since the 19th.
    private func move() async throws {
        let moved = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: otherClass,
            accountNumber: "0270000001", pupilCode: "I44F2EUE1", rosterNumber: "P1", since: Day("2026-11-16"),
            pastClasses: [
                PastClass(schoolID: school.school, classID: school.schoolClass, until: try #require(Day("2026-11-15")))
            ])
        let late = PupilChanged(
            personID: school.egor, version: 2, schoolID: school.school, classID: school.schoolClass,
            accountNumber: "0270000002", pupilCode: "I44F2EUE2", rosterNumber: "P2", since: Day("2026-11-19"),
            pastClasses: [])
        try await school.database.transaction { [school, otherClass] tx in
            let opened = ClassChanged(
                classID: otherClass, schoolID: school.school, version: 1, grade: 7, letter: "А", ended: false)
            try Directory.apply([Told(opened)], in: tx)
            try Directory.apply([Told(moved), Told(late)], in: tx)
            let week = try NamedRows(text: "class,day,number,subject\n7А,wed,3,Биология\n")
            _ = try ImportTimetable(table: week).run(school: school.school, at: School.noon, in: tx)
        }
    }

    @Test("Pupils by days are previewed, loaded as history, and change nothing the second time") func days()
        async throws
    {
        try await school.story { client in
            let head: Browser = try await school.reader(school.director, client)
            let text = "ФИО;Ноябрь;;\n;11;17;18\nБелова Маша;5/4;3;н\nАгапов Е. П.;б 3;;\nЧужой Иван;2;;"
            let address: String = try await upload("Биология", text, by: head)
            let preview: String = try await head.get(address).body
            for said in ["2026/27", "весом 1", "нет урока, не загружается: 17.11", "Чужой Иван", "это 7Б"] {
                #expect(preview.contains(said), "\(said)")
            }
            #expect(preview.contains("взят из названия листа"))
            try await expectEqual(stored(), [])
            try await load("Биология", text, by: head)
            let loaded: [String] = [
                "11-11 7Б Егор 3", "11-11 7Б Егор excused", "11-11 7Б Маша 4", "11-11 7Б Маша 5",
                "11-18 7Б Маша absent",
            ]
            try await expectEqual(stored(), loaded)
            let told: [Int] = try await school.database.rows("select count(*)::int from outbox", as: Int.self)
            try await expect(!load("Биология", text, by: head).contains("name=\"take\""))
            try await expectEqual(school.database.rows("select count(*)::int from outbox", as: Int.self), told)
            // A new answer is previewed before it is loaded.
            let answer: [String: String] = [field("missing lessons"): "add", "take": "yes"]
            _ = try await head.post(address, answer)
            try await expectEqual(stored(), loaded)
            _ = try await head.post(address, answer)
            try await expectEqual(stored(), (loaded + ["11-17 7Б Маша 3"]).sorted())
            try await expectEqual(news(), [])
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await expect(teacher.get(address).status != .ok)
        }
    }

    @Test("MK-5: a mark keeps its kind of work and weight, and gives them to no other mark") func works() async throws {
        try await school.story { client in
            let head: Browser = try await school.reader(school.director, client)
            try await load("Биология", "ФИО;11.11\nБелова Маша;5", by: head)
            let text = "ФИО;11.11 к/р;11.11;18.11\nБелова Маша;5.0;5;4 (тест, вес 1,5)\nАгапов Егор;3;;2"
            let preview: String = try await load("Биология", text, by: head)
            #expect(preview.contains("5×3") && preview.contains("взят обычный — 3"))
            let marks: [String] = try await school.database.rows(
                """
                select concat_ws(' ', to_char(day, 'DD'), value, \(LessonWork.joinedTitle), \(LessonWork.joinedTenths))
                from mark join lesson on lesson.id = mark.lesson_id \(LessonWork.joined) order by day, mark.place, value
                """, as: String.self)
            let expected: [String] = [
                "11 5 10", "11 3 Контрольная работа 30", "11 5 Контрольная работа 30", "18 4 Тест 15", "18 2 Ответ на уроке 10",
            ]
            expectEqual(marks, expected)
            try await expect(!load("Биология", text, by: head).contains("name=\"take\""))
        }
    }

    @Test("A stored mark stays on the page, and a command names what it replaces") func ownMark() async throws {
        try await school.story { client in
            let head: Browser = try await school.reader(school.director, client)
            _ = try await command(.marks, "pupil_number,date,number,value\nP1,2026-11-18,2,3\n")
            let text = "ФИО;18.11.2026\nБелова Маша;5\nАгапов Егор;4"
            try await expect(load("Биология", text, by: head).contains("здесь стоит «3»"))
            try await expectEqual(stored(), ["11-18 7Б Егор 4", "11-18 7Б Маша 3"])
            let report: ImportReport = try await command(.marks, "pupil_number,date,number,value\nP1,2026-11-18,2,5\n")
            #expect(report.account.lines.joined().contains("P1, Биология, 2026-11-18: the 3 by"))
        }
    }

    @Test("Every line goes to the class of its own day", arguments: [false, true])
    func moved(onPage: Bool) async throws {
        try await school.story { client in
            try await move()
            if onPage {
                let head: Browser = try await school.reader(school.director, client)
                let text = "ФИО;11.11;13.11;18.11\nБелова Маша;5;н;4\nАгапов Егор;3;;"
                try await expect(load("7Б Биология", text, by: head).contains("более позднего дня: Агапов Егор"))
            } else {
                let lines = "P1,2026-11-11,Биология,5\nP1,2026-11-18,Биология,4\nP2,2026-11-11,Биология,3\n"
                try await expectEqual(command(.marks, "pupil_number,date,subject,value\n" + lines).taken, 3)
                try await expectEqual(command(.absences, "pupil_number,date,number,state\nP1,2026-11-13,3,н\n").taken, 1)
            }
            try await expectEqual(
                stored(), ["11-11 7Б Егор 3", "11-11 7Б Маша 5", "11-13 7Б Маша absent", "11-18 7А Маша 4"])
        }
    }

    @Test("A pupil's sheet is asked about where it names nobody") func ownSheet() async throws {
        try await school.story { client in
            let head: Browser = try await school.reader(school.director, client)
            let grid = "Предмет;13.11.2026\nБиология;5\nИстория;4\nЧерчение;3"
            try await load("Лист1", "Ученица: Белова Маша, 7Б класс\n" + grid, by: head)
            try await expectEqual(stored(), ["11-13 7Б Маша 4", "11-13 7Б Маша 5"])
            let address: String = try await upload("Лист1", grid, by: head)
            let preview: String = try await head.get(address).body
            expect(
                preview.contains("Чьи оценки") && preview.contains("Черчение") && !preview.contains("name=\"take\""))
            for _ in 1...2 { _ = try await head.post(address, [field("pupil 0"): "Агапов Егор", "take": "yes"]) }
            try await expectEqual(stored().count, 4)
        }
    }

    @Test("Namesakes get no marks until a number tells them apart") func namesakes() async throws {
        try await school.story { client in
            let twin = PersonChanged(
                personID: school.egor, version: 2, name: PersonName(surname: "Белова", given: "Мила"), gender: .female,
                accent: .sea, rosterNumber: "P2", schoolID: school.school, isPupil: true, ended: false)
            try await school.database.transaction { try Directory.apply([Told(twin)], in: $0) }
            let head: Browser = try await school.reader(school.director, client)
            try await expect(load("Биология", "ФИО;18.11\nБелова М.;5", by: head).contains("несколько учеников"))
            try await expectEqual(stored(), [])
            try await load("Биология", "ФИО;18.11\nБелова М. (P1);5", by: head)
            try await expectEqual(stored(), ["11-18 7Б Маша 5"])
        }
    }

    @Test("Results find their period by its name, and an earlier year its grade") func results() async throws {
        try await school.open()
        try await school.serve(at: School.noon + 40 * 86_400) { client in
            let head: Browser = try await school.reader(school.director, client)
            let quarters = "ФИО;1 четверть;2 четверть\nБелова Маша;3;5"
            try await expect(load("История", quarters, by: head).contains("нет такого периода"))
            try await load("Лист1", "Годовые оценки 6Б, 2025/2026\nФИО;Биология\nАгапов Егор;4", by: head)
            let results: [String] = try await school.database.rows(
                "select concat_ws(' ', year, grade, title, subject, value, set_on) from result order by year",
                as: String.self)
            expectEqual(results, ["2025 6 год Биология 4 2026-05-31", "2026 7 2-я четверть История 5 2026-12-28"])
            try await expectEqual(news(), [])
        }
    }

    @Test("A preview begins with lost marks and with news, and names a result's class") func order() async throws {
        try await school.story { client in
            let head: Browser = try await school.reader(school.director, client)
            let text = "ФИО;11.11;13.11;18.11;2 четверть;Средний балл\nБелова Маша;5/4;55;?!;5;4,5"
            let preview: String = try await head.get(upload("Биология", text, by: head)).body
            for (first, second) in [("Это не оценка", "Средний балл"), ("2-я четверть»", "2026/27 учебному")] {
                let earlier: Range<String.Index> = try #require(preview.range(of: first))
                #expect(preview[earlier.upperBound...].contains(second), "\(second)")
            }
            #expect(preview.contains("11.11:\u{A0}5\u{A0}4; 2-я четверть:\u{A0}5"))
        }
    }

    @Test("Lessons before the timetable's first day are added, but none on a day off")
    func lateTimetable() async throws {
        try await school.story { client in
            try await school.database.execute("update timetable_line set from_on = '2026-11-19'")
            let head: Browser = try await school.reader(school.director, client)
            let text = "ФИО;28.10;10.11;11.11\nБелова Маша;2;4;5"
            let preview: String = try await load("Биология", text, by: head)
            #expect(preview.contains("не учебный, не загружается: 28.10") && preview.contains("в журнал: 10.11, 11.11"))
            try await load("Биология", text, by: head)
            try await expectEqual(stored(), ["11-10 7Б Маша 4", "11-11 7Б Маша 5"])
            try await expectEqual(school.database.rows("select number from lesson order by day", as: Int.self), [1, 2])
        }
    }
}
