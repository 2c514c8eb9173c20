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
import Web

@testable import Journal
@testable import JournalCore

/// One teacher leads 1 «А» and 3 «А» in room 5. The first grade's lesson ends ten minutes earlier.
@Suite("A класс-комплект", .serialized, .database(JournalService.migrations)) struct CombinedClassTests {
    private let school = School()
    private let first: UUID = .v7()
    private let third: UUID = .v7()
    private var root: String { "/journal/schools/\(school.school.text)" }

    private func story(_ tell: @escaping @Sendable (Browser) async throws -> Void) async throws {
        try await school.open()
        try await school.database.transaction { [self] tx in
            for (id, grade) in [(first, 1), (third, 3)] {
                try Directory.apply(
                    [Told(ClassChanged(classID: id, schoolID: school.school, version: 1, grade: grade, letter: "А"))], in: tx)
            }
            let text = School.timetable + "\n1А,mon,2,Чтение,S1,5\n3А,mon,2,Математика,S1,5\n3А,tue,2,Музыка,S2,5"
            let report = try ImportTimetable(table: NamedRows(text: text)).run(school: school.school, at: School.noon, in: tx)
            expectEqual(report.bad, [])
        }
        try await school.serve { [self] client in
            let deputy = try await school.reader(school.director, client)
            let bells = ["class": first.text, "first": "2026-11-02", "from-2": "9:25", "to-2": "10:00"]
            try await expectEqual(deputy.post("\(root)/school-year/class-hours", bells).status, .seeOther)
            try await tell(deputy)
        }
    }

    @Test("LS-13: one substitute takes both grades, at once or one by one, and the hour counts once", arguments: [true, false])
    func substitute(atOnce: Bool) async throws {
        try await story { [self] deputy in
            let monday = try #require(Day("2026-11-23"))
            let absent = ["teacher": school.biologist.text, "from": monday.iso, "until": monday.iso]
            let address = try #require(try await deputy.post("\(root)/absent-teachers", absent).location)
            for path in [address, "\(root)/substitutions?day=\(monday.iso)"] {
                try await expect(deputy.get(path).body.contains(/1\sурок без замены/), "\(path)")
            }
            let choice = "teacher-\(school.stranger.text)"
            let forms = [first, third].map {
                [SubstitutionForms.decisions.decision.row(LessonKey(classID: $0, day: monday, number: 2).lessonID.text).name: choice]
            }
            for form in atOnce ? [forms[0].merging(forms[1]) { $1 }] : forms {
                try await expectEqual(deputy.post(address, form).status, .seeOther)
                try await expectEqual(deputy.get(address).body.ranges(of: "<option value=\"\(choice)\"").count, 2)
            }
            let timetable = try await school.database.read { [school] in try SchoolTimetable.of(school: school.school, in: $0) }
            let hours = SubstitutionHours(timetable.changes(heldWithin: monday...monday), in: timetable) { _ in true }
            expect(hours.given == [school.stranger: .init(substituted: 1)] && hours.lessons.map(\.changes.count) == [2])
        }
    }

    @Test("LS-12: its lessons are no clash in the timetable, unlike those of another room or of an older grade") func lines() async throws {
        try await story { [self] _ in
            let counts = try await school.database.read { [self] tx in
                let timetable = try SchoolTimetable.of(school: school.school, in: tx)
                let clashes = try LineClashes(timetable, from: SchoolZone.moscow.day(of: School.noon), in: tx)
                return [(first, "5"), (first, "6"), (school.schoolClass, "5")].map { group, room in
                    let line = TimetableLine(
                        id: .v7(), group: group, weekday: 2, number: 2, subject: "Чтение", rooms: [room], teachers: [school.classTeacher])
                    return clashes.of(line, learning: nil).count
                }
            }
            expectEqual(counts, [0, 1, 2])
        }
    }
}
