import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("A school's cached timetable", .serialized, .database(JournalService.migrations)) struct TimetableSnapshotTests {
    private let divided = DividedClass()
    private var school: School { divided.school }

    private struct Content: Sendable, Equatable {
        let whole: SchoolTimetable
        let ofClass: SchoolTimetable
        let clubs: ClubTimetable
        /// The timetable shows an entered routine only on the days without a line.
        let routines: [EnteredRoutine]

        init(_ snapshot: TimetableSnapshot, _ school: School) {
            (whole, ofClass, clubs) = (snapshot.timetable(), snapshot.timetable(only: school.schoolClass), snapshot.clubs)
            routines = snapshot.days.enteredRoutines
        }
    }

    private struct Undone: Error {}

    private func cached() async throws -> TimetableSnapshot {
        try await school.database.read { [school] in try TimetableSnapshot.of(school: school.school, in: $0) }
    }

    private func plain() async throws -> Content {
        try await school.database.read { [school] in Content(try TimetableSnapshot.read(school: school.school, in: $0), school) }
    }

    @Test("after a change of any of its tables it says what the tables say") func followsEverySource() async throws {
        try await divided.open()
        let id = school.school
        let schoolClass = school.schoolClass
        let teacher = school.stranger
        let variant = UUID.v7()
        let club = UUID.v7()
        let course = UUID.v7()
        let offer = UUID.v7()
        let programme = UUID.v7()
        let group = UUID.v7()
        let times = JSON(try #require(WeeklyTime.read("ср 15:00–15:45")))
        for statement: SQL in [
            "insert into organisation (id) values (\(id))",
            """
            insert into programme (id, organisation_id, title, direction, about, from_age, until_age, payment, price, is_published, words)
            values (\(programme), \(id), 'Робототехника', 'technical', '', 7, 14, 'free', 0, true, '')
            """,
            """
            insert into course_offer (id, school_id, kind, title, teacher_id, times, smallest, largest, opens_at, closes_at, made_by, made_at)
            values (\(offer), \(id), 'elective', 'Латынь', \(teacher), \(times), 1, 9, now(), now() + '1 day', \(teacher), now())
            """,
            """
            insert into study_group (id, school_id, kind, title, subject)
            values (\(course), \(id), 'course', 'Латынь', 'Латынь'), (\(group), \(id), 'supplementary', 'Первая', 'Робототехника')
            """,
            """
            insert into programme_group (id, programme_id, title, starts_on, ends_on, places)
            values (\(group), \(programme), 'Первая', '2026-09-01', '2027-05-31', 9)
            """,
        ] {
            try await school.database.execute(statement)
        }
        let changes: [SQL] = [
            "update bell set ends_at = '10:05' where school_id = \(id) and number = 2",
            "insert into special_bell values (\(id), 2, 0, 2, '14:00', '14:45')",
            "insert into class_shift values (\(schoolClass), \(id), 2)",
            "insert into shift_change values (\(id), \(schoolClass), '2026-11-16', 1)",
            "insert into class_hours values (\(variant), \(id), 1, \([schoolClass]), '{5}', '2026-11-16', null, 2, '[]')",
            "insert into class_routine values (\(id), \(schoolClass), '2026-11-16', '{1,2}', '8:30')",
            "insert into bell_variant values (\(variant), \(id), 'Короткие')",
            "insert into variant_bell values (\(variant), 1, 2, '9:00', '9:30')",
            "insert into short_day values (\(id), '2026-11-25', \(variant))",
            "delete from bell_variant where id = \(variant)",
            "update term set ends_on = '2026-12-25' where school_id = \(id)",
            "insert into unusual_day values (\(id), '2026-11-04', null, 'Праздник')",
            "insert into week_count values (\(id), '2026-11-16', 1)",
            "update timetable_line set until_on = '2026-12-01' where school_id = \(id) and subject = 'Информатика'",
            "delete from timetable_line where school_id = \(id) and subject = 'История'",
            """
            insert into lesson_change (lesson_id, held_id, school_id, group_id, held_on, held_number, subject, changed_by, changed_at)
            values (\(variant), \(variant), \(id), \(schoolClass), '2026-11-19', 3, 'Химия', \(teacher), now())
            """,
            "delete from lesson_change where school_id = \(id)",
            "update study_group set title = 'Сильная' where school_id = \(id) and title = '1 группа'",
            "insert into study_group (id, school_id, kind, title, subject) values (\(club), \(id), 'club', 'Шахматы', 'Шахматы')",
            "insert into club_hours values (\(club), '2026-11-01', \(times), '5')",
            "update study_group set ended = true where id = \(club)",
            """
            insert into course_period (id, offer_id, from_on, until_on, group_id)
            values (\(course), \(offer), '2026-11-01', '2026-12-01', \(course))
            """,
            "update course_offer set times = '[]' where id = \(offer)",
            "update course_period set group_id = null where id = \(course)",
            "insert into programme_time values (\(group), 2, '16:00', '17:00')",
            "update programme_group set ends_on = '2027-04-30' where id = \(group)",
        ]
        for (place, change) in changes.enumerated() {
            let before = Content(try await cached(), school)
            try await school.database.execute(change)
            let after = Content(try await cached(), school)
            #expect(after != before, "change \(place) is not seen")
            expectEqual(after, try await plain(), "after change \(place)")
        }

        // A table that the snapshot begins to read needs its trigger too.
        let log = StatementLog()
        _ = try await log.noting { try await plain() }
        let read = Set(log.statements.flatMap { $0.text.matches(of: /(?:from|join) ([a-z_]+)/).map { String($0.output.1) } })
        let stamped = try await school.database.rows(
            "select tgrelid::regclass::text from pg_trigger where tgname = 'stamps_timetable'", as: String.self)
        expectEqual(read, Set(stamped))
    }

    @Test("it is read once; a transaction sees its own change, which is gone with a rollback") func transactions() async throws {
        try await divided.open()
        let first = try await cached()
        let groups = try await divided.groups()
        try await school.database.transaction { try GroupStates.changed(Set(groups.values), in: $0) }
        try await expect(cached() === first, "a new version of a group is no new timetable")
        await #expect(throws: Undone.self) {
            try await school.database.transaction { [school] tx in
                for number in [4, 3] {
                    try tx.execute("delete from bell where school_id = \(school.school) and number = \(number)")
                    let numbers = try SchoolTimetable.of(school: school.school, in: tx).numbers
                    expectEqual(numbers.max(), number - 1)
                }
                throw Undone()
            }
        }
        try await expectEqual(cached().bells.usual.keys.sorted(), [2, 3, 4])
    }

    @Test("of changes made at once, between readers, none is missed") func writersAtOnce() async throws {
        try await divided.open()
        let first = try #require(Day("2026-11-02"))
        try await withThrowingTaskGroup(of: Void.self) { group in
            for day in first...(first + 11) {
                group.addTask { [school] in
                    try await school.database.transaction { tx in
                        try tx.execute("insert into unusual_day values (\(school.school), \(day), null, 'Карантин')")
                        _ = try SchoolCalendar.of(school: school.school, in: tx)
                    }
                    try await expect(cached().calendar.unusual[day] != nil)
                }
            }
            try await group.waitForAll()
        }
        try await expectEqual(cached().calendar.unusual.count, 12)
    }
}
