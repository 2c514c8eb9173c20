import Foundation
import Support
import Testing

@testable import Identity
@testable import Postgres

private let before = School.migrations.map { series in
    series.name == "identity" ? Migrations(series.name, files: series.files.filter { $0.number < 600 }.map { ($0.name, $0.text) }) : series
}

@Suite("Numbers that spanned schools", .database(before)) struct OverwrittenPeopleTests {
    let database = TestDatabase.current.database

    /// Pupil 1 and teacher 4 were taken by a list of b. Pupil 2 was transferred there, and teacher 5 works at both.
    private static let stored: [SQL] = [
        "insert into school (id, code, name) select md5(code)::uuid, code, code from unnest('{a,b}'::text[]) code",
        "insert into class (id, school_id, grade, letter) select id, id, 7, 'А' from school",
        """
        insert into person (id, roster_number, kind, surname, given_name, gender, accent)
        select md5(n::text)::uuid, n, ('{pupil,pupil,guardian,staff,staff}'::text[])[n], 'Новикова', 'Мария', 'female', 'sea'
        from generate_series(1, 5) n
        """,
        """
        insert into pupil (person_id, school_id, class_id, account_number, pupil_code)
        select id, md5('b')::uuid, md5('b')::uuid, repeat(roster_number, 10), roster_number from person where kind = 'pupil'
        """,
        "insert into book_entry (school_id, letter, number, person_id) values (md5('a')::uuid, 'В', 1, md5('1')::uuid)",
        "insert into guardianship (guardian_id, child_id, topics, source) values (md5('3')::uuid, md5('2')::uuid, '{}', 'roster')",
        """
        insert into transfer (id, child_id, from_school_id, to_school_id, to_class_id, state, asked_by, asked_at, decided_by, decided_at, moved_on)
        values (gen_random_uuid(), md5('2')::uuid, md5('a')::uuid, md5('b')::uuid, md5('b')::uuid, 'done', md5('3')::uuid, now(),
            md5('5')::uuid, now(), current_date)
        """,
        """
        insert into role_held (id, person_id, school_id, role, ended)
        select gen_random_uuid(), p.id, s.id, 'nurse', (p.roster_number, s.code) = ('4', 'a') from person p, school s where p.kind = 'staff'
        """,
        "insert into forgotten_number values (\(ForgottenNumbers.hash("9")), '2026-01-01')",
        "insert into audit (id, at, action, schools) values (gen_random_uuid(), '2026-01-01', 'erased', array[md5('a')::uuid])",
    ]

    @Test("Everybody keeps his number at each of his schools, and the check names those whom a list took") func migrated() async throws {
        for statement in Self.stored { try await database.execute(statement) }
        try await Migrations.apply(School.migrations, to: database)
        let numbers = try await database.rows(
            """
            select s.code || n.number || case when n.is_borrowed then ' borrowed' else '' end
            from list_number n join school s on s.id = n.school_id order by 1
            """, as: String.self)
        expectEqual(numbers, ["a1", "a2", "a3", "a4", "a5", "b1", "b2 borrowed", "b3 borrowed", "b4", "b5"])
        try await expectEqual(database.rows("select code from forgotten_number join school on id = school_id", as: String.self), ["a"])
        let named = try await database.read { try OverwrittenPeople.all(in: $0) }
        expectEqual(
            named,
            [
                "pupil 1 of b, Новикова Мария: was at a under another surname (personal file В-1)",
                "staff 4 of b, Новикова Мария: was at a",
            ])
    }
}
