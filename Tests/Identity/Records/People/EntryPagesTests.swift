import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

/// The same at the curator's browser.
@Suite("People by hand, on pages", .database(School.migrations)) struct EntryPagesTests {
    let school = School(database: TestDatabase.current.database)

    /// The curator is signed in; the path of her school is handed on.
    private func story(_ tell: @escaping @Sendable (Browser, School, String) async throws -> Void) async throws {
        try await school.story { browser, story in
            try await story.school.give("S1", login: "savina")
            _ = try await story.signIn(browser, "savina")
            let id = try #require(try await story.school.database.read { try $0.first("select id from school", as: UUID.self) })
            try await tell(browser, story.school, "/identity/schools/\(id.text)")
        }
    }

    @Test("From the page of people a pupil is entered in one form, and the next one finds the class chosen")
    func pupil() async throws {
        try await story { browser, school, place in
            try await expect(browser.get("/identity/people").body.contains("\(place)/pupils/new"))
            let classID = try await school.classID("7Б").text
            let form = ["class": classID, "surname": "Лосев Фёдор Ильич", "birth": "03.02.2013"]
            let done = try await browser.post("\(place)/pupils/new", form)
            expectEqual(done.status, .seeOther)
            let next = try await browser.visit(done.location ?? "")
            for text in ["Лосев Фёдор теперь в 7", "value=\"\(classID)\" selected", "Приглашения для семьи"] {
                #expect(next.body.contains(text), "\(text)")
            }
            #expect(next.body.contains("/placement/part?pupil"), "Journal asks for his subgroups")
            let again = try await browser.post("\(place)/pupils/new", form)
            expectEqual(again.status, .unprocessableContent)
            for text in ["Это он?", "7\u{a0}«Б»", "3\u{a0}февраля 2013", "value=\"other\"", "value=\"Лосев Фёдор Ильич\""] {
                #expect(again.body.contains(text), "\(text)")
            }
            try await expectEqual(browser.post("\(place)/pupils/new", form.merging(["namesake": "other"]) { $1 }).status, .seeOther)
        }
    }

    @Test("Every mistake is named beside its field, and nothing that was typed is lost")
    func mistakes() async throws {
        try await story { browser, school, place in
            let wrong = try await browser.post("\(place)/pupils/new", ["surname": "Лосев|", "birth": "31.02.2013", "number": "  P77 "])
            expectEqual(wrong.status, .unprocessableContent)
            for field in ["class", "surname", "given", "birth", "gender"] {
                #expect(wrong.body.contains("id=\"\(field)-wrong\""), "\(field)")
            }
            for typed in ["Лосев|", "31.02.2013", "P77"] { #expect(wrong.body.contains("value=\"\(typed)\""), "\(typed)") }
            let pasted = try await browser.post("\(place)/pupils/new", ["surname": "Лосев Фёдор 03.02.2013"])
            #expect(pasted.body.contains("id=\"surname-wrong\""))
            let taken = try await browser.post(
                "\(place)/pupils/new",
                [
                    "surname": "Лосев", "given": "Фёдор", "gender": "male", "birth": "2013-02-03", "number": "P1",
                    "class": try await school.classID("7Б").text,
                ])
            #expect(taken.body.contains("id=\"number-wrong\"") && taken.body.contains("value=\"Фёдор\""))
            let staff = try await browser.post(
                "\(place)/staff/new", ["surname": "Кедрова", "given": "Юлия", "phone": "12", "email": "нет"])
            for field in ["phone", "email", "role"] { #expect(staff.body.contains("id=\"\(field)-wrong\""), "\(field)") }
            let nameless = try await browser.post("\(place)/classes", ["class": "седьмой"])
            expect(nameless.status == .unprocessableContent && nameless.body.contains("value=\"седьмой\""))
        }
    }

    @Test("What is too long or no role is refused beside its field; two digits of a birth year mean the past")
    func bounds() async throws {
        try await story { browser, school, place in
            let long = String(repeating: "я", count: 301)
            let staff = try await browser.post(
                "\(place)/staff/new", ["surname": "Кедрова Юлия Олеговна", "role": "wizard", "subject": long, "number": long])
            expect(staff.status == .unprocessableContent && staff.body.contains(long))
            for field in ["role", "subject", "number"] { #expect(staff.body.contains("id=\"\(field)-wrong\""), "\(field)") }
            let curator = try await school.id("S1")
            let data = "/identity/people/\(curator.text)/data"
            let wrong = try await browser.post(data, ["surname": "Савина Инна Петровна", "birth": "вчера"])
            expect(wrong.status == .unprocessableContent && wrong.body.contains("id=\"birth-wrong\""))
            try await expectEqual(browser.post(data, ["surname": "Савина Инна Петровна", "birth": "14.05.49"]).status, .seeOther)
            try await expectEqual(
                school.database.rows("select birth_on::text from person where id = \(curator)", as: String.self), ["1949-05-14"]
            )
        }
    }

    @Test("A name is corrected, a pupil leaves and is taken back; staff come with their roles, a class is opened")
    func whole() async throws {
        try await story { browser, school, place in
            let anna = "/identity/people/\(try await school.id("P1").text)"
            try await expect(browser.get("\(anna)/data").body.contains("value=\"Михайловна\""))
            let moved = try await browser.post(
                "\(anna)/data",
                [
                    "surname": "Ветрова", "given": "Анна", "patronymic": "Михайловна", "birth": "2013-03-07",
                    "class": try await school.classID("3А").text,
                ])
            try await expect(browser.visit(moved.location ?? "").body.contains("Сохранено"))
            try await expect(browser.get(anna).body.contains("3\u{a0}«А»"))
            let left = try await browser.visit(try await browser.post("\(anna)/leaving").location ?? "")
            #expect(left.body.contains("Выбывшие") && left.body.contains("Ветрова Анна"))
            try await expectEqual(browser.get(anna).status, .notFound)
            let back = try await browser.post("\(place)/leavers/\(try await school.id("P1").text)/return")
            try await expect(browser.visit(back.location ?? "").body.contains("Ветрова Анна"))
            let opened = try await browser.visit(try await browser.post("\(place)/classes", ["class": "5 в"]).location ?? "")
            #expect(opened.body.contains("5\u{a0}«В»") && opened.body.contains("Орлов Глеб Ильич"))
            let hired = try await browser.post(
                "\(place)/staff/new", ["surname": "Кедрова Юлия Олеговна", "role": "subjectTeacher", "subject": "Химия, Биология"])
            let roles = try await browser.visit(hired.location ?? "")
            #expect(roles.body.contains("Химия") && roles.body.contains("Биология"))
        }
    }
}
