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

/// The journal's page as it is printed and kept. Today is Friday, 20 November 2026.
@Suite("The register", .serialized, .database(JournalService.migrations)) struct RegisterTests {
    private let school = School()

    private struct Page: Decodable {
        struct Cell: Decodable { let text: String }
        struct Row: Decodable {
            let name: String
            let cells: [Cell]
            let average: String
        }
        struct Lesson: Decodable { let topic: String }
        let rows: [Row]
        let lessons: [Lesson]
    }

    @Test("AB-5: whyever somebody was away the register has «н», who came late was there, «осв» stays; all of the period stands in it")
    func signs() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let masha = "cell-\(school.masha.text)"
            let egor = "cell-\(school.egor.text)"
            let typed = [
                ("2026-11-06/3", "б", "5"), ("2026-11-11/2", "у/п", "оп 10"), ("2026-11-13/3", "н/п 4", "оп 7"), ("2026-11-18/2", "н", ""),
            ]
            for (lesson, hers, his) in typed {
                let form = ["topic": "Тема \(lesson)", masha: hers, egor: his]
                try await expectEqual(teacher.post(school.lesson.replacing("2026-11-20/3", with: lesson), form).status, .seeOther)
            }
            try await school.database.execute(
                """
                insert into lesson_release (id, person_id, subject, from_on, until_on, given_by, given_at)
                values (\(UUID.v7()), \(school.egor), 'Биология', '2026-11-18', '2026-11-30', \(school.classTeacher), now())
                """)
            let path = "/journal/classes/\(school.schoolClass.text)/register"
            let page = try await teacher.get(path + School.biology)
            expect(page.status == .ok && !page.body.contains("[[") && page.body.contains("Тема 2026-11-06/3"))
            // Both have one mark, and three are needed.
            #expect(page.body.contains("Мало оценок для аттестации:</b> Агапов Егор, Белова Маша") && !page.body.contains("должны сдать"))
            let read = try JSONDecoder().decode(Page.self, from: Data(try await teacher.get(path + ".json" + School.biology).body.utf8))
            expect(read.rows.map(\.name) == ["Агапов Егор", "Белова Маша"] && read.lessons.count == 4)
            expectEqual(read.rows[0].cells.map(\.text), ["5", "", "", "осв"])
            expect(read.rows[1].cells.map(\.text) == ["н", "н", "н 4", "н"] && read.rows[1].average == "4,00")
            for other in [school.stranger, school.mother] {
                try await expectEqual(school.reader(other, client).get(path + School.biology).status, .notFound)
            }
        }
    }

    @Test("AB-7: who moves on a period's first day stands in the former class's register and book if he has «осв» there")
    func releaseOnFirstDay() async throws {
        try await school.open()
        let first: Day = try #require(Day("2026-11-02"))
        let otherClass: UUID = .v7()
        let lesson: RecordLesson = RecordLesson(
            slot: LessonKey(classID: school.schoolClass, day: first, number: 2), school: school.school, subject: "Биология", topic: nil,
            homework: "§ 1", works: [LessonWork.first: .init(cells: [:])], teacher: nil, teacherName: "А. П. Ветрова")
        try await school.database.transaction { [school] tx in
            let terms: String = "name,starts,ends\n1-я четверть,2026-09-01,2026-10-25\n2-я четверть,2026-11-02,2026-12-28\n"
            _ = try ImportTerms(table: NamedRows(text: terms)).run(school: school.school, in: tx)
            _ = try lesson.run(at: School.noon, in: tx, outbox: school.outbox)
            let other: ClassChanged = ClassChanged(classID: otherClass, schoolID: school.school, version: 1, grade: 7, letter: "А")
            try Directory.apply([Told(other)], in: tx)
            for pupil in [school.masha, school.egor] {
                let moved: PupilChanged = PupilChanged(
                    personID: pupil, version: 2, schoolID: school.school, classID: otherClass, accountNumber: pupil.text,
                    pupilCode: pupil.text, since: first,
                    pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: first - 1)],
                    begunDays: [BegunDay(day: first, schoolID: school.school, classID: school.schoolClass)])
                try Directory.apply([Told(moved)], in: tx)
            }
            try tx.execute(
                """
                insert into lesson_release (id, person_id, subject, from_on, until_on, given_by, given_at)
                values (\(UUID.v7()), \(school.masha), 'Биология', '2026-11-02', '2026-11-30', \(school.classTeacher), now())
                """)
        }
        try await school.serve { [school] client in
            let head: Browser = try await school.reader(school.director, client)
            let path: String = "/journal/classes/\(school.schoolClass.text)/register"
            let json: String = try await head.get(path + ".json" + School.biology).body
            let page: Page = try JSONDecoder().decode(Page.self, from: Data(json.utf8))
            let signs: [[String]] = page.rows.map { $0.cells.map(\.text) }
            expectEqual(page.rows.map(\.name), ["Белова Маша"])
            expectEqual(signs, [["осв"]])
            for period in ["2026-2", "2026"] {
                let address: String = "\(path).pdf\(School.biology)&period=\(period)"
                let printed: String = try await PrintedText.pages(of: try await head.bytes(address)).joined()
                expectEqual(printed.ranges(of: "осв").count, 1, "\(period)")
                #expect(printed.contains("Белова") && !printed.contains("Агапов"), "\(period)")
            }
        }
    }

    @Test("AB-6: who was marked absent from a lesson that was cancelled has missed nothing") func cancelled() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let missed = "/journal/children/\(school.masha.text)/results/missed"
            try await expectEqual(teacher.post(school.lesson, ["cell-\(school.masha.text)": "н"]).status, .seeOther)
            try await expect(mother.get(missed).body.contains("1 урок"))
            let lesson = LessonKey(classID: school.schoolClass, day: try #require(Day("2026-11-20")), number: 3).lessonID
            let change = "/journal/schools/\(school.school.text)/substitutions/2026-11-20/\(lesson.text)/cancellation"
            try await expectEqual(director.post(change).status, .seeOther)
            try await expect(!mother.get(missed).body.contains("1 урок"))
        }
    }
}
