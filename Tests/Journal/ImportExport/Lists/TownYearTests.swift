import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("A municipality's school year", .serialized, .database(JournalService.migrations)) struct TownYearTests {
    private let school: School = School()
    private let town: UUID = .v7()
    private let quarters: [String: String] = [
        "year": "2026", "version": "0", "name-0": "2-я четверть", "starts-0": "2026-11-05", "ends-0": "2026-12-30",
        "name-1": "3-я четверть", "starts-1": "2027-01-11", "ends-1": "2027-03-19",
    ]
    private let february: [String: String] = ["break-first-0": "2027-02-15", "break-last-0": "2027-02-21", "day-0": "2027-03-08"]

    private var department: String { "/journal/municipalities/\(town.text)/terms" }
    private var offered: String { "/journal/schools/\(school.school.text)/town-year" }
    private var firstPage: String { "/journal/schools/\(school.school.text)/today" }

    private func member(_ id: UUID, _ name: String) -> Told<SchoolChanged> {
        Told(
            SchoolChanged(schoolID: id, version: 2, name: name, timeZone: "Europe/Moscow", modules: [], contacts: [], municipalityID: town))
    }

    /// Puts the school into a town, and returns the browsers of the town's officer and of the school's director.
    private func openTown(_ reader: (UUID) async throws -> Browser) async throws -> (officer: Browser, head: Browser) {
        let named: SchoolChanged = SchoolChanged(
            schoolID: town, version: 1, name: "Округ", timeZone: "Europe/Moscow", modules: [], contacts: [], isMunicipality: true)
        let all: [Told<SchoolChanged>] = [Told(named), member(school.school, "Набережная")]
        try await school.database.transaction { try Directory.apply(all, in: $0) }
        try await school.setOnlyRole(.educationOfficer, of: school.stranger, at: town)
        return (try await reader(school.stranger), try await reader(school.director))
    }

    private func year(_ changes: [String: String]...) -> [String: String] { changes.reduce(quarters) { $0.merging($1) { $1 } } }

    private func state() async throws -> TownYearStanding.State? {
        try await school.database.read {
            try TownYearStanding.all(of: [school.school], municipality: town, years: 2026...2026, in: $0).first?.state
        }
    }

    /// Returns the form that confirms the preview.
    private func preview(by head: Browser, _ choices: [String: String] = [:]) async throws -> [String: String] {
        var form: [String: String] = choices.merging(["year": "2026"]) { $1 }
        let body: String = try await head.post(offered, form).body
        form["seen"] = String(try #require(body.firstMatch(of: /name="seen" value="([^"]+)"/)).output.1)
        return form
    }

    private func holidays() async throws -> [String] {
        try await school.database.rows(
            """
            select first_on::text from home_period where school_id = \(school.school) and not is_withdrawn
            union all select day::text from unusual_day where school_id = \(school.school) and day > '2027-01-01' order by 1
            """, as: String.self)
    }

    @Test("CT-9: a new holiday waits on the first page until it is taken, and a moved one leaves the school's own days") func taking()
        async throws
    {
        try await school.story { client in
            let (officer, head) = try await openTown { try await school.reader($0, client) }
            try await expectEqual(officer.get("/journal/department/terms").location, department)
            try await expect(School.opened(department + "?year=2027", by: officer).contains("День защитника Отечества"))
            try await expect(!School.opened(firstPage, by: head).contains(offered))
            try await expectEqual(head.post(offered, ["year": "2026"]).status, .notFound)
            try await school.database.transaction { tx in
                _ = try tx.execute("insert into unusual_day (school_id, day, name) values (\(school.school), '2027-01-25', 'День школы')")
            }
            try await expectEqual(officer.post(department, year(february)).status, .seeOther)
            try await expect(School.opened(firstPage, by: head).contains(offered))
            try await expect(School.opened(offered, by: head).contains("3-я четверть"))
            try await expect(School.opened(department, by: officer).contains("Не решили: 1."))
            let form: [String: String] = try await preview(by: head)
            try await expectEqual(holidays(), ["2027-01-25"])
            try await expectEqual(head.post(offered, form).status, .seeOther)
            try await expectEqual(holidays(), ["2027-01-25", "2027-02-15", "2027-03-08"])
            try await expectEqual(state(), .taken)
            try await expect(!School.opened(firstPage, by: head).contains(offered))
            try await expectEqual(officer.get(department + ".xlsx").status, .ok)

            let moved: [String: String] = ["version": "1", "break-first-0": "2027-02-17", "break-last-0": "2027-02-23"]
            try await expectEqual(officer.post(department, year(moved)).status, .seeOther)
            let outdated: [String: String] = try await preview(by: head)
            try await expectEqual(officer.post(department, year(moved, ["version": "2", "day-0": "2027-03-09"])).status, .seeOther)
            try await expect(head.post(offered, outdated).body.contains("Ничего не сохранено"))
            try await expectEqual(head.post(offered, preview(by: head)).status, .seeOther)
            try await expectEqual(holidays(), ["2027-01-25", "2027-02-17", "2027-03-09"])

            try await expectEqual(officer.post(department, year(["version": "3"])).status, .seeOther)
            try await expectEqual(state(), .waiting)
            try await expectEqual(head.post(offered, preview(by: head)).status, .seeOther)
            try await expectEqual(holidays(), ["2027-01-25"])
        }
    }

    @Test("CT-9: a school keeps its own year until the dates change, and may take the holidays alone") func keeping() async throws {
        try await school.story { client in
            let (officer, head) = try await openTown { try await school.reader($0, client) }
            try await expectEqual(officer.post(department, quarters).status, .seeOther)
            try await expectEqual(head.post(offered + "/keep", ["year": "2026", "version": "1"]).status, .seeOther)
            try await expectEqual(officer.post(department, quarters).status, .seeOther)
            try await expectEqual(state(), .own)
            try await expectEqual(officer.post(department, year(february, ["version": "1"])).status, .seeOther)
            try await expectEqual(head.post(offered + "/keep", ["year": "2026", "version": "1"]).status, .conflict)
            try await expectEqual(state(), .waiting)
            try await expectEqual(head.post(offered, preview(by: head, ["terms": "skip"])).status, .seeOther)
            try await expectEqual(holidays(), ["2027-02-15", "2027-03-08"])
            try await expectEqual(state(), .holidaysOnly)
            try await expect(School.opened(department, by: officer).contains("Только каникулы: 1. Свой календарь: 0."))
            try await expect(head.post(department, quarters).status != .seeOther)
            try await expect(officer.get(offered).status != .ok)
        }
    }

    @Test("CT-9: the form proposes the schools' own terms, and a refused holiday is named") func proposal() async throws {
        try await school.story { client in
            let (officer, head) = try await openTown { try await school.reader($0, client) }
            try await school.database.transaction { tx in
                _ = try tx.execute("update term set name = name || ' школы' where school_id = \(school.school)")
            }
            try await expect(School.opened(department, by: officer).contains(" школы\""))
            try await expectEqual(officer.post(department, year(february)).status, .seeOther)
            let changed: [String: String] = try await preview(by: head).merging(["terms": "skip"]) { $1 }
            let again: String = try await head.post(offered, changed).body
            expect(again.contains("ваш выбор или даты") && again.contains("Принять даты"))
            try await expectEqual(head.post(offered + "/keep", ["year": "2026", "version": "1"]).status, .seeOther)
            try await expect(School.opened(department, by: officer).contains("каникулы и переносы не приняты"))
        }
    }

    @Test("CT-9: wrong dates, and the form of an earlier version, are refused") func refusals() async throws {
        try await school.story { client in
            let (officer, _) = try await openTown { try await school.reader($0, client) }
            try await expectEqual(officer.post(department, quarters).status, .seeOther)
            let wrong: [[String: String]] = [
                ["version": "0"], ["ends-1": "2027-07-01"], ["break-last-0": ""], ["break-last-0": "2027-02-14"], ["day-1": "2027-03-08"],
                ["day-0": "2028-03-08"], ["break-first-1": "2027-02-21", "break-last-1": "2027-02-22"],
            ]
            for change in wrong {
                try await expectEqual(officer.post(department, year(february, ["version": "1"], change)).status, .unprocessableContent)
            }
            try await expectEqual(officer.post(department, year(["year": "2025"])).status, .notFound)
        }
    }

    @Test("CT-8: the department's year needs as many statements for a hundred schools as for one") func many() async throws {
        try await school.story { client in
            let (officer, _) = try await openTown { try await school.reader($0, client) }
            try await expectEqual(officer.post(department, quarters).status, .seeOther)
            let few: Int = try await School.countStatements(of: department, by: officer)
            try await school.database.transaction { tx in
                for number in 1...99 {
                    let id: UUID = .v7()
                    try Directory.apply([member(id, "Школа \(number)")], in: tx)
                    try Directory.apply([Told(ClassChanged(classID: .v7(), schoolID: id, version: 1, grade: 1, letter: "А"))], in: tx)
                }
            }
            try await expectEqual(School.countStatements(of: department, by: officer), few)
            try await expect(School.opened(department, by: officer).contains("Не решили: 100."))
        }
    }
}
