import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Ledger

extension SchoolOfTests {
    /// A lunch for 110 roubles; what is paid beyond that is the buffet's.
    fileprivate func inCash(
        _ roubles: Int64, on day: Day, id: UUID = .v7(), isUndone: Bool = false
    ) -> CashSaleChanged {
        let lunch = SoldPortions(meal: "lunch", ration: "5-11 классы", price: .roubles(110), quantity: 1)
        return CashSaleChanged(
            saleID: id, schoolID: school, day: day, amount: .roubles(roubles), what: "Обед",
            portions: roubles >= 110 ? [lunch] : nil, soldAt: now, isUndone: isUndone)
    }

    fileprivate func book(_ sales: CashSaleChanged...) async throws {
        try await database.transaction { tx in
            for sale in sales { try CashSales.book(sale, in: tx, at: now) }
        }
    }

    fileprivate func act(_ month: Month) async throws -> SupplierAct {
        try await database.read { try $0.supplierAct(of: school, month: month) }
    }

    fileprivate func close(_ month: Month) async throws {
        try await database.transaction { tx in
            try tx.execute(
                """
                insert into meal_signers (school_id, head, chief_accountant, author, telephone, set_by, set_at)
                values (\(school), 'Главнова', 'Балансова', 'Счётова', '123-45-67', \(accountant), \(now))
                """)
            try CloseMealMonth(school: school, month: month, by: accountant).run(in: tx, outbox, at: now)
        }
    }
}

