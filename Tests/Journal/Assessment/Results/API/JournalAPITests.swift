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

@Suite("Absences and marks in the API", .database(JournalService.migrations)) struct JournalAPITests: ClassChangeSuite {
    private struct Row: Decodable, Equatable {
        let id: UUID
        let subject: String
        let value: String?
        let kind: String?
        let isReplaced: Bool?
    }

    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    private func address(_ list: String, at place: UUID? = nil) -> String {
        "/journal/api/v1/schools/\((place ?? school.school).text)/\(list)"
    }

    private func program(_ client: TestClient) async throws -> APIProgram {
        try await APIProgram(client, school.database, scopes: ["journal"], at: [school.school, lyceum])
    }

    private func set(_ value: String?, for part: ResultPart, year: Int = 2026, at place: UUID? = nil) async throws {
        let results: SetResults = SetResults(
            school: place ?? school.school, grade: 7, year: year, part: part, title: "", subject: "Биология",
            cells: [SetResults.Cell(person: school.masha, entry: ResultEntry(value: value, reason: nil), proposal: nil)],
            isCorrection: false, by: nil, byName: "А. П. Ветрова")
        try await school.database.transaction { _ = try results.run(at: School.noon, on: School.today, in: $0, outbox: school.outbox) }
    }

    @Test("a period has the entries of the school's own lessons as they stand now, without reasons or typed text") func lessons()
        async throws
    {
        try await open()
        for date in [10, 19] { try await write([school.masha: "3", school.egor: "н"], on: date) }
        try await write([school.masha: "2→4", school.egor: "б"], on: 11)
        try await write([school.masha: "у/п", school.egor: "оп 10 5"], on: 13, subject: "Занятия с Егором")
        try await write([school.masha: "5"], on: 18, in: theirClass, subject: "Химия")
        try await school.serve { [self] client in
            let program: APIProgram = try await program(client)
            let days: ClosedRange<Day> = try day(11)...day(18)
            let marks: [Row] = try await program.rows(address("marks"), during: days)
            expectEqual(marks.map { "\($0.subject) \($0.value ?? "")" }.sorted(), ["biology 2", "biology 4", "other 5"])
            expectEqual(marks.filter { $0.isReplaced ?? false }.map(\.value), ["2"])
            let absences: [Row] = try await program.rows(address("absences"), during: days)
            expectEqual(absences.compactMap(\.kind).sorted(), ["absent", "absent", "late"])
            let theirs: [Row] = try await program.rows(address("marks", at: lyceum), during: days)
            expectEqual(theirs.map(\.subject), ["chemistry"])

            try await write([school.masha: "", school.egor: ""], on: 11)
            try await write([school.masha: "", school.egor: "4"], on: 13, subject: "Занятия с Егором")
            let corrected: [Row] = try await program.rows(address("marks"), during: days)
            expectEqual(corrected.map(\.value), ["4"])
            expectEqual(corrected.map(\.id), marks.suffix(1).map(\.id))
            try await expectEqual(program.rows(address("absences"), during: days), [Row]())
            try await expectEqual(program.freeTextFields(of: "journal"), [])
        }
    }

    @Test("term marks come by whole school years, and a school that keeps its marks elsewhere gives nothing") func terms() async throws {
        try await open()
        try await set("зач", for: .year, year: 2025)
        for term in 1...2 { try await set("4", for: .period(term)) }
        try await set("5", for: .period(3), at: lyceum)
        try await set(nil, for: .period(2))
        try await school.serve { [self] client in
            let program: APIProgram = try await program(client)
            let september: Day = SchoolYear(2026).teachingStart
            let present: [Row] = try await program.rows(address("term-marks"), during: september...september)
            expectEqual(present.map(\.value), ["4"])
            let both: [Row] = try await program.rows(address("term-marks"), during: (september - 1)...september)
            expectEqual(both.map { [$0.kind, $0.value] }, [["year", "pass"], ["term", "4"]])

            let outside: SchoolChanged = SchoolChanged(
                schoolID: school.school, version: 2, name: "Набережная", timeZone: "Europe/Moscow",
                modules: [SchoolRecord.withoutGradebook],
                contacts: [])
            try await school.database.transaction { _ = try Directory.apply([Told(outside)], in: $0) }
            for list in ["marks", "absences", "term-marks"] {
                try await expectEqual(program.status(of: address(list) + "?from=2026-11-20&to=2026-11-20"), .conflict)
            }
        }
    }

    @Test("every usual subject and every stored mark has a code") func codes() {
        expectEqual(SchoolSubjects.usual.filter { SubjectCode(name: $0.uppercased()) == .other }, [])
        let typed: [String: SubjectCode] = [
            "ИЗО": .art, "ОБЗР": .safetyAndDefence, "ОБЖ": .safetyAndDefence, "Физ-ра": .physicalEducation, "Труд": .technology,
            "ОРКСЭ": .religionAndEthics, "Алгебра": .algebra, "Алгебра и начала анализа": .algebraAndCalculus,
            "Иностранный язык (английский)": .english, "Робототехника": .other,
        ]
        for (name, code) in typed { expectEqual(SubjectCode(name: name), code, "\(name)") }
        let stored: [String] = ["5", "4", "3", "2", "1", "зач", "незач", "осв", "н/а", "обр", "уд", "неуд"]
        expectEqual(stored.compactMap { JournalAPI.MarkCode(stored: $0) }, JournalAPI.MarkCode.allCases)
    }
}
