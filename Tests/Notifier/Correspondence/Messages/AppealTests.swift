import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("Questions and complaints", .database(NotifierService.migrations)) struct AppealTests {
    @Test("MS-12: the rules of use describe the log of appeals, in both languages and for anybody; the log leads to them") func rules()
        async throws
    {
        let school = TalkingSchool(seed: 20)
        try await school.story { browsers in
            for (language, words) in [("ru", ["Журнал обращений", "через 30 дней"]), ("en", ["Request log", "within 30 days"])] {
                let answer = try await browsers.client.execute(
                    uri: "/notifier/rules", method: .get, headers: [.accept: "text/html", .acceptLanguage: language])
                let page = String(buffer: answer.body)
                expect(answer.status == .ok && !page.contains("[["))
                for word in words { #expect(page.contains(word), "\(word)") }
            }
            try await expect(browsers.of(school.mother(0)).get("/notifier/appeals").body.contains("href=\"/notifier/rules\""))
        }
    }

    @Test("A request names its author's children in the family's order, whatever their surnames") func orderOfChildren() async throws {
        let school: SchoolOfTests = SchoolOfTests()
        try await school.open()
        let renamed: PersonChanged = PersonChanged(
            personID: school.masha, version: 2, name: PersonName(surname: "Агапова", given: "Маша"), gender: .female, accent: .sea,
            isPupil: true)
        try await school.database.transaction { try Directory.apply([Told(renamed)], in: $0) }
        let people: Correspondents = try await school.database.transaction {
            try Correspondents(of: [school.mother], at: [school.school], on: school.day, in: $0)
        }
        expectEqual(people.childrenInOrder(of: school.mother).map(\.id), [school.egor, school.masha])
    }

    @Test("MS-12, MS-13: a mother asks, the school takes it up and answers, she reads it at home; nobody else finds it")
    func answered() async throws {
        let school = TalkingSchool(seed: 21)
        let mother = school.mother(0)
        try await school.story { browsers in
            let asker = try await browsers.of(mother)
            let empty = try await asker.post("/notifier/appeals", [("addressee", "school"), ("subject", "Холодно"), ("text", " ")])
            expect(empty.status == .unprocessableContent && empty.body.contains("value=\"Холодно\""))
            let form = [("addressee", "school"), ("subject", "Холодно в раздевалке"), ("text", "Можно ли это исправить?")]
            let address = String(try await asker.post("/notifier/appeals", form).location.prefix { $0 != "?" })
            #expect(address.hasPrefix("/notifier/appeals/"))

            let director = try await browsers.of(school.person(.director))
            try await expect(director.get("/notifier/messages").body.contains("Обращения, ждут: 1"))
            try await expect(director.get("/notifier/appeals").body.contains("Холодно в раздевалке"))
            let others = [
                school.person(.accountant), school.person(.director, of: 1), school.mother(1), school.person(.classTeacher),
                school.pupil(0),
            ]
            for other in others {
                let browser = try await browsers.of(other)
                let found = try await browser.get(address)
                expectEqual(found.status, .notFound, "\(other.roles.map(\.role))")
                try await expectEqual(browser.post(address, [("text", "Чужое")]).status, .notFound)
            }

            try await expectEqual(director.post(address + "/state", [("state", "taken")]).status, .seeOther)
            try await expect(asker.get("/notifier/appeals").body.contains("в работе, ответ до"))
            try await expectEqual(director.post(address, [("text", "Батарею заменили.")]).status, .seeOther)
            try await expect(asker.get("/notifier/home").body.contains(address))
            try await expect(asker.get(address).body.contains("Батарею заменили."))
            try await expect(!asker.get("/notifier/home").body.contains(address))
            try await expect(!director.get("/notifier/messages").body.contains("Обращения, ждут"))
            try await expectEqual(asker.post(address + "/state", [("state", "closed")]).status, .seeOther)
        }
    }

    @Test("MS-13: what is asked of the payment agent goes to the accountant alone, and stands out once it is late") func late() async throws
    {
        let school = TalkingSchool(seed: 22)
        try await school.story { browsers in
            let asker = try await browsers.of(school.mother(0))
            let form = [("addressee", "paymentAgent"), ("subject", "Где деньги?"), ("text", "Платёж не дошёл.")]
            let address = String(try await asker.post("/notifier/appeals", form).location.prefix { $0 != "?" })
            let accountant = try await browsers.of(school.person(.accountant))
            let director = try await browsers.of(school.person(.director))
            try await expectEqual(director.get(address).status, .notFound)
            try await school.database.execute("update appeal set due_on = due_on - 31")
            try await expect(accountant.get("/notifier/appeals").body.contains("tag--alarm"))
        }
    }
}
