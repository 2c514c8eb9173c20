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

@Suite("Who reads reports and their copies", .serialized, .database(JournalService.migrations)) struct ReportReadersTests {
    private typealias Result = ReportedSchool.Result

    private struct Hub: Decodable {
        struct Line: Decodable {
            let address: String
            let isMissing: Bool?
        }
        let reports: [Line]
        let copies: [Line]
    }

    private let divided = DividedClass()
    private var school: School { divided.school }
    private var reported: ReportedSchool { ReportedSchool(school: school) }
    private var closing: String { "/journal/schools/\(school.school.text)/closings?year=2026&part=1&grade=7" }

    private func open() async throws {
        try await divided.open()
        try await reported.nameQuarters()
        let english = DividedClass.english
        try await reported.set([
            Result(pupil: school.egor, subject: english, value: "3"), Result(pupil: school.masha, subject: english, value: "5"),
            Result(pupil: school.masha, subject: "История", value: "4"),
        ])
    }

    @Test("a teacher has his own groups, a class teacher his class, a head the school; no filter gives anybody more") func rights()
        async throws
    {
        try await open()
        let other = try await reported.addClass(7, "А")
        try await reported.add([ReportedSchool.Pupil(id: .v7(), stays: [(other, nil, nil)])])
        try await school.serve { [school, reported] client in
            let (teacher, classTeacher) = try await (school.reader(school.biologist, client), school.reader(school.classTeacher, client))
            let head = try await school.reader(school.director, client)
            try await expectEqual(teacher.get("/journal/reports").location?.hasPrefix("/journal/reports/own"), true)
            try await expectEqual(classTeacher.get("/journal/reports").location, reported.ofClass)
            try await expectEqual(head.get("/journal/reports").location, reported.ofSchool)
            try await expect(head.get("/journal/periods?part=1").body.contains(reported.ofSchool + "?year=2026&amp;part=1"))

            let own = "/journal/reports/own/view?kind=teacher&part=1"
            let report = try await ShownReport.read(by: teacher, at: own)
            expectEqual(report.table()?.rows.map(\.name.text), ["7 «Б», 1 группа Английский язык", "7 «Б» Биология", "Итого"])
            expect(report.cell("Итого", "3")?.text == "1" && report.cell("Итого", "5")?.text == "0")
            for address in Set((report.table()?.rows ?? []).flatMap { [$0.name] + $0.cells }.compactMap(\.address)) {
                try await expectEqual(teacher.get(address).status, .ok, "\(address)")
            }
            let colleague = try await ShownReport.read(by: school.reader(school.stranger, client), at: own)
            expectEqual(colleague.table()?.rows.map(\.name.text), ["7 «Б» Информатика"])
            for address in ["/journal/reports/own/view?kind=sheet", "/journal/reports/own/view.pdf?kind=class-teacher", reported.ofClass] {
                try await expectEqual(teacher.get(address).status, .notFound, "\(address)")
            }
            for address in [reported.ofSchool, reported.ofSchool + "/view?grade=7", "/journal/classes/\(other.text)/reports/view"] {
                try await expectEqual(classTeacher.get(address).status, .notFound, "\(address)")
            }
            let listed = "/view?kind=class-teacher&list=end&class=\(other.text)"
            try await expect(!classTeacher.get(reported.ofClass + listed).body.contains("Ученик100"))
            try await expect(head.get(reported.ofSchool + listed).body.contains("Ученик100"))
        }
    }

    @Test(
        "§ 0: a teacher's list has the marks of his own groups; a colleague's name adds none, a colleague's group or subject leaves none",
        arguments: [
            ("teacher", ["Агапов Егор | Английский язык | 3"]),
            // He teaches Masha biology alone, in which nobody has a mark yet.
            ("averages", ["Агапов Егор | Английский язык | 3", "Агапов Егор | Биология | 0", "Белова Маша | Биология | 0"]),
        ])
    func narrowed(kind: String, own: [String]) async throws {
        try await open()
        let second = try #require(try await divided.groups()["2 группа"])
        let expected: [String: [String]] = [
            "": own, "&teacher=\(school.classTeacher.text)": own, "&group=\(second.text)": [], "&subject=" + "История".percentEncoded: [],
        ]
        try await school.serve { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            for (query, lines) in expected {
                let list = try await ShownReport.read(by: teacher, at: "/journal/reports/own/view?part=1&list=marks&kind=\(kind)\(query)")
                let beginnings = list.lines().map { $0.components(separatedBy: " | ").prefix(3).joined(separator: " | ") }
                expectEqual(beginnings, lines, "\(query)")
            }
        }
    }

    @Test("KT-2: a teacher's report has his lessons planned, held and behind, for the groups that follow a plan") func plan() async throws {
        try await open()
        try await school.serve { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let plan = "/journal/groups/\(school.schoolClass.text)/plan"
            let text = (["№\tТема"] + (1...20).map { "\($0)\tТема \($0)" }).joined(separator: "\n")
            let preview = try #require(try await teacher.post(plan + "/new" + School.biology, ["text": text]).location)
            try await expectEqual(teacher.post(plan + "/preview" + School.biology, ["plan": String(preview.suffix(36))]).status, .seeOther)
            let lesson = "/journal/classes/\(school.schoolClass.text)/lessons/2026-09-02/2"
            try await expectEqual(teacher.post(lesson, ["topic": "Тема 1"]).status, .seeOther)
            let report = try await ShownReport.read(by: teacher, at: "/journal/reports/own/view?kind=teacher&part=1")
            let columns = ["Уроков по плану", "Проведено уроков", "Отставание от плана", "Уроков по расписанию"]
            // The quarter has eight Tuesdays, Wednesdays and Fridays.
            expectEqual(columns.map { report.cell("7 «Б» Биология", $0)?.text }, ["16", "1", "15", "16"])
            expectEqual(columns.map { report.cell("7 «Б», 1 группа Английский язык", $0)?.text }, ["", "0", "", "8"])
            expectEqual(report.cell("7 «Б» Биология", columns[2])?.address, plan + School.biology)
        }
    }

    @Test("every report of every level has its page within 25 statements and its workbook, and bears any query") func everyReport()
        async throws
    {
        try await open()
        let senior = try await reported.addClass(10, "А")
        try await reported.add([ReportedSchool.Pupil(id: .v7(), stays: [(senior, Day("2026-09-10"), nil)])])
        try await school.serve { [school, reported] client in
            let hubs = [
                (school.director, reported.ofSchool), (school.director, reported.ofSchool + "?grade=7&part=1"),
                (school.classTeacher, reported.ofClass), (school.biologist, "/journal/reports/own"),
            ]
            for (person, hub) in hubs {
                let reader = try await school.reader(person, client)
                let addresses = try await ShownReport.decoded(Hub.self, by: reader, at: hub).reports.map(\.address)
                #expect(addresses.count >= (person == school.biologist ? 2 : 5))
                for address in addresses + [hub, "/journal/report"] {
                    let log = StatementLog()
                    let seen = try await log.noting { try await reader.get(address) }
                    expect(seen.status == .ok && !seen.body.contains("[[") && seen.body.contains("по состоянию на"), "\(address)")
                    #expect(log.statements.count <= 25, "\(address): \(log.statements.count)")
                }
            }
            let head = try await school.reader(school.director, client)
            for kind in ["class-teacher", "sheet", "summary", "teacher", "averages"] {
                try await expect(head.bytes(reported.ofSchool + "/view.xlsx?kind=\(kind)").starts(with: Data("PK".utf8)))
                for query in ["grade=3", "grade=10&part=4", "year=2100&part=exam", "grade=99&year=x&parallel=0&class=1"] {
                    try await expectEqual(head.get(reported.ofSchool + "/view?kind=\(kind)&\(query)").status, .ok, "\(kind) \(query)")
                }
                try await expectEqual(head.get(reported.ofSchool + "/view?kind=\(kind)&list=marks-7").status, .notFound)
            }
        }
    }

    @Test("a closing keeps a copy that no correction changes, a second one another; an erasure reaches both") func copies()
        async throws
    {
        try await open()
        try await school.serve { [school, reported, closing] client in
            let head = try await school.reader(school.director, client)
            func copies() async throws -> [String] {
                try await ShownReport.decoded(Hub.self, by: head, at: reported.ofSchool + "?part=1").copies.map(\.address)
            }
            func egor(in copy: String) async throws -> String? {
                let sheet = try await ShownReport.read(by: head, at: copy + "?kind=sheet")
                #expect(sheet.parts.flatMap(\.tables).flatMap(\.rows).flatMap(\.cells).allSatisfy { $0.address == nil })
                return sheet.parts.last?.tables.first?.rows.first?.line
            }
            for _ in 0..<2 { try await expectEqual(head.post(closing).status, .seeOther) }
            let first = try #require(try await copies().first)
            try await expectEqual(copies(), [first])
            let live = try await head.get(reported.ofClass + "/view?kind=sheet&part=1").body
            #expect(live.contains("Период закрыт") && live.contains(first + "?kind=sheet"))
            try await reported.set([Result(pupil: school.egor, subject: DividedClass.english, value: "4")])
            try await expectEqual(head.post(first).location, first)
            let withdrawal = closing.replacing("closings", with: "closings/withdrawal")
            try await expectEqual(head.post(withdrawal, ["reason": "рано"]).status, .seeOther)
            try await expectEqual(head.post(closing).status, .seeOther)
            let second = try #require(try await copies().first { $0 != first })
            try await expectEqual(egor(in: first), "Агапов Егор | 3 | 3,00 | 0 | 0")
            try await expectEqual(egor(in: second), "Агапов Егор | 4 | 4,00 | 0 | 0")
            let printed = try await PrintedText.pages(of: try await head.bytes(first + "/report.pdf?kind=summary")).joined()
            #expect(printed.contains("Сохранённая копия") && printed.contains(/Агапов Егор +1-я четверть +3/))
            try await expectEqual(school.reader(school.classTeacher, client).get(first).status, .notFound)

            let stored = try await school.database.rows("select content::text from report_copy", as: String.self)
            expect(stored.count == 2 && !stored.contains { copy in ["Агапов", "Ветрова", "Громова"].contains { copy.contains($0) } })
            let erased = PersonChanged(
                personID: school.egor, version: 2, name: PersonName(surname: "", given: ""), gender: .male, accent: .sea, rosterNumber: nil,
                schoolID: school.school, isPupil: true, ended: true)
            try await school.database.transaction { try Directory.apply([Told(erased)], in: $0) }
            try await expectEqual(egor(in: first)?.hasSuffix("| 3 | 3,00 | 0 | 0"), true)
            try await expect(!head.get(first + "?kind=sheet").body.contains("Агапов"))
        }
    }

    @Test("a period closes although its copy fails, and the copy can be made later") func failedCopy() async throws {
        try await open()
        try await school.database.execute("alter table report_copy add constraint refused check (content is null)")
        try await school.serve { [school, reported, closing] client in
            let head = try await school.reader(school.director, client)
            try await expectEqual(head.post(closing).status, .seeOther)
            try await expectEqual(school.database.rows("select grade from closed_period", as: Int.self), [7])
            let copy = try #require(try await ShownReport.decoded(Hub.self, by: head, at: reported.ofSchool + "?part=1").copies.first)
            try await expect(head.get(copy.address).status == .notFound && copy.isMissing == true)
            try await school.database.execute("alter table report_copy drop constraint refused")
            try await expectEqual(head.post(copy.address).status, .seeOther)
            try await expectEqual(ShownReport.read(by: head, at: copy.address).figure("Качество знаний")?.text, "50,00 %")
        }
    }
}
