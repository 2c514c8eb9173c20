import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

extension CanteenOfTests {
    @discardableResult
    func category(
        _ title: String, _ kind: MealCategoryKind, _ grades: ClosedRange<Int>, _ meals: [MealKind], roubles: Int64
    ) async throws -> MealCategory {
        let category = MealCategory(
            id: .v7(), schoolID: school, title: title, kind: kind, grades: grades, meals: meals, budget: .regional,
            rates: [MealRate(from: today - 60, amount: Money(roubles: roubles))])
        try await database.transaction { [outbox] in try SaveCategory(category: category).run(in: $0, outbox: outbox) }
        return category
    }

    func give(_ category: MealCategory, to child: UUID, number: String = "1", from: Day, until: Day?) async throws {
        try await database.transaction { [today, outbox] tx in
            let child = try #require(try Directory.child(child, in: tx))
            try GiveCategory(
                category: category, child: child, documentKind: "Справка", documentNumber: number, validFrom: from, validUntil: until,
                by: nil
            ).run(on: today, in: tx, outbox: outbox)
        }
    }

    fileprivate func rates(of child: UUID, on day: Day) async throws -> [Int64] {
        try await database.read { [school] in try Coverage.of(child, at: school, on: day, in: $0) }?.categories.map {
            $0.rate.kopecks / 100
        } ?? []
    }
}

