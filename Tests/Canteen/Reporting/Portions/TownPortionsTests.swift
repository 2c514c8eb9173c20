import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Canteen

@Suite("Portions for a municipality and a caterer", .database(CanteenService.migrations)) struct TownPortionsTests {
    private struct Caterer: Decodable {
        struct Dish: Decodable {
            let name: String
            let portions: Int
            let kilograms: String?
        }

        struct Meal: Decodable { let dishes: [Dish] }
        struct School: Decodable { let portions: Int? }
        struct Cell: Decodable { let portions: Int }
        struct Row: Decodable { let cells: [Cell] }
        struct Table: Decodable { let rows: [Row] }

        let table: Table
        let day: String
        let meals: [Meal]
        let diets: [String]
        let schools: [School]
        let missingMenus: String?
        let lacking: String?

        var dishes: [String] { meals.flatMap(\.dishes).map { "\($0.name.lowercased()) \($0.portions) \($0.kilograms ?? "")" } }
    }

    private struct Department: Decodable {
        struct Row: Decodable {
            let portions: Int?
            let menu: String
        }

        struct Today: Decodable {
            let rows: [Row]
            let total: Int?
            let menus: String
            let lacking: String?
        }

        let today: Today
    }

    private let canteen: CanteenOfTests = CanteenOfTests()
    private let town: UUID = .v7()
    private let caterer: UUID = .v7()
    private let officer: UUID = .v7()
    private let manager: UUID = .v7()
    private var monday: Day { canteen.today + 3 }
    private var line: String { "/canteen/municipalities/\(town.text)/today/line" }

    /// Founds the town and the caterer, and joins the fixture's school to both.
    private func found(admittedUntil last: Day? = nil) async throws {
        let places: [SchoolChanged] = [
            SchoolChanged(
                schoolID: town, version: 1, name: "Город", timeZone: "Europe/Moscow", modules: [], contacts: [], isMunicipality: true),
            SchoolChanged(
                schoolID: caterer, version: 1, name: "Комбинат", timeZone: "Europe/Moscow", modules: [], contacts: [], isCaterer: true),
            school(canteen.school, "Школа № 7", until: last),
        ]
        let rights: [RightsChanged] = [
            RightsChanged(personID: officer, version: 1, roles: [RoleHeld(schoolID: town, role: .educationOfficer)], children: []),
            RightsChanged(personID: manager, version: 1, roles: [RoleHeld(schoolID: caterer, role: .catererManager)], children: []),
        ]
        try await canteen.database.transaction { tx in
            try Directory.apply(places.map { Told($0) }, in: tx)
            try Directory.apply(rights.map { Told($0) }, in: tx)
        }
    }

    private func school(_ id: UUID, _ name: String, zone: String = "Europe/Moscow", until last: Day? = nil) -> SchoolChanged {
        SchoolChanged(
            schoolID: id, version: 2, name: name, timeZone: zone, modules: [], contacts: [], municipalityID: town,
            admissions: [CatererAdmission(catererID: caterer, first: canteen.today - 30, last: last)])
    }

    /// Adds a school with one pupil in grade 3.
    @discardableResult
    private func add(_ number: Int, zone: String = "Europe/Moscow") async throws -> (school: UUID, pupil: UUID) {
        let place: SchoolChanged = school(.v7(), "Школа № \(number)", zone: zone)
        let schoolClass: ClassChanged = ClassChanged(
            classID: .v7(), schoolID: place.schoolID, version: 1, grade: 3, letter: "А", ended: false)
        let pupil: PupilChanged = PupilChanged(
            personID: .v7(), version: 1, schoolID: place.schoolID, classID: schoolClass.classID, accountNumber: "0280000\(100 + number)",
            pupilCode: "I44F2E\(100 + number)", ended: false)
        try await canteen.database.transaction { tx in
            try Directory.apply([Told(place)], in: tx)
            try Directory.apply([Told(schoolClass)], in: tx)
            try Directory.apply([Told(pupil)], in: tx)
        }
        return (place.schoolID, pupil.personID)
    }

    /// Publishes a lunch of one dish, such as «Борщ,250», and orders it for some pupils.
    private func serve(_ dish: String, at school: UUID, on day: Day, to pupils: [UUID], at moment: Date? = nil) async throws {
        let lines: [String] = ["1-4 классы", "5-11 классы"].map { "\($0),,\(day),Обед,\(dish),80" }
        let text: String = (["ration,shift,date,meal,dish,yield_g,price_rub"] + lines).joined(separator: "\n")
        let menu: ImportMenu = ImportMenu(try NamedRows(text: text), school: school)
        _ = try await canteen.database.transaction { try menu.run(in: $0, outbox: canteen.outbox) }
        let order: OrderMeals = OrderMeals(
            school: school, day: day, isStanding: false, side: .schoolClass,
            choices: Set(pupils.map { OrderMeals.Choice(child: $0, meal: .lunch, isWanted: true) }), by: canteen.classTeacher)
        try await canteen.database.transaction { try order.run(in: $0, at: moment ?? canteen.morning) }
    }

    @discardableResult
    private func count(at moment: Date? = nil) async throws -> Int {
        try await CountPortions(context: JobContext(canteen.database, canteen.outbox)).round(at: moment ?? canteen.now)
    }

    private func read<Shown: Decodable>(_ address: String, by person: UUID, _ counter: Counter) async throws -> Shown {
        let json: String = try await counter.reader(person).get(address).body
        return try JSONDecoder().decode(Shown.self, from: Data(json.replacing("\u{a0}", with: " ").utf8))
    }

    @Test("CT-6: on Friday a caterer reads Monday's dishes of all his schools, and which menu is missing") func dishes() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            let second: (school: UUID, pupil: UUID) = try await add(8)
            let third: (school: UUID, pupil: UUID) = try await add(9)
            try await serve("Борщ,250", at: canteen.school, on: monday, to: [canteen.masha, canteen.timur])
            try await serve("борщ,200", at: second.school, on: monday, to: [second.pupil])
            try await count()
            let page: Caterer = try await read("/canteen/caterer.json", by: manager, counter)
            expectEqual(page.day, monday.iso)
            expectEqual(page.dishes, ["борщ 3 0,7"])
            expectEqual(page.schools.map(\.portions), [2, 1, nil])
            expectEqual(page.missingMenus, "Школа № 9")
            expectEqual(page.table.rows.map { $0.cells.map(\.portions) }, [[2], [1], []])

            try await serve("Плов,200", at: third.school, on: monday, to: [third.pupil])
            let uncounted: Caterer = try await read("/canteen/caterer.json", by: manager, counter)
            expectEqual([uncounted.missingMenus, uncounted.lacking], [nil, "Школа № 9"])
            try await count()
            let whole: Caterer = try await read("/canteen/caterer.json", by: manager, counter)
            expectEqual(whole.dishes, ["борщ 3 0,7", "плов 1 0,2"])
            expectEqual(whole.table.rows.map { $0.cells.map(\.portions) }, [[2, 0], [1, 0], [0, 1]])
            let file: Data = try await counter.reader(manager).bytes("/canteen/caterers/\(caterer.text)/portions.xlsx")
            expect(file.starts(with: Data("PK".utf8)))
            try await expect(counter.reader(manager).get("/canteen/caterer").body.contains("Плов"))
        }
    }

    @Test("CT-6: a day with meals opens while it awaits its count, and a weekend does not") func uncounted() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            try await serve("Борщ,250", at: canteen.school, on: monday, to: [canteen.masha])
            let office: Browser = try await counter.reader(manager)
            for _ in 1...2 {
                let page: Caterer = try await read("/canteen/caterer.json", by: manager, counter)
                expectEqual(page.day, monday.iso)
                let html: String = try await office.get("/canteen/caterer").body
                expect(html.contains("Порции подсчитываются") && html.contains("day=\((monday + 1).iso)"))
                try await count()
                try await canteen.database.transaction { tx in
                    for day in [monday, monday + 1] { try CountPortions.forget(day, of: canteen.school, in: tx) }
                }
            }
        }
    }

    @Test("the API has the counted portions up to today, on the days on which a school is the town's") func api() async throws {
        struct Listed: Decodable, Equatable {
            let day: String
            let portions: Int?
        }
        try await Counter.story(canteen) { counter in
            try await found()
            let today: Day = canteen.today
            for day in [today - 2, today - 1, today, monday] {
                try await serve("Борщ,250", at: canteen.school, on: day, to: [canteen.masha], at: canteen.now - 4 * 86_400)
            }
            try await count()
            let joined: SchoolChanged = SchoolChanged(
                schoolID: canteen.school, version: 3, name: "Школа № 7", timeZone: "Europe/Moscow", modules: [], contacts: [],
                municipalityID: town, placements: [SchoolPlacement(municipalityID: town, first: today - 1, last: nil)])
            try await canteen.database.transaction { _ = try Directory.apply([Told(joined)], in: $0) }
            let program: APIProgram = try await APIProgram(counter.client, canteen.database, scopes: ["town"], at: [town])
            let list: String = "/canteen/api/v1/municipalities/\(town.text)/portions"
            let rows: [Listed] = try await program.rows(list, during: (today - 9)...monday)
            expectEqual(rows, [Listed(day: (today - 1).iso, portions: 1), Listed(day: today.iso, portions: 1)])
        }
    }

    @Test("CT-6: an admission opens no portion after its last day") func endedAdmission() async throws {
        try await Counter.story(canteen) { counter in
            try await found(admittedUntil: canteen.today)
            for day in [canteen.today, monday] { try await serve("Борщ,250", at: canteen.school, on: day, to: [canteen.masha]) }
            try await count()
            let last: Caterer = try await read("/canteen/caterer.json?day=\(canteen.today)", by: manager, counter)
            expectEqual(last.schools.map(\.portions), [1])
            let later: Caterer = try await read("/canteen/caterer.json?day=\(monday)", by: manager, counter)
            expect(later.schools.isEmpty && later.meals.isEmpty)
        }
    }

    @Test("CT-8: days that an outage left with an early count or none are counted afterwards, once") func outage() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            try await canteen.database.transaction { tx in
                let alone: SchoolChanged = SchoolChanged(
                    schoolID: canteen.school, version: 3, name: "Школа № 7", timeZone: "Europe/Moscow", modules: [], contacts: [],
                    admissions: [CatererAdmission(catererID: caterer, first: canteen.today - 30, last: canteen.today - 1)])
                _ = try Directory.apply([Told(alone)], in: tx)
            }
            try await count(at: canteen.now - 2 * 86_400)
            let days: [Day] = [canteen.today - 3, canteen.today - 2, canteen.today - 1]
            for day in days {
                try await serve("Борщ,250", at: canteen.school, on: day, to: [canteen.masha], at: canteen.now - 4 * 86_400)
            }
            try await expectEqual(count(), 3)
            for day in days {
                let page: Caterer = try await read("/canteen/caterer.json?day=\(day)", by: manager, counter)
                expectEqual(page.schools.map(\.portions), [1])
            }
            try await expectEqual(count(), 0)
        }
    }

    @Test("CT-10: the office reads counts by the list of allergens and by the fixed diets, and the rest as «другое»")
    func diets() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            try await serve("Борщ,250", at: canteen.school, on: monday, to: [canteen.masha, canteen.timur])
            let said: [(child: UUID, kind: Diet.Kind, what: String)] = [
                (canteen.masha, .diet, "без глютена"), (canteen.timur, .diet, "целиакия"), (canteen.timur, .diet, "Тимуру без сахара"),
                (canteen.timur, .diet, "У Вани из 5А диабет, 8 912 345-67-89"), (canteen.masha, .allergy, "фундук"),
                (canteen.masha, .allergy, "орехи и киви"),
            ]
            try await canteen.database.transaction { tx in
                for one in said {
                    try ChangeDiets(child: one.child, by: canteen.nurse, isNurse: true)
                        .say(.v7(), one.kind, one.what, until: nil, in: tx, at: canteen.now)
                }
            }
            try await count()
            let page: Caterer = try await read("/canteen/caterer.json", by: manager, counter)
            expectEqual(
                page.diets, ["без глютена: 2", "без сахара: 1", "аллергия (орехи): 1", "аллергия (другое): 1", "диета (другое): 1"])

            try await count(at: canteen.now + 5 * 86_400)
            try await expectEqual(canteen.database.rows("select count(*) from portion_day where diets <> '[]'", as: Int.self), [0])
        }
    }

    @Test("CT-10: a known food counts only where the text excludes it") func knownFoods() {
        expectEqual(KnownFood.excluded(by: "без мяса, только рыба").foods, [.meat])
        expectEqual(KnownFood.excluded(by: "безглютеновая диета").foods, [.gluten])
        expect(!KnownFood.excluded(by: "без орехов и киви").isWhole)
        for food in KnownFood.allCases { expectEqual(KnownFood.excluded(by: food.rawValue).foods, [food]) }
    }

    /// A count as `portion_day` stores it, and as a replica of release 1.2.0 reads and writes it.
    private struct StoredCount: Codable, Sendable, Hashable {
        let what: String?
        let isAllergy: Bool
        var eaters: Int = 1
    }

    private func store(_ counts: [StoredCount]) async throws {
        try await canteen.database.execute("update portion_day set diets = \(JSON(counts)) where day = \(monday)")
    }

    private func storedCounts() async throws -> [StoredCount] {
        try await canteen.database.rows("select diets from portion_day where day = \(monday)", as: JSON<[StoredCount]>.self)
            .flatMap(\.value)
    }

    @Test("CT-10: the migration and the page reduce stored texts alike, and keep every fixed word") func storedTexts() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            try await serve("Борщ,250", at: canteen.school, on: monday, to: [canteen.masha])
            try await count()
            let fixed: [StoredCount] =
                Allergen.allCases.map { StoredCount(what: $0.word, isAllergy: true) }
                + KnownFood.allCases.map { StoredCount(what: $0.rawValue, isAllergy: false) }
            let typed: [StoredCount] = [
                StoredCount(what: "У Вани из 5А диабет", isAllergy: false), StoredCount(what: nil, isAllergy: false, eaters: 2),
                StoredCount(what: "орехи у Вани", isAllergy: true, eaters: 4),
            ]
            try await store(fixed + typed)
            let before: Caterer = try await read("/canteen/caterer.json", by: manager, counter)
            expectEqual(Array(before.diets.dropFirst(fixed.count)), ["аллергия (другое): 4", "диета (другое): 3"])

            let file: URL = Repository.file("Services/Canteen/Migrations/2340-fixed-diet-counts.sql")
            let migration: String = try String(contentsOf: file, encoding: .utf8)
            try await canteen.database.transaction { try $0.script(migration) }
            let others: [StoredCount] = [true, false].map { StoredCount(what: nil, isAllergy: $0, eaters: $0 ? 4 : 3) }
            try await expectEqual(Set(storedCounts()), Set(fixed + others))
            let after: Caterer = try await read("/canteen/caterer.json", by: manager, counter)
            expectEqual(after.diets, before.diets)
        }
    }

    /// Writes a secret word into the diets, a ration's name, a category, its document, a complaint and its answer.
    private func writeSecrets(_ dice: inout SeededGenerator) async throws {
        let foods: [String] = Allergen.allCases.map(\.word) + KnownFood.allCases.map(\.rawValue) + ["диабет", "без", "нельзя"]
        let children: [UUID] = [canteen.masha, canteen.timur]
        let ration: String = dice.secret(among: ["диета", "обед"]).replacing(",", with: "")
        let table: String = "ration,shift,date,meal,dish,yield_g,price_rub\n5-11 классы \(ration),,\(monday + 1),Обед,Плов,200,80"
        let menu: ImportMenu = ImportMenu(try NamedRows(text: table), school: canteen.school)
        _ = try await canteen.database.transaction { try menu.run(in: $0, outbox: canteen.outbox) }
        for _ in 0..<12 {
            let isNurse: Bool = dice.chance(60)
            let change: ChangeDiets = ChangeDiets(
                child: children[dice.below(2)], by: isNurse ? canteen.nurse : canteen.mother, isNurse: isNurse)
            let kind: Diet.Kind = dice.chance(50) ? .allergy : .diet
            let what: String = dice.secret(among: foods.shuffled(using: &dice))
            try await canteen.database.transaction { try change.say(.v7(), kind, what, until: nil, in: $0, at: canteen.now) }
        }
        let category: MealCategory = try await canteen.category(dice.secret(among: ["ОВЗ"]), .document, 1...11, [.lunch], roubles: 82)
        try await canteen.give(category, to: canteen.masha, number: dice.secret(among: []), from: canteen.today - 30, until: nil)
        let sale: UUID = .v7()
        try await canteen.sell(sale)
        try await canteen.accept(sale)
        let complain: Complain = Complain(
            sale: sale, child: canteen.masha, about: .other, words: dice.secret(among: ["невкусно"]), by: canteen.mother)
        let answer: String = dice.secret(among: ["извините"])
        try await canteen.database.transaction { tx in
            try complain.run(in: tx, at: canteen.now)
            for id in try tx.rows("select id from complaint", as: UUID.self) {
                _ = try AnswerComplaint(id: id, school: canteen.school, answer: answer, by: canteen.cashier)
                    .run(in: tx, outbox: canteen.outbox, at: canteen.now)
            }
        }
    }

    @Test("CT-1, CT-10: no word that families or staff type about a child reaches the caterer or the officer", arguments: Seeds.of(0..<12))
    func secrets(seed: Int) async throws {
        try await Counter.story(canteen) { counter in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            try await found()
            try await serve("Борщ,250", at: canteen.school, on: monday, to: [canteen.masha, canteen.timur])
            try await writeSecrets(&dice)
            try await count()
            let counted: [StoredCount] = try await storedCounts()
            expect(!counted.isEmpty && counted.allSatisfy { $0.what?.lowercased().contains(SeededGenerator.secretMark) != true })
            let copied: [StoredCount] = [true, false].map { StoredCount(what: dice.secret(among: ["орехи", "без мяса"]), isAllergy: $0) }
            try await store(counted + copied)

            let office: String = "/canteen/caterers/\(caterer.text)"
            let department: String = "/canteen/municipalities/\(town.text)"
            let month: String = "?month=\(Month(of: canteen.today).iso)"
            let pages: [(person: UUID, path: String, query: String)] = [
                (manager, "\(office)/portions", ""), (manager, "\(office)/portions", "?day=\(monday + 1)"),
                (manager, "\(office)/complaints", ""), (manager, "\(office)/menu", "?day=\(monday)"),
                (manager, "\(office)/cyclic-menu", ""), (officer, "\(department)/today", ""), (officer, line, ""),
                (officer, "\(department)/categories", ""), (officer, "\(department)/coverage", month),
            ]
            for page in pages {
                for address in [page.path + page.query, page.path + ".json" + page.query] {
                    let seen: Browser.Seen = try await counter.reader(page.person).get(address)
                    expectEqual(seen.status, .ok, "\(address)")
                    expect(!seen.body.lowercased().contains(SeededGenerator.secretMark), "\(address)")
                }
            }
        }
    }

    @Test("CT-10: a complaint reaches the caterer of its purchase's day, without child, author or words") func complaints() async throws {
        try await Counter.story(canteen) { counter in
            try await found(admittedUntil: canteen.today)
            let sale: UUID = .v7()
            try await canteen.sell(sale)
            try await canteen.accept(sale)
            let complain: Complain = Complain(
                sale: sale, child: canteen.masha, about: .quality, words: "Маше не понравилось", by: canteen.mother)
            try await canteen.database.transaction { try complain.run(in: $0, at: canteen.now + 86_400) }
            let office: Browser = try await counter.reader(manager)
            for address in ["/canteen/caterer/complaints", "/canteen/caterer/complaints.json"] {
                let body: String = try await office.get(address).body
                expect(body.contains("Чай"))
                expectEqual(["Маше", canteen.masha.text, canteen.mother.text, sale.text].filter { body.contains($0) }, [])
            }
            try await canteen.database.execute("update sale set day = day + 1 where id = \(sale)")
            try await expect(!office.get("/canteen/caterer/complaints.json").body.contains("Чай"))
        }
    }

    @Test("CT-2: each school has its own day, and unknown portions are never zero") func department() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            try await add(8)
            // It is still Thursday there.
            let west: (school: UUID, pupil: UUID) = try await add(9, zone: "Pacific/Pago_Pago")
            try await serve("Плов,200", at: west.school, on: canteen.today, to: [west.pupil])
            try await serve("Борщ,250", at: canteen.school, on: canteen.today, to: [canteen.masha, canteen.timur])
            try await count(at: canteen.now - 4 * 3600)
            let stale: Department = try await read(line + ".json", by: officer, counter)
            expectEqual(stale.today.total, nil)
            try await count()
            let page: Department = try await read(line + ".json", by: officer, counter)
            expectEqual(page.today.rows.map(\.portions), [2, nil, nil])
            expectEqual(page.today.rows.map(\.menu), ["опубликовано", "нет меню", "нет меню"])
            expectEqual(page.today.total, 2)
            expectEqual([stale.today.menus, page.today.menus], ["опубликовано: 0", "нет меню: 2"])
            expectEqual(page.today.lacking, "Нет данных о порциях: Школа № 8, Школа № 9.")
            let reader: Browser = try await counter.reader(officer)
            try await expect(reader.get(line).body.contains("data-row=\"\(canteen.school.text)\""))
            try await expectEqual(reader.get("/canteen/municipalities/\(town.text)/today.xlsx").status, .ok)
        }
    }

    @Test("CT-8: twelve schools need as many statements as two") func statements() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            try await add(8)
            let pages: [(reader: Browser, address: String)] = try await [
                (counter.reader(officer), line), (counter.reader(manager), "/canteen/caterer"),
                (counter.reader(manager), "/canteen/caterer/complaints"),
            ]
            func statements() async throws -> [Int] {
                try await count()
                var counts: [Int] = []
                for page in pages {
                    // The first request fills the caches.
                    _ = try await page.reader.get(page.address)
                    let log: StatementLog = StatementLog()
                    _ = try await log.noting { try await page.reader.get(page.address) }
                    counts.append(log.statements.count)
                }
                return counts
            }
            let few: [Int] = try await statements()
            expect(few.allSatisfy { $0 > 0 })
            for number in 10..<20 { try await add(number) }
            try await expectEqual(statements(), few)
        }
    }

    @Test("CT-8: a school without a municipality or a caterer is not counted") func alone() async throws {
        try await canteen.open()
        try await canteen.serve()
        try await expectEqual(count(), 0)
    }
}
