import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Directory
@testable import Journal
@testable import JournalCore

@Suite("Days that are read in few statements", .serialized, .database(JournalService.migrations)) struct DayStatementsTests {
    private let divided = DividedClass()
    private var school: School { divided.school }

    private func day(_ text: String) throws -> Day { try #require(Day(text)) }

    /// Of the second request, when the timetable is cached.
    private func statements(_ reader: Browser, _ address: String) async throws -> Int {
        try await expectEqual(reader.get(address).status, .ok, "\(address)")
        let log = StatementLog()
        _ = try await log.noting { try await reader.get(address) }
        return log.statements.count
    }

    private func write(_ date: String, _ number: Int, _ subject: String, _ homework: String?, due: String? = nil, in journal: UUID? = nil)
        async throws
    {
        let named: Day? = due.flatMap { Day($0) }
        let key = LessonKey(classID: journal ?? school.schoolClass, day: try day(date), number: number)
        try await school.database.execute(
            """
            insert into lesson (id, school_id, class_id, day, number, subject, homework, due_on)
            values (\(key.lessonID), \(school.school), \(key.classID), \(key.day), \(number), \(subject), \(homework), \(named))
            """)
    }

    /// Masha's homework in each span, with the day of the month for which it is.
    private func due(during spans: [ClosedRange<Day>]) async throws -> [[String]] {
        let found = try await school.database.read { [school] tx in
            let timetable = try SchoolTimetable.of(school: school.school, only: school.schoolClass, in: tx)
            let groups = try OwnGroups.of([school.masha], in: tx)
            return try DueHomework.of(school.masha, in: school.schoolClass, during: spans, timetable, groups, in: tx)
        }
        return zip(spans, found).map { span, due in span.flatMap { day in due.tasks(on: day).map { "\(day.day): \($0.text)" } } }
    }

    private func joinClub(_ title: String) async throws {
        let club = UUID.v7()
        let times = try #require(WeeklyTime.read("ср 15:00–15:45"))
        let since = try day("2026-11-02")
        try await school.database.transaction { [school] tx in
            _ = try StudyGroups.found(club, .club, title, title, classes: [], school: school.school, in: tx)
            _ = try GroupPeople.appoint(school.stranger, club, teaching: title, from: nil, in: tx)
            _ = try GroupPeople.join(school.masha, club, from: since, in: tx)
            try ClubTimetable.set(times, room: nil, of: club, from: since, in: tx)
            try GroupStates.changed([club], in: tx)
        }
        try await write("2026-11-18", ClubLessons.number, title, nil, in: club)
    }

    @Test("a family's pages take at most 15, and no more with more clubs") func family() async throws {
        try await divided.open()
        try await joinClub("Шахматы")
        try await write("2026-11-18", 2, "Биология", "§ 12")
        let today = try day("2026-11-20")
        try await school.database.transaction { [school] tx in
            let text = AbsenceText(term: AbsenceTerm(from: today, until: today), reason: .illness, words: nil)
            let note = SendAbsenceNote(id: .v7(), child: school.masha, schoolClass: school.schoolClass, text: text, by: school.mother)
            _ = try note.run(try SchoolTimetable.of(school: school.school, in: tx), at: School.noon, in: tx, outbox: school.outbox)
        }
        let pages = ["diary", "homework-in-short", "absence", "absence-in-short", "clubs", "people"]
            .map { "/journal/children/\(school.masha.text)/\($0)" }
        try await school.serve { [self] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            var counts: [String: Int] = [:]
            for page in pages + ["/journal/timetable"] { counts[page] = try await statements(mother, page) }
            #expect(counts.values.allSatisfy { (1...15).contains($0) }, "\(counts)")
            for title in ["Хор", "Театр"] { try await joinClub(title) }
            for (page, count) in counts { try await expectEqual(statements(mother, page), count, "\(page)") }
        }
    }

    @Test("the list of classes takes as many for five classes as for two") func classes() async throws {
        try await divided.open()
        try await school.serve { [self] client in
            let director = try await school.reader(school.director, client)
            var counts: [Int] = []
            for letters in [["А"], ["В", "Г", "Д"]] {
                let classes = letters.map {
                    Told(ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: 7, letter: $0, ended: false))
                }
                try await school.database.transaction { try Directory.apply(classes, in: $0) }
                counts.append(try await statements(director, "/journal/my-class"))
            }
            expect(counts[0] > 0 && counts[0] == counts[1])
        }
    }

    @Test("homework for a week and for single days is the same read together as apart") func homework() async throws {
        try await divided.open()
        try await write("2026-05-04", 2, "Биология", "гербарий", due: "2026-11-20")
        try await write("2026-11-06", 4, "История", "§ 3")
        try await write("2026-11-13", 4, "История", "§ 4")
        try await write("2026-11-13", 3, "Биология", "§ 11")
        // A later lesson of the same day does not take the homework of the one before it.
        try await write("2026-11-13", 5, "Биология", "опыт", due: "2026-12-04")
        try await write("2026-11-18", 2, "Биология", "§ 12")
        try await write("2026-11-20", 3, "Биология", "§ 13")
        try await write("2026-11-20", 4, "История", "§ 5")
        try await write("2026-11-23", 2, "Биология", nil)
        let monday = try day("2026-11-16")
        let wednesday = try day("2026-11-25")
        let friday = try day("2026-11-27")
        let spans = [monday...(monday + 6), wednesday...wednesday, friday...friday]
        let together = try await due(during: spans)
        var apart: [[String]] = []
        for span in spans { apart += try await due(during: [span]) }
        expectEqual(together, [["18: § 11", "20: гербарий", "20: § 12", "20: § 4"], [], ["27: § 5"]])
        expectEqual(apart, together)
    }
}
