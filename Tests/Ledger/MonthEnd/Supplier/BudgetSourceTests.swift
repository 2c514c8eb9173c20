import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

extension SchoolOfTests {
    /// Says which budget pays the category of a rate, as `lunch` names it.
    func assign(rate: Int64, to budget: MealBudget) async throws {
        try await database.execute(
            """
            insert into meal_category (id, school_id, version, title, kind, grade_from, grade_to, meals, budget, rates, ended)
            values (\(UUID.derived(from: school, "category \(rate)")), \(school), 1, \("Категория \(rate)"), 'document', 1, 11,
                '{lunch}', \(budget.rawValue), '[]', false)
            on conflict (id) do update set budget = excluded.budget
            """)
    }

    fileprivate func feedThreeBudgets() async throws {
        try await assign(rate: 7_109, to: .federal)
        try await assign(rate: 16_804, to: .regional)
        try await assign(rate: 8_200, to: .municipal)
        try await feedTheExample()
    }

    func closeOctober() async throws {
        try await database.transaction { tx in
            try tx.execute(
                """
                insert into meal_signers (school_id, head, chief_accountant, author, telephone, set_by, set_at)
                values (\(school), 'Главнова Г. Г.', 'Балансова Б. Б.', 'Счётова С. С.', '123-45-67', \(accountant), \(now))
                """)
            try CloseMealMonth(school: school, month: october, by: accountant).run(in: tx, outbox, at: now)
        }
    }

    fileprivate func dues() async throws -> [String] {
        try await database.read { try $0.supplierAccount(of: school) }.dues.open.map {
            "\($0.month.iso) \($0.fund) \($0.left.kopecks)"
        }
    }
}

