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
import Tables
import Testing
import Web

@testable import Canteen

extension CanteenOfTests {
    /// A lunch for each class and a breakfast for the small ones, today and tomorrow.
    func serve() async throws {
        let lines = [today, today + 1].flatMap { day in
            [
                "1-4 классы,,\(day),Обед,Борщ,250,80", "1-4 классы,,\(day),Завтрак,Каша,200,50", "5-11 классы,,\(day),Обед,Плов,200,95",
            ]
        }
        let menu = ImportMenu(
            try NamedRows(text: "ration,shift,date,meal,dish,yield_g,price_rub\n" + lines.joined(separator: "\n")), school: school)
        _ = try await database.transaction { [outbox] in try menu.run(in: $0, outbox: outbox) }
    }

    func order(
        _ day: Day, _ meal: MealKind = .lunch, _ isWanted: Bool = true, of child: UUID? = nil, isStanding: Bool = false,
        by side: OrderSide = .schoolClass, at moment: Date
    ) async throws {
        let order = OrderMeals(
            school: school, day: day, isStanding: isStanding, side: side,
            choices: [.init(child: child ?? masha, meal: meal, isWanted: isWanted)],
            by: classTeacher)
        try await database.transaction { try order.run(in: $0, at: moment) }
    }

    func places(_ day: Day, of schoolClass: UUID? = nil) async throws -> [Place] {
        try await database.read { [school, home = schoolClass ?? ownClass] tx in
            try Places(of: Directory.pupils(of: home, in: tx), school: school, on: day, in: tx).all
        }
    }

    @discardableResult
    func confirm(
        _ eaten: Set<UUID>? = nil, again: Set<UUID> = [], _ meal: MealKind = .lunch, on day: Day? = nil, of schoolClass: UUID? = nil
    ) async throws -> Int {
        let confirm = ConfirmMeal(
            schoolClass: schoolClass ?? ownClass, day: day ?? today, meal: meal, ticks: MealTicks(eaten: eaten ?? [masha], again: again),
            by: tutor)
        return try await database.transaction { [outbox, now] in try confirm.run(in: $0, outbox: outbox, at: now) }
    }

    /// Eight in the morning of the day, before the kitchen cooks.
    var morning: Date { SchoolZone.moscow.date(today, TimeOfDay.midnight.adding(minutes: 8 * 60)) }
}

