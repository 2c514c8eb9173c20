import ArgumentParser
import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Lists
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Copying terms, holidays and bells", .serialized, .database(JournalService.migrations)) struct YearCopyTests {
    private let school = School()
    private let second = UUID.v7()
    private let third = UUID.v7()
    /// The curator of the first two schools.
    private let curator = UUID.v7()
    /// The curator of the second school, who only teaches at the first.
    private let teacher = UUID.v7()
    private var root: String { "/journal/schools/\(second.text)" }

    /// Adds two empty schools, and gives the first a past term, a day off, holidays of a grade and of a class, and a quarantine.
    private func prepare() async throws {
        let first: UUID = school.school
        let schools: [Told<SchoolChanged>] = [(second, "Вторая"), (third, "Третья")].map {
            Told(SchoolChanged(schoolID: $0, version: 1, name: $1, timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false))
        }
        let rights: [Told<RightsChanged>] = [(curator, Role.curator), (teacher, Role.subjectTeacher)].map { person, role in
            let roles: [RoleHeld] = [
                RoleHeld(schoolID: first, role: role, classID: nil), RoleHeld(schoolID: second, role: .curator, classID: nil),
            ]
            return Told(RightsChanged(personID: person, version: 1, roles: roles, children: [], ended: false))
        }
        try await school.database.transaction { [school] tx in
            try Directory.apply(schools, in: tx)
            try Directory.apply(rights, in: tx)
            let day: Day = SchoolZone.moscow.day(of: School.noon) + 10
            try SchoolCalendar.Term(name: "Прошлый год", starts: day - 400, ends: day - 300).store(at: first, in: tx)
            try tx.execute("insert into unusual_day (school_id, day, works_as, name) values (\(first), '2026-11-04', null, 'Праздник')")
            let signature = EnteredPeriod.Signature(person: school.director, moment: School.noon)
            let periods: [(HomePeriodKind, EnteredPeriod.Whom)] = [
                (.holidays, .init(grades: [1])), (.holidays, .init(classes: [school.schoolClass])), (.suspended, .init()),
            ]
            for (kind, whom) in periods {
                try EnteredPeriod(
                    id: .v7(), kind: kind, first: day, last: day + 4, whom: whom, reason: nil, order: "№ 5", made: signature,
                    changed: signature
                ).save(at: first, in: tx)
            }
        }
    }

    private func template(of id: UUID) async throws -> YearTemplate {
        try await school.database.read { try YearTemplate.read(from: id, at: School.noon, in: $0) }
    }

    private func command(_ arguments: String...) async throws -> String {
        var said: [String] = []
        try await CopyOptions.parse(["--from", "Набережная"] + arguments)
            .run(school.database, school.outbox, at: School.noon, read: YearTemplate.read) { said.append($0) }
        return said.joined(separator: "\n")
    }

    @Test("Only who administers both schools is offered the copy, and it stores what its preview showed") func page() async throws {
        try await school.story { client in
            try await prepare()
            let address: String = root + "/year-copy"
            var form: [String: String] = ["from": school.school.text]
            let other: Browser = try await school.reader(teacher, client)
            try await expect(!other.get(root + "/needs").body.contains(address))
            try await expect(!other.get(address).body.contains("name=\"from\""))
            try await expectEqual(other.post(address, form).status, .notFound)
            let both: Browser = try await school.reader(curator, client)
            try await expect(both.get(root + "/needs").body.contains(address))
            for source in [second, third] { try await expectEqual(both.post(address, ["from": source.text]).status, .notFound) }

            let preview: String = try await both.post(address, form).body
            expect(preview.contains("2-я четверть") && preview.contains("Праздник") && !preview.contains("Прошлый год"))
            form["seen"] = String(try #require(preview.firstMatch(of: /name="seen" value="([^"]+)"/)).output.1)
            try await expect(both.post(address, form.merging(["bells": "skip"]) { $1 }).body.contains("Ничего не скопировано"))
            try await expect(template(of: second).terms.isEmpty)
            try await expectEqual(both.post(address, form).status, .seeOther)

            let source: YearTemplate = try await template(of: school.school)
            let copy: YearTemplate = try await template(of: second)
            expect(copy.terms == source.terms && copy.bells == source.bells && copy.unusualDays == source.unusualDays)
            let periods: [EnteredPeriod] = try await school.database.read { try EnteredPeriod.standing(at: second, in: $0) }
            expect(periods.map(\.whom) == [.init(grades: [1])] && periods.first?.order == nil)
            try await expectEqual(
                school.database.rows("select school_id from school_days where school_id = \(second)", as: UUID.self), [second])
            try await expect(both.post(address, ["from": school.school.text]).body.contains("Копировать нечего"))
        }
    }

    @Test("The command copies to many schools, and replaces a school's own only when told to") func many() async throws {
        try await school.open()
        try await prepare()
        try await school.database.transaction { tx in
            let day: Day = SchoolZone.moscow.day(of: School.noon)
            try SchoolCalendar.Term(name: "Триместр", starts: day - 30, ends: day + 60).store(at: third, in: tx)
            try tx.execute("insert into bell (school_id, number, starts_at, ends_at) values (\(third), 1, '08:00', '08:40')")
        }
        try await expect(command("--to", "Вторая", "--dry-run").contains("6 changes would be made"))
        for wrong in [["Набережная"], ["--skip", "people"], ["--skip", "bells", "--replace", "bells"]] {
            await #expect(throws: (any Error).self) {
                try await CopyOptions.parse(["--from", "Набережная", "--to", "Вторая"] + wrong)
                    .run(school.database, school.outbox, read: YearTemplate.read)
            }
        }
        try await expect(template(of: second).terms.isEmpty)
        let report: String = try await command("--to", "Вторая", "Третья")
        expect(report.contains("«Вторая»: 6 changes") && report.contains("«Третья»: 0 changes"), "\(report)")
        _ = try await command("--to", "Третья", "--replace", "terms", "bells")
        let source: YearTemplate = try await template(of: school.school)
        let copy: YearTemplate = try await template(of: third)
        expect(copy.terms == source.terms && copy.bells == source.bells && copy.breaks == source.breaks)
        try await expect(command("--to", "Третья", "--replace", "terms", "holidays", "bells").contains("«Третья»: 0 changes"))
    }

    @Test("A school with a closing day takes no copy by the page or by the command, but can be the source", arguments: [0, 30])
    func closed(inDays days: Int) async throws {
        try await school.story { client in
            try await prepare()
            let address: String = root + "/year-copy"
            let both: Browser = try await school.reader(curator, client)
            let preview: String = try await both.post(address, ["from": school.school.text]).body
            let seen: String = String(try #require(preview.firstMatch(of: /name="seen" value="([^"]+)"/)).output.1)
            let closing: SchoolChanged = SchoolChanged(
                schoolID: second, version: 2, name: "Вторая", timeZone: "Europe/Moscow", modules: [], contacts: [],
                closedOn: SchoolZone.moscow.day(of: School.noon) + days)
            try await school.database.transaction { try Directory.apply([Told(closing)], in: $0) }

            try await expectEqual(both.post(address, ["from": school.school.text, "seen": seen]).status, .conflict)
            let page: String = try await both.get(address).body
            expect(page.contains("ничего скопировать нельзя") && !page.contains("name=\"from\"") && !page.contains("У вас такой нет"))
            try await expect(!both.get(root + "/needs").body.contains(address))
            await #expect(throws: ValidationError.self) { try await command("--to", "Вторая") }
            try await expect(template(of: second).terms.isEmpty)
            try await expectEqual(both.post("/journal/schools/\(school.school.text)/year-copy", ["from": second.text]).status, .ok)
        }
    }
}
