import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

/// Today is Friday, 20 November 2026; the quarter began on the 2nd.
@Suite("Missed lessons, and of how many", .database(JournalService.migrations)) struct SubjectAbsencesTests {
    private let divided = DividedClass()
    private let otherClass = UUID.v7()
    private var school: School { divided.school }

    private func day(_ number: Int) throws -> Day { try #require(Day(year: 2026, month: 11, day: number)) }

    private func open() async throws {
        try await divided.open()
        let other = ClassChanged(classID: otherClass, schoolID: school.school, version: 1, grade: 7, letter: "А")
        try await school.database.transaction { try Directory.apply([Told(other)], in: $0) }
    }

    /// Writes a lesson on each of the dates; an empty sign leaves Masha's cell empty.
    private func write(_ sign: String, on dates: [Int], _ subject: String, in schoolClass: UUID? = nil, group: UUID? = nil) async throws {
        let lessons = try dates.map { date in
            RecordLesson(
                slot: LessonKey(classID: schoolClass ?? school.schoolClass, day: try day(date), number: 3, groupID: group),
                school: school.school, subject: subject, topic: "Повторение", homework: nil,
                works: [LessonWork.first: .init(cells: sign.isEmpty ? [:] : [school.masha: try CellEntry(sign)])], teacher: nil,
                teacherName: "А. П. Ветрова")
        }
        try await school.database.transaction { [school] tx in
            for lesson in lessons { _ = try lesson.run(at: School.noon, in: tx, outbox: school.outbox) }
        }
    }

    /// Masha has come from 7 «А».
    private func moveMasha(on date: Int) async throws {
        let event = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: school.schoolClass, accountNumber: "0270000001",
            pupilCode: "I44F2EUE1", since: try day(date),
            pastClasses: [PastClass(schoolID: school.school, classID: otherClass, from: nil, until: try day(date - 1))])
        try await school.database.transaction { try Directory.apply([Told(event)], in: $0) }
    }

    private func share(_ subject: String) async throws -> String {
        let (first, last) = (try day(2), try day(20))
        let share = try await school.database.read { [school] tx in
            try SubjectAbsences(of: [school.masha], in: school.schoolClass, from: first, to: last, in: tx).share(
                of: school.masha, in: subject)
        }
        return "\(share.missed) of \(share.held)"
    }

    @Test("FM-3: who changed class is judged by the lessons of both, each for his own days") func changedClass() async throws {
        try await open()
        try await write("4", on: [2, 3, 4, 5], "Биология", in: otherClass)
        try await write("б", on: [9, 10, 11], "Биология", in: otherClass)
        try await write("", on: [17, 18], "Биология", in: otherClass)
        try await write("", on: [6, 12, 19], "Биология")
        try await moveMasha(on: 16)
        try await expectEqual(share("Биология"), "3 of 8")

        let late = try day(30) + 10
        let risks = try await school.database.read { [self] tx in
            let record = try #require(try Directory.schoolClass(school.schoolClass, in: tx))
            let calendar = try SchoolTimetable.of(school: school.school, only: record.id, in: tx).calendar
            return try TermRisks.of([school.masha], in: record, calendar, today: late, in: tx).byPupil
        }
        #expect(risks.isEmpty)
        try await school.serve { [self] client in
            let head = try await school.reader(school.director, client)
            let page = try await head.get("/journal/classes/\(school.schoolClass.text)/results" + School.biology).body
            #expect(page.contains(/3\sиз\s8/))
        }
    }

    @Test("FM-3: a move that is dated back over an absence keeps its lesson") func datedBack() async throws {
        try await open()
        try await write("4", on: [2, 3], "Биология", in: otherClass)
        try await write("н", on: [17], "Биология", in: otherClass)
        try await moveMasha(on: 16)
        try await expectEqual(share("Биология"), "1 of 3")
    }

    @Test("FM-3: who changed group has the first one's lessons, and then the second one's") func changedGroup() async throws {
        try await open()
        let groups = try await divided.groups()
        let (new, old) = (try #require(groups["1 группа"]), try #require(groups["2 группа"]))
        try await write("н", on: [3], DividedClass.english, group: old)
        try await write("", on: [4, 5, 17], DividedClass.english, group: old)
        try await write("", on: [2, 6, 11, 12], DividedClass.english, group: new)
        try await expectEqual(share(DividedClass.english), "1 of 4")
        let placing = PlacePupils(
            schoolClass: school.schoolClass, subject: DividedClass.english, places: [school.masha: new], teachers: [:], from: try day(9))
        try await school.database.transaction { try placing.run(in: $0) }
        try await expectEqual(share(DividedClass.english), "1 of 5")
    }

    @Test("FM-3: lessons that stand in the journal of another class count for all who had them together") func together() async throws {
        try await open()
        let both = UUID.v7()
        try await school.database.transaction { [self] tx in
            _ = try StudyGroups.found(
                both, .merged, "7А + 7Б", "Биология", classes: [otherClass, school.schoolClass], school: school.school, in: tx)
        }
        try await write("н", on: [2], "Биология", in: otherClass, group: both)
        try await write("", on: [9, 16], "Биология", in: otherClass, group: both)
        try await expectEqual(share("Биология"), "1 of 3")
    }
}