@Suite("Requests of classes", .database(CanteenService.migrations)) struct RequestTests {
    let canteen = CanteenOfTests()

    @Test("A day can be ordered until its hour, on the day itself or on the weekday before")
    func deadlines() throws {
        let monday = try #require(Day("2026-11-23"))
        let nine = try #require(TimeOfDay("9:00"))
        let zone = SchoolZone.moscow
        expectEqual(OrderRules.usual.deadline(for: monday, in: zone), zone.date(monday, nine))
        expectEqual(OrderRules(closesAt: nine, isDayBefore: true).deadline(for: monday, in: zone), zone.date(monday - 3, nine))
        expectEqual(OrderRules(closesAt: nine, isDayBefore: true).deadline(for: monday + 1, in: zone), zone.date(monday, nine))
        #expect(!OrderRules.usual.isOpen(monday, at: zone.date(monday, nine), in: zone))
    }

    @Test("CA-06: an order holds for its day or from it on; the family's word goes before it; when the kitchen cooks nothing changes")
    func orders() async throws {
        try await canteen.open()
        try await canteen.serve()
        let today = canteen.today
        let morning = canteen.morning
        func isOrdered(_ day: Day, _ meal: MealKind = .lunch) async throws -> Bool {
            try await canteen.places(day).first { $0.meal == meal }?.isOrdered ?? false
        }
        try await expect(!isOrdered(today))
        try await canteen.order(today, at: morning)
        try await expect(isOrdered(today))
        try await expect(!isOrdered(today + 1))
        try await expect(!isOrdered(today, .breakfast))
        try await canteen.order(today, isStanding: true, at: morning)
        try await expect(isOrdered(today + 1))
        try await canteen.order(today + 1, .lunch, false, at: morning)
        try await expect(isOrdered(today))
        try await expect(!isOrdered(today + 1))
        try await canteen.order(today, .lunch, false, by: .family, at: morning)
        try await expect(!isOrdered(today))
        await #expect(throws: OrderMeals.Refused.closed) { try await canteen.order(today, .lunch, true, by: .family, at: canteen.now) }
        try await canteen.order(today + 1, .lunch, true, at: canteen.now)
        try await expect(isOrdered(today + 1))
        try await expect(!isOrdered(today))
    }

    @Test("D-02, CA-07: who ate is charged by himself and once, however often and from how many pages it is confirmed")
    func confirming() async throws {
        try await canteen.open()
        try await canteen.serve()
        let charges = try await withThrowingTaskGroup(of: Int.self) { group in
            for _ in 1...5 { group.addTask { try await canteen.confirm() } }
            return try await group.reduce(0, +)
        }
        expectEqual(charges, 1)
        let sale = ConfirmMeal.saleID(of: canteen.masha, .lunch, on: canteen.today)
        try await expectEqual(canteen.sale(sale)?.kind, .collective)
        try await expectEqual(canteen.sale(sale)?.items.first?.parts.map(\.name), ["Борщ"])
        try await expectEqual(canteen.said(sale), ["ledger.charge.v1"])
        // A child of another class is none of this one's.
        try await expectEqual(canteen.confirm([canteen.timur]), 0)
        await #expect(throws: ConfirmMeal.Refused.notNow) { try await canteen.confirm(on: canteen.today + 1) }
        await #expect(throws: ConfirmMeal.Refused.notNow) { try await canteen.confirm(on: canteen.today - 7) }
        try await expectEqual(canteen.confirm(Set(), .breakfast), 0)
    }

    @Test("AC-05: the charge of a meal that is confirmed on a later day names the meal's day") func confirmedLater() async throws {
        try await canteen.open()
        try await canteen.serve()
        let confirm = ConfirmMeal(
            schoolClass: canteen.ownClass, day: canteen.today, meal: .lunch, ticks: MealTicks(eaten: [canteen.masha]), by: canteen.tutor)
        try await canteen.database.transaction { [canteen] in _ = try confirm.run(in: $0, outbox: canteen.outbox, at: canteen.now + 86_400)
        }
        let said = try await canteen.database.rows(
            "select convert_from(body, 'UTF8')::jsonb->'data'->>'what' from outbox where type = 'ledger.charge.v1'", as: String.self)
        expectEqual(said, ["Обед за \(Format(.russian).date(canteen.today))"])
        let sale = try #require(try await canteen.sale(ConfirmMeal.saleID(of: canteen.masha, .lunch, on: canteen.today)))
        expect(sale.day == canteen.today && sale.items.map(\.name) == ["Обед"] && sale.isConfirmedMeal)
    }

    @Test("D-02: who cannot pay is refused by himself, and pays once when there is money")
    func noMoney() async throws {
        try await canteen.open()
        try await canteen.serve()
        let ledger = LedgerOfTests(canteen, [:])
        try await canteen.confirm()
        try await ledger.answer(try await ledger.asked())
        let sale = ConfirmMeal.saleID(of: canteen.masha, .lunch, on: canteen.today)
        try await expectEqual(canteen.sale(sale)?.state, .refused)
        // The same form once more asks nobody.
        try await expectEqual(canteen.confirm(), 0)
        ledger.balances[canteen.masha] = Money(kopecks: 20_000)
        try await expectEqual(canteen.confirm(again: [canteen.masha]), 1)
        try await expectEqual(canteen.confirm(again: [canteen.masha]), 0)
        for _ in 1...2 { try await ledger.answer(try await ledger.asked()) }
        try await expectEqual(canteen.sale(sale)?.state, .completed)
        expectEqual(ledger.balances[canteen.masha], Money(kopecks: 12_000))
        try await expectEqual(canteen.confirm(again: [canteen.masha]), 0)
        try await expectEqual(
            canteen.said(sale),
            [
                "ledger.charge.v1", "canteen.sale.refused.v1", "ledger.charge.v1", "canteen.sale.completed.v1",
            ])
    }

    @Test("Nobody waits at a till for a class: what Ledger has not answered yet is not given up")
    func patience() async throws {
        try await canteen.open()
        try await canteen.serve()
        try await canteen.confirm()
        try await canteen.database.execute("update attempt set asked_at = now() - interval '1 hour'")
        let loop = GivingUpForgotten(context: JobContext(canteen.database, canteen.outbox))
        try await expectEqual(loop.giveUp(), 0)
    }
}

