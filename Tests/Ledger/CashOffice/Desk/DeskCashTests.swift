import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

private struct CashDesk: Sendable {
    static let cash: String = "Взнос наличных из кассы"

    let school: SchoolOfTests
    let browser: Browser

    var root: String { "/ledger/schools/\(school.school.text)" }

    init(_ cabinet: Cabinet) async throws {
        school = cabinet.school
        browser = try await cabinet.bookkeeper()
    }

    /// Loads a statement of payments of 700 roubles, by their numbers and purposes.
    func load(_ purposes: [Int: String], on day: String = "20.11.2026") async throws {
        let documents: [String] = purposes.sorted { $0.key < $1.key }.map { number, purpose in
            """
            СекцияДокумент=Платежное поручение\nНомер=\(number)\nДата=\(day)\nСумма=700.00
            Плательщик=Агеева Нина\nНазначениеПлатежа=\(purpose)\nКонецДокумента\n
            """
        }
        let register: BankStatement = try BankStatement.read(
            Data("1CClientBankExchange\n\(documents.joined())КонецФайла".utf8))
        let bringer: RegisterBringer = RegisterBringer(school: school.school, desks: [school.school])
        try await school.database.transaction { tx in
            guard let bank = try SchoolBank.open(school.school, in: tx, at: school.now) else { return }
            try register.bring(of: bank, file: "", by: bringer, in: tx, at: school.now)
        }
    }

    @discardableResult
    func deposit(_ roubles: Int = 700, on day: String = "20.11.2026", id: UUID = .v7(), passage: String = "") async throws -> Int {
        let form: [String: String] = ["id": id.text, "amount": "\(roubles)", "day": day, "passage": passage]
        return try await browser.post("\(root)/cash/deposits", form).status.code
    }

    func balance(daysAgo: Int = 0) async throws -> Money {
        try await school.database.read { try DeskBalance.after(school.today - daysAgo, at: school.school, in: $0) }
    }

    func waiting() async throws -> [ListedPayment] {
        try await school.database.read { try ListedPayment.waiting(at: school.school, in: $0) }
    }

    func depositID() async throws -> String {
        let ids: [UUID] = try await school.database.rows("select id from cash_deposit", as: UUID.self)
        return try #require(ids.first).text
    }

    /// Makes the supplier, whose INN is 7707083893, the holder, and takes 2,000 roubles at the desk.
    func takeCashForSupplier(owner: String) async throws {
        let supplier: [String: String] = SupplierPaymentTests.supplier.merging(["name": "Щи"]) { $1 }
        try await expectEqual(browser.post("\(root)/supplier/details", supplier).status, .seeOther)
        try await expectEqual(browser.post("\(root)/holders", ["kind": "supplier"]).status, .seeOther)
        try await expectEqual(browser.post("\(root)/holders/desk", ["owner": owner, "starts": "11.11.2026"]).status, .seeOther)
        try await school.topUp(school.masha, 2_000)
    }

    func debts() async throws -> [String] {
        let debts: [HolderDebt] = try await school.database.read {
            try HolderDebt.all(under: SupplyTerms(of: school.school, in: $0), on: school.today, in: $0)
        }
        return debts.map { "\($0.debtor.name) \($0.unpaid)" }
    }
}

