import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Identity

/// The change of year at the curator's browser, at whatever time of the year the tests run.
@Suite("The change of year, on pages", .database(School.migrations)) struct YearChangePagesTests {
    let school = School(database: TestDatabase.current.database)

    private func story(_ tell: @escaping @Sendable (Browser, School, UUID) async throws -> Void) async throws {
        try await school.story { browser, story in
            try await story.school.give("S1", login: "savina")
            _ = try await story.signIn(browser, "savina")
            let id = try #require(try await story.school.database.rows("select id from school", as: UUID.self).first)
            try await tell(browser, story.school, id)
        }
    }

    @Test("MV-11, YR-1: the curator corrects a class and a pupil, and sees what it comes to; a class cannot go two grades ahead")
    func preparing() async throws {
        try await story { browser, school, id in
            let place = "/identity/schools/\(id.text)/year-change"
            try await expectEqual(browser.get("/identity/year-change").location, place)
            try await expect(browser.get(place).body.contains("Начать подготовку"))
            for _ in 1...2 { try await expectEqual(browser.post(place).status, .seeOther) }
            try await expectEqual(school.said(YearChangeChanged.name), 1)

            let seventh = try await school.classID("7Б").text
            try await expect(browser.get("\(place)/classes").body.contains("7Б → 8Б"))
            for wrong in ["9Б", "7Б", "", "восьмой"] {
                let refused = try await browser.post("\(place)/classes", ["to-\(seventh)": wrong])
                expect(refused.status == .unprocessableContent && refused.body.contains("id=\"to-\(seventh)-wrong\""), "\(wrong)")
            }
            let teacher = try await school.id("S2").text
            let stranger = try await school.id("G1").text
            try await expectEqual(browser.post("\(place)/classes", ["teacher-4А": stranger]).status, .unprocessableContent)
            try await expectEqual(browser.post("\(place)/classes", ["to-\(seventh)": "8 в", "teacher-4А": teacher]).status, .seeOther)

            let decisions = "/identity/classes/\(seventh)/year-change"
            let anna = try await school.id("P1").text
            let reasonless = try await browser.post(decisions, ["pupil": anna, "decision": "leaves", "elsewhere": "Тверь"])
            #expect(reasonless.body.contains("id=\"reason-wrong\"") && reasonless.body.contains("value=\"\(anna)\" checked"))
            let ofOtherClass = ["pupil": try await school.id("P2").text, "decision": "repeats"]
            try await expectEqual(browser.post(decisions, ofOtherClass).status, .unprocessableContent)
            let leaving = ["pupil": anna, "decision": "leaves", "reason": "familysWish", "elsewhere": "Тверь"]
            try await expectEqual(browser.post(decisions, leaving).status, .seeOther)
            try await expect(browser.get("\(place)/pupils").body.contains("Тверь"))

            let preview = try await browser.get("\(place)/preview").body
            for text in ["выбывают по другим причинам: 1", "8В", "Орлов"] { #expect(preview.contains(text), "\(text)") }
            let early = try await browser.post("\(place)/preview", ["day": "2020-09-01", "promotion-number": "№ 41"])
            expect(early.status == .unprocessableContent && early.body.contains("id=\"signed-wrong\"") && early.body.contains("№ 41"))
            try await expectEqual(browser.post(decisions, ["pupil": anna, "decision": "proposed"]).status, .seeOther)
            expect(!(try await browser.get("\(place)/pupils").body.contains("Тверь")))
        }
    }

    @Test("The preview names a teacher with two classes, and its own form mends that") func twoClasses() async throws {
        try await story { browser, school, id in
            let place = "/identity/schools/\(id.text)/year-change"
            let teacher: String = try await school.id("S2").text
            let both: [String: String] = ["teacher-4А": teacher, "teacher-8Б": teacher]
            try await expectEqual(browser.post("\(place)/classes", both).status, .seeOther)
            let named: String = try await browser.get("\(place)/preview").body
            #expect(named.contains("несколькими классами: 4А, 8Б") && named.contains("name=\"teacher-4А\""))
            let mended = try await browser.post("\(place)/classes", ["teacher-4А": "", "preview": "yes"])
            expectEqual(mended.location, "\(place)/preview")
            try await expect(!browser.get("\(place)/preview").body.contains("несколькими классами"))
        }
    }

    @Test("A deputy head reads who will lead a class, and is offered no choice") func deputyHead() async throws {
        try await story { browser, school, id in
            let place = "/identity/schools/\(id.text)/year-change"
            let teacher: String = try await school.id("S2").text
            let both: [String: String] = ["teacher-4А": teacher, "teacher-8Б": teacher]
            try await expectEqual(browser.post("\(place)/classes", both).status, .seeOther)
            let reader: UUID = try await school.id("S1")
            try await school.database.transaction { tx in
                _ = try tx.execute(
                    "update role_held set role = 'deputyHead' where person_id = \(reader) and role = 'curator'")
            }
            let classes: String = try await browser.get("\(place)/classes").body
            expect(classes.contains("Орлов") && classes.contains("name=\"to-") && !classes.contains("name=\"teacher-"))
            let preview: String = try await browser.get("\(place)/preview").body
            #expect(preview.contains("несколькими классами") && !preview.contains("name=\"teacher-"))
        }
    }

    @Test("Newcomers are typed or brought as a list, and nobody is entered before the change") func newcomers() async throws {
        try await story { browser, school, id in
            let place = "/identity/schools/\(id.text)"
            let people = try await school.database.rows("select count(*) from person", as: Int.self)
            let child = ["surname": "лосева ада ильинична", "birth": "14.05.2020", "class": "1 а"]
            for parent in ["Лосева Инна Марковна", "Лосев Илья Петрович"] {
                try await expectEqual(
                    browser.post("\(place)/year-change/newcomers", child.merging(["parent": parent]) { $1 }).status, .seeOther)
            }
            let typed = PersonName(surname: "ван Дейк", given: "анна-мария", patronymic: "расул кызы")
            expectEqual(typed.withCapitals.full, "ван Дейк Анна-Мария Расул кызы")
            let known = ["surname": "Ветрова Анна Михайловна", "birth": "07.03.2013", "class": "8Б"]
            try await expect(browser.post("\(place)/year-change/newcomers", known).body.contains("уже учится в школе"))

            let list = """
                Фамилия;Имя;Отчество;Дата рождения;Класс;ФИО матери;Телефон матери
                Кедров;Лев;Олегович;02.02.2020;1Б;Кедрова Юлия Олеговна;+7 916 000-11-22
                Ветров;Пётр;Михайлович;01.09.2017;4А;Чужая Зоя Ивановна;
                """
            let brought = try await browser.post("\(place)/lists?newcomers=yes", [:], file: "file", named: "новые.csv", Data(list.utf8))
            let address = try #require(brought.location)
            let preview = try await browser.get(address).body
            for text in ["Кедрова Юлия Олеговна", "уже учится в школе", "в день смены года"] { #expect(preview.contains(text), "\(text)") }
            expect(!(try await browser.get("\(place)/year-change/newcomers").body.contains("Кедров")))
            for _ in 1...2 { try await expectEqual(browser.post(address).status, .seeOther) }

            let expected = try await school.database.rows(
                "select id, given_name, jsonb_array_length(adults) from year_change_newcomer order by 2", as: UUID.self, String.self,
                Int.self)
            expectEqual(expected.map { "\($0.1) \($0.2)" }, ["Ада 2", "Лев 1"])
            try await expectEqual(school.database.rows("select count(*) from person", as: Int.self), people)
            _ = try await browser.post("\(place)/year-change/newcomers/removal", ["newcomer": try #require(expected.first).0.text])
            let page = try await browser.get("\(place)/year-change/newcomers").body
            #expect(page.contains("Кедров Лев") && !page.contains("Лосева Ада"))
        }
    }
}
