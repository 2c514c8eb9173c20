import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalSupplementary

/// Programmes of supplementary education, from the organisation's desk to a family. It is Friday, 20 November 2026.
@Suite("Programmes of supplementary education", .serialized, .database(JournalService.migrations)) struct ProgrammeTests {
    private let school = School()

    private var root: String { "/journal/schools/\(school.school.text)" }

    private static let organisation = [
        "about": "Дом детского творчества на набережной", "municipality": "Речной район", "address": "Набережная, 5",
        "coordinates": "55.7500, 37.6200",
        "phone": "+7 (000) 777-01-01", "site": "https://example.org", "open": "yes",
    ]
    private static let chess = [
        "title": "Шахматы для начинающих", "direction": "sport", "about": "Дебюты и эндшпиль, лёгкие задачи", "from-age": "7",
        "until-age": "9",
        "payment": "paid", "price": "12000", "needs": "yes", "hours": "72", "once": "a",
    ]
    private static let group = [
        "title": "Группа 1", "starts": "2026-09-01", "ends": "2027-05-31", "places": "2", "from-2": "16:00", "until-2": "17:30",
        "from-4": "16:00",
        "until-4": "17:30", "open": "yes", "once": "a",
    ]

    private static func isWhole(_ seen: Browser.Seen) {
        expectEqual(seen.status, .ok)
        for wrong in ["[[", "{{", " style=", "missing-asset"] { #expect(!seen.body.contains(wrong), "\(wrong)") }
    }

    /// A published programme with a group, made by the director's own forms; where he writes it.
    private func make(_ director: Browser) async throws -> String {
        try await expectEqual(director.post("\(root)/organisation", Self.organisation).status, .seeOther)
        let made = try #require(try await director.post("\(root)/new-programme", Self.chess).location)
        try await expectEqual(director.post("\(root)/new-programme", Self.chess).location, made, "sent twice it is one programme")
        let desk = try #require(made.split(separator: "?").first.map(String.init))
        for _ in 1...2 { try await expectEqual(director.post("\(desk)/groups", Self.group).status, .seeOther) }
        try await expectEqual(director.post("\(desk)/publication").status, .seeOther)
        return desk
    }

    @Test("SE-08, SE-09: an organisation publishes a programme; a family finds it and is led to the application; then it is withdrawn")
    func wholeWay() async throws {
        try await school.story { [self] client in
            let director = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expect(director.get("/journal/groups").body.contains("\(root)/programmes"))
            let nothing = try await mother.get("/journal/programmes")
            Self.isWhole(nothing)
            #expect(nothing.body.contains("Такой программы нет"))

            let desk = try await make(director)
            try await expectEqual(school.database.rows("select title from programme", as: String.self), ["Шахматы для начинающих"])
            let groups = try await school.database.rows("select id from programme_group", as: UUID.self)
            expectEqual(groups.count, 1, "sent twice it is one group")
            let group = try #require(groups.first)
            for page in [
                "\(root)/programmes", "\(root)/organisation", "\(root)/new-programme", desk, "\(desk)/groups",
                "\(desk)/groups/\(group.text)",
                "/journal/groups/\(group.text)", "/journal/groups/\(group.text)/journal",
            ] { Self.isWhole(try await director.get(page)) }

            let programme = try #require(desk.split(separator: "/").last.map { "/journal/programmes/\($0)" })
            let list = try await mother.get("/journal/programmes")
            Self.isWhole(list)
            for text in [programme, "Шахматы для начинающих", "Набережная", "7–9 лет", "2 свободных места", "вторник, четверг 16:00–17:30"]
            {
                #expect(list.body.contains(text), "\(text)")
            }
            let read = try await mother.get(programme)
            Self.isWhole(read)
            for text in [
                "12\u{A0}000\u{A0}₽ за весь период", "Физкультурно-спортивная", "Дебюты и эндшпиль", "есть условия для детей с ОВЗ",
                "<dd>72</dd>",
            ] {
                #expect(read.body.contains(text), "\(text)")
            }
            #expect(read.body.contains("\(programme)/apply?group=\(group.text)"))
            for page in ["/journal/organisations", "/journal/organisations/\(school.school.text)"] {
                let seen = try await mother.get(page)
                Self.isWhole(seen)
                #expect(seen.body.contains("Набережная"))
            }

            // On Fridays at half past twelve her class has history (DO-4).
            #expect(!read.body.contains("В это время уже есть другие занятия"))
            let moved = Self.group.merging(["from-5": "12:30", "until-5": "14:00"]) { $1 }
            try await expectEqual(director.post("\(desk)/groups/\(group.text)", moved).status, .seeOther)
            try await expect(mother.get(programme).body.contains("В это время уже есть другие занятия: История (пятница)"))

            // Whoever learns there has a place: the second one is the last.
            for pupil in [school.masha, school.egor] {
                try await expectEqual(
                    director.post("/journal/groups/\(group.text)/pupils", ["pupil": pupil.text, "from": "2026-11-20"]).status,
                    .seeOther)
            }
            let full = try await mother.get(programme)
            #expect(full.body.contains("свободных мест нет"))
            try await expect(!mother.get("/journal/programmes?places=free").body.contains(programme))

            try await expectEqual(director.post("\(desk)/withdrawal").status, .seeOther)
            try await expectEqual(mother.get(programme).status, .notFound)
            try await expect(!mother.get("/journal/programmes").body.contains(programme))
        }
    }

    @Test("DO-3: six years old on the first day of study, he is not offered what is for seven; opened directly it says «с 7 лет»")
    func ages() async throws {
        try await school.story { [self] client in
            let desk = try await make(try await school.reader(school.director, client))
            let programme = try #require(desk.split(separator: "/").last.map { "/journal/programmes/\($0)" })
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let own = "/journal/children/\(school.masha.text)/navigator"
            Self.isWhole(try await mother.get(own))
            let wrong = try await mother.post(own, ["born": "2019-12-03", "near": "", "coordinates": "Набережная, 7"])
            expect(
                wrong.status == .unprocessableContent && wrong.body.contains("value=\"Набережная, 7\"")
                    && wrong.body.contains("value=\"2019-12-03\""))
            try await expectEqual(
                mother.post(own, ["born": "2019-12-03", "near": "", "coordinates": "55.7500, 37.6360"]).status, .seeOther)
            let list = try await mother.get("/journal/programmes")
            Self.isWhole(list)
            #expect(!list.body.contains(programme))
            let read = try await mother.get(programme)
            #expect(read.body.contains("с 7 лет") && !read.body.contains("/apply?"))

            try await expectEqual(mother.post(own, ["born": "2019-08-31"]).status, .seeOther)
            let older = try await mother.get("/journal/programmes?within=3")
            #expect(
                older.body.contains(programme) && older.body.contains("Набережная, 1 км"), "what a program does not name stays as it was")
            try await expect(mother.get(programme).body.contains("/apply?"))
            // The organisation's own place takes the place of coordinates that stood there already.
            let near = ["born": "2019-08-31", "near": school.school.text, "coordinates": "55.75, 37.636"]
            try await expectEqual(mother.post(own, near).status, .seeOther)
            try await expect(mother.get(own).body.contains("value=\"\(school.school.text)\" selected"))
        }
    }

    @Test("SE-10: a typed address is placed by an organisation of its street; where there is none, pages say so and offer a choice")
    func typedAddress() async throws {
        try await school.story { [self] client in
            _ = try await make(try await school.reader(school.director, client))
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let own = "/journal/children/\(school.masha.text)/navigator"
            func save(_ address: String, near: String = "") async throws -> String? {
                try await mother.post(own, ["address": address, "near": near, "coordinates": ""]).location
            }
            func allSay(_ text: String, _ pages: [String] = ["/journal/programmes", "/journal/organisations"]) async throws {
                for page in pages { try await expect(mother.get(page).body.contains(text), "\(page): \(text)") }
            }
            let near = school.school.text
            let list = "/journal/programmes?child=\(school.masha.text)"
            try await expectEqual(save("ул. Набережная, д. 9, кв. 4"), list)
            try await allSay("ул. Набережная, д. 9, кв. 4 (рядом: ")
            try await allSay("0 км")

            // The organisation that still stands in the form was the old address's.
            try await expectEqual(save("Лесная, 3", near: near), "\(own)?saved=1")
            try await allSay("Мы не знаем, где находится «Лесная, 3»", [own, "/journal/programmes?within=1", "/journal/organisations"])
            try await allSay("Шахматы для начинающих", ["/journal/programmes?within=1"])
            for _ in 1...2 { try await expectEqual(save("Лесная, 3", near: near), list) }
            try await allSay("Лесная, 3 (рядом: ")

            try await expectEqual(save(""), list)
            try await expectEqual(school.database.rows("select count(*) from convenient_address", as: Int.self), [0])
        }
    }

    @Test("SE-10: only a change of the text that Identity keeps changes the convenient address") func identitysText() async throws {
        try await school.story { [self] client in
            _ = try await make(try await school.reader(school.director, client))
            let guardian = school.mother
            func hear(_ typed: String, after earlier: String?) async throws -> ConvenientAddress? {
                try await school.database.transaction { tx in
                    try ConvenientAddress.follow(typed, after: earlier, of: guardian, in: tx)
                    return try ConvenientAddress.of(guardian, in: tx)
                }
            }
            try await expectEqual(hear("Набережная 7", after: nil)?.place, Coordinates(55.75, 37.62))
            try await expectEqual(hear("Лесная 3", after: "Набережная 7"), ConvenientAddress(typed: "Лесная 3"))
            try await expect(hear("", after: "Лесная 3") == nil)
            let chosen = ConvenientAddress(place: Coordinates(55.1, 37.1), placeName: "55.1, 37.1")
            try await school.database.transaction { try ConvenientAddress.save(chosen, of: guardian, in: $0) }
            try await expectEqual(hear("Лесная 3", after: nil), chosen)
            try await expectEqual(hear("Лесная 3", after: "Лесная 3"), chosen)
            try await expectEqual(hear("", after: "Лесная 3"), chosen)
        }
    }

    @Test("CE-6: a programme's page says what the chosen child's certificate would pay, and only to his family") func quote() async throws {
        try await school.story { [self] client in
            let director = try await school.reader(school.director, client)
            let desk = try await make(director)
            let programme = try #require(desk.split(separator: "/").last.map { "/journal/programmes/\($0)" })
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expect(!mother.get(programme).body.contains("<h3>"), "the family pays for it")
            // A program that does not know of hours leaves them as they are.
            let certified = Self.chess.merging(["payment": "certificate"]) { $1 }.filter { $0.key != "hours" }
            try await expectEqual(director.post(desk, certified).status, .seeOther)
            let account = CertificateAccountChanged(
                personID: school.masha, version: 1, registerID: school.school, number: "0512345678", state: .active, years: [])
            let rate = CertificateRate(direction: "sport", perHour: Money(roubles: 120))
            let year = CertificateYearTerms(year: 2026, nominal: Money(roubles: 12_000), rates: [rate])
            let terms = CertificateTermsChanged(registerID: school.school, version: 1, years: [year], regulation: "", contact: "")
            try await school.database.transaction { tx in
                try WhenCertificateChanges.remember(Received(account), in: tx)
                try WhenCertificateChanges.remember(Received(terms), in: tx)
            }
            // 42 of the group's 273 days: 1,846.15 of the price and 1,329.23 of 72 hours at 120, out of a balance of 2,000.
            let seen = try await mother.get(programme)
            Self.isWhole(seen)
            for sum in ["1846,15", "1329,23", "516,92", "670,77"] { #expect(seen.body.contains(sum), "\(sum)") }
            for stranger in [director, try await school.reader(school.otherMother, client)] {
                try await expect(!stranger.get(programme).body.contains("670,77"))
            }
        }
    }

    @Test("what was typed wrong comes back with words beside it; nothing of it is kept")
    func wrongForms() async throws {
        try await school.story { [self] client in
            let director = try await school.reader(school.director, client)
            for (field, value) in [
                ("title", " "), ("from-age", "два"), ("until-age", "5"), ("price", "дорого"), ("price", ""), ("payment", "free"),
                ("hours", "0"),
                ("about", String(repeating: "а", count: 5001)),
            ] {
                let seen = try await director.post("\(root)/new-programme", Self.chess.merging([field: value]) { $1 })
                expectEqual(seen.status, .unprocessableContent, "\(field) «\(value.prefix(9))»")
                if field != "title" { #expect(seen.body.contains("value=\"Шахматы для начинающих\"")) }
            }
            try await expectEqual(school.database.rows("select count(*) from programme", as: Int.self), [0])
            let desk = try await make(director)
            for (field, value) in [("ends", "2026-08-31"), ("starts", "вчера"), ("places", "0"), ("until-2", "15:00"), ("until-4", "")] {
                let seen = try await director.post("\(desk)/groups", Self.group.merging([field: value, "once": "b"]) { $1 })
                expect(seen.status == .unprocessableContent && seen.body.contains("value=\"Группа 1\""), "\(field) «\(value)»")
            }
            try await expectEqual(
                director.post("\(root)/organisation", Self.organisation.merging(["site": "javascript:alert(1)"]) { $1 }).status,
                .unprocessableContent)
            try await expectEqual(
                director.post("\(root)/organisation", Self.organisation.merging(["coordinates": "95, 37"]) { $1 }).status,
                .unprocessableContent)
            try await expectEqual(school.database.rows("select site from organisation", as: String.self), ["https://example.org"])
        }
    }

    @Test("a price is read with its unit; a search line that is too long says so")
    func typing() async throws {
        try await school.story { [self] client in
            let director = try await school.reader(school.director, client)
            try await expectEqual(
                director.post("\(root)/new-programme", Self.chess.merging(["price": "1 200 руб"]) { $1 }).status, .seeOther)
            let made = try await school.database.read { [school] in try Programme.of(school.school, in: $0) }
            expectEqual(made.map(\.price), [Money(roubles: 1200)])
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let search = try await mother.get("/journal/programmes?q=\(String(repeating: "a", count: 201))")
            expect(search.status == .ok && search.body.contains("id=\"q-wrong\">Напишите не больше 200 знаков."))
        }
    }

    @Test("teachers write no programmes, pupils see no prices, and nobody writes for another's child")
    func strangers() async throws {
        try await school.story { [self] client in
            let desk = try await make(try await school.reader(school.director, client))
            let teacher = try await school.reader(school.biologist, client)
            for page in ["\(root)/programmes", "\(root)/organisation", desk, "/journal/programmes"] {
                try await expectEqual(teacher.get(page).status, .notFound, "\(page)")
            }
            try await expectEqual(teacher.post("\(desk)/withdrawal").status, .notFound)
            try await expectEqual(school.reader(school.masha, client, isPupil: true).get("/journal/programmes").status, .notFound)
            let other = try await school.reader(school.otherMother, client)
            try await expectEqual(other.get("/journal/programmes").status, .ok)
            try await expectEqual(other.post("/journal/children/\(school.masha.text)/navigator", ["born": "2019-08-31"]).status, .notFound)
            try await expectEqual(school.database.rows("select count(*) from navigator_child", as: Int.self), [0])
        }
    }
}