@Suite("Pages of requests", .serialized, .database(CanteenService.migrations)) struct RequestPagesTests {
    let canteen = CanteenOfTests()

    @Test("A teacher orders, the kitchen's counts follow, the tutor confirms, and the family reads by whose request it was")
    func day() async throws {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let home = "/canteen/classes/\(canteen.ownClass.text)"
            let tomorrow = canteen.today + 1
            let teacher = try await counter.reader(canteen.classTeacher, sections: ["class-meals"])
            try await expectEqual(teacher.get("/canteen/class-meals?day=\(tomorrow)").location, "\(home)/meals?day=\(tomorrow)")
            let page = try await teacher.get("\(home)/meals?day=\(tomorrow)")
            PagesTests.isWhole(page)
            #expect(page.body.contains("Заявку можно менять до") && page.body.contains("0 порций"))
            // What her page of the class shows of it.
            let eaters = try await teacher.get("\(home)/today")
            for text in ["Сегодня едят", "<b>Обед</b>: 0 из 1", "не едят:", "\(home)/meals"] {
                #expect(eaters.body.contains(text), "\(text)")
            }
            for wrong in ["[[", "{{"] { #expect(!eaters.body.contains(wrong)) }
            let place = "\(canteen.masha.text).lunch"
            try await expectEqual(
                teacher.post("\(home)/meals", ["day": tomorrow.iso, "seen": place, "eats": place, "until": "day"]).status,
                .seeOther)
            try await expectEqual(teacher.post("\(home)/meals", ["day": tomorrow.iso, "all": "breakfast"]).status, .seeOther)
            let cook = try await counter.reader(canteen.cook, sections: ["menu"])
            let portions = try await cook.get("/canteen/kitchen/portions?day=\(tomorrow)")
            PagesTests.isWhole(portions)
            for text in ["Завтрак: 1, Обед: 1", "Борщ", "1 × 250 г = 0,3 кг", "Нет заявки:", "7\u{a0}«А»"] {
                #expect(portions.body.contains(text), "\(text)")
            }
            // Today the kitchen cooks already.
            let late = try await teacher.post("\(home)/meals", ["day": canteen.today.iso, "seen": place, "eats": place, "until": "day"])
            expect(late.status == .unprocessableContent && late.body.contains("Этот день уже не изменить"))
            let tutor = try await counter.reader(canteen.tutor, sections: ["class-meals"])
            PagesTests.isWhole(try await tutor.get("/canteen/class-meals"))
            PagesTests.isWhole(try await tutor.get("\(home)/eaten?day=\(canteen.today)&meal=lunch"))
            try await expectEqual(
                tutor.post("\(home)/eaten", ["day": canteen.today.iso, "meal": "lunch", "eaten": canteen.masha.text]).status,
                .seeOther)
            let ledger = LedgerOfTests(canteen, [canteen.masha: Money(kopecks: 10_000)])
            try await ledger.answer(try await ledger.asked())
            try await expect(tutor.get("\(home)/eaten?day=\(canteen.today)&meal=lunch").body.contains("Оплачено: 1"))
            let purchases = try await counter.mother().get("/canteen/children/\(canteen.masha.text)/purchases")
            #expect(purchases.body.contains("по заявке классного руководителя") && purchases.body.contains("<details open>"))
            // The kitchen orders for whom it is asked to, and confirms nothing.
            try await expectEqual(cook.get("\(home)/meals").status, .ok)
            try await expectEqual(cook.get("\(home)/eaten").status, .notFound)
            try await expectEqual(teacher.get("/canteen/classes/\(canteen.otherClass.text)/meals").status, .notFound)
        }
    }

    @Test("The kitchen says until when is ordered")
    func rules() async throws {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            let cook = try await counter.reader(counter.canteen.cook, sections: ["menu"])
            let wrong = try await cook.post("/canteen/kitchen/orders", ["time": "рано", "day": "before"])
            expect(wrong.status == .unprocessableContent && wrong.body.contains("рано") && wrong.body.contains("Укажите время"))
            try await expectEqual(cook.post("/canteen/kitchen/orders", ["time": "15:30", "day": "same"]).status, .seeOther)
            let page = try await cook.get("/canteen/kitchen/portions").body
            // Which of them, depends on the hour.
            #expect(page.contains("Заявки принимают до 15:30") || page.contains("Приём заявок закрыт с 15:30"))
        }
    }
}
