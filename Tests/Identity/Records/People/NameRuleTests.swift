import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Tables
import Testing

@testable import Identity

@Suite("One rule for names") struct NameRuleTests {
    @Test("names of any people pass; formulas, markup and line ends do not") func rule() {
        for name in ["Петрова-Водкина", "д’Артаньян", "O'Neil", "Расул оглы", "Иванова (Петрова)", "М.", "李", "-", ""] {
            expectNil(NameRule.fault(of: name), "\(name)")
        }
        for name in ["=SUM(A1)", "=\u{301}A1", "+A1", "-A1", "@A1", "Ли;A1", "<b>", "Ли\nЯн"] {
            expectEqual(NameRule.fault(of: name), .signs, "\(name)")
        }
        expectEqual(NameRule.fault(of: String(repeating: "я", count: 81)), .tooLong)
    }

    @Test("no form and no list takes a formula for a name", .database(School.migrations)) func doors() async throws {
        let school = School(database: TestDatabase.current.database)
        try await school.story { browser, story in
            try await school.give("G3", login: "irina")
            try await school.give("S1", login: "inna")
            for (login, path) in [("irina", "/identity/profile/name"), ("inna", "/identity/people/\(try await school.id("S2").text)/data")]
            {
                let own = Browser(await browser.sameClient)
                _ = try await story.signIn(own, login)
                let refused = try await own.post(path, ["surname": "=NOW()", "given": "Ирина", "gender": "female"])
                expect(refused.status == .unprocessableContent && refused.body.contains("Имя не может"), "\(path)")
                let taken = try await own.post(path, ["surname": "Ц1аева", "given": "Ирина", "patronymic": "-", "gender": "female"])
                expectEqual(taken.status, .seeOther, "\(path)")
            }
        }
        let patronymics = try await school.database.rows("select concat(patronymic) from person where surname = 'Ц1аева'", as: String.self)
        expectEqual(patronymics, ["", ""])
        var registration = school.registration(code: try await school.code(for: "G1", child: "P1", in: "7Б"))
        registration.patronymic = "=NOW()"
        try await expectEqual(school.register(registration), .refused(["patronymic": FieldMessage(NameRule.Fault.signs.text)]))
        var files = School.files
        files[2].text += "demo,7Б,P9,=NOW(),Иван,,m,2013-06-15\n"
        files[3].text += "P1,G9,отец,Ли,=NOW(),,m,,\n"
        files[4].text += "demo,S9,Ли,Ян,=NOW(),m,cashier,,,,\n"
        try await expectEqual(school.open(files).badLines.map(\.why.text), Array(repeating: NameRule.Fault.signs.text, count: 3))
    }

    @Test("neither does OneRoster, nor the command that founds a school") func otherDoors() throws {
        let files = [
            ("manifest.csv", "propertyName,value\noneroster.version,1.1\n"),
            ("users.csv", "sourcedId,givenName,familyName,middleName,role\nt,Глеб,=NOW(),Ильич,teacher\n"),
        ]
        let zip = try #require(try OneRoster(SampleBook.zip(files), name: "roster.zip"))
        let people = OneRosterPeople(zip, known: KnownPeople(), today: SchoolZone.moscow.day(of: Date()))
        expect(people.staff.isEmpty && people.bad.map(\.why.text) == [NameRule.Fault.signs.text])
        let error = #expect(throws: (any Error).self) {
            try FoundSchool(typedCode: "s5", name: "Школа", zone: "Europe/Moscow", person: ("--curator", "=NOW() Глеб"), gender: "m")
        }
        #expect(String(describing: error).contains(NameRule.Fault.signs.text))
    }
}
