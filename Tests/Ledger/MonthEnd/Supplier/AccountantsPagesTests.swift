import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger
@testable import Web

@Suite("The accountant's pages", .database(LedgerService.migrations)) struct AccountantsPagesTests {
    let school: SchoolOfTests = SchoolOfTests()

    private var root: String { "/ledger/schools/\(school.school.text)" }

    /// Serves free lunches for 1,000 ₽ in October and for 250 ₽ in November.
    private func feed() async throws {
        try await school.lunch(school.masha, on: school.october.first, "все", 100_000, rate: 100_000)
        try await school.lunch(school.masha, on: school.today, "все", 25_000, rate: 25_000)
    }

    /// Records a payment for October, and returns the address of its page.
    private func pay(_ amount: String, number: Int, by accountant: Browser) async throws -> String {
        let form: [String: String] = [
            "id": UUID.v7().text, "month": "2026-10", "amount": amount, "day": "10.11.2026", "number": "\(number)",
        ]
        let sent: Browser.Seen = try await accountant.post("\(root)/supplier/payments", form)
        return String(try #require(sent.location).prefix { $0 != "?" })
    }

    @Test("«Сегодня» asks to close a month that is over, and «Лицевой счёт» lists no queue") func monthToClose() async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await cabinet.bookkeeper()
            try await feed()
            _ = try await PublishMealMonths(context: JobContext(school.database, school.outbox)).round(at: school.now)
            let today: String = try await accountant.get("/ledger/desk").body
            for text in ["<h1>Сегодня</h1>", "Закрыть месяц: октябрь", "\(root)/month?month"] { expect(today.contains(text), "\(text)") }
            expect(!today.contains("Закрыть месяц: ноябрь"))
            let lookup: String = try await accountant.get("/ledger/desk?part=account").body
            expect(lookup.contains("<h1>Лицевой счёт</h1>"))
            expect(!lookup.contains("Закрыть месяц"))
            try await school.closeOctober()
            try await expect(!accountant.get("/ledger/desk").body.contains("Закрыть месяц"))
        }
    }

    @Test("«Сегодня» asks to close a month that has only cash sales or only compensation", arguments: [true, false])
    func monthWithoutCharges(isCash: Bool) async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await cabinet.bookkeeper()
            try await expect(!accountant.get("/ledger/desk").body.contains("Закрыть месяц"))
            let first: Day = school.october.first
            let sale: SQL = """
                insert into cash_movement (sale_id, source, target, school_id, amount, day, month, what, made_at)
                values (\(UUID.v7()), 'buyers', 'drawer', \(school.school), 100, \(first), \(first), 'Обед', \(school.now))
                """
            let rates: [MealRate] = [MealRate(from: first, amount: .roubles(100))]
            let document: SQL = """
                with home as (
                    insert into meal_category (id, school_id, version, title, kind, grade_from, grade_to, meals, budget, rates, ended)
                    values (\(UUID.v7()), \(school.school), 1, 'На дому', 'home', 1, 11, '{}', 'regional', \(JSON(rates)), false)
                    returning id
                )
                insert into meal_entitlement (id, category_id, school_id, person_id, valid_from, ended, version)
                select \(UUID.v7()), id, \(school.school), \(school.masha), \(first), false, 1 from home
                """
            try await school.database.transaction { _ = try $0.execute(isCash ? sale : document) }
            try await expect(accountant.get("/ledger/desk").body.contains("Закрыть месяц: октябрь"))
            try await school.closeOctober()
            try await expect(!accountant.get("/ledger/desk").body.contains("Закрыть месяц"))
        }
    }

    @Test("The closing form warns of an earlier month that has only cash sales") func earlierMonthInCash() async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await cabinet.bookkeeper()
            let page: String = "\(root)/month?month=2026-10"
            try await expect(!accountant.get(page, accept: "application/json").body.contains("Первый открытый"))
            let day: Day = school.october.previous.first
            try await school.database.execute(
                """
                insert into cash_movement (sale_id, source, target, school_id, amount, day, month, what, made_at)
                values (\(UUID.v7()), 'buyers', 'drawer', \(school.school), 100, \(day), \(day), 'Обед', \(school.now))
                """)
            try await expect(accountant.get(page, accept: "application/json").body.contains("Первый открытый — сентябрь"))
        }
    }

    @Test("«Сегодня» has the statement and the desk's sums, and «Лицевой счёт» the search and the receipts") func twoPages() async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await cabinet.bookkeeper()
            try await school.topUp(school.masha, 500, receipt: "ПКО-7")
            let today: String = try await accountant.get("/ledger/desk").body
            let lookup: String = try await accountant.get("/ledger/desk?part=account").body
            for text in ["Загрузить выписку</h2>", "\(root)/cash\""] { expect(today.contains(text) && !lookup.contains(text), "\(text)") }
            for text in ["ПКО-7", #"name="code""#] { expect(lookup.contains(text) && !today.contains(text), "\(text)") }
        }
    }

    @Test("Each unpaid month has a link that names the sum of its form") func offers() async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await cabinet.bookkeeper()
            try await feed()
            try await school.closeOctober()
            let json: String = try await accountant.get("\(root)/supplier.json").body
            let page: [String: Any] = try #require(JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any])
            let offers: [[String: Any]] = try #require((page["sources"] as? [[String: Any]])?.first?["offers"] as? [[String: Any]])
            expectEqual(offers.map { $0["amount"] as? Int }, [100_000, 25_000])
            for (offer, (words, roubles)) in zip(offers, [("Оплатить", "1000"), ("Внести аванс", "250")]) {
                let title: String = try #require(offer["title"] as? String)
                expect(title.filter { !$0.isWhitespace }.hasPrefix(words.filter { !$0.isWhitespace } + roubles), "\(title)")
                let address: String = try #require(offer["address"] as? String)
                let form: String = try await accountant.get(String(address.prefix { $0 != "#" })).body
                expect(form.contains("value=\"\(roubles)\"") || form.contains("value=\"\(roubles),00\""), "\(address)")
            }
        }
    }

    @Test("Money that the supplier gave back is named without a minus") func givenBack() async throws {
        let catalogue: Catalogue = try await LedgerService.parts(database: school.database).pages.catalogue
        let visit: Visit = Visit(
            viewer: Viewer(personID: school.accountant, sessionID: .v7(), rightsNumber: 1, name: ""), isSignedIn: true, sections: [],
            closed: [], schools: [], language: .russian, now: school.now, zone: .moscow, method: .get, path: "/ledger/desk", head: [:],
            subject: .oneself, wantsJSON: false, address: "", device: nil, parameters: [:], queryItems: Form(encoded: ""), body: Data(),
            catalogue: catalogue)
        let sum: String = visit.money(.roubles(80))
        var shares: Shares = Shares()
        shares.cash = .roubles(-80)
        shares.withSupplier = .roubles(80)
        expectEqual(
            SupplierPage.setOffs(in: shares, visit),
            ["включая \(sum), которые поставщик вернул наличными", "без \(sum), внесённых поставщику напрямую"])
        shares.cash = .roubles(80)
        shares.withSupplier = .roubles(-80)
        expectEqual(
            SupplierPage.setOffs(in: shares, visit),
            ["без \(sum), полученных наличными", "включая \(sum), возвращённые на лицевые счета у поставщика"])
    }

    @Test("An order for an open month is an advance, and stays one after the closing") func advance() async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await cabinet.bookkeeper()
            try await feed()
            for side in [SupplierPaymentTests.supplier, SupplierPaymentTests.payer] {
                try await expectEqual(accountant.post("\(root)/supplier/details", side).status, .seeOther)
            }
            let early: String = try await pay("600", number: 1, by: accountant)
            try await school.closeOctober()
            let late: String = try await pay("400", number: 2, by: accountant)
            let cases: [(page: String, title: String, purpose: String)] = [
                (early, "Аванс за октябрь", "Аванс за питание обучающихся с 01.10.2026 по 31.10.2026"),
                (late, "Акт за октябрь", "Оплата за питание обучающихся по акту № 2026-10 от 31.10.2026"),
            ]
            for (page, title, purpose) in cases {
                try await expect(accountant.get(page).body.contains(title), "\(title)")
                let order: String = try await SchoolOfTests.text(ofOrder: accountant.bytes("\(page)/order.txt"))
                expect(order.contains(purpose), "\(order)")
            }
            try await expectEqual(school.database.read { try $0.unpaidActs(of: school.school) }, 0)
        }
    }
}
