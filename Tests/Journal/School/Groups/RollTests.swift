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

/// Today is Friday, 20 November 2026; the quarter began on the 2nd. Biology is on Wednesdays (second) and Fridays (third).
@Suite("The class of that day", .serialized, .database(JournalService.migrations)) struct RollTests {
    private let school = School()
    private let otherClass = UUID.v7()

    private struct Page: Decodable {
        struct Cell: Decodable { let text: String }
        struct Row: Decodable {
            let name: String
            let cells: [Cell]?
            let average: String?
            let stay: String?
            let gone: String?
        }
        let rows: [Row]
    }

    private func day(_ text: String) throws -> Day { try #require(Day(text)) }

    private func rows(_ reader: Browser, _ path: String) async throws -> [Page.Row] {
        try JSONDecoder().decode(Page.self, from: Data(try await reader.get(path, accept: "application/json").body.utf8)).rows
    }

    /// Says where a pupil is now and where he was; without a class he has left.
    private func place(
        _ pupil: UUID, in present: UUID?, since: String?, after past: [(UUID, from: String?, until: String)] = [], otherGrade: Int = 7
    ) async throws {
        let event = PupilChanged(
            personID: pupil, version: 2, schoolID: school.school, classID: present ?? school.schoolClass, accountNumber: "0270000009",
            pupilCode: "I44F2EUE9", since: try since.map(day),
            pastClasses: try past.map { PastClass(schoolID: school.school, classID: $0, from: try $1.map(day), until: try day($2)) },
            ended: present == nil)
        let other = ClassChanged(classID: otherClass, schoolID: school.school, version: 1, grade: otherGrade, letter: "А")
        try await school.database.transaction { tx in
            try Directory.apply([Told(other)], in: tx)
            try Directory.apply([Told(event)], in: tx)
        }
    }

    @Test("LS-2: who moved or left stays in the register with his marks and the date, and nothing later is shown of him")
    func register() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let masha = "cell-\(school.masha.text)"
            let egor = "cell-\(school.egor.text)"
            for (lesson, hers, his) in [("2026-11-06/3", "4", "н"), ("2026-11-11/2", "5", "3")] {
                let form = ["topic": "Листья", masha: hers, egor: his]
                try await expectEqual(teacher.post(school.lesson.replacing("2026-11-20/3", with: lesson), form).status, .seeOther)
            }
            // Маша moves on the day of her second mark, and gets a 2 in the new class that day and another later.
            try await place(school.masha, in: otherClass, since: "2026-11-11", after: [(school.schoolClass, nil, "2026-11-10")])
            try await place(school.egor, in: nil, since: nil, after: [(school.schoolClass, nil, "2026-11-15")])
            for later in ["2026-11-11", "2026-11-17"] {
                let lesson = RecordLesson(
                    slot: LessonKey(classID: otherClass, day: try day(later), number: 4), school: school.school, subject: "Биология",
                    topic: nil, homework: nil, works: [LessonWork.first: .init(cells: [school.masha: try CellEntry("2")])], teacher: nil,
                    teacherName: "О. П. Далёкая")
                _ = try await school.database.transaction { try lesson.run(at: School.noon, in: $0, outbox: school.outbox) }
            }
            let register = "/journal/classes/\(school.schoolClass.text)/register" + School.biology
            let kept = try await rows(teacher, register)
            expectEqual(kept.map(\.name), ["Агапов Егор", "Белова Маша"])
            expect(kept.map { $0.cells?.map(\.text) } == [["н", "3"], ["4", "5"]] && kept.map(\.average) == ["3,00", "4,50"])
            expectEqual(kept.map(\.stay), ["выбыла 16.11", "выбыла из класса 11.11"])
            let printed = try await teacher.get(register).body
            #expect(printed.contains("выбыла из класса 11.11") && !printed.contains("Мало оценок"))

            let old = school.gradebook + School.biology + "&day=2026-11-11"
            let listed = try await rows(teacher, old)
            expect(listed.map(\.gone) == ["выбыла 16.11", "выбыла из класса 11.11"] && listed.map(\.average) == ["3,00", "4,50"])
            try await expect(!teacher.get(old).body.contains("/journal/children/"))
            try await expectEqual(rows(teacher, school.gradebook + School.biology + "&day=2026-11-13").map(\.name), ["Агапов Егор"])
            try await expect(rows(teacher, "/journal/classes/\(school.schoolClass.text)/results" + School.biology).isEmpty)

            // An old lesson is corrected for who was there; a later one takes nothing for him.
            for lesson in ["2026-11-13/3", "2026-11-18/2"] {
                let form = ["topic": "Корни", egor: "5", masha: "5"]
                try await expectEqual(teacher.post(school.lesson.replacing("2026-11-20/3", with: lesson), form).status, .seeOther)
            }
            try await expectEqual(rows(teacher, register).map { $0.cells?.map(\.text) }, [["н", "3", "5", ""], ["4", "5", "", ""]])
            let missed = try await rows(school.reader(school.classTeacher, client), "/journal/classes/\(school.schoolClass.text)/missed")
            expect(missed.map(\.name) == ["Агапов Егор"] && missed.map(\.gone) == ["выбыла 16.11"])
        }
    }

    @Test("BY-10: after a leaving that is dated back, the former school only erases what it wrote for the next one's days")
    func datedBack() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let cell = "cell-\(school.egor.text)"
            let before = school.lesson.replacing("2026-11-20/3", with: "2026-11-06/3")
            let after = school.lesson.replacing("2026-11-20/3", with: "2026-11-13/3")
            for lesson in [before, after] { try await expectEqual(teacher.post(lesson, [cell: "н"]).status, .seeOther) }
            let moved = PupilChanged(
                personID: school.egor, version: 2, schoolID: .v7(), classID: otherClass, accountNumber: "0270000009",
                pupilCode: "I44F2EUE9",
                since: try day("2026-11-13"),
                pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, from: nil, until: try day("2026-11-08"))],
                ended: false)
            try await school.database.transaction { try Directory.apply([Told(moved)], in: $0) }
            let refused = try await teacher.post(after, [cell: "2"])
            expect(refused.status == .unprocessableContent && refused.body.contains("можно только стереть"))
            try await expectEqual(teacher.post(after, [cell: "н", "topic": "Корни"]).status, .seeOther)
            try await expectEqual(teacher.post(before, [cell: "4"]).status, .seeOther)
            try await expectEqual(teacher.post(after, [cell: ""]).status, .seeOther)
            let register = "/journal/classes/\(school.schoolClass.text)/register" + School.biology
            try await expectEqual(rows(teacher, register).first?.cells?.map(\.text), ["4", ""])
        }
    }

    @Test("BY-14: a mark of the day of a transfer can be corrected at the former school") func dayOfTransfer() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let cell: String = "cell-\(school.egor.text)"
            try await expectEqual(teacher.post(school.lesson, [cell: "2"]).status, .seeOther)
            let former: PastClass = PastClass(schoolID: school.school, classID: school.schoolClass, from: nil, until: try day("2026-11-19"))
            let moved: PupilChanged = PupilChanged(
                personID: school.egor, version: 2, schoolID: .v7(), classID: otherClass, accountNumber: "0270000009",
                pupilCode: "I44F2EUE9", since: try day("2026-11-20"), pastClasses: [former], ended: false)
            try await school.database.transaction { try Directory.apply([Told(moved)], in: $0) }
            try await expectEqual(teacher.post(school.lesson, [cell: "5"]).status, .seeOther)
            try await expectEqual(
                school.database.rows("select value from mark where person_id = \(school.egor) and not ended", as: String.self), ["5"])
        }
    }

    @Test("Pupils at the beginning, plus those who came, less those who left, are those at the end") func movement() async throws {
        try await school.story { [school] client in
            let guest = UUID.v7()
            try await place(school.masha, in: school.schoolClass, since: "2026-11-12")
            try await place(guest, in: nil, since: nil, after: [(school.schoolClass, "2026-11-05", "2026-11-09")])
            struct Report: Decodable { let figures: [[String: String]] }
            let report = try await school.reader(school.classTeacher, client).get("/journal/classes/\(school.schoolClass.text)/report.json")
            let figures = try JSONDecoder().decode(Report.self, from: Data(report.body.utf8)).figures
            expectEqual(figures.prefix(4).map { $0["value"] }, ["1", "2", "1", "2"])
            let teacher = try await school.reader(school.biologist, client)
            try await expectEqual(rows(teacher, school.gradebook + School.biology + "&day=2026-11-11").map(\.name), ["Агапов Егор"])
            try await expectEqual(rows(teacher, school.gradebook + School.biology + "&day=2026-11-13").count, 2)
        }
    }

    @Test("A tenth-grader's ninth year has quarters, and the present one half-years", arguments: [true, false])
    func pastYear(hasDates: Bool) async throws {
        try await school.open()
        let ninth = UUID.v7()
        let terms = """
            name,starts,ends
            1 четверть,2025-09-01,2025-10-24
            2 четверть,2025-11-05,2025-12-26
            3 четверть,2026-01-12,2026-03-20
            4 четверть,2026-03-30,2026-05-26
            1 четверть,2026-09-01,2026-10-23
            2-я четверть,2026-11-02,2026-12-28
            3 четверть,2027-01-11,2027-03-19
            4 четверть,2027-03-29,2027-05-26

            """
        try await school.database.transaction { [school] tx in
            try Directory.apply([Told(ClassChanged(classID: ninth, schoolID: school.school, version: 1, grade: 9, letter: "В"))], in: tx)
            _ = try ImportTerms(table: NamedRows(text: terms)).run(school: school.school, in: tx)
        }
        try await place(
            school.masha, in: otherClass, since: hasDates ? "2026-08-25" : nil, after: hasDates ? [(ninth, nil, "2026-08-24")] : [],
            otherGrade: 10)
        let today = try day("2026-11-20")
        let shown = try await school.database.read { [school] in try ChildPeriod(of: school.masha, key: "2025-3", today: today, in: $0) }
        expectEqual(shown.periods.all.map(\.key), ["2025-1", "2025-2", "2025-3", "2025-4", "2025", "2026-1", "2026-2", "2026"])
        expect(shown.period.name == "3 четверть" && shown.className?.compact == (hasDates ? "9В" : nil))
    }

    @Test("A misspelt subject is asked about once on a page, and taken at once from a program") func spelling() async throws {
        try await school.story { [school] client in
            let director = try await school.reader(school.director, client)
            let lines = "/journal/schools/\(school.school.text)/timetable-lines"
            func add(_ weekday: Int, asked: String?) async throws -> Browser.Seen {
                var form = ["group": school.schoolClass.text, "from": "2026-11-23", "weekday": "\(weekday)", "number": "2"]
                (form["subject"], form["subject-asked"]) = ("Биалогия", asked)
                return try await director.post(lines, form)
            }
            let question = try await add(1, asked: "-")
            expect(question.status == .unprocessableContent && question.body.contains("«Биология»?"))
            #expect(question.body.contains("name=\"subject-asked\" value=\"Биалогия\""))
            try await expectEqual(add(1, asked: "Биалогия").status, .seeOther)
            let club = ["kind": "club", "title": "Кружок", "subject": "матиматика"]
            let groups = "/journal/schools/\(school.school.text)/groups"
            try await expect(director.post(groups, club.merging(["subject-asked": "-"]) { $1 }).body.contains("«Математика»?"))
            try await expectEqual(director.post(groups, club).status, .seeOther)
        }
    }
}
