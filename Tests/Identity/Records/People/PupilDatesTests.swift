import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

/// The curator enters, moves and dismisses pupils, adds their parents and invites one family.
@Suite("Days and families, on pages", .database(School.migrations)) struct PupilDatesTests {
    private let school = School(database: TestDatabase.current.database)
    private let today = SchoolZone.moscow.day(of: Date())

    private func story(_ tell: @escaping @Sendable (Browser, String) async throws -> Void) async throws {
        try await school.story { browser, story in
            try await story.school.give("S1", login: "savina")
            _ = try await story.signIn(browser, "savina")
            let id = try #require(try await story.school.database.read { try $0.first("select id from school", as: UUID.self) })
            try await tell(browser, "/identity/schools/\(id.text)")
        }
    }

    /// His stays as Directory has them from the events, in days from today: `7Б …-3`, `3А -2…`.
    private func stays(_ number: String) async throws -> [String] {
        let id = try await school.id(number)
        return try await school.database.read { [today] tx in
            try Directory.stays(ofPupils: [id], in: tx).map { stay in
                let ends = [stay.from, stay.until].map { $0.map { "\(today.days(until: $0))" } ?? "" }
                return "\(try Directory.schoolClass(stay.classID, in: tx)?.name.compact ?? "") \(ends[0])…\(ends[1])"
            }
        }
    }

    @Test("Entering, moving and leaving take a date, which can be corrected and cannot be impossible") func dates() async throws {
        try await story { [today] browser, place in
            let seventh = try await school.classID("7Б").text
            let third = try await school.classID("3А").text
            let pupil = ["surname": "Лосев Фёдор Ильич", "birth": "03.02.2013", "number": "P9"]
            func send(_ path: String, _ home: String, since: Int?) async throws -> Browser.Seen {
                try await browser.post(path, pupil.merging(["class": home, "since": since.map { (today + $0).iso } ?? ""]) { $1 })
            }
            try await expect(send("\(place)/pupils/new", seventh, since: 1).body.contains("id=\"since-wrong\""))
            try await expectEqual(send("\(place)/pupils/new", seventh, since: -30).status, .seeOther)
            try await expectEqual(stays("P9"), ["7Б -30…"])

            let person = "/identity/people/\(try await school.id("P9").text)"
            try await expect(send("\(person)/data", third, since: -31).body.contains("id=\"since-wrong\""))
            try await expectEqual(send("\(person)/data", third, since: -20).status, .seeOther)
            try await expectEqual(stays("P9"), ["7Б -30…-21", "3А -20…"])
            try await expectEqual(send("\(person)/data", third, since: -15).status, .seeOther)
            try await expectEqual(stays("P9"), ["7Б -30…-16", "3А -15…"])
            try await expect(send("\(person)/data", third, since: nil).body.contains("id=\"since-wrong\""))

            let early = try await browser.post("\(person)/leaving", ["left": (today - 15).iso])
            #expect(early.body.contains("id=\"left-wrong\"") && early.body.contains("value=\"Фёдор\""))
            try await expectEqual(browser.post("\(person)/leaving", ["left": (today - 5).iso]).status, .seeOther)
            try await expectEqual(stays("P9"), ["7Б -30…-16", "3А -15…-6"])
            try await expectEqual(browser.post("\(place)/leavers/\(try await school.id("P9").text)/return").status, .seeOther)
            try await expectEqual(stays("P9"), ["7Б -30…-16", "3А -15…-6", "3А 0…"])
            // It was a mistake: he has never been away.
            try await expectEqual(send("\(person)/data", third, since: -5).status, .seeOther)
            try await expectEqual(stays("P9"), ["7Б -30…-16", "3А -15…"])
        }
    }

    @Test("Without a date a change counts from today, but a class that is only being entered was always there") func undated() async throws
    {
        try await story { browser, place in
            try await expectEqual(stays("P1"), ["7Б …"])
            let anna = try await school.id("P1").text
            try await expectEqual(browser.post("/identity/people/\(anna)/leaving").status, .seeOther)
            try await expectEqual(stays("P1"), ["7Б …-1"])
            try await expectEqual(browser.post("\(place)/leavers/\(anna)/return").status, .seeOther)
            try await expectEqual(stays("P1"), ["7Б …"])

            try await school.database.execute("update pupil set added_on = added_on - 1")
            let header = "school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\n"
            let lines = "demo,7Б,P7,Лосев,Фёдор,,m,2013-02-03\ndemo,3А,P3,Ёлкин,Семён,,m,2013-06-15\n"
            _ = try await school.open([("pupils.csv", header + lines)])
            try await expectEqual(stays("P7"), ["7Б 0…"])
            try await expectEqual(stays("P3"), ["7Б …-1", "3А 0…"])
        }
    }

    @Test("ID-05: a parent is added by hand, is invited with his family alone, outlasts a complete list and can be removed")
    func parent() async throws {
        try await story { browser, _ in
            let semyon = try await school.id("P3")
            let parents = "/identity/people/\(semyon.text)/parents"
            try await expect(browser.get("/identity/people/\(semyon.text)").body.contains(parents))
            let father = ["surname": "Ёлкин Павел Ильич", "relation": "отец", "phone": "8 916 000-00-09", "number": "G9"]
            let page = try await browser.visit(try await browser.post(parents, father).location ?? "")
            #expect(page.body.contains("Ёлкин Павел Ильич") && !page.body.contains("[["))
            let rights = try #require(try await school.rights("G9")?.children.first)
            expect(rights.childID == semyon && !rights.isPrimary)
            _ = try await school.open(complete: true)
            try await expectEqual(school.rights("G9")?.children.count, 1)

            let invitations = "/identity/classes/\(try await school.classID("7Б").text)/invitations"
            #expect(page.body.contains("\(invitations)?family=\(semyon.text)"))
            let family = try await browser.get("\(invitations)?family=\(semyon.text)").body
            #expect(family.contains("Ёлкин Павел") && !family.contains("Ветрова"))
            try await expect(browser.get(invitations).body.contains("form=\"single\" name=\"only\" value=\"\(semyon.text)\""))
            let sheets = try await browser.post(invitations, ["only": semyon.text]).body
            #expect(sheets.contains("Ёлкин Павел") && !sheets.contains("Ветрова"))

            let added = try await school.id("G9")
            let listed = try await school.id("G3")
            try await expectEqual(browser.post("\(parents)/\(listed.text)/end").status, .notFound)
            try await expectEqual(browser.post("\(parents)/\(added.text)/end").status, .seeOther)
            try await expectEqual(school.rights("G9")?.children.isEmpty, true)
            let codes = try await school.database.rows(
                "select revoked_at is null from invitation where person_id = \(added)", as: Bool.self)
            expectEqual(codes, [false])
        }
    }

    @Test("A parent whom the school knows by another child is asked about, and stays one person") func sibling() async throws {
        try await story { browser, _ in
            let parents = "/identity/people/\(try await school.id("P2").text)/parents"
            let father = ["surname": "Ветров", "given": "Михаил", "gender": "male"]
            let question = try await browser.post(parents, father)
            expect(question.status == .unprocessableContent && question.body.contains("Ветрова Анна"))
            let known = try await school.id("G2").text
            let other = try await school.id("G3").text
            try await expectEqual(browser.post(parents, father.merging(["namesake": other]) { $1 }).status, .unprocessableContent)
            try await expectEqual(browser.post(parents, father.merging(["namesake": known]) { $1 }).status, .seeOther)
            try await expectEqual(school.rights("G2")?.children.count, 2)
        }
    }

    @Test("SC-06: taking the last role ends on the person's roles, where «матиматика» is asked about once") func roles() async throws {
        try await story { browser, place in
            let cashier = try await school.id("S3")
            let role = try #require(
                try await school.database.rows("select id from role_held where person_id = \(cashier)", as: UUID.self).first)
            let roles = try #require(try await browser.post("/identity/roles/\(role.text)/end").location)
            let page = try await browser.get(roles)
            expect(page.status == .ok && page.body.contains("Зуева Вера Львовна") && page.body.contains("name=\"subject-asked\""))
            try await expectEqual(browser.get("/identity/people/\(cashier.text)/data").status, .notFound)
            var form = ["school": String(place.suffix(36)), "role": "subjectTeacher", "subject": "матиматика", "subject-asked": "-"]
            try await expect(browser.post(roles, form).body.contains("«Математика»?"))
            form["subject-asked"] = "матиматика"
            try await expectEqual(browser.post(roles, form).status, .seeOther)
            let hired = ["surname": "Кедрова Юлия Олеговна", "role": "subjectTeacher", "subject": "Химия, Биалогия", "subject-asked": "-"]
            try await expect(browser.post("\(place)/staff/new", hired).body.contains("«Биология»?"))
        }
    }

    @Test("ID-10: registration says what is required, and a refusal holds no password") func registration() async throws {
        try await school.story { browser, story in
            let code = try #require(try await story.school.codesNow("7Б").first { $0.kind == .guardian }).code.text
            let page = try await browser.get("/identity/registration?code=\(code)").body
            #expect(page.contains("Обязательны все поля, кроме отчества") && page.contains("placeholder=\"+7\" required"))
            let form = ["code": code, "login": "olga", "password": "gz7mtk4q", "repeated": "gz7mtk4q"]
            let refused = try await browser.post("/identity/registration", form).body
            expect(refused.contains("id=\"phone-wrong\"") && refused.contains("Введите пароль ещё раз") && !refused.contains("gz7mtk4q"))
        }
    }
}
