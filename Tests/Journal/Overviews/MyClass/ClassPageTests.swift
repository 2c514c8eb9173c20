import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Directory
@testable import Journal
@testable import JournalCore

@Suite("A class's page", .serialized, .database(JournalService.migrations)) struct ClassPageTests {
    private let school: School = School()

    private var base: String { "/journal/classes/\(school.schoolClass.text)" }
    private var absent: String { "/journal/schools/\(school.school.text)/absent" }

    private func link(to pupil: UUID) -> String { "href=\"/identity/people/\(pupil.text)\"" }

    private func hire(_ role: Role, at place: UUID? = nil) async throws -> UUID {
        let held: RoleHeld = RoleHeld(schoolID: place ?? school.school, role: role, classID: nil)
        let rights: RightsChanged = RightsChanged(personID: .v7(), version: 1, roles: [held], children: [])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
        return rights.personID
    }

    /// Masha is ill by her mother's note. Egor has come in and got a 2.
    private func liveMorning(_ client: TestClient) async throws {
        let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
        let note: [String: String] = ["reason": "illness", "from": "2026-11-20", "until": "", "words": "кашель-7"]
        try await expectEqual(mother.post("/journal/children/\(school.masha.text)/absence", note).status, .seeOther)
        try await school.tellPassage(of: school.egor)
        let biologist: Browser = try await school.reader(school.biologist, client)
        let cells: [String: String] = ["cell-\(school.egor.text)": "2", "cell-\(school.masha.text)": "б"]
        try await expectEqual(biologist.post(school.lesson, cells).status, .seeOther)
    }

    private func statements(_ reader: Browser, _ address: String) async throws -> Int {
        try await expectEqual(reader.get(address).status, .ok, "\(address)")
        let log: StatementLog = StatementLog()
        _ = try await log.noting { try await reader.get(address) }
        return log.statements.count
    }

    @Test("One table has every pupil, the absent first, and today's lessons stand beside it") func table() async throws {
        try await school.story { [self] client in
            try await liveMorning(client)
            let page: String = try await school.reader(school.director, client).plainPage(base + "/today")
            let table: Substring = try #require(page.firstMatch(of: /(?s)class-pupils.*?<\/table>/)?.output)
            expectEqual(table.matches(of: /<tbody id="(\w+)"/).map { String($0.output.1) }, ["excused", "here"])
            for text in [link(to: school.masha), link(to: school.egor), "болеет"] { expect(table.contains(text), "\(text)") }
            let teacher: String = "/journal/schools/\(school.school.text)/teachers/\(school.biologist.text)"
            for text in ["Уроки сегодня", "История", "каб. 12", teacher] { expect(page.contains(text), "\(text)") }
        }
    }

    @Test("Headings and the timetable link a class and a teacher only for those who may open their pages") func headings() async throws {
        try await school.story { [self] client in
            let toClass: String = "<a href=\"\(base)/today\">"
            let gradebook: String = school.gradebook + School.biology
            let toTeacher: String = "<a href=\"/journal/schools/\(school.school.text)/teachers/\(school.biologist.text)\">"
            let ofClass: String = Routes.address("/journal/timetable", query: ["of": TimetableChoice.schoolClass(school.schoolClass).text])
            let ofTeacher: String = Routes.address("/journal/timetable", query: ["of": TimetableChoice.teacher(school.biologist).text])
            let director: Browser = try await school.reader(school.director, client)
            let leader: Browser = try await school.reader(school.classTeacher, client)
            let biologist: Browser = try await school.reader(school.biologist, client)
            for address in [gradebook, base + "/missed", base + "/releases", base + "/achievements", base + "/papers"] {
                for reader in [director, leader] { try await expect(reader.plainPage(address).contains("<h1>" + toClass), "\(address)") }
            }
            for address in [gradebook, ofClass, ofTeacher] {
                try await expect(director.plainPage(address).contains(toClass), "\(address)")
                try await expect(!biologist.plainPage(address).contains(toClass), "\(address)")
            }
            try await expect(director.plainPage(ofClass).contains(toTeacher))
            try await expect(!leader.plainPage(ofClass).contains(toTeacher))
        }
    }

    @Test("The heading names the class teacher, with a link for those who may open her page") func classTeacher() async throws {
        try await school.story { [self] client in
            let address: String = "/journal/schools/\(school.school.text)/teachers/\(school.classTeacher.text)"
            let linked: String = "Классный руководитель: <a href=\"\(address)\">"
            try await expect(school.reader(school.director, client).plainPage(base + "/today").contains(linked))
            let page: String = try await school.reader(hire(.psychologist), client).plainPage(base + "/today")
            expect(page.contains(/Классный руководитель: [^<]*Громова/) && !page.contains(address))
        }
    }

    @Test("The heading's figures add up to the class") func figures() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await school.tellPassage(of: school.egor)
            try await school.tellPassage(of: school.masha, .left)
            let page: String = try await head.plainPage(base + "/today")
            expect(page.contains("class-here\">1 <small>") && page.contains("<span> · ушёл 1</span></p>"))
        }
    }

    @Test("A passage whose time is unknown counts, and its time is not shown") func untimed() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await school.tellPassage(of: school.egor, isTimeUnknown: true)
            try await school.tellPassage(of: school.masha, .left, isTimeUnknown: true)
            let page: String = try await head.plainPage(base + "/today")
            expect(page.contains("class-here\">1 <small>") && page.contains("в неизвестное время"))
            expect(page.contains("время неизвестно") && !page.contains("8:47"))
        }
    }

    @Test("A day without lessons still lists the class") func freeDay() async throws {
        try await school.open()
        try await school.serve(at: School.noon.addingTimeInterval(2 * 86_400)) { [self] client in
            let page: String = try await school.reader(school.classTeacher, client).plainPage(base + "/today")
            for text in ["Ученики: 2", link(to: school.masha), link(to: school.egor)] { expect(page.contains(text), "\(text)") }
            for text in ["id=\"lessons\"", "/canteen/classes/"] { expect(!page.contains(text), "\(text)") }
        }
    }

    @Test("Each reader is offered only what he may open") func actions() async throws {
        try await school.story { [self] client in
            let id: String = school.schoolClass.text
            let offers: [String: String] = [
                "list": "/identity/classes/\(id)/list", "announcement": "/notifier/announcements/new?class=\(id)",
                "home": "/home-periods/new?", "absent": absent, "order": "/canteen/classes/\(id)/today",
                "eaters": "/canteen/classes/\(id)/eaters", "teacher": "/teachers/\(school.biologist.text)",
            ]
            let readers: [UUID: Set<String>] = [
                school.director: ["list", "announcement", "home", "absent", "eaters", "teacher"],
                school.classTeacher: ["list", "announcement", "order"],
                try await hire(.secretary): ["list", "announcement", "absent", "teacher"], try await hire(.psychologist): ["absent"],
            ]
            for (reader, expected) in readers {
                let page: String = try await school.reader(reader, client).plainPage(base + "/today")
                expectEqual(Set(offers.filter { page.contains($0.value) }.keys), expected)
            }
            let head: Browser = try await school.reader(school.director, client)
            let page: String = try await head.plainPage(base + "/today")
            let home: Substring = try #require(page.firstMatch(of: /href="([^"]+home-periods\/new[^"]+)"/)?.output.1)
            try await expect(head.plainPage(String(home)).contains("value=\"\(id)\" checked"))
        }
    }

    @Test("The secretary sees who is absent, and no reason, note, time or mark") func secretary() async throws {
        try await school.story { [self] client in
            try await liveMorning(client)
            let secretary: Browser = try await school.reader(hire(.secretary), client)
            let head: Browser = try await school.reader(school.director, client)
            let secrets: [String] = ["болеет", "кашель-7", "2,00", "/results", "/absence", "/missed"]
            let whole: String = try await head.plainPage(base + "/today")
            for text in secrets { expect(whole.contains(text), "\(text)") }
            for address in [base + "/today", base + "/today.json", absent, absent + ".json"] {
                let page: String = try await secretary.plainPage(address)
                expect(page.contains("Белова Маша"), "\(address)")
                for text in secrets { expect(!page.contains(text), "\(address): \(text)") }
            }
            let json: String = try await secretary.plainPage(base + "/today.json")
            expect(!json.contains(/"detail" ?: ?"[^"]/))
            try await expectEqual(secretary.get("/journal/my-class").location, base + "/today")
            try await expect(!secretary.plainPage(absent).contains("/journal/schools/\(school.school.text)/today"))
            try await expectEqual(secretary.get(base + "/missed").status, .notFound)
            try await expectEqual(secretary.post(base + "/absence-notes/confirmation").status, .notFound)
        }
    }

    @Test("Other staff and another school's secretary find neither page") func strangers() async throws {
        try await school.story { [self] client in
            let others: [UUID] = [school.biologist, school.mother, try await hire(.accountant), try await hire(.secretary, at: .v7())]
            for person in others {
                for address in [base + "/today", absent] {
                    try await expectEqual(school.reader(person, client).get(address).status, .notFound, "\(address)")
                }
            }
            try await expectEqual(school.reader(school.classTeacher, client).get(absent).status, .notFound)
        }
    }

    @Test("A pupil's name leads to his page from the gradebook and the class's other pages") func names() async throws {
        try await school.story { [self] client in
            try await liveMorning(client)
            let biologist: Browser = try await school.reader(school.biologist, client)
            let grid: String = try await biologist.plainPage(school.gradebook + School.biology)
            expect(grid.contains(link(to: school.masha) + " tabindex=\"-1\">Белова Маша</a>"))
            let head: Browser = try await school.reader(school.director, client)
            let pages: [String] = [
                base + "/register" + School.biology, base + "/results" + School.biology, base + "/missed", base + "/achievements",
                "/journal/groups/\(school.schoolClass.text)", school.remarks, absent,
            ]
            for address in pages { try await expect(head.plainPage(address).contains(link(to: school.masha)), "\(address)") }
        }
    }

    @Test("The page takes at most 25 statements, and no more for a larger class") func budget() async throws {
        try await school.story { [self] client in
            try await liveMorning(client)
            var counts: [UUID: Int] = [:]
            for person in [school.classTeacher, school.director, try await hire(.secretary)] {
                let count: Int = try await statements(school.reader(person, client), base + "/today")
                expect((1...25).contains(count), "\(count)")
                counts[person] = count
            }
            let newcomers: [Told<PupilChanged>] = (3...9).map { Told(school.pupil(.v7(), $0)) }
            try await school.database.transaction { try Directory.apply(newcomers, in: $0) }
            for (person, count) in counts {
                try await expectEqual(statements(school.reader(person, client), base + "/today"), count)
            }
        }
    }
}
