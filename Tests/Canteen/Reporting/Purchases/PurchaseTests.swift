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

@testable import Canteen

/// What follows a sale: it is taken back, complained of, and set beside the books.
@Suite("After a sale", .serialized, .database(CanteenService.migrations)) struct PurchaseTests {
    let canteen = CanteenOfTests()

    /// A cashier sells tea on her page.
    private func sell(_ counter: Counter, _ cashier: Browser) async throws -> UUID {
        let sale = UUID.v7()
        async let answered: Void = counter.accepting(sale)
        let paid = try await cashier.post(
            "/canteen/till/sales", ["sale": sale.text, "card": CanteenOfTests.mashasCard, "item-\(canteen.tea.text)": "1"])
        try await answered
        expectEqual(paid.status, .ok)
        return sale
    }

    @Test(
        "A cashier takes her own sale back within an hour and says why; refusals since do not hinder her, and the family reads the reason"
    )
    func undone() async throws {
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cashier = try await counter.reader(canteen.cashier, sections: ["till"])
            let first = try await sell(counter, cashier)
            let last = try await sell(counter, cashier)
            func undo(_ sale: UUID, _ reason: String = "не тот товар") async throws -> Browser.Seen {
                try await cashier.post("/canteen/till/sales/\(sale.text)/undoing", ["reason": reason])
            }
            try await expectEqual(undo(last, " ").status, .unprocessableContent)
            // A child who could not pay has come since.
            let refused = UUID.v7()
            let selling = SellGoods(
                saleID: refused, school: canteen.school, till: nil, buyer: .person(canteen.masha),
                basket: Basket(lines: [.init(item: canteen.bun, quantity: 9)]), kind: .personal, soldAt: nil, localSequence: nil,
                soldBy: canteen.cashier)
            _ = try await canteen.database.transaction { [outbox = canteen.outbox] in
                try selling.run(now: canteen.now + 60, in: $0, outbox: outbox)
            }
            try await canteen.decline(refused)
            try await expect(cashier.get("/canteen/till").body.contains("/canteen/till/sales/\(last.text)/undoing"))
            func undoable(after seconds: Double) async throws -> Set<UUID> {
                Set(try await canteen.database.read { try RecentSale.of(canteen.cashier, at: canteen.now + seconds, in: $0).map(\.id) })
            }
            try await expectEqual(undoable(after: UndoSale.longest - 1), [first, last])
            try await expectEqual(undoable(after: UndoSale.longest + 1), [])
            for (by, seconds) in [(canteen.cashier, UndoSale.longest + 1), (canteen.cook, 0)] {
                let late = UndoSale(saleID: first, reason: "не тот товар", by: by)
                let refusal: UndoSale.Refused? = try await canteen.database.transaction { tx in
                    do {
                        try late.run(in: tx, outbox: canteen.outbox, at: canteen.now + seconds)
                        return nil
                    } catch let refused as UndoSale.Refused { return refused }
                }
                expectEqual(refusal, .tooLate)
            }
            let done = try await undo(last)
            PagesTests.isWhole(done)
            #expect(!done.body.contains("\(last.text)/undoing") && done.body.contains("\(first.text)/undoing"))
            try await expectEqual(undo(last).status, .conflict)
            try await expectEqual(canteen.sale(last)?.state, .completed)
            for _ in 1...2 { try await canteen.withdraw(last, wasPosted: true) }
            try await expectEqual(canteen.sale(last)?.state, .undone)
            try await expectEqual(
                canteen.said(last),
                [
                    "ledger.charge.v1", "canteen.sale.completed.v1", "ledger.charge.withdraw.v1", "canteen.sale.undone.v1",
                ])
            try await expect(!cashier.get("/canteen/till").body.contains("\(last.text)/undoing"))
            let purchases = try await counter.mother().get("/canteen/children/\(canteen.masha.text)/purchases")
            #expect(purchases.body.contains("не тот товар"))
            let shift = try await cashier.get("/canteen/till/shift")
            PagesTests.isWhole(shift)
            #expect(shift.body.contains("отменено: 1") && shift.body.contains("15\u{a0}₽"))
        }
    }

    @Test("CA-10: a mother complains of a purchase once, reads that the canteen looks into it, and its answer; others find nothing")
    func complaint() async throws {
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let sale = UUID.v7()
            try await canteen.sell(sale)
            try await canteen.accept(sale)
            let mother = try await counter.mother()
            let list = "/canteen/children/\(canteen.masha.text)/purchases"
            let path = "/canteen/children/\(canteen.masha.text)/purchases/\(sale.text)"
            try await expect(mother.get(list).body.contains(path))
            let page = try await mother.get(path)
            PagesTests.isWhole(page)
            #expect(
                page.body.contains("/ledger/children/\(canteen.masha.text)/charges/\(Attempt.chargeID(of: sale, number: 1).text)/refund"))
            let empty = try await mother.post(path, ["about": "other", "words": " "])
            expect(empty.status == .unprocessableContent && empty.body.contains("Напишите в двух словах"))
            for words in ["Чай <холодный>", "Ещё раз"] {
                try await expectEqual(mother.post(path, ["about": "quality", "words": words]).status, .seeOther)
            }
            try await expect(mother.get(list).body.contains("передано в столовую"))
            let told = try await mother.get(path)
            PagesTests.isWhole(told)
            expect(told.body.contains("Чай &lt;холодный&gt;") && !told.body.contains("Ещё раз") && !told.body.contains("name=\"about\""))

            let cook = try await counter.reader(canteen.cook, sections: ["menu"])
            try await expect(cook.get("/canteen/kitchen").body.contains("1 жалоба ждёт ответа"))
            let waiting = try await cook.get("/canteen/complaints")
            PagesTests.isWhole(waiting)
            let address = String(try #require(waiting.body.firstMatch(of: /action="(\/canteen\/complaints\/[^"#]+)/)?.output.1))
            try await expectEqual(cook.post(address, ["answer": ""]).status, .unprocessableContent)
            try await expectEqual(cook.post(address, ["state": "taken", "answer": ""]).status, .seeOther)
            try await expect(mother.get(path).body.contains("столовая разбирается"))
            try await expectEqual(cook.post(address, ["answer": "Починили титан"]).status, .seeOther)
            try await expectEqual(cook.post(address, ["answer": "Передумали"]).status, .notFound)
            PagesTests.isWhole(try await cook.get("/canteen/complaints"))
            let said = try await canteen.database.rows(
                "select convert_from(body, 'UTF8')::jsonb->'data'->>'answer' from outbox where type = 'canteen.complaint.answered.v1'",
                as: String.self)
            expectEqual(said, ["Починили титан"])
            let answered = try await mother.get(path)
            PagesTests.isWhole(answered)
            // It may go on.
            #expect(answered.body.contains("Починили титан") && answered.body.contains("name=\"about\""))

            let other = try await counter.reader(canteen.otherMother, kids: [.init(id: canteen.timur, name: "Тимур", accent: "sea")])
            try await expectEqual(other.get(path).status, .notFound)
            // Somebody else's purchase under one's own child.
            try await expectEqual(other.get(path.replacing(canteen.masha.text, with: canteen.timur.text)).status, .notFound)
            try await expectEqual(other.post(address, ["answer": "Нет"]).status, .notFound)
        }
    }

    @Test("CA-02 to CA-05, AC-06: a pupil reads what he bought and for how much; not why he was refused, and nothing of complaints")
    func ownPurchases() async throws {
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let sold = UUID.v7()
            let refused = UUID.v7()
            try await canteen.sell(sold)
            try await canteen.accept(sold)
            try await canteen.sell(refused, of: [(canteen.bun, 9)])
            try await canteen.decline(refused)
            let list = "/canteen/children/\(canteen.masha.text)/purchases"
            let mother = try await counter.mother()
            try await expectEqual(mother.post("\(list)/\(sold.text)", ["about": "quality", "words": "Чай холодный"]).status, .seeOther)
            try await expect(mother.get(list).body.contains("Не хватает денег"))

            let masha = try await counter.reader(canteen.masha, isPupil: true)
            try await expect(masha.get("/canteen/meals").body.contains(list))
            let page = try await masha.get(list)
            PagesTests.isWhole(page)
            expect(page.body.contains("Чай") && page.body.contains("15\u{a0}₽") && page.body.contains("личная покупка"))
            for hidden in ["Не хватает денег", "sale-\(refused.text)", "передано в столовую", "/bans", "/ledger/", "Что-то не так?"] {
                #expect(!page.body.contains(hidden), "\(hidden)")
            }
            let one = try await masha.get("\(list)/\(sold.text)")
            PagesTests.isWhole(one)
            expect(one.body.contains("15\u{a0}₽") && !one.body.contains("холодный") && !one.body.contains("name=\"about\""))
            #expect(!one.body.contains("/refund"))
            try await expectEqual(masha.get("\(list)/\(refused.text)").status, .notFound)
            try await expectEqual(masha.post("\(list)/\(sold.text)", ["about": "quality", "words": ""]).status, .notFound)
        }
    }

    @Test("A day's sales stand beside the charges: what is not charged, charged otherwise, unknown, given back or missing is named")
    func dayReport() async throws {
        try await canteen.open()
        func report() async throws -> DayReport {
            try await canteen.database.read { [canteen] in try DayReport(school: canteen.school, day: canteen.today, in: $0) }
        }
        func accepted(_ sale: UUID, _ kopecks: Int64 = 1_500, on day: Day) -> Received<ChargeAccepted> {
            Received(
                ChargeAccepted(
                    chargeID: Attempt.chargeID(of: sale, number: 1), saleID: sale, attempt: 1, personID: canteen.masha,
                    amount: Money(kopecks: kopecks), kind: .personal, what: "Чай", day: day, postedAt: canteen.now,
                    account: canteen.account(version: 1)))
        }
        let right = UUID.v7()
        let late = UUID.v7()
        let dearer = UUID.v7()
        let waiting = UUID.v7()
        let unknown = UUID.v7()
        try await canteen.sell(right)
        try await canteen.accept(right)
        try await expect(report().differences.isEmpty)
        for sale in [late, dearer, waiting] { try await canteen.sell(sale) }
        let answers = [
            accepted(late, on: canteen.today + 1), accepted(dearer, 1_600, on: canteen.today), accepted(unknown, on: canteen.today),
        ]
        for _ in 1...2 {
            try await canteen.database.transaction { [outbox = canteen.outbox] in
                try WhenLedgerAnswers.accepted(answers, in: $0, outbox: outbox)
            }
        }
        let refund = Received(
            RefundPosted(
                refundID: .v7(), chargeID: Attempt.chargeID(of: right, number: 1), saleID: right, personID: canteen.masha,
                amount: Money(kopecks: 500), kind: .personal, what: "Чай", reason: "Остыл", askedBy: canteen.mother,
                confirmedBy: canteen.tutor,
                postedAt: canteen.now, account: canteen.account(version: 2)))
        for _ in 1...2 { try await canteen.database.transaction { try KnownCharges.remember([refund], in: $0) } }
        let found = try await report()
        let kinds = found.differences.map(\.kind)
        expectEqual(kinds.count, 5)
        for kind in [
            .chargedOn(canteen.today + 1), .charged(Money(kopecks: 1_600)), .notAnswered, .unknown("Чай"), .returned(Money(kopecks: 500)),
        ] as [DayReport.Difference.Kind] { #expect(kinds.contains(kind), "\(kind)") }
        expectEqual(found.places, [.init(place: "", count: 3, sold: Money(kopecks: 4_500), charged: Money(kopecks: 3_100))])
        expectEqual(DayReport.missing(among: [3, 1, 4, 8, 200, 201]), [2, 5, 6, 7])
    }

    @Test("What Ledger has booked of a day is held against what it told of each charge")
    func booked() async throws {
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cashier = try await counter.reader(canteen.cashier, sections: ["till"])
            let sale = UUID.v7()
            try await canteen.sell(sale)
            try await canteen.accept(sale)
            func page(_ version: Int64, _ count: Int, _ kopecks: Int64) async throws -> String {
                let booked = DayBooked(
                    bookID: canteen.school, version: version, schoolID: canteen.school, day: canteen.today, count: count,
                    amount: Money(kopecks: kopecks), until: canteen.now + 60)
                try await canteen.database.transaction { try BookedDay.remember(Received(booked), in: $0) }
                let seen = try await cashier.get("/canteen/till/day")
                PagesTests.isWhole(seen)
                return seen.body
            }
            let right = try await page(2, 1, 1_500)
            #expect(right.contains("По данным учёта: 1 списание, 15\u{a0}₽") && right.contains("Всё проданное списано"))
            #expect(!right.contains("/ledger/settlement"), "a cashier keeps no books")
            try await expect(page(1, 9, 99_900).contains("По данным учёта: 1 списание"), "an older message changes nothing")
            let more = try await page(3, 2, 4_000)
            #expect(more.contains("По данным учёта на 25\u{a0}₽ больше, чем сообщено столовой.") && !more.contains("Всё проданное списано"))
        }
    }

    @Test("The day's report is the cashier's and the accountant's")
    func dayReportPage() async throws {
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let cashier = try await counter.reader(canteen.cashier, sections: ["till"])
            PagesTests.isWhole(try await cashier.get("/canteen/till/day"))
            _ = try await sell(counter, cashier)
            let right = try await cashier.get("/canteen/till/day")
            PagesTests.isWhole(right)
            #expect(right.body.contains("Всё проданное списано"))
            try await canteen.sell(.v7())
            let page = try await cashier.get("/canteen/till/day")
            PagesTests.isWhole(page)
            #expect(page.body.contains("продано, но со счёта ещё не списано") && !page.body.contains("Всё проданное списано"))
            let accountant = UUID.v7()
            let rights = RightsChanged(
                personID: accountant, version: 1, roles: [RoleHeld(schoolID: canteen.school, role: .accountant, classID: nil)], children: []
            )
            try await canteen.database.transaction { try Directory.apply([Told(rights)], in: $0) }
            PagesTests.isWhole(try await counter.reader(accountant, sections: ["desk"]).get("/canteen/sales"))
            try await expectEqual(counter.mother().get("/canteen/sales").status, .notFound)
            try await expectEqual(cashier.get("/canteen/sales").status, .notFound)
        }
    }

    @Test("BY-10: an accountant's look at the name behind an account is logged, and another school's accountant finds nothing")
    func accountOwner() async throws {
        let looks: LookBook = LookBook()
        try await Counter.story(canteen, looks: looks) { counter in
            let named: PersonChanged = PersonChanged(
                personID: canteen.masha, version: 1, name: PersonName(surname: "Ким", given: "Маша"), gender: .female, accent: .sea,
                isPupil: true)
            try await canteen.database.transaction { try Directory.apply([Told(named)], in: $0) }
            for isOwn in [false, true] {
                let role: RoleHeld = RoleHeld(schoolID: isOwn ? canteen.school : .v7(), role: .accountant)
                let rights: RightsChanged = RightsChanged(personID: .v7(), version: 1, roles: [role], children: [])
                try await canteen.database.transaction { try Directory.apply([Told(rights)], in: $0) }
                let path: String = "/canteen/children/\(canteen.masha.text)/account-owner"
                let seen: Browser.Seen = try await counter.reader(rights.personID).get(path)
                expect(seen.status == (isOwn ? .ok : .notFound) && seen.body.contains("Маша") == isOwn)
                expectEqual(looks.count, isOwn ? 1 : 0)
            }
        }
    }
}
