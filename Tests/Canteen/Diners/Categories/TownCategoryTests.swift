import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen
@testable import Messaging

@Suite("A municipality's categories of free meals", .serialized, .database(CanteenService.migrations)) struct TownCategoryTests {
    let canteen = CanteenOfTests()
    private let town = UUID.v7()
    private let otherTown = UUID.v7()
    private let lyceum = UUID.v7()
    private let farSchool = UUID.v7()
    private let officer = UUID.v7()
    private let farOfficer = UUID.v7()
    private let accountant = UUID.v7()
    private var today: Day { canteen.today }
    private var list: String { "/canteen/municipalities/\(town.text)/categories" }
    private var ownList: String { "/canteen/schools/\(canteen.school.text)/categories" }

    private func place(_ school: UUID, _ name: String, in municipality: UUID?, version: Int64 = 2) async throws {
        let changed = SchoolChanged(
            schoolID: school, version: version, name: name, timeZone: "Europe/Moscow", modules: [], contacts: [],
            isMunicipality: [town, otherTown].contains(school), municipalityID: municipality)
        try await canteen.database.transaction { try Directory.apply([Told(changed)], in: $0) }
    }

    /// Tells a story to the officer of a town of two schools, and to the accountant of the first.
    private func story(_ tell: @escaping @Sendable (Counter, Browser, Browser) async throws -> Void) async throws {
        try await Counter.story(canteen) { counter in
            for id in [town, otherTown] { try await place(id, "Район", in: nil) }
            try await place(canteen.school, "Школа № 7", in: town)
            try await place(lyceum, "Лицей", in: town)
            try await place(farSchool, "Дальняя школа", in: otherTown)
            let classes: [Told<ClassChanged>] = [lyceum, farSchool].map {
                Told(ClassChanged(classID: .v7(), schoolID: $0, version: 1, grade: 1, letter: "А"))
            }
            let roles: [UUID: RoleHeld] = [
                officer: RoleHeld(schoolID: town, role: .educationOfficer),
                farOfficer: RoleHeld(schoolID: otherTown, role: .educationOfficer),
                accountant: RoleHeld(schoolID: canteen.school, role: .accountant),
            ]
            let rights: [Told<RightsChanged>] = roles.map {
                Told(RightsChanged(personID: $0.key, version: 1, roles: [$0.value], children: [], ended: false))
            }
            try await canteen.database.transaction { tx in
                try Directory.apply(classes, in: tx)
                try Directory.apply(rights, in: tx)
            }
            try await tell(counter, counter.reader(officer), counter.reader(accountant))
        }
    }

    private func form(_ title: String, kind: String = "document") -> [String: String] {
        [
            "id": UUID.v7().text, "title": title, "kind": kind, "grade-from": "1", "grade-to": "4", "meal": "lunch", "budget": "municipal",
            "rate": "85", "rate-from": (today - 10).iso,
        ]
    }

    /// Makes a category, and returns its address and id.
    private func make(_ form: [String: String], by officer: Browser) async throws -> (address: String, id: String) {
        let address: String = try #require(try await officer.post(list, form).location)
        return (address, String(address.suffix(36)))
    }

    /// Sends a form that must come back with a question, and confirms it.
    private func confirm(_ address: String, _ form: [String: String], by user: Browser) async throws {
        let asked: Browser.Seen = try await user.post(address, form)
        let answer: String = try #require(asked.body.components(separatedBy: #"name="confirmed-terms" value=""#).dropFirst().first)
        try await expectEqual(user.post(address, form.merging(["confirmed-terms": String(answer.prefix(36))]) { $1 }).status, .seeOther)
    }

    private func categories(_ school: UUID) async throws -> [MealCategory] {
        try await canteen.database.read { try MealCategory.all(of: school, in: $0) }
    }

    private func roubles(_ school: UUID) async throws -> [[Int64]] {
        try await categories(school).map { $0.rates.map { $0.amount.kopecks / 100 } }
    }

    @Test("CT-5: a rate that differs from the last by more than half needs a confirmation of that sum", arguments: [false, true])
    func distantRate(isOfTown: Bool) async throws {
        try await story { _, officer, accountant in
            let user: Browser = isOfTown ? officer : accountant
            let address: String = try #require(try await user.post(isOfTown ? list : ownList, form("Начальная школа")).location) + "/rates"
            for (rate, confirmed) in [("9", ""), ("128", ""), ("900", "9")] {
                let asked: Browser.Seen = try await user.post(address, ["rate": rate, "rate-from": today.iso, "confirmed": confirmed])
                expectEqual(asked.status, .unprocessableContent)
                expect(asked.body.contains("больше чем наполовину") && asked.body.contains("name=\"confirmed\" value=\"\(rate)\""))
            }
            try await expectEqual(roubles(canteen.school), [[85]])
            try await expectEqual(user.post(address, ["rate": "127", "rate-from": today.iso]).status, .seeOther)
            try await expectEqual(user.post(address, ["rate": "9", "rate-from": (today + 1).iso, "confirmed": "9"]).status, .seeOther)
            try await expectEqual(roubles(canteen.school), [[85, 127, 9]])
        }
    }

    @Test("CT-5: one form sets a rate in every school of the municipality, and in no other") func oneForm() async throws {
        try await story { counter, officer, accountant in
            let sent: [String: String] = form("Начальная школа", kind: "grade")
            let made = try await make(sent, by: officer)
            try await expectEqual(make(sent, by: officer).id, made.id)
            let rate: [String: String] = ["rate": "90", "rate-from": (today - 3).iso]
            try await expectEqual(officer.post(made.address + "/rates", rate).status, .seeOther)
            for school in [canteen.school, lyceum] { try await expectEqual(roubles(school), [[85, 90]]) }
            try await expectEqual(roubles(farSchool), [])
            let published: [String] = try await canteen.database.rows("select type from outbox", as: String.self)
            expectEqual(published, Array(repeating: MealCategoryChanged.name, count: 4))
            for address in ["/canteen/department/categories", made.address] {
                let page: Browser.Seen = try await officer.get(address)
                PagesTests.isWhole(page)
                #expect(page.body.contains("школ: 2 из 2"))
            }
            try await expect(officer.bytes(list + ".xlsx").starts(with: Data("PK".utf8)))
            let copy: MealCategory = try #require(try await categories(canteen.school).first)
            let refused: Browser.Seen = try await accountant.post(copy.address + "/rates", ["rate": "99", "rate-from": today.iso])
            expect(refused.status == .unprocessableContent && refused.body.contains("Не сохранено"))
            let stranger: Browser = try await counter.reader(farOfficer)
            for address in [made.address, "/canteen/municipalities/\(otherTown.text)/categories/\(made.id)"] {
                try await expectEqual(stranger.post(address + "/rates", rate).status, .notFound)
            }
            try await expectEqual(accountant.post(made.address + "/rates", rate).status, .notFound)
        }
    }

    @Test("CT-5: a linked category keeps its documents and earlier rates, and replaces the unused copy") func linking() async throws {
        try await story { _, officer, accountant in
            let own: MealCategory = try await canteen.category("Малоимущие", .document, 1...11, [.lunch], roubles: 82)
            try await canteen.give(own, to: canteen.masha, from: today - 30, until: nil)
            let made = try await make(form("Малообеспеченные семьи"), by: officer)
            let page: Browser.Seen = try await accountant.get(own.address)
            PagesTests.isWhole(page)
            #expect(page.body.contains(made.id))
            let link: [String: String] = ["town-category": made.id, "link-from": (today - 100).iso]
            try await confirm(own.address + "/link", link, by: accountant)
            try await expectEqual(accountant.post(own.address + "/link", link).status, .seeOther)
            let standing: String = try await officer.get(made.address).body
            expect(standing.contains("с документами детей: Школа") && standing.contains("как новую категорию: Лицей."))
            try await expectEqual(categories(canteen.school).map(\.id), [own.id])
            try await expectEqual(categories(canteen.school).map(\.title), ["Малообеспеченные семьи"])
            try await expectEqual(canteen.database.read { try MealEntitlement.all(in: own.id, in: $0) }.count, 1)
            try await expectEqual(roubles(canteen.school), [[82, 85]])
            _ = try await officer.post(made.address + "/rates", ["rate": "70", "rate-from": (today - 90).iso])
            try await expectEqual(roubles(canteen.school), [[70, 85]])
            _ = try await officer.post(made.address + "/rates", ["remove": (today - 90).iso])
            try await expectEqual(roubles(canteen.school), [[82, 85]])
            try await expectEqual(officer.post(made.address + "/deletion").status, .seeOther)
            try await expectEqual(roubles(canteen.school), [[82, 85]])
            try await expectEqual(roubles(lyceum), [])
        }
    }

    /// Returns the meals and the budget with which a sale to Masha would be covered on each of some days.
    private func covers(on days: [Day]) async throws -> [String] {
        try await canteen.database.read { tx in
            try days.map { day in
                let held: [Coverage.Category] = try Coverage.of(canteen.masha, at: canteen.school, on: day, in: tx)?.categories ?? []
                return held.flatMap { $0.meals.map(\.rawValue) + [$0.budget?.rawValue ?? ""] }.joined(separator: " ")
            }
        }
    }

    @Test("SM-2, CT-5: grades, meals and budget change from today, or from the form's day", arguments: [false, true])
    func datedTerms(isOfTown: Bool) async throws {
        try await story { _, officer, accountant in
            let user: Browser = isOfTown ? officer : accountant
            var sent: [String: String] = form("Обеды", kind: "grade").merging(["grade-to": "11"]) { $1 }
            let address: String = try #require(try await user.post(isOfTown ? list : ownList, sent).location)
            let days: [Day] = [today - 5, today - 1, today, today + 5]
            sent.merge(["meal": "breakfast", "budget": "regional"]) { $1 }
            for _ in 1...2 { try await expectEqual(user.post(address, sent).status, .seeOther) }
            try await expectEqual(covers(on: days), ["lunch municipal", "lunch municipal", "breakfast regional", "breakfast regional"])
            _ = try await user.post(address, sent.merging(["grade-from": "11", "terms-from": (today + 5).iso]) { $1 })
            _ = try await user.post(address, sent.merging(["terms-from": (today - 1).iso]) { $1 })
            try await expectEqual(covers(on: days), ["lunch municipal", "breakfast regional", "breakfast regional", ""])
            _ = try await user.post(address + "/rates", ["rate": "90", "rate-from": (today - 5).iso])
            try await expectEqual(roubles(canteen.school), [[85, 90, 90, 90]])

            sent.merge(["percent-federal": "80,5 %", "percent-regional": "19"]) { $1 }
            try await expect(user.post(address, sent).body.contains("99,50"))
            _ = try await user.post(address, sent.merging(["percent-municipal": "0.5"]) { $1 })
            let saved: MealCategory = try #require(try await categories(canteen.school).first)
            expectEqual([today - 1, today].map { saved.terms(on: $0).percentages?.all }, [nil, [8_050, 1_900, 50]])
            try await PagesTests.isWhole(user.get(address))
        }
    }

    @Test("SM-2: a field that the user has not edited cancels no coming budget") func editedFields() async throws {
        try await story { _, officer, _ in
            let sent: [String: String] = form("Обеды", kind: "grade").merging(["grade-to": "11"]) { $1 }
            let address: String = try await make(sent, by: officer).address
            _ = try await officer.post(address, sent.merging(["budget": "federal", "terms-from": (today + 5).iso]) { $1 })
            let shown: String = "1-11 lunch municipal none"
            try await expect(officer.get(address).body.contains(#"name="shown-terms" value="\#(shown)""#))
            let edit: [String: String] = ["meal": "breakfast", "terms-from": (today + 6).iso, "shown-terms": shown]
            for _ in 1...2 { try await expectEqual(officer.post(address, sent.merging(edit) { $1 }).status, .seeOther) }
            try await expectEqual(covers(on: [today, today + 5, today + 6]), ["lunch municipal", "lunch federal", "breakfast federal"])
            try await confirm(address, sent.merging(["terms-from": (today + 5).iso, "shown-terms": shown]) { $1 }, by: officer)
            try await expectEqual(covers(on: [today + 5]), ["lunch municipal"])
        }
    }

    @Test("SM-2: a change holds until the next one, asks before it reaches the past, and begins by the last day")
    func laterChanges() async throws {
        try await story { _, officer, _ in
            var sent: [String: String] = form("Обеды", kind: "grade").merging(["grade-to": "11"]) { $1 }
            let address: String = try await make(sent, by: officer).address
            let days: [Day] = [today - 3, today - 2, today + 5]
            sent["shown-terms"] = "1-11 lunch municipal none"
            _ = try await officer.post(address, sent.merging(["budget": "regional", "terms-from": (today + 5).iso]) { $1 })
            try await confirm(address, sent.merging(["budget": "federal", "terms-from": (today - 2).iso]) { $1 }, by: officer)
            try await expectEqual(covers(on: days), ["lunch municipal", "lunch federal", "lunch regional"])
            let oneDay: [String: String] = sent.merging(["budget": "regional", "terms-from": (today - 3).iso]) { $1 }
            let question: String = try await officer.post(address, oneDay).body
            expect(question.contains(/<p>\d[^<]+ будет: региональный бюджет\. Было: муниципальный бюджет\.<\/p>/))
            sent.merge(["budget": "federal", "shown-terms": "1-11 lunch federal none"]) { $1 }
            let late: [String: String] = ["meal": "breakfast", "terms-from": (today + 5).iso, "last-day": (today + 4).iso]
            for edit in [["terms-from": (today - 9).iso], ["terms-from": (today - 9).iso, "confirmed-terms": town.text], late] {
                try await expectEqual(officer.post(address, sent.merging(edit) { $1 }).status, .unprocessableContent)
            }
            try await expectEqual(covers(on: days), ["lunch municipal", "lunch federal", "lunch regional"])
        }
    }

    @Test("CT-5: meals in a former municipality keep its title when the category is linked or renamed", arguments: [false, true])
    func formerTitle(isLinked: Bool) async throws {
        try await story { counter, officer, accountant in
            let sent: [String: String] = form("Многодетные").merging(["grade-to": "11"]) { $1 }
            let renamed: [String: String] = sent.merging(["title": "Семьи", "budget": "federal"]) { $1 }
            _ = try await make(sent, by: officer)
            let own: MealCategory = try #require(try await categories(canteen.school).first)
            try await canteen.give(own, to: canteen.masha, from: today - 5, until: nil)
            let farList: String = "/canteen/municipalities/\(otherTown.text)/categories"
            let far: String = try #require(try await counter.reader(farOfficer).post(farList, renamed).location)
            let stays: [SchoolPlacement] = [
                SchoolPlacement(municipalityID: town, last: today - 1), SchoolPlacement(municipalityID: otherTown, first: today),
            ]
            let moved: SchoolChanged = SchoolChanged(
                schoolID: canteen.school, version: 3, name: "Школа № 7", timeZone: "Europe/Moscow", modules: [], contacts: [],
                municipalityID: otherTown, placements: stays)
            try await canteen.database.transaction { try Directory.apply([Told(moved)], in: $0) }
            let link: [String: String] = ["town-category": String(far.suffix(36))]
            let early: Browser.Seen = try await accountant.post(own.address + "/link", link.merging(["link-from": (today - 1).iso]) { $1 })
            expect(early.body.contains("Школа относится к муниципалитету с"))
            let address: String = isLinked ? own.address + "/link" : own.address
            for _ in 1...2 { try await expectEqual(accountant.post(address, isLinked ? link : renamed).status, .seeOther) }
            try await expectEqual(categories(canteen.school).map(\.title), ["Многодетные", "Семьи"])
            try await expectEqual(categories(canteen.school).map(\.validUntil), [today - 1, nil])
            try await expectEqual(covers(on: [today - 1, today]), ["lunch municipal", "lunch federal"])
        }
    }

    @Test("CT-5: a link changes no earlier day, and neither does a later change of the municipality") func datedLink() async throws {
        try await story { _, officer, accountant in
            let own: MealCategory = try await canteen.category("Питание", .grade, 1...11, [.breakfast], roubles: 82)
            let before: [String] = try await covers(on: [today - 1])
            let sent: [String: String] = form("Питание", kind: "grade").merging(["grade-to": "11"]) { $1 }
            let made = try await make(sent, by: officer)
            try await expectEqual(accountant.post(own.address + "/link", ["town-category": made.id]).status, .seeOther)
            try await expectEqual(covers(on: [today - 1, today]), before + ["lunch municipal"])
            _ = try await officer.post(made.address, sent.merging(["budget": "federal", "terms-from": (today - 8).iso]) { $1 })
            try await expectEqual(covers(on: [today - 1, today]), before + ["lunch federal"])
        }
    }

    @Test("CT-1: only a title that the municipality has entered is published as its own") func titles() async throws {
        try await story { _, officer, accountant in
            func published() async throws -> [UUID?] {
                let bodies: [Bytes] = try await canteen.database.rows("delete from outbox returning body", as: Bytes.self)
                return try bodies.map { try Envelope.decode($0.bytes, as: MealCategoryChanged.self, with: EventCoding.decoder) }
                    .map(\.event.titledBy)
            }
            let own: MealCategory = try await canteen.category("Опека", .document, 1...4, [.lunch], roubles: 85)
            try await expectEqual(published(), [nil])
            let same: [String: String] = form("Опека").merging(["budget": "regional", "rate-from": (today - 60).iso]) { $1 }
            let made = try await make(same, by: officer)
            try await expectEqual(published(), [town])
            try await expectEqual(accountant.post(own.address + "/link", ["town-category": made.id]).status, .seeOther)
            try await expectEqual(published(), [town])
        }
    }

    @Test("CT-5: a school with a like category gets no second rate, and is named until it decides") func likeCategory() async throws {
        try await story { _, officer, accountant in
            try await canteen.category("Горячее питание", .grade, 1...4, [.breakfast, .lunch], roubles: 70)
            let other: MealCategory = try await canteen.category("Малоимущие", .document, 1...11, [.lunch], roubles: 82)
            let made = try await make(form("Начальная школа", kind: "grade"), by: officer)
            try await expectEqual(roubles(canteen.school), [[70], [82]])
            try await expect(officer.get(made.address).body.contains("<li>Школа"))
            try await expect(accountant.get(ownList).body.contains(made.id))
            let choice: [String: String] = ["town-category": made.id]
            try await expectEqual(accountant.post(other.address + "/link", choice).status, .unprocessableContent)
            for _ in 1...2 { _ = try await accountant.post("/canteen/schools/\(canteen.school.text)/town-categories", choice) }
            try await expectEqual(roubles(canteen.school), [[70], [85], [82]])
            let renamed: Browser.Seen = try await officer.post(made.address, form("Малоимущие"))
            expect(renamed.status == .unprocessableContent && renamed.body.contains("своя категория"))
            try await expectEqual(categories(lyceum).map(\.title), ["Начальная школа"])
        }
    }

    @Test("CT-5: a used category is not deleted, and a school that unlinks it or leaves keeps its rates") func leaving() async throws {
        try await story { _, officer, accountant in
            let made = try await make(form("Многодетные"), by: officer)
            let copy: MealCategory = try #require(try await categories(canteen.school).first)
            try await canteen.give(copy, to: canteen.masha, from: today, until: nil)
            try await expectEqual(officer.post(made.address + "/deletion").status, .unprocessableContent)
            try await expectEqual(accountant.post(copy.address + "/link/end").status, .seeOther)
            try await place(lyceum, "Лицей", in: otherTown, version: 3)
            _ = try await officer.post(made.address + "/rates", ["rate": "90", "rate-from": today.iso])
            for school in [canteen.school, lyceum] { try await expectEqual(roubles(school), [[85]]) }
            try await expectEqual(accountant.post(copy.address + "/rates", ["rate": "99", "rate-from": today.iso]).status, .seeOther)
        }
    }

    @Test("CT-5: a municipality's changes reach only a school's days in it, also after the school has left or returned")
    func formerSchool() async throws {
        try await story { _, officer, _ in
            func move(last: Day?, version: Int64) async throws {
                let changed: SchoolChanged = SchoolChanged(
                    schoolID: canteen.school, version: version, name: "Школа № 7", timeZone: "Europe/Moscow", modules: [], contacts: [],
                    municipalityID: last == nil ? town : nil, placements: [SchoolPlacement(municipalityID: town, last: last)])
                try await canteen.database.transaction { tx in
                    try Directory.apply([Told(changed)], in: tx)
                    try SaveTownCategory.followPlacements(of: [canteen.school], in: tx, canteen.outbox)
                }
            }
            let sent: [String: String] = form("Обеды", kind: "grade").merging(["grade-to": "11"]) { $1 }
            let address: String = try await make(sent, by: officer).address
            let days: [Day] = [today - 5, today - 3, today - 2]
            try await move(last: today - 3, version: 3)
            let change: [String: String] = ["title": "Питание", "budget": "federal", "terms-from": (today - 4).iso]
            _ = try await officer.post(address, sent.merging(change) { $1 })
            try await expectEqual(covers(on: days), ["lunch municipal", "lunch federal", "lunch municipal"])
            try await expectEqual(categories(canteen.school).map(\.title), ["Обеды"])
            try await move(last: nil, version: 4)
            try await expectEqual(covers(on: days), ["lunch municipal", "lunch federal", "lunch federal"])
            try await expectEqual(categories(canteen.school).map(\.title), ["Питание"])
        }
    }

    @Test("CT-8: the officer's pages need as many statements for twelve schools as for two") func statements() async throws {
        try await story { _, officer, _ in
            var counts: [[Int]] = []
            for added in [0, 10] {
                for number in 0..<added {
                    let school = UUID.v7()
                    try await place(school, "Школа \(number)", in: town)
                    let first = ClassChanged(classID: .v7(), schoolID: school, version: 1, grade: 1, letter: "А")
                    try await canteen.database.transaction { try Directory.apply([Told(first)], in: $0) }
                }
                let made = try await make(form("Категория \(added)"), by: officer)
                var ofPages: [Int] = []
                for address in [list, made.address] {
                    _ = try await officer.get(address)
                    let log = StatementLog()
                    _ = try await log.noting { try await officer.get(address) }
                    ofPages.append(log.statements.count)
                }
                counts.append(ofPages)
            }
            expectEqual(counts[1], counts[0])
        }
    }
}
