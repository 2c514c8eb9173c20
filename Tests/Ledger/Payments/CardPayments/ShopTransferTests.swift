import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("A shop's transfers in the bank statements", .database(LedgerService.migrations)) struct ShopTransferTests {
    let shop = ShopOfTests()
    var school: SchoolOfTests { shop.school }

    /// On a Friday the shop takes 1,000 roubles, less 30 of commission, and refunds 100.
    private func earn() async throws {
        try await shop.open()
        await shop.acquirer.setClock(school.now)
        await shop.acquirer.withhold(.roubles(30))
        let payment: UUID = try await shop.pay(1000)
        try await shop.settle.refunds.run(try await shop.askRefund(100, of: payment), at: school.now)
        try await shop.compare(afterDays: 1)
    }

    /// Loads a statement of one payment, which is a parent's unless `transfer` gives its sum.
    private func load(afterDays days: Int, transfer: Int? = nil, inn: String = "") async throws {
        let payer: String = transfer == nil ? "Агеева Нина" : "ООО НКО ЮМани"
        let purpose: String = transfer == nil ? "За питание" : "По реестру за день"
        let text: String = """
            1CClientBankExchange\nСекцияДокумент=Платежное поручение\nНомер=\(days + 10)\nДата=\((school.today + days).dotted)
            Сумма=\(transfer ?? 700).00\nПлательщик=\(payer)\nПолучательИНН=\(inn)\nНазначениеПлатежа=\(purpose)
            КонецДокумента\nКонецФайла
            """
        let register: BankStatement = try BankStatement.read(Data(text.utf8))
        let bringer = RegisterBringer(school: school.school, desks: [school.school])
        let now: Date = school.now + Double(days) * 86_400
        try await school.database.transaction { [school] tx in
            guard let bank = try SchoolBank.open(school.school, in: tx, at: now) else { return }
            try register.bring(of: bank, file: "", by: bringer, in: tx, at: now)
        }
    }

    private func open(afterDays days: Double) async throws -> [Money] {
        try await shop.compare(afterDays: days)
        return try await shop.differences().filter { $0.kind == .transfers }.map(\.amount)
    }

    @Test("AC-02: a short transfer is reported once after five working days of statements, until it is settled")
    func short() async throws {
        try await earn()
        try await load(afterDays: 0)
        try await load(afterDays: 3, transfer: 800)
        try await load(afterDays: 7)
        try await expectEqual(open(afterDays: 11), [])
        try await load(afterDays: 10)
        for days in [12.0, 13] { try await expectEqual(open(afterDays: days), [.roubles(70)]) }
        let difference: CardDifference = try #require(try await shop.differences().first)
        for _ in 1...2 { try await shop.decide(.close, difference) }
        try await load(afterDays: 24)
        try await expectEqual(open(afterDays: 25), [])
        try await expectEqual(shop.balances(), [900, 0])
    }

    @Test("AC-02: a forgotten statement with the rest of the money ends the report") func forgotten() async throws {
        try await earn()
        try await load(afterDays: 0)
        try await load(afterDays: 3, transfer: 800)
        try await load(afterDays: 10)
        try await expectEqual(open(afterDays: 11), [.roubles(70)])
        try await load(afterDays: 4, transfer: 70)
        try await expectEqual(open(afterDays: 12), [])
    }

    @Test("AC-02: only a school that loads the statements of the shop's owner is told of missing transfers") func owner() async throws {
        try await earn()
        try await school.database.execute(
            """
            insert into shop_standing (shop, is_accepted, is_enabled, is_test, takes_sbp, makes_receipts, makes_own_receipts, inn, asked_at)
            values ('100500', true, true, false, true, false, false, '7707083893', \(school.now))
            """)
        try await expectEqual(open(afterDays: 20), [])
        for days in [0, 14] { try await load(afterDays: days, inn: "500100732259") }
        try await expectEqual(open(afterDays: 21), [])
        for days in [-1, 17] { try await load(afterDays: days, inn: "7707083893") }
        try await expectEqual(open(afterDays: 22), [.roubles(870)])
    }
}

@Suite("The running totals of a shop and its bank account") struct RunningTotalsTests {
    /// 16 November 2026, after which six weeks have no holiday.
    private let monday: Day = Day(daysSince1970: 20_773)

    /// The days are counted from that Monday, and the sums are in roubles.
    private func gap(earned: [Int: Int64], transferred: [Int: Int64], through last: Int) -> Money? {
        func byDay(_ sums: [Int: Int64]) -> [Day: Money] {
            Dictionary(uniqueKeysWithValues: sums.map { (monday + $0.key, Money.roubles($0.value)) })
        }
        return RunningTotals(earned: byDay(earned), transferred: byDay(transferred)).gap(from: monday, through: monday + last)?.amount
    }

    @Test("Later transfers do not hide a shortfall, and an excess is reported too") func lasting() {
        let earned: [Int: Int64] = [0: 100, 1: 200, 2: 300, 3: 400, 4: 50, 5: 60, 7: 70]
        var transferred: [Int: Int64] = [0: 999, 1: 100, 2: 200, 3: 300, 4: 400, 7: 110, 8: 70]
        expectNil(gap(earned: earned, transferred: transferred, through: 8))
        transferred[1] = 95
        expectNil(gap(earned: earned, transferred: transferred, through: 7))
        expectEqual(gap(earned: earned, transferred: transferred, through: 8), .roubles(5))
        transferred[1] = 107
        expectEqual(gap(earned: earned, transferred: transferred, through: 8), .roubles(-7))
    }

    @Test("Transfers that always come a day late are not reported") func late() {
        let earned: [Int: Int64] = [0: 100, 1: 200, 2: 300, 3: 400, 4: 50, 7: 70, 8: 80]
        expectNil(gap(earned: earned, transferred: [2: 100, 3: 200, 4: 300, 7: 400, 8: 50, 9: 70], through: 9))
    }

    @Test("A refund that waits to be withheld from later payments is no difference") func withheld() {
        let earned: [Int: Int64] = [0: 100, 2: -40, 21: 90]
        expectNil(gap(earned: earned, transferred: [1: 100], through: 18))
        expectNil(gap(earned: earned, transferred: [1: 100, 22: 50], through: 35))
        expectEqual(gap(earned: earned, transferred: [1: 100], through: 35), .roubles(50))
    }
}
