import Foundation
import Kernel
import Service
import Support
import Synchronization
import Testing

@testable import Journal
@testable import Postgres

/// The schema in which a mark did not carry its lesson's day.
private let before = JournalService.migrations.map { series in
    guard series.name == "journal" else { return series }
    return Migrations(series.name, files: series.files.filter { $0.number < 300 }.map { ($0.name, $0.text) })
}

@Suite("Marks of before", .database(before)) struct MarkDaysUpgradeTests {
    let database = TestDatabase.current.database

    @Test("A teacher who saves at an older copy while the marks are rewritten deadlocks with nobody, and his mark gets its day")
    func besideATeacher() async throws {
        let lesson = UUID.v7()
        let holdsLesson = Mutex(false)
        let attempts = Mutex(0)
        async let saved: Void = database.transaction { tx in
            attempts.withLock { $0 += 1 }
            try tx.execute(
                """
                insert into lesson (id, school_id, class_id, day, number, subject)
                values (\(lesson), \(UUID.v7()), \(UUID.v7()), '2026-11-16', 1, 'Алгебра')
                """)
            holdsLesson.withLock { $0 = true }
            // Open until the migration waits for it.
            let end = ContinuousClock.now + .seconds(60)
            let waiters: SQL = """
                select count(*) from pg_locks where relation = 'lesson'::regclass and not granted
                    and database = (select oid from pg_database where datname = current_database())
                """
            var waiting = 0
            while waiting == 0, ContinuousClock.now < end { waiting = try tx.first(waiters, as: Int.self) ?? 0 }
            expectEqual(waiting, 1)
            try tx.execute(
                """
                insert into mark (id, lesson_id, person_id, value, given_by_name, given_at)
                values (\(UUID.v7()), \(lesson), \(UUID.v7()), '5', 'Громова А. И.', now())
                """)
            try tx.execute(
                "insert into attendance (id, lesson_id, person_id, state, noted_at) values (\(UUID.v7()), \(lesson), \(UUID.v7()), 'late', now())"
            )
        }
        try await eventually("the lesson is written") { holdsLesson.withLock { $0 } }
        try await Migrations.apply(JournalService.migrations, to: database)
        try await saved
        expectEqual(attempts.withLock { $0 }, 1)
        let copied = try await database.rows("select lesson_day::text || ' ' || lesson_subject from mark", as: String.self)
        expectEqual(copied, ["2026-11-16 Алгебра"])
        try await expectEqual(database.rows("select lesson_day::text from attendance", as: String.self), ["2026-11-16"])
        try await database.execute("update lesson set day = '2026-11-17'")
        try await expectEqual(database.rows("select lesson_day::text from attendance", as: String.self), ["2026-11-17"])
    }
}
