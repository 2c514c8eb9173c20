import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Cards in a row", .serialized, .database(AccessService.migrations)) struct CardRowTests {
    private let school = SchoolWithLibrary()
    private var place: String { "/access/schools/\(school.school.text)" }

    private static func next(on page: String) -> String? {
        page.firstMatch(of: /class="big">([^<]+)</).map { String($0.output.1) }
    }

    private func appoint(_ role: Role) async throws -> UUID {
        let id: UUID = .v7()
        let held = RoleHeld(schoolID: school.school, role: role)
        let person = PersonChanged(
            personID: id, version: 1, name: PersonName(surname: "Зуева", given: "Вера"), gender: .female, accent: .sea,
            rosterNumber: nil, schoolID: school.school, isPupil: false, ended: false)
        try await school.database.transaction { tx in
            try Directory.apply([Told(person)], in: tx)
            try Directory.apply([Told(RightsChanged(personID: id, version: 1, roles: [held], children: []))], in: tx)
        }
        return id
    }

    @Test("AX-02: each card goes to the name that is shown; a slip is refused or undone") func row() async throws {
        try await school.story { [school, place] client in
            let secretary: Browser = try await school.browser(client, school.secretary)
            let row = "\(place)/card-row?class=\(school.schoolClass.text)"
            try await expectEqual(Self.next(on: secretary.get("\(place)/card-row").body), "Волков Егор")
            let form: [String: String] = ["person": school.pupils[1].text, "number": "0007000001"]
            let location: String? = try await secretary.post(row, form).location
            try await expectEqual(secretary.post(row, form).location, location)
            let given: String = try await secretary.get(try #require(location)).body
            expect(Self.next(on: given) == "Гусева Анна" && given.contains("Карта выдана"))

            let slips: [(UUID, String, String)] = [
                (school.pupils[1], "0007000002", "карта уже есть"), (school.pupils[2], "0007000001", "number-wrong"),
            ]
            for (person, number, words) in slips {
                let refused: Browser.Seen = try await secretary.post(row, ["person": person.text, "number": number])
                expect(refused.status == .unprocessableContent && refused.body.contains(words))
                expectEqual(Self.next(on: refused.body), "Гусева Анна")
            }
            let stranger: [String: String] = ["person": school.mother.text, "number": "0007000003"]
            try await expectEqual(secretary.post(row, stranger).status, .notFound)

            let card: String = String(try #require(given.firstMatch(of: /name="card" value="([^"]+)"/)).output.1)
            let back: String? = try await secretary.post("\(place)/card-row/return", ["card": card]).location
            try await expectEqual(Self.next(on: secretary.get(try #require(back)).body), "Волков Егор")
        }
    }

    @Test("Staff without rights get a card, and open no page of work") func staff() async throws {
        try await school.story { [school, place] client in
            let cleaner: UUID = try await appoint(.employee)
            let secretary: Browser = try await school.browser(client, school.secretary)
            let form: [String: String] = ["person": cleaner.text, "number": "0007000001"]
            try await expectEqual(secretary.post("\(place)/card-row?staff=yes", form).status, .seeOther)
            let own: Browser = try await school.browser(client, cleaner)
            for path in ["\(place)/cards", "\(place)/books", "/access/visitors"] {
                try await expectEqual(own.get(path).status, .notFound, "\(path)")
            }
        }
    }

    @Test("The list of needs leads the curator there, and tells the director whose work it is")
    func needs() async throws {
        try await school.story { [school, place] client in
            let director: Browser = try await school.browser(client, try await appoint(.director))
            let told: String = try await director.get("\(place)/needs").body
            #expect(told.contains("Учеников без карты: 4. Кто это делает: секретарь, охранник."))
            #expect(told.contains("href=\"/identity/staff\"") && !told.contains("href=\"/access"))
            let curator: Browser = try await school.browser(client, try await appoint(.curator))
            let led: String = try await curator.get("\(place)/needs").body
            #expect(led.contains("\(place)/card-row") && led.contains("\(place)/devices"))

            let changed = SchoolChanged(
                schoolID: school.school, version: 2, name: "Набережная", timeZone: "Europe/Moscow",
                modules: ["library"], contacts: [], ended: false)
            try await school.database.transaction { try Directory.apply([Told(changed)], in: $0) }
            try await expect(!curator.get("\(place)/needs").body.contains("data-need"))
        }
    }
}
