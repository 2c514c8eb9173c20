import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("The timetables of earlier years", .serialized, .database(JournalService.migrations)) struct EarlierYearsTests {
    private let divided: DividedClass = DividedClass()
    private var school: School { divided.school }

    private func day(_ year: Int, _ month: Int, _ number: Int) throws -> Day { try #require(Day(year: year, month: month, day: number)) }

    private func snapshot(today: Day) async throws -> TimetableSnapshot {
        try await school.database.read { [school] in try TimetableSnapshot.read(school: school.school, today: today, in: $0) }
    }

    /// Gives the class thirty weekly lessons and a term of 100 days in a year, and replaces the teacher of each day's third lesson.
    private func fill(_ year: Int) async throws {
        let first: Day = try day(year, 9, 1)
        let last: Day = first + 99
        try await school.database.transaction { [school] tx in
            try tx.execute("insert into term values (gen_random_uuid(), \(school.school), 'Год', \(first), \(last))")
            try tx.execute(
                """
                insert into timetable_line (id, school_id, group_id, weekday, number, subject, rooms, teacher_ids, from_on, until_on)
                select gen_random_uuid(), \(school.school), \(school.schoolClass), weekday, number, \("Природоведение \(year)" as String),
                    '{7}', \([school.director]), \(first), \(last)
                from generate_series(1, 5) weekday, generate_series(1, 6) number
                """)
            for day in first...last where day.weekday <= 5 {
                let was = LessonChange.Content(subject: "Природоведение \(year)", teachers: [school.director], rooms: ["7"])
                let key = LessonKey(classID: school.schoolClass, day: day, number: 3)
                var change = LessonChange(
                    lesson: key.lessonID, group: school.schoolClass, home: key.dayAndNumber, held: key.dayAndNumber, was: was, now: was)
                change.now.teachers = [school.stranger]
                try change.save(school: school.school, by: school.director, at: School.noon, in: tx)
            }
        }
    }

    @Test("every field of a line and a change survives packing") func roundTrip() throws {
        let group: UUID = .v7()
        let home = LessonChange.Place(day: try day(2019, 3, 4), number: 0)
        let was = LessonChange.Content(subject: "Русский язык и литература", teachers: [.v7(), .v7()], rooms: ["214", "Спортивный зал"])
        let plain = LessonChange(
            lesson: LessonKey(classID: group, day: home.day, number: 0).lessonID, group: group, home: home, held: home, isCancelled: true,
            was: was, now: was)
        let added = LessonChange(
            lesson: .v7(), group: .v7(), home: nil, held: .init(day: try day(2199, 12, 31), number: 300), was: nil,
            now: .init(subject: "", teachers: [], rooms: []), joined: .v7(), remark: "В библиотеке",
            reliefs: [.init(substitute: .v7(), successor: .v7()), .init(substitute: .v7(), successor: .v7())])
        let line = TimetableLine(
            id: .v7(), group: group, weekday: 6, number: 14, subject: was.subject, rooms: was.rooms, teachers: was.teachers,
            weeks: try #require(WeekMask("010")), from: nil, until: try day(2024, 1, 1))
        var packer = PackedRows()
        var bytes: [UInt8] = []
        packer.append(plain, to: &bytes)
        #expect(bytes.count <= 20)
        packer.append(added, to: &bytes)
        packer.append(line, at: 70_000, to: &bytes)
        var reader = PackedRows.Reader(bytes, packer.values)
        let changes: [LessonChange] = [reader.change(), reader.change()]
        let found: (place: Int, line: TimetableLine) = reader.line()
        expectEqual(changes, [plain, added])
        expectEqual(found.line, line)
        expectEqual(found.place, 70_000)
        expectEqual(reader.isAtEnd, true)
    }

    @Test("days and ranges of any year have the same answers, whichever years are packed") func sameAnswers() async throws {
        try await divided.open()
        for year in [2024, 2025] { try await fill(year) }
        let schoolClass: UUID = school.schoolClass
        // A lesson of Monday, 2 December 2024 is held in the next school year.
        let moved = LessonKey(classID: schoolClass, day: try day(2024, 12, 2), number: 1)
        let later = LessonChange.Place(day: try day(2025, 9, 2), number: 7)
        try await school.database.transaction { [school] tx in
            let was = LessonChange.Content(subject: "Природоведение 2024", teachers: [school.director], rooms: ["7"])
            try LessonChange(lesson: moved.lessonID, group: schoolClass, home: moved.dayAndNumber, held: later, was: was, now: was)
                .save(school: school.school, by: school.director, at: School.noon, in: tx)
        }
        let days: ClosedRange<Day> = try day(2024, 6, 1)...day(2026, 12, 28)
        let plain: TimetableSnapshot = try await snapshot(today: day(2020, 1, 1))
        let subgroup: UUID? = try await divided.groups()["1 группа"]
        for today in [try day(2025, 7, 1), try day(2026, 11, 20), try day(2030, 1, 1)] {
            let packed: TimetableSnapshot = try await snapshot(today: today)
            expectEqual(packed.lines, plain.lines)
            expectEqual(packed.lines(since: later.day), plain.lines(since: later.day))
            for only in [nil, schoolClass, subgroup] {
                let found: SchoolTimetable = packed.timetable(only: only)
                let expected: SchoolTimetable = plain.timetable(only: only)
                expectEqual(days.map { found.plan(of: schoolClass, on: $0) }, days.map { expected.plan(of: schoolClass, on: $0) })
                expectEqual(found.changes(heldWithin: days), expected.changes(heldWithin: days))
                expectEqual(
                    found.subjects(of: schoolClass, inYearWith: moved.day), expected.subjects(of: schoolClass, inYearWith: moved.day))
                expectEqual(found.lines(inYearWith: later.day).count, expected.lines(inYearWith: later.day).count)
                for alike in found.alikeDays(of: schoolClass, within: days) {
                    for day in alike.days { expectEqual(alike.slots, expected.slots(of: schoolClass, on: day)) }
                }
            }
            let timetable: SchoolTimetable = packed.timetable(only: schoolClass)
            expectEqual(timetable.slots(of: schoolClass, on: later.day).filter { $0.number == 7 }.map(\.subject), ["Природоведение 2024"])
            expectEqual(timetable.slots(of: schoolClass, on: moved.day).filter { $0.number == 3 }.map(\.teachers), [[school.stranger]])
            expectEqual(timetable.teachers(of: "Природоведение 2024", to: schoolClass), [school.director])
            // Two years' lines, and the moved lesson on both its days.
            expectEqual(timetable.lessons(of: school.director, from: moved.day, to: later.day).count, 62)
        }
    }

    @Test("an earlier year adds less than a tenth of what it takes unpacked") func staysSmall() async throws {
        try await divided.open()
        let today: Day = try day(2026, 11, 20)
        let alone: Int = try await snapshot(today: today).bytes
        for year in 2022...2025 { try await fill(year) }
        let packed: Int = try await snapshot(today: today).bytes - alone
        let unpacked: Int = try await snapshot(today: day(2020, 1, 1)).bytes - alone
        #expect(packed > 0)
        #expect(packed * 10 < unpacked, "\(packed) of \(unpacked) bytes")
    }
}