@Suite("The sources of an act", .database(LedgerService.migrations)) struct BudgetSourceTests {
    let school = SchoolOfTests()

    private static let federalCode = "905070202101L3040244"

    private static func payment(_ amount: String, from source: String, number: Int) -> [String: String] {
        [
            "id": UUID.v7().text, "month": "2026-10", "source": source, "amount": amount, "day": "10.11.2026",
            "number": "\(number)",
        ]
    }

    @Test("SM-11, EX-9: each budget has its column, subtotal, debt and order, and keeps them after the closing")
    func threeBudgets() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let root = "/ledger/schools/\(school.school.text)"
            try await school.feedThreeBudgets()
            let mistyped: [String: String] = SupplierPaymentTests.payer.merging(["kbk-federal": "905 0702"]) { $1 }
            try await expect(accountant.post("\(root)/supplier/details", mistyped).body.contains("В КБК 20 знаков"))
            let payer: [String: String] = mistyped.merging(["kbk-federal": "905 0702 02101l3040 244"]) { $1 }
            for side in [SupplierPaymentTests.supplier, payer] {
                try await expectEqual(accountant.post("\(root)/supplier/details", side).status, .seeOther)
            }
            try await school.closeOctober()
            try await school.assign(rate: 7_109, to: .municipal)
            let pdf: Data = try await accountant.bytes("\(root)/act.pdf?month=2026-10")
            let printed: String = try await SchoolOfTests.words(ofPDF: pdf)
            for text in [
                "Обед, ОВЗ 17 168,04 2856,68 0,00 2856,68 0,00 0,00", "5793,03 1066,35 2856,68 820,00 1050,00",
                "Федеральный бюджет (КБК \(Self.federalCode)), ₽: 1066,35", "Региональный бюджет, ₽: 2856,68",
            ] { #expect(printed.contains(text), "\(text) in \(printed)") }
            let lines: String = try await accountant.get("\(root)/act/lines.json?month=2026-10&payer=regional").body
            #expect(lines.contains(#""total":285668"#))
            let owed: [String] = ["2026-10 accounts 105000", "2026-10 municipal 82000", "2026-10 regional 285668"]
            try await expectEqual(school.dues(), owed + ["2026-10 federal 106635"])
            let tooMuch = try await accountant.post(
                "\(root)/supplier/payments", Self.payment("1066,36", from: "federal", number: 1))
            expect(tooMuch.status == .unprocessableContent && tooMuch.body.contains("из этого источника"))
            let paid = try await accountant.post(
                "\(root)/supplier/payments", Self.payment("1066,35", from: "federal", number: 1))
            let address = String(try #require(paid.location).prefix { $0 != "?" })
            let order: String = try await SchoolOfTests.text(ofOrder: accountant.bytes("\(address)/order.txt"))
            #expect(
                order.contains("НазначениеПлатежа=(КБК \(Self.federalCode)) Оплата") && !order.contains("ПоказательКБК")
            )
            try await expectEqual(school.dues(), owed)
            try await expect(
                accountant.get("\(root)/supplier?month=2026-10&source=regional").body.contains(
                    #"value="2856,68""#))
            try await expect(accountant.get("/ledger/desk").body.contains("Неоплаченные акты поставщика"))
            // A program of the last release names no source.
            _ = try await accountant.post("\(root)/supplier/payments", Self.payment("4726,68", from: "", number: 2))
            let split: String = try await accountant.get("\(root)/supplier").body
            #expect(split.contains("Платежами без источника покрыто: лицевые счета"))
            try await expect(school.dues().isEmpty)
            try await expect(!accountant.get("/ledger/desk").body.contains("Неоплаченные акты поставщика"))
            try await expect(school.firstDifference() == nil)
        }
    }

    @Test("SM-12: an act that was signed with one column for the budget stays so") func signedBefore() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            try await school.feedThreeBudgets()
            _ = try await school.database.transaction { tx in
                try tx.execute(
                    """
                    insert into closed_month (school_id, month, closed_at, wording)
                    values (\(school.school), \(school.october.first), \(school.now),
                        \(JSON(MonthWording(of: school.school, in: tx)))::jsonb - 'isActBySource')
                    """)
            }
            let pdf: Data = try await accountant.bytes("/ledger/schools/\(school.school.text)/act.pdf?month=2026-10")
            let printed: String = try await SchoolOfTests.words(ofPDF: pdf)
            #expect(printed.contains("5793,03 4743,03 1050,00") && !printed.contains("Федеральный"), "\(printed)")
            try await expectEqual(school.dues().count, 4)
        }
    }

    @Test("One source never pays for another, and debts less advances are the whole debt") func apart() {
        var random = SeededGenerator(seed: 57)
        let months: [Month] = (0..<3).map { Month(of: Day(daysSince1970: 20_700 + $0 * 31)) }
        for round in 1...200 {
            func sum() -> Money { .roubles(.random(in: -10...60, using: &random)) }
            let acts: [SupplierAccount.Act] = months.map {
                .init(
                    month: $0, shares: Shares(amount: sum(), budget: sum(), federal: sum(), regional: sum()),
                    isClosed: true)
            }
            let funds: [Fund?] = Fund.allCases + (round % 2 == 0 ? [nil] : [])
            let payments: [SupplierPayment] = (1...4).map { number in
                SupplierPayment(
                    id: .v7(), amount: .roubles(.random(in: 1...90, using: &random)), paidOn: months[0].first,
                    number: number, month: .random(using: &random) ? months.randomElement(using: &random) : nil,
                    reverses: nil, reason: "", fund: funds.randomElement(using: &random) ?? nil)
            }
            let account = SupplierAccount(acts: acts, payments: payments)
            let (open, ahead) = account.dues
            expectEqual(open.map(\.left).total - Array(ahead.values).total, account.debt())
            for fund in Fund.allCases where round % 2 == 1 {
                let served: Money = acts.map { $0.shares.part(of: fund) }.total
                let paid: Money = payments.filter { $0.fund == fund }.map(\.amount).total
                expectEqual(open.filter { $0.fund == fund }.map(\.left).total, max(.zero, served - paid))
            }
        }
    }

    @Test("SM-3: of a basket of two meals each row gets the source of its own meal") func twoMeals() {
        let month = Month(of: Day(daysSince1970: 20_750))
        let portions: [SoldPortions] = [
            SoldPortions(meal: "breakfast", ration: "", price: .roubles(75), quantity: 1),
            SoldPortions(meal: "lunch", ration: "", price: .roubles(110), quantity: 1),
        ]
        let line = MealLine(
            day: month.first, classMeal: nil, portions: portions, isPartial: false,
            shares: Shares(amount: .roubles(185), budget: .roubles(181)),
            budgetOfMeals: ["breakfast": .roubles(71), "lunch": .roubles(110)],
            claims: [
                .init(meal: "lunch", category: .v7(), amount: .roubles(110), source: .regional),
                .init(meal: "breakfast", category: .v7(), amount: .roubles(71), source: .federal),
            ])
        let parts: [[Int64]] = line.parts(in: month).map { row in Fund.allCases.map { row.shares.part(of: $0).kopecks }
        }
        expectEqual(parts, [[7_100, 0, 0, 400, 0], [0, 11_000, 0, 0, 0]])
    }

    @Test("EX-8: a payee at the Treasury gets its fields, and a long purpose is cut to what banks take")
    func treasury() async throws {
        let payee = BankParty(
            name: "УФК по г. Москве (Комбинат питания)", inn: "7707083893", kpp: "770701001",
            account: "03224643450000007300", bank: "ГУ Банка России по ЦФО", city: "Москва", bic: "004525988",
            correspondent: "40102810545370000003", kbk: "00000000000000000130", oktmo: "45382000")
        let order = PaymentOrder(
            number: 1, day: school.today, amount: .roubles(1), payer: payee, payee: payee,
            subject: String(repeating: "я", count: 300), expenseCode: Self.federalCode)
        expect(order.purpose.count == 210 && order.purpose.hasSuffix("я. Без НДС."))
        let program = """
            import sys
            from client_bank_exchange_1c import Document
            (order,) = Document.from_text(open(sys.argv[1], encoding="cp1251").read())
            order.tax.to_text(validate=True)
            print(order.tax.originator_status, order.tax.kbk, order.tax.okato, end="")
            """
        let read: String = try await SchoolOfTests.read(order.bytes(madeOn: school.today), ending: "txt", by: program)
        expectEqual(read, "08 00000000000000000130 45382000")
    }

    @Test("SM-6: a month's account has its opening balance and what was transferred") func openingBalances()
        async throws
    {
        try await school.open()
        let start: Date = SchoolZone.moscow.start(of: school.october.first)
        try await school.topUp(school.masha, 300, at: start - 3_600)
        try await school.topUp(school.masha, 500, at: start + 3_600)
        try await school.database.transaction { [school] tx in
            try TransferInFamily(
                id: .v7(), from: school.masha, to: school.egor, amount: .roubles(100), by: school.mother
            )
            .run(in: tx, school.outbox, at: start + 7_200)
        }
        try await school.lunch(school.masha, on: school.october.first + 1, "все", 11_000)
        try await school.topUp(school.masha, 77)
        let accounts: [MealMonthAccount] = try await school.database.read { [school] tx in
            try MonthBooks.of(school.school, in: tx)?.accounts(in: school.october, tx) ?? []
        }
        let expected = MealMonthAccount(
            personID: school.masha, paidIn: .roubles(500), balance: .roubles(590), opening: .roubles(300),
            transferred: .roubles(-100))
        #expect(accounts.contains(expected), "\(accounts)")
    }
}

extension SchoolOfTests {
    static func text(ofOrder file: Data) async throws -> String {
        try await read(file, ending: "txt", by: "import sys; print(open(sys.argv[1], encoding='cp1251').read())")
    }
}
