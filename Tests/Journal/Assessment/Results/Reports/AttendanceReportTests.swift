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

@testable import Journal
@testable import JournalCore

/// Today is Friday, 20 November 2026, in the quarter's third week. 7 «Б» has six lessons from Monday to Wednesday, 7 «А» has them on Monday.
@Suite("Reports of attendance and movement", .serialized, .database(JournalService.migrations)) struct AttendanceReportTests {
    private struct Report: Decodable {
        struct Cell: Decodable {
            let text: String
            let address: String?
        }
        struct Row: Decodable {
            let name: Cell
            let cells: [Cell]
        }
        struct Table: Decodable { let rows: [Row] }
        struct Part: Decodable { let tables: [Table] }
        struct Week: Decodable {
            let values: [String]
            let address: String?
        }
        struct Chart: Decodable { let groups: [Week] }

        let parts: [Part]
        let chart: Chart?

        func rows(_ table: Int = 0) -> [Row] { parts.flatMap(\.tables).dropFirst(table).first?.rows ?? [] }

        /// `Белова Маша | 1 | 2`, without empty cells.
        func lines(_ table: Int = 0) -> [String] {
            rows(table).map {
                ([$0.name] + $0.cells).map(\.text).filter { !$0.isEmpty }.joined(separator: " | ").replacing("\u{a0}", with: " ")
            }
        }
    }

    private let school = School()
    private let otherClass = UUID.v7()

    private var ofClass: String { "/journal/classes/\(school.schoolClass.text)/reports/view" }
    private var ofSchool: String { "/journal/schools/\(school.school.text)/reports/view" }

    private func day(_ number: Int) throws -> Day { try #require(Day(year: 2026, month: 11, day: number)) }

    private func report(_ reader: Browser, _ address: String?) async throws -> Report {
        struct Page: Decodable { let report: Report }
        let seen = try await reader.get(try #require(address), accept: "application/json")
        return try JSONDecoder().decode(Page.self, from: Data(seen.body.utf8)).report
    }

    private func open() async throws {
        try await school.open()
        let days = ["7Б,mon", "7Б,tue", "7Б,wed", "7А,mon"]
        let lines = ["class,day,number,subject,teacher,room"] + days.flatMap { day in (1...6).map { "\(day),\($0),Биология,," } }
        let timetable = ImportTimetable(table: try NamedRows(text: lines.joined(separator: "\n")))
        let other = ClassChanged(classID: otherClass, schoolID: school.school, version: 1, grade: 7, letter: "А")
        let begin = try day(2)
        try await school.database.transaction { [school] tx in
            try Directory.apply([Told(other)], in: tx)
            _ = try timetable.run(school: school.school, from: begin, at: School.noon, in: tx)
        }
    }

    private func write(
        _ sign: String, for pupil: UUID, on date: Int, _ numbers: ClosedRange<Int>, in schoolClass: UUID? = nil, group: UUID? = nil
    ) async throws {
        let lessons = try numbers.map { number in
            RecordLesson(
                slot: LessonKey(classID: schoolClass ?? school.schoolClass, day: try day(date), number: number, groupID: group),
                school: school.school, subject: "Биология", topic: nil, homework: nil,
                works: [LessonWork.first: .init(cells: [pupil: try CellEntry(sign)])], teacher: nil, teacherName: "А. П. Ветрова")
        }
        try await school.database.transaction { [school] tx in
            for lesson in lessons { _ = try lesson.run(at: School.noon, in: tx, outbox: school.outbox) }
        }
    }

    /// A pupil of 7 «Б» goes elsewhere on a day.
    private func move(_ pupil: UUID, to schoolClass: UUID, of otherSchool: UUID? = nil, on date: Int) async throws {
        let event = PupilChanged(
            personID: pupil, version: 2, schoolID: otherSchool ?? school.school, classID: schoolClass, accountNumber: "02700001\(date)",
            pupilCode: "I44F2EU\(date)", since: try day(date),
            pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, from: nil, until: try day(date - 1))])
        try await school.database.transaction { try Directory.apply([Told(event)], in: $0) }
    }

    @Test("AB-3, AB-4: Monday 6 of 6 through illness, Tuesday 2 of 6, Wednesday late: by pupil, month and week, and on paper")
    func example() async throws {
        try await open()
        try await write("б", for: school.masha, on: 16, 1...6)
        try await write("н", for: school.masha, on: 17, 1...2)
        try await write("оп", for: school.masha, on: 18, 1...1)
        try await school.serve { [self] client in
            let teacher = try await school.reader(school.classTeacher, client)
            let address = ofClass + "?kind=attendance"
            let shown = try await report(teacher, address)
            // Each had 54 lessons.
            let missed = "1 | 1 | 8 | 6 | 0 | 0 | 2 | 1"
            expectEqual(shown.lines().dropFirst(), ["Белова Маша | 85,19 | \(missed)", "Класс | 92,59 | \(missed)"])
            expectEqual(shown.lines(1), ["ноябрь | 92,59 | \(missed)"])
            expectEqual(shown.chart?.groups.flatMap(\.values), ["0,00\u{a0}%", "0,00\u{a0}%", "22,22\u{a0}%"])
            try await expectEqual(report(teacher, shown.chart?.groups.last?.address).lines().last, "Класс | 77,78 | \(missed)")

            let pupils = try await report(teacher, shown.rows().last?.cells[3].address)
            expectEqual(pupils.lines().first, "Белова Маша | 7 «Б» | 8 | 85,19")
            let days = try await report(teacher, pupils.rows().first?.cells[1].address)
            expectEqual(days.lines(), ["16.11 | 1 | 1 | 6 | 6", "17.11 | 2 | 2", "За эти дни | 1 | 1 | 8 | 6 | 2"])

            let page = try await teacher.get(address).body
            expect(page.contains("Период не") && page.contains("<svg") && page.contains("Пропуски по неделям"))
            let printed = try await PrintedText.pages(of: try await teacher.bytes(ofClass + ".pdf?kind=attendance")).joined()
            #expect(printed.contains(/Белова Маша +85,19 +1 +1 +8 +6 +0 +0 +2 +1/))
            try await expectEqual(teacher.get(address + "&list=other").status, .notFound)
            let head = try await school.reader(school.director, client)
            let elsewhere = "/journal/classes/\(otherClass.text)/reports/view?kind=attendance&pupil=\(school.masha.text)"
            try await expect(report(head, elsewhere).parts.isEmpty)
        }
    }

    @Test("AB-3, AB-6: a day is whole without its cancelled lesson, and with one held together with another class, on every page")
    func wholeDay() async throws {
        try await open()
        let together = UUID.v7()
        try await school.database.transaction { [self] tx in
            _ = try StudyGroups.found(
                together, .merged, "7А + 7Б", "Биология", classes: [otherClass, school.schoolClass], school: school.school, in: tx)
            try tx.execute(
                """
                insert into timetable_line (id, school_id, group_id, weekday, number, subject)
                values (\(UUID.v7()), \(school.school), \(together), 1, 7, 'Биология')
                """)
        }
        try await write("н/п", for: school.masha, on: 16, 7...7, in: otherClass, group: together)
        try await write("н/п", for: school.masha, on: 16, 1...6)
        try await school.serve { [self] client in
            let head = try await school.reader(school.director, client)
            let lesson = LessonKey(classID: school.schoolClass, day: try day(16), number: 6).lessonID
            let cancelling = "/journal/schools/\(school.school.text)/substitutions/2026-11-16/\(lesson.text)/cancellation"
            try await expectEqual(head.post(cancelling).status, .seeOther)
            // 6 of 56.
            try await expect(
                report(head, ofClass + "?kind=attendance").lines().contains("Белова Маша | 89,29 | 1 | 0 | 6 | 0 | 0 | 6 | 0 | 0")
            )
            try await expect(head.get("/journal/classes/\(school.schoolClass.text)/missed.json").body.contains(/"days": ?"1"/))
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expect(mother.get("/journal/children/\(school.masha.text)/results/missed.json").body.contains(/"isWhole": ?true/))
        }
    }

    @Test("MV-7: an absence counts in the class of its lesson; who left is named with his new school")
    func moved() async throws {
        try await open()
        let lyceum = UUID.v7()
        let theirClass = UUID.v7()
        try await school.database.transaction { tx in
            let named = SchoolChanged(
                schoolID: lyceum, version: 1, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
            try Directory.apply([Told(named)], in: tx)
            try Directory.apply([Told(ClassChanged(classID: theirClass, schoolID: lyceum, version: 1, grade: 7, letter: "В"))], in: tx)
        }
        try await write("б", for: school.masha, on: 9, 1...6)
        try await write("н", for: school.egor, on: 10, 1...1)
        try await write("н", for: school.egor, on: 17, 1...1)
        try await move(school.masha, to: otherClass, on: 12)
        try await move(school.egor, to: theirClass, of: lyceum, on: 16)
        try await write("у/п", for: school.masha, on: 16, 1...6, in: otherClass)
        try await school.serve { [self] client in
            let head = try await school.reader(school.director, client)
            let movement = try await report(head, ofSchool + "?kind=movement")
            expectEqual(movement.lines(), ["7 «А» | 0 | 1 | 0 | 1", "7 «Б» | 2 | 0 | 2 | 0", "Вся школа | 2 | 0 | 1 | 1"])
            expectEqual(movement.lines(1), ["Агапов Егор | 7 «Б» | 16.11 | Лицей"])
            expectEqual(movement.lines(2), ["Белова Маша | 12.11 | 7 «Б» | 7 «А»"])
            let leavers = try await report(head, movement.rows().dropFirst().first?.cells[2].address)
            expectEqual(leavers.lines(), ["Белова Маша | 7 «Б» | 12.11 | 7 «А»", "Агапов Егор | 7 «Б» | 16.11 | Лицей"])
            try await expectEqual(report(head, movement.rows().last?.cells[3].address).lines(), ["Белова Маша | 7 «А»"])

            let log = StatementLog()
            let attendance = try await log.noting { try await report(head, ofSchool + "?kind=attendance") }
            #expect(log.statements.count <= 20)
            // She had 6 lessons in 7 «А» and 36 in 7 «Б». He had 36, and one that he missed after the day of his leaving.
            let expected = [
                "7 «А» | 0,00 | 1 | 0 | 6 | 0 | 6 | 0 | 0 | 0", "7 «Б» | 89,04 | 1 | 1 | 8 | 6 | 0 | 0 | 2 | 0",
                "Вся школа | 82,28 | 2 | 1 | 14 | 6 | 6 | 0 | 2 | 0",
            ]
            expectEqual(attendance.lines(), expected)
        }
    }
}
