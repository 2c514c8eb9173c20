import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Canteen

/// Whose ration is whose: the child's own comes first, the others on request.
@Suite("Rations", .serialized, .database(CanteenService.migrations)) struct RationTests {
    let canteen = CanteenOfTests()

    @Test(
        "The name of a ration says whom it is for",
        arguments: [
            ("1-4 классы", 1...4, false), ("5–11 кл.", 5...11, false), ("7-11 лет", 1...4, false), ("12 лет и старше", 5...11, false),
            ("11-15 лет", 5...9, false), ("15-18 лет", 10...11, false), ("5 класс", 5...5, false), ("школа 10 ОВЗ", nil, true),
            ("Льготное питание, 1-4 классы", 1...4, true), ("семьи участников СВО", nil, true), ("свободный выбор", nil, false),
            ("все", nil, false), ("", nil, false), ("9-3 классы", nil, false),
        ] as [(String, ClosedRange<Int>?, Bool)])
    func names(_ name: String, _ grades: ClosedRange<Int>?, _ isForFew: Bool) {
        let read = RationName(name)
        expectEqual(read.grades, grades)
        expectEqual(read.isForFew, isForFew)
    }

    private func served(_ meals: [(MealKind, String, String)]) -> [MenuOfDay.Served] {
        meals.map { kind, ration, shift in
            MenuOfDay.Served(id: .v7(), meal: PublishedMeal(kind: kind, ration: ration, shift: shift, dishes: []))
        }
    }

    @Test("What was said of the child goes before what was said of his class, and that before the name of the ration")
    func choice() {
        let menu = served([
            (.lunch, "5-11 классы", "1"), (.breakfast, "5-11 классы", "1"), (.lunch, "1-4 классы", "1"), (.lunch, "1-4 классы", "2"),
            (.lunch, "ОВЗ", ""),
        ])
        func own(_ rations: [String] = [], shift: String? = nil, grade: Int?) -> [String] {
            Eater(rations: rations, shift: shift, grade: grade).meals(of: menu).map { "\($0.meal.ration)/\($0.meal.shift)/\($0.meal.kind)" }
        }
        expectEqual(own(grade: 7), ["5-11 классы/1/breakfast", "5-11 классы/1/lunch"])
        expectEqual(own(grade: 3), ["1-4 классы/1/lunch"])
        expectEqual(own(["1-4 классы"], shift: "2", grade: 3), ["1-4 классы/2/lunch"])
        expectEqual(own(["ОВЗ", "1-4 классы"], shift: "2", grade: 3), ["ОВЗ//lunch"])
        // Chosen once, and not cooked today: the next best.
        expectEqual(own(["диета 5", "1-4 классы"], grade: 7), ["1-4 классы/1/lunch"])
        #expect(own(grade: nil).isEmpty)
        expectEqual(Eater(grade: 7).meals(of: served([(.lunch, "ОВЗ", ""), (.lunch, "", "")])).map(\.meal.ration), [""])
    }

    private func serve() async throws {
        let menu = ImportMenu(
            try NamedRows(
                text: """
                    ration,shift,date,meal,dish,yield_g,price_rub
                    1-4 классы,,\(canteen.today),Обед,Суп молочный,250,80
                    5-11 классы,,\(canteen.today),Обед,Борщ,250,95
                    5-11 классы,,\(canteen.today),Завтрак,Омлет,150,60
                    ОВЗ,,\(canteen.today),Обед,Суп протёртый,250,110
                    """), school: canteen.school)
        _ = try await canteen.database.transaction { [canteen] in try menu.run(in: $0, outbox: canteen.outbox) }
    }

    @Test("A family reads what its child eats, called as people call it; the other rations wait until they are asked for")
    func family() async throws {
        try await serve()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let school = SchoolChanged(
                schoolID: canteen.school, version: 2, name: "Школа № 7", timeZone: "Europe/Moscow", modules: [],
                contacts: [
                    SchoolContact(question: "Питание", name: "Зоя Петровна Лаптева", phone: "+74950000107"),
                    SchoolContact(question: "Лицевые счета", name: "Бухгалтерия", phone: ""),
                ], ended: false)
            try await canteen.database.transaction { try Directory.apply([Told(school)], in: $0) }
            func parts(_ reader: Browser, _ path: String = "/canteen/meals") async throws -> (own: String, others: String) {
                let page = try await reader.get(path)
                PagesTests.isWhole(page)
                let halves = page.body.components(separatedBy: "Другие рационы")
                return (halves[0], halves.count > 1 ? halves[1] : "")
            }
            let masha = try await parts(try await counter.mother())
            expect(masha.own.contains("Суп молочный") && !masha.own.contains("Борщ") && !masha.own.contains("1-4 классы"))
            #expect(masha.others.contains("Борщ") && masha.others.contains("5-11 классы"))
            #expect(masha.others.contains("Зоя Петровна Лаптева") && masha.others.contains("tel:+74950000107"))
            let other = try await parts(
                try await counter.reader(canteen.otherMother, kids: [.init(id: canteen.timur, name: "Тимур", accent: "sky")]))
            // In the order of the day, whatever the kitchen's.
            try expect(#require(other.own.range(of: "Омлет")).lowerBound < #require(other.own.range(of: "Борщ")).lowerBound)
            // Whoever has no child there sees everything at once.
            let cashier = try await counter.reader(canteen.cashier, sections: ["till", "meals"]).get("/canteen/meals")
            #expect(cashier.body.contains("<details class=\"fold\" data-printed open>"))
            let today = try await counter.mother().get("/canteen/children/\(canteen.masha.text)/today")
            #expect(today.body.contains("Суп молочный") && !today.body.contains("Борщ"))
            let short = try await counter.mother().get("/canteen/children/\(canteen.masha.text)/meals-in-short")
            #expect(short.body.contains("Обед</a> <b>не заказан.</b>") && short.body.contains("В меню: Суп молочный"))
        }
    }

    @Test("BY-10: a family's batch has what each fragment has, for the represented children whose meals are open only")
    func batch() async throws {
        try await serve()
        try await Counter.story(canteen) { counter in
            let (masha, timur, today): (UUID, UUID, Day) = (counter.canteen.masha, counter.canteen.timur, counter.canteen.today)
            let asked: [(child: UUID, day: Day)] = [(masha, today), (timur, today), (timur, today + 30), (timur, today), (.v7(), today)]
            let path: String = "/canteen/family-in-short?" + asked.map { "child=\($0.child.text)&day=\($0.day.iso)&" }.joined()
            let cases: [(grant: Guardianship, isServed: Bool)] = [
                (Guardianship(childID: masha, topics: [.meals], isPrimary: true), true),
                (Guardianship(childID: masha, topics: [.diary], isPrimary: true), false),
                (Guardianship(childID: masha, topics: [.meals], isPrimary: false), false),
                (Guardianship(childID: masha, topics: [.meals], isPrimary: true, until: today - 1), false),
                (Guardianship(childID: .v7(), topics: [.meals], isPrimary: true), false),
            ]
            for (grant, isServed) in cases {
                let son: Guardianship = Guardianship(childID: timur, topics: Topic.allCases, isPrimary: true)
                let rights: RightsChanged = RightsChanged(personID: .v7(), version: 1, roles: [], children: [grant, son])
                try await counter.canteen.database.transaction { try Directory.apply([Told(rights)], in: $0) }
                let parent: Browser = try await counter.reader(rights.personID)
                let body: String = try await parent.get(path).body
                var expected: [String?] = asked.map { _ in nil }
                for index in (isServed ? 0 : 1)...3 {
                    let (child, day): (UUID, Day) = asked[index]
                    expected[index] = try await parent.get("/canteen/children/\(child.text)/meals-in-short?day=\(day.iso)").body
                }
                try expectEqual(JSONDecoder().decode([String?].self, from: Data(body.utf8)), expected)
                expect(body.contains("Борщ") && body.contains("Суп молочный") == isServed)
            }
            try await expectEqual(counter.mother().get(path + "day=" + today.iso).status, .badRequest)
        }
    }

    @Test("A choice changes neither past days nor closed orders, but a class without a ration gets one for today")
    func dates() async throws {
        let canteen: CanteenOfTests = canteen
        let days: [Day] = [canteen.today - 1, canteen.today, canteen.today + 3]
        let lines: [String] = days.flatMap { ["5-11 классы,,\($0),Обед,Борщ,250,95", "ОВЗ,,\($0),Обед,Суп протёртый,250,110"] }
        let text: String = (["ration,shift,date,meal,dish,yield_g,price_rub"] + lines).joined(separator: "\n")
        let menu: ImportMenu = ImportMenu(try NamedRows(text: text), school: canteen.school)
        _ = try await canteen.database.transaction { try menu.run(in: $0, outbox: canteen.outbox) }
        try await Counter.story(canteen) { counter in
            let teacher: Browser = try await counter.reader(canteen.classTeacher)
            func choose(_ ofClass: String, own: String = "") async throws -> [String?] {
                let form: [String: String] = ["class": ofClass, "child-\(canteen.masha.text)": own]
                try await expectEqual(teacher.post("/canteen/classes/\(canteen.ownClass.text)/rations", form).status, .seeOther)
                return try await canteen.database.read { tx -> [String?] in
                    guard let record = try Directory.schoolClass(canteen.ownClass, in: tx) else { return [] }
                    var rations: [String?] = []
                    for day in days { try rations.append(Places(of: record, on: day, in: tx).all.first?.served.meal.ration) }
                    return rations
                }
            }
            try await canteen.database.transaction { tx in
                try OrderMeals(
                    school: canteen.school, day: canteen.today - 1, isStanding: true, side: .schoolClass,
                    choices: [.init(child: canteen.masha, meal: .lunch, isWanted: true)], by: canteen.classTeacher
                ).run(in: tx, at: canteen.now - 3 * 86_400)
            }
            try await expectEqual(choose("5-11 классы|"), [nil, "5-11 классы", "5-11 классы"])
            try await expectEqual(choose(""), [nil, "5-11 классы", nil])
            try await expectEqual(choose("ОВЗ|"), [nil, "5-11 классы", "ОВЗ"])
            try await expectEqual(choose("", own: "ОВЗ"), [nil, "5-11 классы", "ОВЗ"])
        }
    }

    /// Publishes three rations for yesterday, today and Monday, orders Masha's lunches, and returns these days.
    private func orderLunches() async throws -> [Day] {
        let canteen: CanteenOfTests = canteen
        let days: [Day] = [canteen.today - 1, canteen.today, canteen.today + 3]
        let lines: [String] = days.flatMap { day in ["1-4 классы", "5-11 классы", "ОВЗ"].map { "\($0),,\(day),Обед,Борщ,250,95" } }
        let text: String = (["ration,shift,date,meal,dish,yield_g,price_rub"] + lines).joined(separator: "\n")
        let menu: ImportMenu = ImportMenu(try NamedRows(text: text), school: canteen.school)
        try await canteen.database.transaction { tx in
            _ = try menu.run(in: tx, outbox: canteen.outbox)
            try OrderMeals(
                school: canteen.school, day: canteen.today - 1, isStanding: true, side: .schoolClass,
                choices: [.init(child: canteen.masha, meal: .lunch, isWanted: true)], by: canteen.classTeacher
            ).run(in: tx, at: canteen.now - 3 * 86_400)
        }
        return days
    }

    @Test("A choice for a category or subsidy changes neither past days nor its children's closed orders, also after a rename")
    func datesOfCategories() async throws {
        try await Counter.story(canteen) { counter in
            let canteen: CanteenOfTests = counter.canteen
            let days: [Day] = try await orderLunches()
            let health: MealCategory = try await canteen.category("Здоровье", .document, 1...11, [.lunch], roubles: 168)
            try await canteen.give(health, to: canteen.masha, from: canteen.today - 9, until: nil)
            try await canteen.database.transaction { tx in
                try tx.pipeline([
                    """
                    insert into known_subsidy (id, person_id, school_id, title, valid_from, valid_until, ended, version)
                    values (\(UUID.v7()), \(canteen.timur), \(canteen.school), 'Дотация', \(days[0]), \(days[2]), false, 1)
                    """,
                    // A released version stores a choice without dates.
                    """
                    insert into subsidy_ration (school_id, title, ration, set_by, set_at)
                    values (\(canteen.school), 'Здоровье', 'ОВЗ', \(canteen.cook), \(canteen.now))
                    """,
                ])
            }
            let cook: Browser = try await counter.reader(canteen.cook, sections: ["menu"])
            func choose(_ ration: String, for title: String) async throws {
                try await expectEqual(cook.post("/canteen/rations", ["title": title, "ration": ration]).status, .seeOther)
            }
            func rations(of child: UUID) async throws -> [[String]] {
                try await canteen.database.read { tx -> [[String]] in
                    guard let record = try Directory.child(child, in: tx) else { return [] }
                    var rations: [[String]] = []
                    for day in days { try rations.append(Eater.of(record, on: day, in: tx).rations) }
                    return rations
                }
            }
            func rename(to title: String) async throws {
                let renamed: MealCategory = MealCategory(
                    id: health.id, schoolID: health.schoolID, title: title, kind: health.kind, rates: health.rates,
                    standing: health.standing)
                try await canteen.database.transaction { try SaveCategory(category: renamed).run(in: $0, outbox: canteen.outbox) }
            }
            try await choose("5-11 классы", for: "Здоровье")
            try await rename(to: "Лечение")
            try await expectEqual(rations(of: canteen.masha), [["ОВЗ"], ["ОВЗ"], ["5-11 классы"]])
            try await choose("", for: "Лечение")
            try await rename(to: "Здоровье")
            try await expectEqual(rations(of: canteen.masha), [["ОВЗ"], ["ОВЗ"], []])
            // Timur has ordered nothing, so his subsidy's ration holds today.
            try await choose("ОВЗ", for: "Дотация")
            try await expectEqual(rations(of: canteen.timur), [[], ["ОВЗ"], ["ОВЗ"]])
        }
    }

    @Test("The kitchen's list shows the rations that a closed day keeps")
    func listOfClosedDay() async throws {
        try await Counter.story(canteen) { counter in
            let canteen: CanteenOfTests = counter.canteen
            _ = try await orderLunches()
            let form: [String: String] = ["class": "ОВЗ|", "child-\(canteen.masha.text)": "5-11 классы"]
            let teacher: Browser = try await counter.reader(canteen.classTeacher)
            try await expectEqual(teacher.post("/canteen/classes/\(canteen.ownClass.text)/rations", form).status, .seeOther)
            let page = try await counter.reader(canteen.cook, sections: ["menu"]).get("/canteen/rations")
            PagesTests.isWhole(page)
            expect(page.body.contains(">1-4 классы</span>") && !page.body.contains("ОВЗ"))
            expect(page.body.contains("20 ноября") || page.body.contains("20\u{a0}ноября"))
        }
    }

    @Test("The class teacher says who eats otherwise; family and till follow at once")
    func choosing() async throws {
        try await serve()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let path = "/canteen/classes/\(canteen.ownClass.text)/rations"
            let teacher = try await counter.reader(canteen.classTeacher)
            PagesTests.isWhole(try await teacher.get(path))
            let field = "child-\(canteen.masha.text)"
            try await expectEqual(teacher.post(path, ["class": "", field: "ОВЗ"]).status, .seeOther)
            let cashier = try await counter.reader(canteen.cashier, sections: ["till"])
            let till = try await cashier.get("/canteen/till?card=\(CanteenOfTests.mashasCard)")
            PagesTests.isWhole(till)
            let first = try #require(till.body.components(separatedBy: "Другие рационы").first)
            expect(first.contains(/<span>Обед\s*<\/span>/) && first.contains("110\u{a0}₽") && !first.contains("80\u{a0}₽"))
            #expect(till.body.contains("Обед, 1-4 классы"))
            try await expect(counter.mother().get("/canteen/children/\(canteen.masha.text)/today").body.contains("Суп протёртый"))
            let gone = try await teacher.post(path, ["class": "небывалый|", field: "ОВЗ"])
            expect(gone.status == .unprocessableContent && gone.body.contains("Такого рациона в меню больше нет."))
            try await expectEqual(teacher.post(path, ["class": "5-11 классы|", field: ""]).status, .seeOther)
            try await expect(counter.mother().get("/canteen/children/\(canteen.masha.text)/today").body.contains("Борщ"))
            let short = "/canteen/children/\(canteen.masha.text)/meals-in-short?day="
            try await expect(counter.mother().get(short + canteen.today.iso).body.contains("Борщ"))
            try await expect(counter.mother().get(short + (canteen.today + 30).iso).body.isEmpty)
            let cook = try await counter.reader(canteen.cook, sections: ["menu"])
            let all = try await cook.get("/canteen/rations")
            PagesTests.isWhole(all)
            #expect(all.body.contains("3\u{a0}«Б»") && all.body.contains("5-11 классы"))
            try await expectEqual(teacher.get("/canteen/classes/\(canteen.otherClass.text)/rations").status, .notFound)
        }
    }
}
