import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing
import Web

@testable import Identity

@Suite("The list of a class", .database(School.migrations)) struct ClassListTests {
    let school = School(database: TestDatabase.current.database)

    @Test("ID-11: the class teacher gets the contacts of the school's lists, never what a parent typed, and no adult whom a family let in")
    func contacts() async throws {
        try await school.story { browser, story in
            let school = story.school
            for (number, login) in [("G1", "olga"), ("S2", "g.orlov"), ("S1", "i.savina")] { try await school.give(number, login: login) }
            let path = "/identity/classes/\(try await school.classID("7Б").text)/list"
            _ = try await story.signIn(browser, "olga")
            let typed = ["phone": "+79167777777", "email": "private@example.org", "password": "gz7mtk4q"]
            try await expectEqual(browser.post("/identity/profile/contact", typed).status, .seeOther)
            try await expectEqual(browser.get(path).status, .notFound)
            try await school.database.execute(
                """
                insert into guardianship (guardian_id, child_id, topics, source, granted_by)
                values (\(try await school.id("S3")), \(try await school.id("P1")), '{diary}', 'family', \(try await school.id("G1")))
                """)

            let teacher = Browser(await browser.sameClient)
            _ = try await story.signIn(teacher, "g.orlov")
            let sheets = try await PrintedText.pages(of: try await teacher.bytes(path + ".pdf"))
            try #require(sheets.count == 1)
            #expect(sheets[0].contains(/Ветрова Анна Михайловна +07\.03\.2013 +Ветрова Ольга Игоревна +мать +\+7 916 000-00-01 +olga@/))
            #expect(sheets[0].contains("Школа «Набережная»") && sheets[0].contains("Г. И. Орлов"))
            for text in sheets + [try await teacher.get(path).body, try await teacher.get(path + ".json").body] {
                for shown in ["Ёлкин Семён", "Ветров Михаил", "+7 916 000-00-01", "irina@example.org"] {
                    #expect(text.contains(shown), "\(shown)")
                }
                for hidden in ["777-77", "7777777", "private@", "Зуева", "Пётр ", "[["] { #expect(!text.contains(hidden), "\(hidden)") }
            }
            try await expectEqual(teacher.get(path + ".xlsx").status, .ok)
            try await expectEqual(teacher.get("/identity/classes/\(try await school.classID("3А").text)/list.pdf").status, .notFound)
            let curator = Browser(await browser.sameClient)
            _ = try await story.signIn(curator, "i.savina")
            try await expectEqual(curator.get(path).status, .notFound)
        }
    }

    @Test("only a pupil's birthday is told to the other services") func birthdays() async throws {
        try await school.open()
        let people = try await school.database.transaction { tx in
            try tx.execute("update person set birth_on = '1980-01-01' where kind <> 'pupil'")
            return try PeopleFacts.people(.page(KeysetPage(limit: 100)), in: tx)
        }
        expectEqual(people.compactMap(\.birthDate?.iso).sorted(), ["2013-03-07", "2013-06-15", "2017-09-01"])
    }
}
