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

@testable import Journal
@testable import JournalCore

/// ``School`` with two years of four quarters, further classes and pupils. Today is 20 November 2026, in the second quarter.
struct ReportedSchool: Sendable {
    struct Pupil: Sendable {
        let id: UUID
        /// Oldest first; he has left if the last has an end.
        let stays: [(schoolClass: UUID, from: Day?, until: Day?)]

        func schoolClass(on day: Day) -> UUID? { stays.first { ($0.from ?? day) <= day && day <= ($0.until ?? day) }?.schoolClass }
    }

    struct Result: Sendable {
        let pupil: UUID
        var grade = 7
        var year = 2026
        var part = "1"
        var subject = "Биология"
        let value: String
    }

    var school = School()

    var ofClass: String { "/journal/classes/\(school.schoolClass.text)/reports" }
    var ofSchool: String { "/journal/schools/\(school.school.text)/reports" }

    func open() async throws {
        try await school.open()
        try await nameQuarters()
    }

    func nameQuarters() async throws {
        let lines = [2025, 2026].flatMap { year in
            [
                "1 четверть,\(year)-09-01,\(year)-10-25", "2 четверть,\(year)-11-02,\(year)-12-28",
                "3 четверть,\(year + 1)-01-11,\(year + 1)-03-21", "4 четверть,\(year + 1)-03-30,\(year + 1)-05-26",
            ]
        }
        let terms = ImportTerms(table: try NamedRows(text: (["name,starts,ends"] + lines).joined(separator: "\n")))
        let report = try await school.database.transaction { [school] in try terms.run(school: school.school, in: $0) }
        #expect(report.bad.isEmpty)
    }

    func addClass(_ grade: Int, _ letter: String) async throws -> UUID {
        let event = ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: grade, letter: letter)
        try await school.database.transaction { try Directory.apply([Told(event)], in: $0) }
        return event.classID
    }

    /// They are called «Ученик100 Иван» and so on.
    func add(_ pupils: [Pupil]) async throws {
        let people = pupils.enumerated().map { number, pupil in
            PersonChanged(
                personID: pupil.id, version: 1, name: PersonName(surname: "Ученик\(100 + number)", given: "Иван"), gender: .male,
                accent: .sea, rosterNumber: nil, schoolID: school.school, isPupil: true, ended: false)
        }
        let placed = pupils.enumerated().map { number, pupil in
            let present = pupil.stays.last.flatMap { $0.until == nil ? $0 : nil }
            let past = pupil.stays.compactMap { stay in
                stay.until.map { PastClass(schoolID: school.school, classID: stay.schoolClass, from: stay.from, until: $0) }
            }
            return PupilChanged(
                personID: pupil.id, version: 1, schoolID: school.school, classID: pupil.stays.last?.schoolClass,
                accountNumber: "0280000\(100 + number)", pupilCode: "R44F2E\(100 + number)", since: present?.from, pastClasses: past,
                ended: present == nil)
        }
        try await school.database.transaction { tx in
            try Directory.apply(people.map { Told($0) }, in: tx)
            try Directory.apply(placed.map { Told($0) }, in: tx)
        }
    }

    func set(_ results: [Result]) async throws {
        let ids = results.map { SubjectResult.id($0.pupil, $0.year, ResultPart($0.part) ?? .year, $0.subject) }
        let pupils = results.map(\.pupil)
        let grades = results.map(\.grade)
        let years = results.map(\.year)
        let parts = results.map(\.part)
        let subjects = results.map(\.subject)
        let values = results.map(\.value)
        try await school.database.execute(
            """
            insert into result (id, school_id, person_id, grade, year, part, title, subject, value, set_by_name, set_at, set_on)
            select id, \(school.school), pupil, grade, year, part, part, subject, value, 'А. П. Ветрова', now(), '2026-10-25'
            from unnest(\(ids), \(pupils), \(grades), \(years), \(parts), \(subjects), \(values))
                as given (id, pupil, grade, year, part, subject, value)
            on conflict (id) do update set value = excluded.value
            """)
    }
}

/// A report as its JSON has it, with plain spaces.
struct ShownReport: Decodable {
    struct Cell: Decodable, Equatable {
        let text: String
        let address: String?
    }

    struct Figure: Decodable, Equatable {
        let title: String
        let cell: Cell
    }

    struct Row: Decodable, Equatable {
        let name: Cell
        let cells: [Cell]

        /// `Белова Маша | 5 | 4`, without empty cells.
        var line: String { ([name] + cells).map(\.text).filter { !$0.isEmpty }.joined(separator: " | ") }
    }

    struct Column: Decodable, Equatable { let title: String }

    struct Table: Decodable, Equatable {
        let title: String
        let columns: [Column]
        let rows: [Row]
    }

    struct Part: Decodable, Equatable {
        let figures: [Figure]
        let tables: [Table]
    }

    struct Head: Decodable { let notices: [String] }

    let head: Head
    let parts: [Part]

    static func decoded<Value: Decodable>(_ type: Value.Type, by reader: Browser, at address: String?) async throws -> Value {
        let seen = try await reader.get(try #require(address), accept: "application/json")
        try #require(seen.status == .ok, "\(address ?? "")")
        return try JSONDecoder().decode(type, from: Data(seen.body.replacing("\u{a0}", with: " ").utf8))
    }

    static func read(by reader: Browser, at address: String?) async throws -> ShownReport {
        struct Page: Decodable { let report: ShownReport }
        return try await decoded(Page.self, by: reader, at: address).report
    }

    var notices: String { head.notices.joined(separator: " ") }

    func figure(_ title: String) -> Cell? { parts.flatMap(\.figures).first { $0.title == title }?.cell }

    /// - Parameter title: nil for the first table.
    func table(_ title: String? = nil) -> Table? { parts.flatMap(\.tables).first { (title ?? $0.title) == $0.title } }

    func lines(_ title: String? = nil) -> [String] { table(title)?.rows.map(\.line) ?? [] }

    func cell(_ row: String, _ column: String, in title: String? = nil) -> Cell? {
        guard let table = table(title), let index = table.columns.firstIndex(where: { $0.title == column }) else { return nil }
        return table.rows.first { $0.name.text == row }?.cells[index]
    }
}
