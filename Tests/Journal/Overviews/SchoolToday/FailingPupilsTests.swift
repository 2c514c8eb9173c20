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

@Suite("The school's likely failures", .serialized, .database(JournalService.migrations)) struct FailingPupilsTests {
    private let school: School = School()
    private var address: String { school.pagesRoot + "/failing" }
    /// Friday, 4 December, in the quarter's second half.
    private static let late: Date = School.noon.addingTimeInterval(14 * 86_400)

    /// Records a class's biology lessons of three Fridays in November, each with the same cells.
    private func write(_ cells: [UUID: String], in schoolClass: UUID) async throws {
        for date in [6, 13, 20] {
            let key = LessonKey(classID: schoolClass, day: try #require(Day(year: 2026, month: 11, day: date)), number: 3)
            let lesson = RecordLesson(
                slot: key, school: school.school, subject: "Биология", topic: nil, homework: nil,
                works: [LessonWork.first: .init(work: LessonWork(title: nil), cells: try cells.mapValues { try CellEntry($0) })],
                teacher: nil, teacherName: "А. П. Ветрова")
            _ = try await school.database.transaction { [school] in try lesson.run(at: School.noon, in: $0, outbox: school.outbox) }
        }
    }

    /// Adds a class in which one pupil has missed every lesson. Her classmate's marks make biology an assessed subject.
    private func addClass(grade: Int) async throws {
        let schoolClass = UUID.v7()
        let pupil = UUID.v7()
        let classmate = UUID.v7()
        try await school.database.transaction { [school] tx in
            try Directory.apply(
                [Told(ClassChanged(classID: schoolClass, schoolID: school.school, version: 1, grade: grade, letter: "А"))], in: tx)
            for (id, given, number) in [(pupil, "Вера", "1\(grade)"), (classmate, "Нина", "2\(grade)")] {
                let person = PersonChanged(
                    personID: id, version: 1, name: PersonName(surname: "Юдина", given: given), gender: .female, accent: .sea,
                    schoolID: school.school, isPupil: true)
                let enrolled = PupilChanged(
                    personID: id, version: 1, schoolID: school.school, classID: schoolClass, accountNumber: "02700000\(number)",
                    pupilCode: "I44F2EU\(number)", rosterNumber: "P\(number)", ended: false)
                try Directory.apply([Told(person)], in: tx)
                try Directory.apply([Told(enrolled)], in: tx)
            }
        }
        try await write([pupil: "н", classmate: "5"], in: schoolClass)
    }

    @Test("It lists low averages and missed lessons, until the period mark is set") func list() async throws {
        try await school.open()
        try await school.serve(at: Self.late) { [self] client in
            let head = try await school.reader(school.director, client)
            try await expect(School.opened(address, by: head).contains("Двоек и неаттестаций не ожидается"))
            try await write([school.masha: "2", school.egor: "н"], in: school.schoolClass)
            let page = try await School.opened(address, by: head)
            for words in ["Белова Маша", "Биология 2,00", "Агапов Егор", "Биология (", "/identity/people/\(school.masha.text)"] {
                #expect(page.contains(words), "\(words)")
            }
            let teacher = try await school.reader(school.biologist, client)
            let result = ["subject": "Биология", "year": "2026", "part": "1", "cell-\(school.egor.text)": "н/а"]
            try await expectEqual(teacher.post("/journal/classes/\(school.schoolClass.text)/results", result).status, .seeOther)
            let later = try await School.opened(address, by: head)
            expect(later.contains("Белова Маша") && !later.contains("Агапов Егор"))
            try await expectEqual(teacher.get(address).status, .notFound)
        }
    }

    @Test("It shows one class of the school alone and unfolded") func oneClass() async throws {
        try await school.open()
        try await write([school.masha: "2"], in: school.schoolClass)
        try await addClass(grade: 5)
        try await school.serve(at: Self.late) { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let page: String = try await School.opened("\(address)?class=\(school.schoolClass.text)", by: head)
            expect(page.contains("Белова Маша") && !page.contains("Юдина Вера") && page.contains("Вся школа"))
            try await expectEqual(head.get("\(address)?class=\(UUID.v7().text)").status, .notFound)
        }
    }

    @Test("It takes as many statements for five classes as for two") func statements() async throws {
        try await school.open()
        try await write([school.masha: "2", school.egor: "н"], in: school.schoolClass)
        try await school.serve(at: Self.late) { [self] client in
            let head = try await school.reader(school.director, client)
            var counts: [Int] = []
            for grades in [[5], [6, 8, 9]] {
                for grade in grades { try await addClass(grade: grade) }
                counts.append(try await School.countStatements(of: address, by: head))
            }
            expect((1...25).contains(counts[0]) && counts[0] == counts[1], "\(counts)")
            try await expectEqual(School.opened(address, by: head).ranges(of: "Юдина Вера").count, 4)
        }
    }
}
