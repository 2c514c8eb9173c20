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
import Web

@testable import Canteen

/// What families do by themselves, and what cashiers do about their own mistakes.
@Suite("Orders of families, and mistakes at the till", .serialized, .database(CanteenService.migrations)) struct FamilyOrderTests {
    let canteen = CanteenOfTests()

    @Test("A mother or the pupil orders until the kitchen cooks; the class's teacher sees whose word it was")
    func preorders() async throws {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let tomorrow = canteen.today + 1
            let orders = "/canteen/children/\(canteen.masha.text)/orders"
            let mother = try await counter.mother()
            let page = try await mother.get("/canteen/meals?day=\(tomorrow)")
            PagesTests.isWhole(page)
            #expect(page.body.contains("Не заказано.") && page.body.contains("action=\"\(orders)\""))
            let form = ["day": tomorrow.iso, "meal": "lunch", "until": "day"]
            try await expectEqual(mother.post(orders, form.merging(["wanted": "yes"]) { $1 }).status, .seeOther)
            try await expect(mother.get("/canteen/meals?day=\(tomorrow)").body.contains("Заказано вами."))
            let teacher = try await counter.reader(canteen.classTeacher)
            try await expect(
                teacher.get("/canteen/classes/\(canteen.ownClass.text)/meals?day=\(tomorrow)").body.contains("заказала семья"))
            let pupil = try await counter.reader(canteen.masha, isPupil: true)
            try await expectEqual(pupil.post(orders, form.merging(["wanted": "no"]) { $1 }).status, .seeOther)
            try await expect(canteen.places(tomorrow).allSatisfy { !$0.isOrdered })
            // Today is cooked: there is no button, and a late form is told so.
            let today = try await mother.get("/canteen/meals?day=\(canteen.today)")
            #expect(!today.body.contains("action=\"\(orders)\""))
            let late = try await mother.post(orders, ["day": canteen.today.iso, "meal": "lunch", "wanted": "yes", "until": "day"])
            expectEqual(late.status, .conflict)
            let other = try await counter.reader(canteen.otherMother)
            try await expectEqual(other.post(orders, form.merging(["wanted": "yes"]) { $1 }).status, .notFound)
        }
    }

    @Test("A press leads back to its row, which says what is recorded; taking it back restores the family's words, also when sent twice")
    func takingBack() async throws {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let mother = try await counter.mother()
            let tomorrow = canteen.today + 1
            let orders = "/canteen/children/\(canteen.masha.text)/orders"
            let meal = ["day": tomorrow.iso, "meal": "lunch"]
            func page(after path: String, _ form: [String: String]) async throws -> String {
                let address = try #require(try await mother.post(path, meal.merging(form) { $1 }).location).split(separator: "#")
                let seen = try await mother.get(String(address[0]))
                PagesTests.isWhole(seen)
                expect(address[1] == "lunch-\(canteen.masha.text)" && seen.body.contains("id=\"\(address[1])\""))
                return seen.body
            }
            func undoing(on page: String) -> [String: String] {
                let fields = page.matches(of: /name="(was-[a-z-]+)" value="(\w*)"/)
                return Dictionary(uniqueKeysWithValues: fields.map { (String($0.1), String($0.2)) })
            }
            func wishes() async throws -> [String] {
                try await canteen.database.rows(
                    "select concat_ws(' ', side, from_on, is_standing, is_wanted) from meal_wish order by 1", as: String.self)
            }
            try await canteen.order(tomorrow, of: canteen.masha, by: .schoolClass, at: canteen.now)
            try await expect(mother.get("/canteen/meals?day=\(tomorrow)").body.contains("Заказать или отменить можно до"))
            let presses = [
                ("no", "day", "Отменено на "), ("yes", "all", "Заказано на каждый день с "), ("no", "day", "Отменено на "),
                ("no", "all", "Отменено на все дни с "), ("yes", "day", "Заказано на "),
            ]
            for (wanted, until, words) in presses {
                let before = try await wishes()
                let press = ["wanted": wanted, "until": until]
                let done = try await page(after: orders, press)
                expect(done.contains("role=\"status\">\(words)") && undoing(on: done).count == 2)
                for _ in 1...2 {
                    try await expect(page(after: "\(orders)/undoing", undoing(on: done)).contains("Вернули как было."))
                    try await expectEqual(wishes(), before)
                }
                _ = try await page(after: orders, press)
                try await expect(undoing(on: page(after: orders, press)).isEmpty, "a repeated press has nothing to take back")
            }
            try await expectEqual(mother.post("\(orders)/undoing", ["day": canteen.today.iso, "meal": "lunch"]).status, .conflict)
            try await expectEqual(mother.post("\(orders)/undoing", meal.merging(["was-of-day": "perhaps"]) { $1 }).status, .badRequest)
            try await expectEqual(counter.reader(canteen.otherMother).post("\(orders)/undoing", meal).status, .notFound)
            try await expect(mother.get("/canteen/meals?day=\(canteen.today)").body.contains("Приём заявок закрыт с"))
        }
    }

    @Test("Children at two schools each have their own school's menu and orders, in at most 15 statements")
    func twoSchools() async throws {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let other = UUID.v7()
            let tomorrow = canteen.today + 1
            for child in [canteen.masha, canteen.timur] { try await canteen.order(tomorrow, of: child, by: .family, at: canteen.now) }
            let school = SchoolChanged(
                schoolID: other, version: 1, name: "Школа № 8", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
            let moved = PupilChanged(
                personID: canteen.timur, version: 2, schoolID: other, accountNumber: "0270000002", pupilCode: "I44F2EUE2", ended: false)
            let children = [canteen.masha, canteen.timur].map {
                Guardianship(childID: $0, topics: Topic.allCases, isPrimary: true, until: tomorrow + 30)
            }
            let rights = RightsChanged(personID: canteen.mother, version: 2, roles: [], children: children, ended: false)
            let lines = [tomorrow, tomorrow + 1].map { "\nОбщий,,\($0),Обед,Уха,250,90" }.joined()
            let menu = ImportMenu(try NamedRows(text: "ration,shift,date,meal,dish,yield_g,price_rub" + lines), school: other)
            try await canteen.database.transaction { tx in
                try Directory.apply([Told(school)], in: tx)
                try Directory.apply([Told(moved, at: canteen.now - 14 * 86_400)], in: tx)
                try Directory.apply([Told(rights)], in: tx)
                _ = try menu.run(in: tx, outbox: canteen.outbox)
            }
            let mother = try await counter.mother()
            let child = "/canteen/children/\(canteen.masha.text)"
            struct Page: Decodable {
                struct Table: Decodable { let meals: [Meal] }
                struct Meal: Decodable {
                    let price: String
                    let state: String?
                }
                let tables: [Table]
            }
            let seen = try await mother.get("/canteen/meals?day=\(tomorrow)", accept: "application/json")
            let tables = try JSONDecoder().decode(Page.self, from: Data(seen.body.utf8)).tables
            expectEqual(tables.map { $0.meals.map { $0.price.prefix(2) } }, [["50", "80"], ["90"]])
            // What was ordered for him at the school that he has left does not count.
            expectEqual(tables.map { $0.meals.map(\.state) }, [["Не заказано.", "Заказано другим взрослым из семьи."], ["Не заказано."]])
            // Each school has a day on which the other serves nothing; the arrows lead to both.
            let both = try await mother.get("/canteen/meals?day=\(tomorrow)").body
            for day in [canteen.today, tomorrow + 1] {
                #expect(both.contains("href=\"/canteen/meals?day=\(day)\""))
                let one = try await mother.get("/canteen/meals?day=\(day)").body
                #expect(one.contains("В школе ребёнка на этот день меню нет.") && !one.contains("нет рациона"))
            }
            try await canteen.hear(canteen.note(from: tomorrow, at: canteen.now))
            let noted = try await mother.get("/canteen/meals?day=\(tomorrow)").body
            #expect(noted.contains("Отменено по записке: 80") && noted.contains("не спишутся."))
            let budgets = ["/canteen/meals?day=\(tomorrow)": 15, "\(child)/menu": 15, "\(child)/diet": 15, "\(child)/today": 6]
            for (path, budget) in budgets {
                // The first request about a child also reads his school's zone, which the service then remembers.
                _ = try await mother.get(path)
                let log = StatementLog()
                try await expectEqual(log.noting { try await mother.get(path) }.status, .ok)
                #expect((2...budget).contains(log.statements.count), "\(path): \(log.statements.count)")
            }
        }
    }

    @Test("What the pupil changes is published for his parents; the page opens on a day that can be ordered")
    func changedByPupil() async throws {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            struct Letter: Decodable { let data: PupilChangedMeal }
            let canteen = counter.canteen
            let tomorrow: Day = canteen.today + 1
            let orders = "/canteen/children/\(canteen.masha.text)/orders"
            let form: [String: String] = ["day": tomorrow.iso, "meal": "lunch", "until": "all"]
            func told() async throws -> [String] {
                try await canteen.database.rows(
                    "select body from outbox where type = \(PupilChangedMeal.name) order by seq", as: Data.self
                ).map { try EventCoding.decoder.decode(Letter.self, from: $0).data }.map {
                    "\($0.isStanding) \($0.isWanted)"
                }
            }
            let mother = try await counter.mother()
            try await expectEqual(mother.post(orders, form.merging(["wanted": "yes"]) { $1 }).status, .seeOther)
            let page: String = try await mother.get("/canteen/meals").body
            #expect(page.contains("?day=\(tomorrow)\" aria-current=\"date\"") && page.contains("action=\"\(orders)\""))
            #expect(page.contains(/<td class="shown">\s*<span>обед</))
            try await expect(told().isEmpty)

            let pupil = try await counter.reader(canteen.masha, isPupil: true)
            for _ in 1...2 { _ = try await pupil.post(orders, form.merging(["wanted": "no"]) { $1 }) }
            _ = try await pupil.post(orders + "/undoing", form.merging(["was-from-day": "yes"]) { $1 })
            try await expectEqual(told(), ["true false", "true true"])
            try await expect(mother.get("/canteen/meals").body.contains("Заказано ребёнком."))
            let adults: [UUID] = try await canteen.database.rows(
                "select (convert_from(body, 'UTF8')::jsonb #>> '{data,changedBy}')::uuid from outbox where type = \(AdultChangedMeal.name)",
                as: UUID.self)
            expectEqual(adults, [canteen.mother])
            // An undoing that takes her mother's order away is a change as well.
            _ = try await pupil.post(orders + "/undoing", form)
            try await expectEqual(told().dropFirst(2), ["true false"])
        }
    }

    @Test("A forgotten card: the cashier finds the child by surname or account, and sells to him")
    func withoutCard() async throws {
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let people = [(canteen.masha, "Белова", "Маша"), (canteen.timur, "Белов", "Тимур")].map { id, surname, given in
                Told(
                    PersonChanged(
                        personID: id, version: 1, name: PersonName(surname: surname, given: given), gender: .female, accent: .sea,
                        schoolID: canteen.school, isPupil: true, ended: false))
            }
            try await canteen.database.transaction { try Directory.apply(people, in: $0) }
            let cashier = try await counter.reader(canteen.cashier, sections: ["till"])
            let several = try await cashier.get("/canteen/till?card=%D0%B1%D0%B5%D0%BB%D0%BE%D0%B2")
            PagesTests.isWhole(several)
            #expect(several.body.contains("?person=\(canteen.masha.text)") && several.body.contains("?person=\(canteen.timur.text)"))
            try await expect(cashier.get("/canteen/till?card=0270000002").body.contains("Тимур Белов"))
            let sale = UUID.v7()
            async let answered: Void = counter.accepting(sale)
            let paid = try await cashier.post(
                "/canteen/till/sales", ["sale": sale.text, "card": "", "person": canteen.masha.text, "item-\(canteen.tea.text)": "1"])
            try await answered
            expect(paid.status == .ok && paid.body.contains("Оплачено"))
        }
    }

    @Test("AC-12: a cashier takes his own sale back, also one before the last, with a reason, and the money returns once")
    func undoing() async throws {
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cashier = try await counter.reader(canteen.cashier, sections: ["till"])
            func sell() async throws -> UUID {
                let sale = UUID.v7()
                async let answered: Void = counter.accepting(sale)
                _ = try await cashier.post(
                    "/canteen/till/sales", ["sale": sale.text, "card": CanteenOfTests.mashasCard, "item-\(canteen.tea.text)": "1"])
                try await answered
                return sale
            }
            let slip = try await sell()
            _ = try await sell()
            try await expectEqual(cashier.post("/canteen/till/sales/\(slip.text)/undoing", ["reason": " "]).status, .unprocessableContent)
            let till = try await cashier.get("/canteen/till").body
            #expect(till.contains("/canteen/till/sales/\(slip.text)/undoing"))
            #expect(till.contains(#"data-sale="\#(slip.text)" data-person="\#(canteen.masha.text)" data-kopecks="#))
            #expect(till.contains(#"data-day="\#(canteen.today.iso)" data-meals="" data-sold-at="#))
            try await expectEqual(cashier.post("/canteen/till/sales/\(slip.text)/undoing", ["reason": "не тот товар"]).status, .ok)
            try await expectEqual(cashier.post("/canteen/till/sales/\(slip.text)/undoing", ["reason": "не тот товар"]).status, .conflict)
            for _ in 1...2 { try await canteen.withdraw(slip, wasPosted: true) }
            try await expectEqual(canteen.sale(slip)?.state, .undone)
            try await expectEqual(
                canteen.said(slip),
                [
                    "ledger.charge.v1", "canteen.sale.completed.v1", "ledger.charge.withdraw.v1", "canteen.sale.undone.v1",
                ])
            let purchases = try await counter.mother().get("/canteen/children/\(canteen.masha.text)/purchases")
            PagesTests.isWhole(purchases)
            #expect(purchases.body.contains("Отменил кассир: не тот товар"))
        }
    }
}