@Suite("Sales for cash", .database(LedgerService.migrations)) struct CashSaleTests {
    let school = SchoolOfTests()

    @Test(
        "SM-11, SM-12: told twice and in any order, each sale stands once, and a closed act never changes",
        arguments: Seeds.of(UInt64(1)...6))
    func history(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        try await school.open()
        var messages: [CashSaleChanged] = []
        var standing: Money = .zero
        for _ in 1...20 {
            let roubles: Int64 = Int64.random(in: 1...200, using: &dice)
            let day: Day = school.today + Int.random(in: -45...2, using: &dice)
            let sale: CashSaleChanged = school.inCash(roubles, on: day, id: dice.uuid())
            messages += [sale, sale]
            if Int.random(in: 0...2, using: &dice) == 0 {
                messages += Array(repeating: school.inCash(roubles, on: day, id: sale.saleID, isUndone: true), count: 2)
            } else {
                standing += sale.amount
            }
        }
        messages.shuffle(using: &dice)
        for message in messages.prefix(20) { try await school.book(message) }
        try await school.close(school.october)
        let signed: SupplierAct = try await school.act(school.october)
        for message in messages.dropFirst(20) { try await school.book(message) }
        let open: SupplierAct = try await school.act(school.october.next)
        try await expectEqual(school.act(school.october), signed, "seed \(seed)")
        expect(signed.shares.cash + open.shares.cash == standing && signed.total + open.total == standing)
        expect(open.due == .zero && open.parents == .zero && open.budget == .zero)
        let account: SupplierAccount = try await school.database.read { [school] in
            try $0.supplierAccount(of: school.school)
        }
        expect(account.debt() == .zero && account.dues.open.isEmpty && account.dues.ahead.isEmpty)
        let cash: [Money] = account.acts.map(\.shares.cash)
        expectEqual(cash.total, standing, "seed \(seed)")
        try await expect(school.firstDifference() == nil)
    }

    @Test(
        "SM-11: cash for a family's share is booked once in any order, and the supplier is due only the budget's part",
        arguments: Seeds.of(UInt64(1)...6))
    func shares(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        let school: SchoolOfTests = school
        try await school.open()
        let lunch = SoldPortions(meal: "lunch", ration: "5-11 классы", price: .roubles(80), quantity: 1)
        let covered = CoveredPortion(meal: "lunch", price: lunch.price, covers: [MealCover(categoryID: .v7(), rate: .roubles(75))])
        let parts: [CashShareChanged.Part] = [.init(portions: lunch, amount: .roubles(5)), .init(portions: nil, amount: .roubles(15))]
        var messages: [@Sendable (borrowing Transaction) throws -> Void] = []
        for place in 0..<6 {
            let sale: UUID = dice.uuid()
            let day: Day = school.today - place * 7
            let states: [CashShareChanged] = [false, true].map {
                .init(
                    saleID: sale, personID: school.masha, schoolID: school.school, day: day, parts: parts, by: school.accountant,
                    isUndone: $0)
            }
            let charge = Charge(
                chargeID: dice.uuid(), saleID: sale, attempt: 1, personID: school.masha, amount: .roubles(95), kind: .personal,
                what: "Обед; Чай", soldAt: school.now, offlineDay: day, mealDay: day, portions: [lunch],
                benefit: MealBenefit(schoolID: school.school, grade: 5, portions: [covered]), cash: states[0])
            messages.append { try WhenChargeIsAsked(now: school.now).react(to: [Received(charge)], in: $0, school.outbox) }
            messages.append { try CashShares.book(states[0], in: $0, school.outbox, at: school.now) }
            guard place.isMultiple(of: 3) else { continue }
            messages.append { _ = try $0.withdraw([school.withdrawal(of: charge)], at: school.now) }
            messages.append { try CashShares.book(states[1], in: $0, school.outbox, at: school.now) }
        }
        for message in (messages + messages).shuffled(using: &dice) { try await school.database.transaction { try message($0) } }
        try await school.close(school.october)
        try await expectEqual(school.account(school.masha)?.balance, .zero)
        for month in [school.october, school.october.next] {
            let act: SupplierAct = try await school.act(month)
            expectEqual(act.shares, Shares(amount: .roubles(190), budget: .roubles(150), cash: .roubles(40)), "seed \(seed)")
            #expect(act.rows.allSatisfy { $0.shares.parents == .zero && $0.count == 2 })
        }
        try await expectEqual(school.database.read { try $0.supplierAccount(of: school.school).debt() }, .roubles(300))
        try await expectEqual(school.firstDifference(), nil)
    }

    @Test("BY-01: a sum that is none, and a known sale with another sum, are parked") func parked() async throws {
        try await school.open()
        let sale: CashSaleChanged = school.inCash(50, on: school.today)
        try await school.book(sale)
        for wrong in [school.inCash(0, on: school.today), school.inCash(60, on: school.today, id: sale.saleID)] {
            await #expect(throws: Unacceptable.self) { try await school.book(wrong) }
        }
        try await expectEqual(school.act(Month(of: school.today)).total, .roubles(50))
    }

    @Test("A day with nothing but cash is published too") func day() async throws {
        try await school.open()
        let days = PublishBookedDays(context: JobContext(school.database, school.outbox))
        for (minutes, roubles) in [(1.0, 40), (2.0, 25)] as [(Double, Int64)] {
            try await school.book(school.inCash(roubles, on: school.today))
            try await expectEqual(days.round(at: school.now + minutes * 60), 1)
        }
        let told: [DayBooked] = try await school.database.read {
            try PublishBookedDays.told(KeysetPage(limit: 9), in: $0)
        }
        expect(told.count == 1 && told.first?.cash == .roubles(65) && told.first?.amount == .zero)
    }

    @Test("SM-11, EX-3: staff and cash have columns in the act, and the supplier is due all but the cash")
    func papers() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let teacher: UUID = .v7()
            try await school.employ(teacher, at: [school.school])
            for buyer in [teacher, school.timur] {
                try await school.topUp(buyer, 500)
                try await school.lunch(buyer, on: school.today, "5-11 классы", 11_000)
            }
            try await school.close(school.october)
            try await school.book(school.inCash(125, on: school.today), school.inCash(30, on: school.october.first))
            let month: Month = school.october.next
            let act: SupplierAct = try await school.act(month)
            expect(act.rows.first?.count == 3 && act.rows.last?.key.corrected == school.october.first)
            expectEqual(act.shares, Shares(amount: .roubles(375), staff: .roubles(110), cash: .roubles(155)))
            expect(act.parents == .roubles(110) && act.due == .roubles(220))

            let accountant: Browser = try await cabinet.bookkeeper()
            let root = "/ledger/schools/\(school.school.text)"
            let printed: String = try await SchoolOfTests.words(ofPDF: accountant.bytes("\(root)/act.pdf?month=2026-11"))
            #expect(printed.contains("3 110,00 330,00 110,00 110,00 110,00"))
            #expect(printed.contains("Получено поставщиком наличными") && printed.contains("220,00"))
            let settlement: String = try await accountant.get("/ledger/settlement.json?month=2026-11").body
            for figure in [#""dueToSupplier":22000"#, #""owedToSupplier":22000"#, #""staff":11000"#, #""cash":15500"#] {
                #expect(settlement.contains(figure), "\(figure)")
            }
            let moves = "act/movements?month=2026-11&payer=cash&day=\(school.today.iso)"
            for page in ["month?month=2026-11", "supplier", "supplier/statement", moves] {
                let body: String = try await accountant.get("\(root)/\(page)").body
                #expect(body.lowercased().contains("наличными") && !body.contains("[["), "\(page)")
            }
            let sheets: [MealMonthAccount] = try await school.database.read { tx in
                try MonthBooks.of(school.school, in: tx)?.accounts(in: month, tx) ?? []
            }
            expectEqual(Set(sheets.map(\.personID)), Set(school.children))

            let zip = try #require(Archive(try await accountant.bytes("\(root)/export.zip")))
            let cash = String(decoding: try zip.content(of: "cash.csv") ?? Data(), as: UTF8.self)
            #expect(cash.contains(";2026-10-01;2026-11;продажа;Обед;\"30,00\""))
            expect(String(decoding: try zip.content(of: "accounts.csv") ?? Data(), as: UTF8.self).contains(";сотрудник;"))
        }
    }
}
