import Events
import Foundation
import Kernel
import Postgres
import Testing

@testable import Directory
@testable import Journal
@testable import JournalCore

/// Class 7 «Б» of ``School``, divided for English: Egor learns in the first group, Masha in the second.
struct DividedClass: Sendable {
    static let english = "Английский язык"
    /// The year's first day; English is on Tuesdays, 17 November 2026 among them.
    static let begin = Day(year: 2026, month: 9, day: 1)

    let school = School()
    /// Teaches the first group in room 214.
    var ivanova: UUID { school.biologist }
    /// Teaches the second group in room 310.
    var petrova: UUID { school.classTeacher }

    func open() async throws {
        try await school.open()
        let division = DivideClass(
            school: school.school, classes: [school.schoolClass], subject: Self.english, titles: ["1 группа", "2 группа"], deal: .bySurname,
            from: try #require(Self.begin))
        try await school.database.transaction { tx in try division.run(in: tx) }
        try await plan(from: Self.begin)
    }

    /// The groups by title.
    func groups() async throws -> [String: UUID] {
        try await school.database.read { [school] tx in
            Dictionary(
                try Directory.groups(ofSchool: school.school, in: tx).filter { $0.kind == .subgroup }.map { ($0.title, $0.id) },
                uniquingKeysWith: { $1 })
        }
    }

    /// - Parameters:
    ///   - room: where the first group learns.
    ///   - from: the first day on which it does.
    func plan(room: String = "214", from: Day? = nil) async throws {
        let groups = try await groups()
        let first = try #require(groups["1 группа"])
        let second = try #require(groups["2 группа"])
        let schoolClass = school.schoolClass
        func newLine(
            _ group: UUID, _ weekday: Int, _ number: Int, _ subject: String, _ room: String, _ teacher: UUID, weeks: String = "1"
        ) throws -> ReplaceLines.NewLine {
            .init(
                group: group, weekday: weekday, number: number, subject: subject, rooms: [room], teachers: [teacher],
                weeks: try #require(WeekMask(weeks)))
        }
        let plan = ReplaceLines(
            school: school.school, homes: [first: [schoolClass], second: [schoolClass]],
            newLines: [
                try newLine(first, 2, 3, Self.english, room, ivanova), try newLine(second, 2, 3, Self.english, "310", petrova),
                try newLine(schoolClass, 2, 4, "Информатика", "12", school.stranger, weeks: "10"),
                try newLine(schoolClass, 3, 2, "Биология", "12", ivanova), try newLine(schoolClass, 5, 3, "Биология", "12", ivanova),
                try newLine(schoolClass, 5, 4, "История", "14", petrova),
            ], from: from)
        try await school.database.transaction { [school] tx in
            try plan.run(at: SchoolZone.moscow.day(of: School.noon), in: tx)
            try FollowTimetable(school: school.school).run(at: School.noon, in: tx)
        }
    }
}