@Suite("Categories of free meals", .serialized, .database(CanteenService.migrations)) struct CategoryTests {
    let canteen = CanteenOfTests()
    private let logger = Logger(label: "test")

    private func open(balance: Int64) async throws -> LedgerOfTests {
        try await canteen.open()
        try await canteen.serve()
        return LedgerOfTests(canteen, [canteen.masha: Money(roubles: balance)])
    }

    /// What the budget has paid, and what Masha has, once everything on its way has arrived.
    private func settled(_ ledger: LedgerOfTests) async throws -> [Int64] {
        for _ in 1...3 {
            try await ledger.answerAll()
            try await canteen.returnDoubleCharges()
            _ = try await ChargeFreedMeals(context: JobContext(canteen.database, canteen.outbox, logger: logger)).round()
        }
        let budget = try await canteen.database.rows("select coalesce(sum(amount_kopecks), 0)::bigint from budget_part", as: Money.self)
        return (budget + [ledger.balances[canteen.masha] ?? .zero]).map { $0.kopecks / 100 }
    }

    @Test("A family is told its share of an ordered meal, and of one that a note cancels") func familyShare()
        async throws
    {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let tomorrow: Day = canteen.today + 1
            try await canteen.category("Всем", .grade, 1...11, [.breakfast, .lunch], roubles: 73)
            let mother = try await counter.mother()
            for meal in ["breakfast", "lunch"] {
                let form: [String: String] = ["day": tomorrow.iso, "meal": meal, "wanted": "yes", "until": "all"]
                _ = try await mother.post("/canteen/children/\(canteen.masha.text)/orders", form)
            }
            // Of 73 ₽ the breakfast takes 50, and the lunch of 80 gets the rest.
            let page: String = try await mother.get("/canteen/meals").body
            #expect(page.contains(/<b>0(,00)?\s₽</) && page.contains(/<b>57(,00)?\s₽</))
            try await canteen.hear(canteen.note(from: tomorrow, at: canteen.now))
            try await expectEqual(canteen.cancelled().last?.saved.map(\.price), [.zero, Money(roubles: 57)])
            let noted: String = try await mother.get("/canteen/meals").body
            #expect(noted.contains("Отменено по записке.") && noted.contains("Отменено по записке: 57"))
            #expect(!noted.contains("<span>обед<"))
        }
    }

    @Test("Each edit of a document tells the school's log who made it, and whether it took the category away") func edits() async throws {
        struct Message: Decodable { let data: MealEntitlementChanged }
        try await canteen.open()
        let today = canteen.today
        let clerk = UUID.v7()
        let poor = try await canteen.category("Малоимущие", .document, 1...11, [.lunch], roubles: 82)
        for _ in 1...2 { try await canteen.give(poor, to: canteen.masha, from: today - 9, until: nil) }
        try await canteen.database.transaction { [outbox = canteen.outbox] tx in
            var document = try MealEntitlement.all(in: poor.id, in: tx)[0]
            (document.validUntil, document.isStopped) = (today, true)
            try document.save(by: clerk, in: tx, outbox: outbox)
            document.documentNumber = "2"
            try document.save(by: clerk, in: tx, outbox: outbox)
            document.isDeleted = true
            try document.save(by: clerk, in: tx, outbox: outbox)
        }
        let edits = try await canteen.database.rows(
            "select convert_from(body, 'UTF8') from outbox where type = \(MealEntitlementChanged.name) order by seq", as: String.self
        ).compactMap { try EventCoding.decoder.decode(Message.self, from: Data($0.utf8)).data.edit }
        expectEqual(edits.map(\.takesAway), [false, true, false, true])
        expectEqual(edits.map(\.by), [nil, clerk, clerk, clerk])
        let republished = try await canteen.database.read { try MealEntitlement.told(KeysetPage(limit: 9), in: $0) }
        expectEqual(republished.map(\.edit), [nil])
    }

    @Test("SM-2, SM-3, SM-9: a grade follows the class of the day, a document its term, a rate its date; at home nothing is paid")
    func whoHasIt() async throws {
        try await canteen.open()
        let today = canteen.today
        var primary = try await canteen.category("Начальная школа", .grade, 1...4, [.lunch], roubles: 70)
        primary.rates.append(MealRate(from: today - 3, amount: Money(roubles: 75)))
        try await canteen.database.transaction { [primary, canteen] in
            try SaveCategory(category: primary).run(in: $0, outbox: canteen.outbox)
        }
        let poor = try await canteen.category("Малоимущие", .document, 1...11, [.lunch], roubles: 82)
        let home = try await canteen.category("На дому", .home, 1...11, [], roubles: 168)
        try await canteen.give(poor, to: canteen.masha, from: today - 2, until: today - 1)
        try await canteen.give(home, to: canteen.timur, from: today - 9, until: nil)
        try await canteen.place(canteen.masha, in: canteen.otherClass, number: 1, version: 2)
        var found: [[Int64]] = []
        for back in [61, 4, 3, 2, 1, 0] { found.append(try await canteen.rates(of: canteen.masha, on: today - back)) }
        expectEqual(found, [[], [70], [75], [75, 82], [75, 82], []])
        try await expect(canteen.rates(of: canteen.timur, on: today).isEmpty)
    }

    @Test("SM-5: the budget pays the first portion that was eaten, and neither goods nor a second one") func firstPortion() async throws {
        let ledger = try await open(balance: 500)
        try await canteen.category("Начальная школа", .grade, 1...4, [.lunch], roubles: 200)
        try await canteen.sell(.v7(), of: [(try await canteen.item(.lunch), 2), (canteen.tea, 1)])
        try await expectEqual(settled(ledger), [80, 405])
        try await canteen.sell([.lunch], second: [.lunch])
        try await canteen.confirm(ticks: MealTicks(second: [canteen.masha]))
        let asked = try await ledger.asked()
        expect(asked.map { $0.benefit != nil } == [true, false, false] && asked.allSatisfy { $0.mealDay == canteen.today })
        expectEqual(asked.first?.portions, [SoldPortions(meal: "lunch", ration: "1-4 классы", price: Money(roubles: 80), quantity: 2)])
    }

    @Test("SM-5, CA-07: an uneaten meal is claimed from nobody, and a refused one is paid once the category is given") func withClass()
        async throws
    {
        let ledger = try await open(balance: 0)
        try await canteen.confirm(ticks: MealTicks(eaten: [canteen.masha]), .breakfast)
        try await expectEqual(settled(ledger), [0, 0])
        try await canteen.category("Начальная школа", .grade, 1...4, [.breakfast, .lunch], roubles: 200)
        try await canteen.confirm(ticks: MealTicks(again: [canteen.masha]), .breakfast)
        try await expectEqual(settled(ledger), [50, 0])
        try await canteen.order(canteen.today, at: canteen.morning)
        try await canteen.database.transaction { [canteen] tx in
            try OrderRules(closesAt: OrderRules.usual.closesAt, isDayBefore: false, isUneatenPaid: true)
                .save(for: canteen.school, by: canteen.cook, in: tx, at: canteen.now)
        }
        try await expectEqual(canteen.confirm(ticks: MealTicks()), 0)
    }

    @Test("SM-5: a family that tells of an absence too late is not told to pay for a free meal")
    func lateNote() async throws {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            try await canteen.database.transaction { [canteen] tx in
                try OrderRules(closesAt: OrderRules.usual.closesAt, isDayBefore: false, isUneatenPaid: true)
                    .save(for: canteen.school, by: canteen.cook, in: tx, at: canteen.now)
            }
            try await canteen.order(canteen.today, at: canteen.morning)
            try await canteen.hear(canteen.note(at: canteen.now))
            let mother = try await counter.mother()
            try await expect(mother.get("/canteen/meals?day=\(canteen.today)").body.contains("придётся оплатить"))
            try await canteen.category("Начальная школа", .grade, 1...4, [.lunch], roubles: 70)
            try await expect(!mother.get("/canteen/meals?day=\(canteen.today)").body.contains("придётся оплатить"))
        }
    }

    @Test("Of a meal that was charged twice, the charge that the budget or a subsidy paid stands", arguments: [true, false])
    func doubleCharge(isCategory: Bool) async throws {
        let ledger = try await open(balance: 100)
        if isCategory {
            try await canteen.category("Начальная школа", .grade, 1...4, [.lunch], roubles: 70)
        } else {
            ledger.classSubsidy = Money(roubles: 70)
        }
        try await canteen.confirm(ticks: MealTicks(eaten: [canteen.masha]))
        try await ledger.answerAll()
        ledger.balances[canteen.masha, default: .zero] += Money(roubles: 100)
        try await canteen.sell(.v7(), of: [(try await canteen.item(.lunch), 1), (canteen.tea, 1)])
        try await expectEqual(settled(ledger), [isCategory ? 70 : 0, 175])
        let standing = try await canteen.database.rows("select meal from sale where state = 'completed' order by meal", as: String.self)
        expectEqual(standing, ["buffet", "lunch"])
    }

    @Test("SM-5: a meal that was denied the rate by a sale on its way back gets it afterwards") func overtaken() async throws {
        let ledger = try await open(balance: 100)
        try await canteen.category("Начальная школа", .grade, 1...4, [.lunch], roubles: 70)
        let first = try await canteen.sell([.lunch])
        try await canteen.giveUp(first.id)
        try await canteen.sell([.lunch])
        try await ledger.answer(ledger.asked())
        expectEqual(ledger.balances[canteen.masha], Money(roubles: 10))
        try await expectEqual(settled(ledger), [70, 90])
    }

    @Test("The budget is not promised for a meal that was bought before the category") func boughtEarlier() async throws {
        let ledger = try await open(balance: 100)
        try await canteen.sell([.lunch])
        try await expectEqual(settled(ledger), [0, 20])
        try await canteen.category("Начальная школа", .grade, 1...4, [.breakfast, .lunch], roubles: 200)
        let places = try await canteen.database.read { [canteen] tx -> [Place] in
            let classes = try Directory.classes(ofSchool: canteen.school, in: tx)
            return try classes.flatMap { try Places(of: $0, on: canteen.today, in: tx).all }
        }
        let promised = places.filter { $0.child.id == canteen.masha && $0.awaitsBudget }.map(\.meal)
        expectEqual(promised, [.breakfast])
    }

    @Test("A child eats his category's ration on the days of his document") func ration() async throws {
        _ = try await open(balance: 0)
        let health = try await canteen.category("ОВЗ", .document, 1...11, [.lunch], roubles: 168)
        try await canteen.give(health, to: canteen.masha, from: canteen.today + 1, until: nil)
        let rations = try await canteen.database.transaction { [canteen] tx in
            try expectEqual(SubsidyRation.all(of: canteen.school, on: canteen.today, in: tx).map(\.title), ["ОВЗ"])
            try SubsidyRation(title: "ОВЗ", ration: "5-11 классы").save(for: canteen.school, by: canteen.cook, in: tx, at: canteen.now)
            let child = try #require(try Directory.child(canteen.masha, in: tx))
            return try [Eater.of(child, on: canteen.today, in: tx).rations, Eater.of(child, on: canteen.today + 1, in: tx).rations]
        }
        expectEqual(rations, [[], ["5-11 классы"]])
    }

    @Test("AC-08: a family is warned once, two weeks ahead, unless the next document is there") func warning() async throws {
        try await canteen.open()
        let today = canteen.today
        let poor = try await canteen.category("Малоимущие", .document, 1...11, [.lunch], roubles: 82)
        for child in [canteen.masha, canteen.timur] { try await canteen.give(poor, to: child, from: today - 9, until: today + 15) }
        try await canteen.give(poor, to: canteen.timur, number: "2", from: today + 10, until: today + 300)
        let work = WarnOfEndingDocuments(context: JobContext(canteen.database, canteen.outbox, logger: logger))
        var counts: [Int] = []
        for days in [0.0, 1, 1, 2] { counts.append(try await work.round(at: canteen.now + days * 86_400)) }
        expectEqual(counts, [0, 1, 0, 0])
    }

    @Test(
        "A list may write a name in full, with initials or given name first",
        arguments: [
            ("Ёлкина Анна Сергеевна", true), ("елкина анна", true), ("Ёлкина А.С.", true), ("Анна Ёлкина", true), ("Ёлкина Алла", false),
            ("Ёлкина А.П.", false), ("Ёлкин Анна", false), ("Ёлкина Анна Сергеевна Петровна", false),
        ])
    func names(_ written: String, _ fits: Bool) {
        expectEqual(ImportCategories.fits(written.foldedWords, "Ёлкина Анна Сергеевна".foldedWords), fits)
    }

    @Test("SM-2, D-05: the accountant makes a category and reads no name; the pedagogue loads a list twice, and ends a document for good")
    func pages() async throws {
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let person = UUID.v7()
            let giver = UUID.v7()
            try await canteen.database.transaction { tx in
                for (id, role) in [(person, Role.accountant), (giver, .socialPedagogue)] {
                    let roles = [RoleHeld(schoolID: canteen.school, role: role, classID: nil)]
                    try Directory.apply([Told(RightsChanged(personID: id, version: 1, roles: roles, children: [], ended: false))], in: tx)
                }
                for (id, given) in [(canteen.masha, "Мария"), (canteen.timur, "Тимур")] {
                    let name = PersonName(surname: "Ким", given: given)
                    try Directory.apply(
                        [Told(PersonChanged(personID: id, version: 1, name: name, gender: .male, accent: .sea, isPupil: true))], in: tx)
                }
            }
            let accountant = try await counter.reader(person, sections: ["categories"])
            let pedagogue = try await counter.reader(giver, sections: ["categories"])
            PagesTests.isWhole(try await accountant.get("/canteen/categories"))
            let all = "/canteen/schools/\(canteen.school.text)/categories"
            var form = [
                "id": UUID.v7().text, "title": "Дети из многодетных семей", "kind": "document", "grade-from": "5", "grade-to": "11",
                "meal": "lunch", "budget": "regional", "rate": "82 руб", "rate-from": "01.09.2026",
            ]
            let address = try #require(try await accountant.post(all, form).location)
            try await expectEqual(accountant.post(all, form).location, address)
            form["id"] = UUID.v7().text
            try await expect(accountant.post(all, form).body.contains("с таким названием"))

            let list = """
                Список льготников
                № п/п;Ф.И.О.;Класс;Категория;Основание;№ справки;Дата начала;Срок действия
                1;Ким Тимур;7 а;многодетная семья;Удостоверение;№ 15;01.11.2026;бессрочно
                2;Ким Мария;3Б;многодетная семья;Удостоверение;15;01.11.2026;До 31.08.2027
                3;Ким Тимофей;7А;многодетная семья;Удостоверение;16;01.11.2026;31.08.2027
                """
            @Sendable func load() async throws -> String {
                let lists = "/canteen/schools/\(canteen.school.text)/category-lists"
                let about = String(address.suffix(36))
                let sent = try await pedagogue.post(lists, ["about": about], file: "file", named: "льготники.csv", Data(list.utf8))
                let preview = try #require(sent.location, "\(sent.status)")
                let seen = try await pedagogue.get(preview).body
                _ = try await pedagogue.post(preview)
                return seen
            }
            let preview = try await load()
            for words in ["Ким Тимур", "не действует для класса", "Такого ученика в школе нет"] {
                #expect(preview.contains(words), "\(words)")
            }
            _ = try await load()
            // Nothing need be chosen beside the file, and an empty cell gives nothing.
            let bare = Data("ФИО;Класс;Льгота\nКим Тимур;7А;\n".utf8)
            let door = "/canteen/schools/\(canteen.school.text)/category-lists"
            let empty: String = try #require(
                try await pedagogue.post(door, [:], file: "file", named: "7А.csv", bare).location)
            try await expect(pedagogue.get(empty).body.contains("Строк без категории: 1 (Ким Тимур)"))
            _ = try await pedagogue.post(empty)
            let yearly = Data("ФИО;Класс;Льгота;Срок\nТимур Ким;7А;многодетная;на учебный год\n".utf8)
            let ofYear: String = try #require(try await pedagogue.post(door, [:], file: "file", named: "7А.csv", yearly).location)
            try await expect(pedagogue.get(ofYear).body.contains("считается по 31.08.2027"))
            let stored = try await canteen.database.rows("select id, version from meal_entitlement", as: UUID.self, Int64.self)
            expectEqual(stored.map(\.1), [1])
            let page = try await pedagogue.get(address)
            PagesTests.isWhole(page)
            expect(page.body.contains("Ким Тимур") && page.body.contains("бессрочно") && !page.body.contains("Удалить категорию"))

            let document = "\(address)/documents/\(try #require(stored.first).0.text)"
            PagesTests.isWhole(try await pedagogue.get(document))
            for path in [all, address, address + ".json"] {
                let seen = try await accountant.get(path)
                let hidden = ["ким ", "удостоверение", canteen.timur.text, String(document.suffix(36)), "category-lists"]
                expect(seen.status == .ok && !hidden.contains { seen.body.lowercased().contains($0) }, "\(path)")
            }
            for path in [document, "/canteen/schools/\(canteen.school.text)/category-lists"] {
                try await expectEqual(accountant.get(path).status, .notFound, "\(path)")
            }
            for path in [address + "/documents", document, document + "/deletion"] {
                try await expectEqual(accountant.post(path).status, .notFound, "\(path)")
            }
            _ = try await pedagogue.post(
                document, ["document": "Удостоверение", "number": "15", "from": "2026-11-01", "until": "2026-11-19"])
            try await expect(load().contains("прекращено"))
            try await expectEqual(canteen.rates(of: canteen.timur, on: canteen.today - 1), [82])
            try await expect(canteen.rates(of: canteen.timur, on: canteen.today).isEmpty)
            try await expectEqual(counter.mother().get(address).status, .notFound)
        }
    }

    @Test("SM-3: on the day of his move a pupil keeps the documents that hold on it, and no longer")
    func dayOfMove() async throws {
        _ = try await open(balance: 0)
        let day: Day = canteen.today + 20
        let poor = try await canteen.category("Малоимущие", .document, 1...11, [.lunch], roubles: 82)
        let ended = try await canteen.category("Временная", .document, 1...11, [.lunch], roubles: 90)
        try await canteen.give(poor, to: canteen.timur, number: "holds", from: canteen.today, until: nil)
        try await canteen.give(ended, to: canteen.timur, number: "ends", from: canteen.today, until: day - 1)
        let moved = PupilChanged(
            personID: canteen.timur, version: 9, schoolID: .v7(), classID: .v7(), accountNumber: "0270000009",
            pupilCode: "I44F2EUE9")
        let kept: [[UUID]?] = try await canteen.database.transaction { tx in
            try Directory.apply([Told(moved, at: canteen.now + 20 * 86_400)], in: tx)
            return try [day, day + 1].map {
                try Coverage.ofLeaver(canteen.timur, at: canteen.school, on: $0, in: tx)?.categories.map(\.id)
            }
        }
        expectEqual(kept, [[poor.id], nil])
    }

    @Test("A document is kept for its term after its last day, its category's, or the child's leaving; one that holds stays")
    func retention() async throws {
        _ = try await open(balance: 0)
        let today = canteen.today
        let database = canteen.database
        let poor = try await canteen.category("Малоимущие", .document, 1...11, [.lunch], roubles: 82)
        let ending = try await canteen.category("Временная", .document, 1...11, [.lunch], roubles: 82)
        try await canteen.give(poor, to: canteen.masha, number: "term", from: today - 9, until: today)
        try await canteen.give(poor, to: canteen.masha, number: "holds", from: today + 1, until: nil)
        try await canteen.give(ending, to: canteen.masha, number: "category", from: today, until: nil)
        try await canteen.give(poor, to: canteen.timur, number: "leaver", from: today, until: nil)
        let moved = PupilChanged(
            personID: canteen.timur, version: 9, schoolID: .v7(), classID: .v7(), accountNumber: "0270000009", pupilCode: "I44F2EUE9")
        try await database.transaction { [id = ending.id, left = canteen.now + 20 * 86_400] tx in
            try tx.execute("update meal_category set valid_until = \(today + 10) where id = \(id)")
            try Directory.apply([Told(moved, at: left)], in: tx)
            try tx.execute("delete from outbox")
        }
        let sweeper = SweepMealDocuments(try await CanteenService.parts(database: database))
        var kept: [String] = []
        for days in [2200.0, 2201, 2211, 2222] {
            _ = try await sweeper.round(at: canteen.now + days * 86_400)
            kept += try await database.rows("select string_agg(document_number, ' ' order by id) from meal_entitlement", as: String.self)
        }
        expectEqual(kept, ["term holds category leaver", "holds category leaver", "holds leaver", "holds"])
        struct Published: Decodable { let data: MealEntitlementChanged }
        let published = try await database.rows("select body from outbox", as: Data.self)
            .map { try EventCoding.decoder.decode(Published.self, from: $0).data }
        expect(published.count == 3 && published.allSatisfy { $0.ended && $0.version == 2 })
    }
}
