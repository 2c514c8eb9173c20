import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("A column that a list lacks changes nothing", .database(School.migrations)) struct LackingColumnTests {
    private let school = School(database: TestDatabase.current.database)

    private typealias List = (file: String, cells: [(column: String, value: String)], optional: [String])

    private static let lists: [List] = [
        (
            "school.csv", [("school", "s5"), ("name", "Школа"), ("time_zone", "Asia/Omsk"), ("modules", "journal")],
            ["time_zone", "modules"]
        ),
        ("classes.csv", [("school", "s5"), ("class", "5А")], []),
        (
            "pupils.csv",
            [
                ("school", "s5"), ("class", "5А"), ("pupil_number", "P1"), ("surname", "Белова"), ("given_name", "Мария"),
                ("patronymic", "Ильинична"), ("gender", "m"), ("birth_date", "2015-03-04"),
            ], ["patronymic", "gender"]
        ),
        (
            "guardians.csv",
            [
                ("pupil_number", "P1"), ("guardian_number", "G1"), ("relation", "мать"), ("surname", "Белова"), ("given_name", "Ольга"),
                ("patronymic", "Петровна"), ("phone", "+79990000001"), ("email", "olga@example.org"),
            ], ["relation", "patronymic", "phone", "email"]
        ),
        (
            "staff.csv",
            [
                ("school", "s5"), ("staff_number", "S1"), ("surname", "Орлова"), ("given_name", "Анна"), ("patronymic", "Ивановна"),
                ("role", "nurse"), ("room", "12"), ("phone", "+79990000002"), ("email", "anna@example.org"),
            ], ["patronymic", "room", "phone", "email"]
        ),
    ]

    private func file(_ list: List, without lacking: String? = nil, emptying emptied: String? = nil) -> (String, String) {
        let cells = list.cells.filter { $0.column != lacking }
        let values = cells.map { $0.column == emptied ? "" : $0.value }
        return (list.file, cells.map(\.column).joined(separator: ",") + "\n" + values.joined(separator: ",") + "\n")
    }

    private func stored() async throws -> [String] {
        try await school.database.rows(
            """
            select concat_ws(' ', time_zone, modules) from school union all select coalesce(relation, '') from guardianship
            union all select concat_ws(' ', surname, given_name, patronymic, gender, room) from person
            union all select concat_ws(' ', phone, email, email_from_school) from contact order by 1
            """, as: String.self)
    }

    @Test("A list of staff without class or subject adds no second role, and one of contacts keeps the phones")
    func rolesAndContacts() async throws {
        let staff: List = (
            "staff.csv",
            [
                ("school", "s5"), ("staff_number", "S2"), ("surname", "Лосева"), ("given_name", "Вера"), ("role", "subjectTeacher"),
                ("class", "5А"), ("subject", "Химия"),
            ], ["class", "subject"]
        )
        let contacts: List = (
            "contacts.csv", [("school", "s5"), ("question", "Питание"), ("name", "Вера Лосева"), ("phone", "+79990000003")], ["phone"]
        )
        func held() async throws -> [String] {
            try await school.database.rows(
                """
                select concat_ws(' ', role, class_id, subject, ended) from role_held
                union all select contacts::text from school order by 1
                """, as: String.self)
        }
        let all: [List] = Self.lists + [contacts]
        try await expectEqual(school.open(all.map { file($0) }).badLines, [])
        try await expectEqual(school.open([file(staff)]).badLines, [])
        let whole: [String] = try await held()
        for list in [staff, contacts] {
            for column in list.optional {
                try await expectEqual(school.open([file(list, without: column)]).badLines, [], "\(list.file) \(column)")
                try await expectEqual(held(), whole, "\(list.file) without \(column)")
            }
        }
    }

    @Test("Each optional column may be left out of a repeated list; an empty cell still clears its value") func lacking() async throws {
        try await expectEqual(school.open(Self.lists.map { file($0) }).badLines, [])
        let whole = try await stored()
        for list in Self.lists {
            for column in list.optional {
                try await expectEqual(school.open([file(list, without: column)]).badLines, [], "\(list.file) \(column)")
                try await expectEqual(stored(), whole, "\(list.file) without \(column)")
                guard column != "time_zone" else { continue }
                try await school.open([file(list, emptying: column)])
                try await expect(stored() != whole, "\(list.file) with an empty \(column)")
                try await school.open([file(list)])
            }
        }
    }
}