@Suite("The desk's cash, and payments by the bank's date", .database(LedgerService.migrations)) struct DeskCashTests {
    let school: SchoolOfTests = SchoolOfTests()

    @Test("AC-04: cash taken to the bank leaves the desk once, and its line credits nobody in either order", arguments: [true, false])
    func deposit(isLoadedFirst: Bool) async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: CashDesk = try await CashDesk(cabinet)
            let lines: [Int: String] = [1: "За питание", 2: CashDesk.cash]
            let id: UUID = .v7()
            try await desk.school.topUp(desk.school.masha, 1_000)
            if isLoadedFirst { try await desk.load(lines) }
            for _ in 1...2 { try await expectEqual(desk.deposit(id: id), 303) }
            try await expectEqual(desk.deposit(200, id: id), 422)
            try await expectEqual(desk.deposit(301), 422)
            for _ in 1...2 { try await desk.load(lines) }
            try await expectEqual(desk.waiting().map(\.number), ["1"])
            try await expectEqual(desk.balance(), .roubles(300))
            try await expectEqual(desk.school.account(desk.school.masha)?.balance, .roubles(1_000))
            try await expect(desk.browser.get("\(desk.root)/cash").body.contains("банк зачислил"))
            try await expect(desk.browser.get("/ledger/desk/day").body.contains("Остаток в кассе: <b>300"))
            let named: [String: String] = try await ["deposit": desk.depositID()]
            for _ in 1...2 { try await expectEqual(desk.browser.post("\(desk.root)/cash/deposits/cancellation", named).status, .seeOther) }
            try await expectEqual(desk.waiting().map(\.number), ["1", "2"])
            try await expectEqual(desk.balance(), .roubles(1_000))
        }
    }

    @Test("Of two lines that fit one deposit the accountant chooses, and until then her first page names the cash") func choice()
        async throws
    {
        try await Cabinet.story(school) { cabinet in
            let desk: CashDesk = try await CashDesk(cabinet)
            try await desk.school.topUp(desk.school.masha, 800, at: desk.school.now - 10 * 86_400)
            try await desk.school.topUp(desk.school.masha, 500)
            try await expectEqual(desk.deposit(900, on: "12.11.2026"), 422)
            try await expectEqual(desk.deposit(on: "12.11.2026"), 303)
            try await expectEqual([desk.balance(daysAgo: 9), desk.balance(daysAgo: 8)], [.roubles(800), .roubles(100)])
            try await expect(!desk.browser.get("/ledger/desk").body.contains("Сданные наличные"))
            try await desk.load([1: "Взнос наличных за обеды", 2: CashDesk.cash])
            try await expect(desk.browser.get("/ledger/desk").body.contains("Сданные наличные"))
            try await expectEqual(desk.browser.get("\(desk.root)/cash").body.ranges(of: "Это та строка").count, 2)
            let waiting: [ListedPayment] = try await desk.waiting()
            let partner: UUID = try #require(waiting.first).partnerID
            let deposit: String = try await desk.depositID()
            for (line, status) in [("2", 303), ("2", 303), ("1", 422)] {
                let form: [String: String] = ["deposit": deposit, "partner-id": partner.text, "line": line]
                try await expectEqual(desk.browser.post("\(desk.root)/cash/deposits/line", form).status.code, status)
            }
            try await expectEqual(desk.waiting().map(\.number), ["1"])
            try await expect(!desk.browser.get("/ledger/desk").body.contains("Сданные наличные"))
        }
    }

    @Test("SC-08: the school owes the holder its desk's cash from a day of an open month, and earlier days stay") func owner() async throws
    {
        try await Cabinet.story(school) { cabinet in
            let desk: CashDesk = try await CashDesk(cabinet)
            let school: SchoolOfTests = desk.school
            func name(_ owner: String, from day: String) async throws -> Int {
                try await desk.browser.post("\(desk.root)/holders/desk", ["owner": owner, "starts": day]).status.code
            }
            try await school.topUp(school.masha, 500, at: SchoolZone.moscow.start(of: school.october.first))
            try await school.lunch(school.masha, on: school.october.first, "все", 11_000)
            _ = try await desk.browser.post("\(desk.root)/supplier/details", SupplierPaymentTests.supplier)
            try await expectEqual(desk.browser.post("\(desk.root)/holders", ["kind": "supplier"]).status, .seeOther)
            try await school.closeOctober()
            try await school.topUp(school.masha, 300, at: school.now - 10 * 86_400)
            try await school.topUp(school.masha, 2_000)
            try await expectEqual(desk.debts(), [])
            try await expectEqual(name("school", from: "31.10.2026"), 422)
            for _ in 1...2 { try await expectEqual(name("school", from: "11.11.2026"), 303) }
            try await expectEqual(desk.debts(), ["Школа 2000.00"])
            try await expectEqual(desk.deposit(), 303)
            try await expectEqual(desk.debts(), ["Школа 2000.00"])
            try await expect(desk.browser.get("\(desk.root)/holders/desk").body.contains("11.11.2026"))
            try await expectEqual(name("holder", from: "11.11.2026"), 303)
            try await expectEqual(desk.debts(), [])
        }
    }

    @Test("SC-08: the school's cash that goes to the holder's account pays its debt once, until the record is cancelled")
    func toHolder() async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: CashDesk = try await CashDesk(cabinet)
            let id: UUID = .v7()
            try await expect(!desk.browser.get("\(desk.root)/cash").body.contains("Куда сданы наличные"))
            try await desk.takeCashForSupplier(owner: "school")
            try await expect(desk.browser.get("\(desk.root)/cash").body.contains("to-7707083893"))
            try await expect(desk.browser.get("\(desk.root)/cash").body.contains("принадлежат школе"))
            for passage in ["to-500100732259", "from-7707083893"] { try await expectEqual(desk.deposit(passage: passage), 422) }
            let claims: [HolderClaim] = try await desk.school.database.read {
                try DeskOwner.claims(under: SupplyTerms(of: desk.school.school, in: $0), .moscow, in: $0)
            }
            expectEqual(claims.map(\.day.dotted), ["11.11.2026"])
            try await expectEqual(desk.debts(), ["Школа 2000.00"])
            for _ in 1...2 { try await expectEqual(desk.deposit(id: id, passage: "to-7707083893"), 303) }
            try await expectEqual(desk.deposit(id: id), 422)
            try await expectEqual(desk.debts(), ["Школа 1300.00"])
            try await desk.load([1: CashDesk.cash])
            try await expectEqual(desk.waiting().map(\.number), [])
            try await expectEqual(desk.debts(), ["Школа 1300.00"])
            try await expectEqual(desk.balance(), .roubles(1_300))
            try await expectEqual(desk.school.account(desk.school.masha)?.balance, .roubles(2_000))
            try await expect(desk.school.firstDifference() == nil)
            let named: [String: String] = try await ["deposit": desk.depositID()]
            try await expectEqual(desk.browser.post("\(desk.root)/cash/deposits/cancellation", named).status, .seeOther)
            try await expectEqual(desk.debts(), ["Школа 2000.00"])
        }
    }

    @Test("SC-08: the school owes the holder his cash that went to the school's account") func toSchool() async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: CashDesk = try await CashDesk(cabinet)
            try await desk.takeCashForSupplier(owner: "holder")
            let page: String = try await desk.browser.get("\(desk.root)/cash").body
            expect(page.contains("принадлежат получателю денег родителей: Щи") && !page.contains("to-7707083893"))
            try await expectEqual(desk.deposit(passage: "to-7707083893"), 422)
            try await expectEqual(desk.deposit(500), 303)
            try await expectEqual(desk.debts(), [])
            try await expectEqual(desk.deposit(passage: "from-7707083893"), 303)
            try await expectEqual(desk.debts(), ["Школа 700.00"])
        }
    }

    @Test("SC-08: an empty month before the first entry of a holder names none") func beforeHolders() async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: CashDesk = try await CashDesk(cabinet)
            try await desk.takeCashForSupplier(owner: "holder")
            try await desk.school.database.execute(
                """
                insert into money_holder (id, school_id, starts_on, kind, made_by, made_at)
                select \(UUID.v7()), school_id, '2026-11-01', kind, made_by, made_at from money_holder
                """)
            try await desk.school.database.execute(
                "update money_holder set cancelled_by = made_by, cancelled_at = now() where starts_on is null")
            try await expect(!desk.browser.get("/ledger/settlement?month=2026-10").body.contains("Деньги родителей получает"))
            try await expect(desk.browser.get("/ledger/settlement?month=2026-11").body.contains("Деньги родителей получает"))
        }
    }

    @Test("SC-08: a supplier whose entry as the holder is cancelled owes back the cash that he has received") func cancelledHolder()
        async throws
    {
        try await Cabinet.story(school) { cabinet in
            let desk: CashDesk = try await CashDesk(cabinet)
            try await desk.takeCashForSupplier(owner: "school")
            try await expectEqual(desk.deposit(passage: "to-7707083893"), 303)
            try await desk.school.database.execute("update money_holder set cancelled_by = made_by, cancelled_at = now()")
            try await expectEqual(desk.debts(), ["Щи 700.00"])
        }
    }

    @Test("SM-12: a payment that is credited in the next month stands in its own by the bank's date") func bankDate() async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: CashDesk = try await CashDesk(cabinet)
            let school: SchoolOfTests = desk.school
            func sums(of month: Month) async throws -> [Money] {
                let read: PaymentsByBankDate = try await school.database.read {
                    try PaymentsByBankDate(of: school.school, in: month, .moscow, $0)
                }
                return [read.total, read.credited]
            }
            try await expect(!desk.browser.get("/ledger/settlement?month=2026-10").body.contains("по дате банка"))
            try await desk.load([1: "Питание, лицевой счёт 0270000001"], on: "30.10.2026")
            try await desk.load([2: "Питание, лицевой счёт 0270000002"])
            _ = try await desk.browser.post("\(desk.root)/register-credits")
            try await expectEqual(sums(of: school.october), [.roubles(700), .zero])
            try await expectEqual(sums(of: school.october.next), [.roubles(700), .roubles(1_400)])
            try await expect(desk.browser.get("/ledger/settlement?month=2026-10").body.contains("зачислено в другом месяце"))
            try await expect(desk.browser.get("/ledger/settlement?month=2026-11").body.contains("оплачено в другом"))
        }
    }
}
