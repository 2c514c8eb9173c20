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

@testable import Canteen

@Suite("A caterer's menu and prices", .database(CanteenService.migrations)) struct CatererMenuTests {
    private struct Shown: Decodable {
        struct Report: Decodable {
            let done: String
            let leftOut: [String]
        }

        let report: Report
    }

    private let canteen: CanteenOfTests = CanteenOfTests()
    private let caterer: UUID = .v7()
    private let rival: UUID = .v7()
    private let manager: UUID = .v7()
    private var monday: Day { canteen.today + 3 }
    private var root: String { "/canteen/caterers/\(caterer.text)" }
    private var prices: String { "/canteen/schools/\(canteen.school.text)/caterer-prices" }
    private var admission: CatererAdmission { CatererAdmission(catererID: caterer, first: canteen.today - 30) }

    private static func lunch(_ dish: String, ration: String = "1-4 классы", price: Money? = Money(roubles: 40)) -> DraftMeal {
        DraftMeal(kind: .lunch, ration: ration, shift: "", dishes: [DraftDish(name: dish, price: price)])
    }

    /// Founds two caterers, and admits the first to the fixture's school.
    private func found() async throws {
        let places: [SchoolChanged] = [caterer, rival].map {
            SchoolChanged(schoolID: $0, version: 1, name: "Комбинат", timeZone: "Europe/Moscow", modules: [], contacts: [], isCaterer: true)
        }
        let rights = RightsChanged(personID: manager, version: 1, roles: [RoleHeld(schoolID: caterer, role: .catererManager)], children: [])
        try await canteen.database.transaction { tx in
            try Directory.apply(places.map { Told($0) }, in: tx)
            try Directory.apply([Told(rights)], in: tx)
        }
        try await school(7, id: canteen.school)
    }

    @discardableResult
    private func school(_ number: Int, id: UUID = .v7(), admitting: [CatererAdmission]? = nil) async throws -> UUID {
        let school = SchoolChanged(
            schoolID: id, version: 2, name: "Школа № \(number)", timeZone: "Europe/Moscow", modules: [], contacts: [],
            admissions: admitting ?? [admission])
        try await canteen.database.transaction { try Directory.apply([Told(school)], in: $0) }
        return id
    }

    private func plan(_ meal: DraftMeal) async throws {
        try await canteen.database.transaction { try CyclicMenu.replace(meal.ration, with: [1: [meal]], school: caterer, in: $0) }
    }

    private func serve(_ meal: DraftMeal, at school: UUID, on day: Day? = nil, by caterer: UUID? = nil) async throws {
        let meals: [PublishedMeal] = [try #require(meal.served)]
        try await canteen.database.transaction {
            try ImportMenu.save(day ?? monday, meals, school: school, caterer: caterer, in: $0, outbox: canteen.outbox)
        }
    }

    private func dishes(at schools: UUID...) async throws -> [String] {
        var found: [String] = []
        for school in schools {
            let meals: [PublishedMeal] = try await canteen.database.read { try MenuOfDay.meals(school: school, day: monday, in: $0) }
            found.append(meals.flatMap(\.dishes).map(\.name).joined())
        }
        return found
    }

    @discardableResult
    private func publish(_ reader: Browser, on day: Day? = nil) async throws -> Shown.Report {
        let body: String = try await reader.post(root + "/menu", ["day": (day ?? monday).iso], accept: "application/json").body
        return try JSONDecoder().decode(Shown.self, from: Data(body.utf8)).report
    }

    private func teaPrice() async throws -> Money? {
        try await canteen.database.read { try Product.all(of: canteen.school, in: $0) }.first { $0.name == "Чай" }?.price
    }

    private static func value(_ name: String, in page: String) throws -> String {
        let rest: Substring = try #require(page.split(separator: "name=\"\(name)\" value=\"").dropFirst().first)
        return String(rest.prefix { $0 != "\"" })
    }

    @Test("CT-7: one press publishes a day at all schools, and names those that changed, drafted or withdrew it") func press() async throws
    {
        try await Counter.story(canteen) { counter in
            try await found()
            let changing: UUID = try await school(8)
            let drafting: UUID = try await school(9)
            let withdrawing: UUID = try await school(10)
            try await plan(Self.lunch("Суп"))
            let reader: Browser = try await counter.reader(manager)
            try await expect(publish(reader).done.hasSuffix(": 4."))
            try await publish(reader)
            let versions: [String] = try await canteen.database.rows("select distinct version::text from menu", as: String.self)
            expectEqual(versions, ["1"])
            try await serve(Self.lunch("Щи"), at: changing)
            try await canteen.database.transaction { tx in
                try MenuDraft(meals: [Self.lunch("Уха")]).save(drafting, on: monday, by: canteen.cook, in: tx, at: canteen.now)
                try WithdrawMenu(school: withdrawing, day: monday, by: canteen.cook).run(in: tx, outbox: canteen.outbox, at: canteen.now)
                try MenuDraft.drop(withdrawing, on: monday, in: tx)
            }
            try await plan(Self.lunch("Борщ"))
            let report: Shown.Report = try await publish(reader)
            expect(report.done.hasSuffix(": 1."))
            expectEqual([7, 8, 9, 10].filter { report.leftOut.joined().contains("№ \($0)") }, [8, 9, 10])
            try await expectEqual(dishes(at: canteen.school, changing, drafting, withdrawing), ["Борщ", "Щи", "Суп", ""])
            try await expect(reader.get("/canteen/caterer/menu?day=\(monday.iso)").body.contains("1 из 4"))
        }
    }

    @Test("CT-7: a class without a ration is named to the caterer and the kitchen, and its page gives the cause") func ration() async throws
    {
        try await Counter.story(canteen) { counter in
            try await found()
            try await plan(Self.lunch("Суп", ration: "5-11 классы"))
            let office: Browser = try await counter.reader(manager)
            let teacher: Browser = try await counter.reader(canteen.classTeacher)
            let ofClass: String = "/canteen/classes/\(canteen.ownClass.text)"
            let week: String = "/canteen/caterer/menu?day=\(monday.iso)"
            try await expect(teacher.get("\(ofClass)/meals?day=\(monday.iso)").body.contains("ещё не опубликовала"))
            try await publish(office)
            let order: String = try await teacher.get("\(ofClass)/meals?day=\(monday.iso)").body
            expect(order.contains("нет рациона для этих учеников") && order.contains("\(ofClass)/rations"))
            expect(!order.contains("ещё не опубликовала"))
            let kitchen: String = try await counter.reader(canteen.cook).get("/canteen/kitchen/portions?day=\(monday.iso)").body
            expect(kitchen.replacing("\u{a0}", with: " ").contains("нет рациона для классов: 3 «Б»."))
            try await expect(office.get(week).body.replacing("\u{a0}", with: " ").contains("Школа № 7 (3-е классы)"))

            // The class chooses the senior ration, but not yet for Monday.
            let choice: ChooseRations = ChooseRations(
                schoolClass: canteen.ownClass, school: canteen.school, ofClass: ServedRation(ration: "5-11 классы", shift: ""),
                ofChildren: [:], by: canteen.cook, settled: [ChooseRations.Settled(day: monday, isForClass: true, children: [])])
            try await canteen.database.transaction { try choice.run(in: $0, at: canteen.now) }
            try await expect(office.get(week).body.replacing("\u{a0}", with: " ").contains("Школа № 7 (3-е классы)"))

            try await plan(Self.lunch("Суп"))
            try await publish(office)
            try await expect(!office.get(week).body.contains("нет рациона"))
        }
    }

    @Test("CT-7: a day is published only where the caterer is admitted on it, and replaces a former caterer's") func admitted() async throws
    {
        try await Counter.story(canteen) { counter in
            try await found()
            let ended: UUID = try await school(8, admitting: [CatererAdmission(catererID: caterer, first: monday - 30, last: monday - 1)])
            let former: CatererAdmission = CatererAdmission(catererID: rival, first: monday - 30, last: monday - 1)
            let won: UUID = try await school(9, admitting: [former, CatererAdmission(catererID: caterer, first: monday)])
            let shared: UUID = try await school(10, admitting: [admission, CatererAdmission(catererID: rival, first: monday)])
            for school in [won, shared] { try await serve(Self.lunch("Щи"), at: school, by: rival) }
            try await canteen.database.transaction {
                try MealCalendar.add(.init(first: monday, last: monday), for: canteen.school, by: canteen.cook, in: $0, at: canteen.now)
            }
            try await plan(Self.lunch("Суп"))
            let reader: Browser = try await counter.reader(manager)
            try await expectEqual(publish(reader).leftOut.count, 2)
            try await expectEqual(dishes(at: canteen.school, ended, won, shared), ["", "", "Суп", "Щи"])
            try await expect(publish(reader, on: monday - 7).done.hasSuffix(": 0."))
            try await expectEqual(counter.reader(canteen.cook).post(root + "/menu", ["day": monday.iso]).status, .notFound)
        }
    }

    @Test("CT-7: a dish without a price stops the day, and a ration keeps the school's spelling") func spelling() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            try await serve(Self.lunch("Щи", ration: "1–4 Классы"), at: canteen.school, on: canteen.today)
            try await plan(Self.lunch("Суп", price: nil))
            let reader: Browser = try await counter.reader(manager)
            try await expectEqual(reader.post(root + "/menu", ["day": monday.iso]).status, .unprocessableContent)
            try await plan(Self.lunch("Суп"))
            try await publish(reader)
            let meals: [PublishedMeal] = try await canteen.database.read {
                try MenuOfDay.meals(school: canteen.school, day: monday, in: $0)
            }
            expectEqual(meals.map(\.ration), ["1–4 Классы"])
        }
    }

    @Test("CT-7: the caterer loads and edits his own cycle, and no school's") func cycle() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            let reader: Browser = try await counter.reader(manager)
            let file: Data = Data("day_no,meal,dish,price_rub\n1,обед,Суп,40\n".utf8)
            let sent = try await reader.post(root + "/cycle-lists", ["ration": "все"], file: "list", named: "m.csv", file)
            let preview: String = try #require(sent.location)
            try await expect(reader.get(preview).body.contains("Суп"))
            _ = try await reader.post(preview)
            let meal: [String: String] = ["ration": "все", "number": "2", "key": "", "kind": "lunch", "dish-0": "Щи", "price-0": "45"]
            let day: String = try await #require(reader.post(root + "/cyclic-menu/meals", meal).location)
            for address in [day, root + "/cyclic-menu"] {
                let page: String = try await reader.get(address).body
                expect(page.contains("Щи") && !page.contains("/canteen/kitchen"), "\(address)")
            }
            let owners: [UUID] = try await canteen.database.rows("select school_id from cycle_day", as: UUID.self)
            expectEqual(owners, [caterer, caterer])
        }
    }

    @Test("CT-7: new prices reach a school only through a preview that is still true") func takeover() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            let reader: Browser = try await counter.reader(manager)
            let cook: Browser = try await counter.reader(canteen.cook)
            func price(_ roubles: String) async throws { _ = try await reader.post(root + "/products", ["name": "чай", "price": roubles]) }
            func isAnnounced() async throws -> Bool { try await cook.get("/canteen/kitchen").body.contains("новый прейскурант") }
            try await expect(!isAnnounced())
            try await price("18")
            try await expect(isAnnounced())
            var form: [String: String] = ["from": caterer.text]
            form["seen"] = try await Self.value("seen", in: cook.post(prices, form).body)
            try await price("19")
            form["seen"] = try await Self.value("seen", in: cook.post(prices, form).body)
            try await expectEqual(teaPrice(), Money(roubles: 15))
            try await expectEqual(cook.post(prices, form).status, .seeOther)
            try await expectEqual(teaPrice(), Money(roubles: 19))
            try await expect(!isAnnounced())
            try await price("25")
            let version: String = try await Self.value("version", in: cook.get(prices).body)
            _ = try await cook.post(prices + "/refusal", ["from": caterer.text, "version": version])
            try await expect(!isAnnounced())
            try await expectEqual(teaPrice(), Money(roubles: 19))
            try await expectEqual(cook.post(prices, ["from": rival.text]).status, .notFound)
            try await expectEqual(reader.post(root + "/products/\(canteen.tea.text)/end").status, .notFound)
        }
    }

    @Test("CT-7: a new price keeps the group, and a withdrawal reaches a school through its preview") func withdrawal() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            let reader: Browser = try await counter.reader(manager)
            let cook: Browser = try await counter.reader(canteen.cook)
            _ = try await reader.post(root + "/products", ["name": "Чай", "group": "Напитки", "price": "15"])
            _ = try await reader.post(root + "/products", ["name": "Чай", "price": "27,5"])
            let listed: [Product] = try await canteen.database.read { try Product.all(of: caterer, in: $0) }
            expectEqual(listed.map(\.group), ["Напитки"])
            let tea: Product = try #require(listed.first)
            _ = try await reader.post(root + "/products/\(tea.id.text)/end")
            try await expect(cook.get("/canteen/kitchen").body.contains("новый прейскурант"))
            let preview: String = try await cook.post(prices, ["from": caterer.text]).body
            expect(preview.contains("Снять с продажи: Чай"))
            try await expectEqual(teaPrice(), Money(roubles: 15))
            _ = try await cook.post(prices, ["from": caterer.text, "seen": Self.value("seen", in: preview)])
            try await expectEqual(teaPrice(), nil)
        }
    }

    @Test("CT-7: the office is told of an edited day, a pending count and a day without meals") func hints() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            try await plan(Self.lunch("Суп"))
            let reader: Browser = try await counter.reader(manager)
            func week() async throws -> String { try await reader.get("/canteen/caterer/menu?day=\(monday.iso)").body }
            try await publish(reader)
            try await expect(reader.get("/canteen/caterer?day=\(monday.iso)").body.contains("Порции подсчитываются"))
            try await expect(!week().contains("Опубликуйте день заново"))
            try await plan(Self.lunch("Борщ"))
            try await expect(week().contains("Опубликуйте день заново"))
            let dayOff: PortionDay = PortionDay(school: canteen.school, day: monday, state: .dayOff, countedAt: canteen.now)
            try await canteen.database.transaction { try dayOff.save(in: $0) }
            let page: String = try await week()
            expect(page.contains("в ваших школах нет питания") && !page.contains("Опубликовать во всех школах"))
        }
    }

    @Test("CT-7: one press publishes the week's school days, or nothing while a price is missing") func week() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            let own: UUID = try await school(8)
            let leaving: UUID = try await school(9, admitting: [CatererAdmission(catererID: caterer, first: monday, last: monday + 1)])
            try await serve(Self.lunch("Щи"), at: own, on: monday + 2)
            let reader: Browser = try await counter.reader(manager)
            func press(fridayFor price: Money?) async throws -> Browser.Seen {
                let days: [Int: [DraftMeal]] = (1...5).reduce(into: [:]) {
                    $0[$1] = [Self.lunch("Суп \($1)", price: $1 == 5 ? price : .zero)]
                }
                try await canteen.database.transaction { try CyclicMenu.replace("1-4 классы", with: days, school: caterer, in: $0) }
                return try await reader.post(root + "/menu", ["day": (monday + 1).iso, "whole-week": "yes"], accept: "application/json")
            }
            func counts() async throws -> [Int] {
                let published: [UUID] = try await canteen.database.rows(
                    "select school_id from menu where caterer_id is not null and version = 1", as: UUID.self)
                return [canteen.school, own, leaving].map { school in published.count { $0 == school } }
            }
            try await expectEqual(press(fridayFor: nil).status, .unprocessableContent)
            try await expectEqual(counts(), [0, 0, 0])
            for _ in 1...2 {
                let body: String = try await press(fridayFor: Money(roubles: 40)).body
                let report: Shown.Report = try JSONDecoder().decode(Shown.self, from: Data(body.utf8)).report
                expectEqual(report.leftOut.map { $0.contains("№ 8") }, [true])
                try await expectEqual(counts(), [5, 4, 2])
            }
            let served: [Day: [MenuOfDay.Served]] = try await canteen.database.read {
                try MenuOfDay.served(school: canteen.school, from: monday, until: monday + 6, in: $0)
            }
            let names: [String?] = (0...6).map { served[monday + $0]?.first?.meal.dishes.first?.name }
            expectEqual(names, ["Суп 1", "Суп 2", "Суп 3", "Суп 4", "Суп 5", nil, nil])
        }
    }

    @Test("CT-7: a changed dish reaches schools and counts, keeps orders and the cycle, and outlasts the week's publication")
    func changedDish() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            let porridge: DraftDish = DraftDish(name: "Каша", price: Money(roubles: 40), allergens: "молоко")
            let lunch: DraftMeal = DraftMeal(kind: .lunch, ration: "1-4 классы", shift: "", dishes: [porridge])
            try await plan(lunch)
            let reader: Browser = try await counter.reader(manager)
            let week: [String: String] = ["day": monday.iso, "whole-week": "yes"]
            func form(_ dish: String, price: String, allergens: String) async throws -> [String: String] {
                let page: String = try await reader.get("\(root)/menu/day?day=\(monday.iso)").body
                return try [
                    "day": monday.iso, "key": lunch.key, "seen": Self.value("seen", in: page),
                    "dish-0": dish, "price-0": price, "allergens-0": allergens,
                ]
            }
            func served() async throws -> [String] {
                let meals: [PublishedMeal] = try await canteen.database.read {
                    try MenuOfDay.meals(school: canteen.school, day: monday, in: $0)
                }
                return meals.flatMap(\.dishes).map { "\($0.name) \($0.price.kopecks) \($0.allergens)" }
            }
            _ = try await reader.post(root + "/menu/day", form("Каша", price: "41", allergens: "молоко"))
            try await expectEqual(served(), [])
            _ = try await reader.post(root + "/menu", week)
            try await expectEqual(served(), ["Каша 4100 молоко"])
            let order: OrderMeals = OrderMeals(
                school: canteen.school, day: monday, isStanding: false, side: .schoolClass,
                choices: [OrderMeals.Choice(child: canteen.masha, meal: .lunch, isWanted: true)], by: canteen.classTeacher)
            try await canteen.database.transaction { try order.run(in: $0, at: canteen.morning) }
            try await expectEqual(reader.post(root + "/menu/day", form("Омлет", price: "", allergens: "")).status, .unprocessableContent)

            // The old dish's allergens do not pass to the new one, also when the form is sent twice.
            let replacing: [String: String] = try await form("Омлет", price: "55", allergens: "молоко")
            for _ in 1...2 { _ = try await reader.post(root + "/menu/day", replacing) }
            try await expectEqual(served(), ["Омлет 5500 "])
            let saved: String = try await reader.post(root + "/menu/day", form("Омлет", price: "55", allergens: "яйца")).body
            expect(saved.contains("Изменение сохранено.") && saved.contains("id=\"meal-0\" open"))
            let counted: [JSON<[PortionDay.Meal]>] = try await canteen.database.rows(
                "select meals from portion_day where day = \(monday)", as: JSON<[PortionDay.Meal]>.self)
            expectEqual(counted.flatMap(\.value).flatMap(\.dishes).map { "\($0.name) \($0.portions)" }, ["Омлет 1"])
            _ = try await reader.post(root + "/menu", week)
            try await expectEqual(served(), ["Омлет 5500 яйца"])
            try await expect(!reader.get("\(root)/menu?day=\(monday.iso)").body.contains("Опубликуйте день заново"))

            _ = try await reader.post(root + "/menu/day/end", ["day": monday.iso])
            _ = try await reader.post(root + "/menu", week)
            try await expectEqual(served(), ["Каша 4000 молоко"])
        }
    }

    @Test("CT-8: the caterer's menu needs as many statements for twelve schools as for two") func statements() async throws {
        try await Counter.story(canteen) { counter in
            try await found()
            try await school(8)
            try await plan(Self.lunch("Суп"))
            let reader: Browser = try await counter.reader(manager)
            func count() async throws -> Int {
                // The first request fills the caches.
                _ = try await reader.get("/canteen/caterer/menu")
                let log: StatementLog = StatementLog()
                _ = try await log.noting { try await reader.get("/canteen/caterer/menu") }
                return log.statements.count
            }
            let few: Int = try await count()
            for number in 10..<20 { try await school(number) }
            try await expectEqual(count(), few)
        }
    }
}
