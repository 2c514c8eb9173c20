import Foundation
import Kernel
import Service
import Support
import Testing

@testable import Journal
@testable import Postgres

/// The schema in which the call of a register was not stored.
private let before: [Migrations] = JournalService.migrations.map { series in
    guard series.name == "journal" else { return series }
    return Migrations(series.name, files: series.files.filter { $0.number < 2350 }.map { ($0.name, $0.text) })
}

@Suite("Registers of release 1.2.0", .database(before)) struct CalledRegisterUpgradeTests {
    private let database: Database = TestDatabase.current.database

    @Test("a register counts as called from its last absence or «Все были», and not by a lateness or an erased cell")
    func calls() async throws {
        try await database.execute(
            """
            insert into lesson (id, school_id, class_id, day, number, subject, called_at, all_present_at)
            select gen_random_uuid(), \(UUID.v7()), \(UUID.v7()), '2026-11-16', number, 'Алгебра', '2026-11-16 06:00Z',
                case when number = 5 then '2026-11-16 06:20Z'::timestamptz end
            from generate_series(1, 5) number
            """)
        try await database.execute(
            """
            insert into attendance (id, lesson_id, person_id, state, noted_at)
            select gen_random_uuid(), id, gen_random_uuid(), (array['absent', 'excused', 'late', 'present'])[number], '2026-11-16 06:10Z'
            from lesson where number < 5
            """)
        try await Migrations.apply(JournalService.migrations, to: database)
        let called: [String] = try await database.rows(
            """
            select number || to_char(register_called_at at time zone 'UTC', ' HH24:MI') from lesson
            where is_call_conclusive or register_called_at is not null order by number
            """, as: String.self)
        expectEqual(called, ["1 06:10", "2 06:10", "5 06:20"])
    }
}
