import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("The questions that end a registration", .database(NotifierService.migrations)) struct FirstQuestionsTests {
    private let school: TalkingSchool = TalkingSchool(seed: 1660)
    private static let path: String = "/notifier/letters?first=1"
    private static let passages: String = "Сообщать, когда пришёл и ушёл?"
    private static let rhythm: String = "Письмо каждый вечер или раз в неделю?"

    /// Returns the fields that the screen sends when nothing is changed.
    private func defaults(of page: String) -> [(String, String)] {
        let hidden = page.matches(of: /type="hidden" name="(hour|weekday|to)" value="([^"]*)"/).map { (String($0.1), String($0.2)) }
        return hidden + page.matches(of: /name="(passages|rhythm)" value="(\w+)" checked/).map { (String($0.1), String($0.2)) }
    }

    private func channels(of reader: TalkingSchool.Person) async throws -> [AlertChannel] {
        let choices: AlertChoices = try await school.database.read { try AlertChoices(of: [reader.id], in: $0) }
        return [.email, .push].filter { choices.isOn(.passages, by: $0, for: reader.id, about: reader.children[0].id) }
    }

    @Test("accepting the defaults changes nothing, and every other answer is saved") func answers() async throws {
        let person: TalkingSchool.Person = school.mother(0)
        try await school.story(["push.hosts": "push.test"]) { browsers in
            let mother: Browser = try await browsers.of(person)
            let page: String = try await mother.get(Self.path + "&to=/journal/diary").body
            expect(page.contains(Self.passages) && page.contains(Self.rhythm) && !page.contains("/notifier/letters/next"))
            try await expectEqual(mother.post("/notifier/letters", defaults(of: page)).location, "/journal/diary")
            try await expectEqual(school.database.rows("select count(*) from alert_choice", as: Int.self), [0])
            try await expectEqual(school.database.read { try LetterChoice.of(person.id, in: $0) }, .unchosen)

            let answers: [(way: String, channels: [AlertChannel])] = [("email", [.email, .push]), ("off", []), ("phone", [.push])]
            for answer in answers {
                let form: [(String, String)] = [("passages", answer.way), ("rhythm", "weekly"), ("hour", "19"), ("weekday", "5")]
                try await expectEqual(mother.post("/notifier/letters", form + [("to", "/")]).location, "/")
                try await expectEqual(channels(of: person), answer.channels)
                let shown: [String] = defaults(of: try await mother.get(Self.path).body).map(\.1)
                expectEqual(shown, ["19", "5", "/", answer.way, "weekly"])
            }
            let whole: String = try await mother.get("/notifier/letters").body
            #expect(whole.contains("/notifier/letters/next") && !whole.contains(Self.rhythm))
        }
    }

    @Test("it offers no channel, turnstile or topic that the reader lacks, and leads to no other site") func offers() async throws {
        try await school.story(["push.hosts": ""]) { browsers in
            let mother: Browser = try await browsers.of(school.mother(0))
            let page: String = try await mother.get(Self.path + "&to=//other.example").body
            expectEqual(defaults(of: page).map(\.1), ["19", "5", "/", "off", "daily"])
            #expect(!page.contains("value=\"phone\""))

            let aunt: TalkingSchool.Person = school.mother(2)
            let grant = Guardianship(childID: school.pupil(2).id, topics: [.diary], isPrimary: false, until: nil)
            let changed = SchoolChanged(
                schoolID: school.schools[0], version: 2, name: "Школа 1", timeZone: "Europe/Moscow", modules: ["canteen"], contacts: [])
            try await school.database.transaction { tx in
                try Directory.apply([Told(changed)], in: tx)
                try Directory.apply([Told(RightsChanged(personID: aunt.id, version: 2, roles: [], children: [grant]))], in: tx)
            }
            for reader in [mother, try await browsers.of(aunt)] {
                let short: String = try await reader.get(Self.path).body
                #expect(short.contains(Self.rhythm) && !short.contains(Self.passages))
                let form = [("passages", "email"), ("rhythm", "daily"), ("hour", "19"), ("weekday", "5"), ("to", "//other.example")]
                try await expectEqual(reader.post("/notifier/letters", form).location, "/notifier/letters?saved=1")
            }
            try await expectEqual(school.database.rows("select count(*) from alert_choice", as: Int.self), [0])
            try await expectEqual(browsers.of(school.pupil(0)).get(Self.path).status, .notFound)
        }
    }

    @Test("a parent whose rights have not arrived yet is led back to the same screen") func early() async throws {
        try await school.story { browsers in
            let newcomer = TalkingSchool.Person(id: .v7(), name: school.mother(0).name, children: [(school.pupil(0).id, true, false)])
            let seen = try await browsers.of(newcomer).get(Self.path)
            expect(seen.status == .serviceUnavailable && seen.body.contains("href=\"\(Self.path)\""))
        }
    }
}
