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

extension Cabinet {
    /// The accountant, once the directory has her school: a route about an unknown school is not found.
    func bookkeeper() async throws -> Browser {
        let told = SchoolChanged(
            schoolID: school.school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
        _ = try await school.database.transaction { try Directory.apply([Told(told)], in: $0) }
        return try await accountant()
    }
}

extension SchoolOfTests {
    var october: Month { Month(of: today).previous }

    /// Books a lunch at noon of its day, or of a later one.
    @discardableResult
    func lunch(
        _ child: UUID, on day: Day, _ ration: String, _ kopecks: Int64, rate: Int64? = nil, besides buffet: Int64 = 0, bookedOn: Day? = nil
    ) async throws -> Charge {
        let price = Money(kopecks: kopecks)
        let at = SchoolZone.moscow.start(of: bookedOn ?? day) + 12 * 3_600
        let covers = rate.map { [MealCover(categoryID: .derived(from: school, "category \($0)"), rate: Money(kopecks: $0))] }
        let charge = Charge(
            chargeID: .v7(), saleID: .v7(), attempt: 1, personID: child, amount: price + Money(kopecks: buffet),
            kind: buffet == 0 ? .collective : .personal, what: "Обед", soldAt: at, mealDay: day,
            portions: [SoldPortions(meal: "lunch", ration: ration, price: price, quantity: 1)],
            benefit: covers.map {
                MealBenefit(schoolID: school, grade: 5, portions: [CoveredPortion(meal: "lunch", price: price, covers: $0)])
            })
        try await decide([charge], at: at)
        return charge
    }

    /// The example of the rules: 17 school days, and three children of three categories.
    func feedTheExample() async throws {
        try await topUp(timur, 2_000, at: SchoolZone.moscow.start(of: october.first))
        let days = (0..<23).map { october.first + $0 }.filter { $0.weekday <= 5 }
        for (place, day) in days.enumerated() {
            if place >= 2 { try await lunch(masha, on: day, "1-4 классы", 7_109, rate: 7_109) }
            try await lunch(egor, on: day, "ОВЗ", 16_804, rate: 16_804)
            try await lunch(timur, on: day, "5-11 классы", 11_000, rate: day.day >= 12 ? 8_200 : nil)
        }
    }

    func giveBack(_ kopecks: Int64, of charge: Charge) async throws {
        let ask = AskRefund(
            id: .v7(), chargeID: charge.chargeID, child: charge.personID, amount: Money(kopecks: kopecks), reason: "Ошибка", by: mother)
        try await database.transaction { tx in
            try ask.run(in: tx, at: now)
            try DecideRefund(id: ask.id, child: ask.child, refusal: nil, by: accountant).run(in: tx, outbox, at: now)
        }
    }

    /// A paper's words in one line.
    static func words(ofPDF pdf: Data) async throws -> String {
        try await PrintedText.pages(of: pdf).joined().split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// What a Python program prints of a file.
    static func read(_ file: Data, ending: String, by program: String) async throws -> String {
        let path = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).\(ending)")
        try file.write(to: path)
        defer { try? FileManager.default.removeItem(at: path) }
        let (end, said) = try await ChildProcess.outcome(try TestServers.python, ["-X", "utf8", "-W", "ignore", "-c", program, path.path])
        expectEqual(end, .exited(0), "\(said)")
        return said
    }

    static func rows(ofXLSX file: Data) async throws -> String {
        let program = """
            import sys, openpyxl
            for row in openpyxl.load_workbook(sys.argv[1]).active.iter_rows(values_only=True):
                print(*(repr(cell) for cell in row if cell is not None))
            """
        return try await read(file, ending: "xlsx", by: program)
    }
}

@Suite("The supplier's act", .database(LedgerService.migrations)) struct SupplierActTests {
    let school = SchoolOfTests()

    private struct Shown: Decodable {
        struct Figure: Decodable {
            let amount: Money
            let address: String?
        }

        struct Row: Decodable {
            let title: String
            let count: Int
            let price: String?
            let sum: Figure
            let shares: [Figure]
        }

        let rows: [Row]
        let total: Figure
        let shares: [Figure]
    }

    private struct Lines: Decodable {
        let rows: [Shown.Figure]
        let total: Money
    }

    /// Opens the days of each figure of an act, and the movements of the first of them.
    private static func eachFigureOpensItsLines(_ path: String, _ reader: Browser) async throws {
        func json<Value: Decodable>(_ path: String) async throws -> Value {
            try JSONDecoder().decode(Value.self, from: Data(try await reader.get(path, accept: "application/json").body.utf8))
        }
        let act: Shown = try await json(path)
        for figure in [act.total] + act.shares + act.rows.flatMap({ [$0.sum] + $0.shares }) where figure.amount != .zero {
            let days: Lines = try await json(try #require(figure.address))
            expect(days.total == figure.amount && days.rows.map(\.amount).total == figure.amount)
            let day = try #require(days.rows.first)
            let movements: Lines = try await json(try #require(day.address))
            expectEqual(movements.rows.map(\.amount).total, day.amount)
        }
    }

    @Test("SM-11: the example's act is 5,793.03 on the page, in the PDF, in the XLSX and in the settlement") func example() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            try await school.feedTheExample()
            let act = try await school.database.read { try $0.supplierAct(of: school.school, month: school.october) }
            expect(act.total.kopecks == 579_303 && act.budget.kopecks == 474_303 && act.parents.kopecks == 105_000)
            let accountant = try await cabinet.bookkeeper()
            let path = "/ledger/schools/\(school.school.text)/act"
            let page = try await accountant.get("\(path)?month=2026-10")
            expect(page.body.contains("5793,03") && page.body.contains("Месяц не закрыт") && !page.body.contains("[["))
            let json = try await accountant.get("\(path)?month=2026-10", accept: "application/json").body
            let shown = try JSONDecoder().decode(Shown.self, from: Data(json.utf8))
            let row = try #require(shown.rows.first { $0.title == "Обед, ОВЗ" })
            expect(shown.rows.count == 3 && row.count == 17 && row.price == "168,04")
            expect(row.shares.map(\.amount.kopecks) == [285_668, 0] && row.shares.last?.address == nil)
            try await expect(accountant.get("/ledger/settlement.json?month=2026-10").body.contains(#""dueToSupplier":579303"#))
            let printed = try await SchoolOfTests.words(ofPDF: accountant.bytes("\(path).pdf?month=2026-10"))
            for text in [
                "Обед, 1-4 классы 15 71,09 1066,35 1066,35 0,00", "Обед, 5-11 классы 17 110,00 1870,00 820,00 1050,00",
                "5793,03 4743,03 1050,00", "Пять тысяч семьсот девяносто три рубля 03 копейки", "От поставщика", "От заказчика",
                "Всего по акту, ₽: 5793,03",
            ] { #expect(printed.contains(text), "\(text) in \(printed)") }
            let cells = try await SchoolOfTests.rows(ofXLSX: accountant.bytes("\(path).xlsx?month=2026-10"))
            #expect(cells.contains("'Обед, ОВЗ' 17 168.04 2856.68 2856.68 0") && cells.contains("5793.03 4743.03 1050"), "\(cells)")
            try await expect(cabinet.reader(cabinet.otherAccountant).get(path).status != .ok)
        }
    }

    @Test("SM-11, SM-12: with the buffet, refunds, late sales and corrections each month's act is its settlement, and a closed one stays")
    func corrections() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let last = cabinet.school.october.next.first - 2
            func month(_ month: Month) async throws -> SupplierAct {
                let (act, settlement) = try await school.database.read {
                    try ($0.supplierAct(of: school.school, month: month), $0.settlement(of: school.school, in: month, .moscow))
                }
                expect(act.total == settlement.dueToSupplier && settlement.moved == .zero)
                return act
            }
            for child in school.children { try await school.topUp(child, 1_000, at: SchoolZone.moscow.start(of: last - 5)) }
            let withTea = try await school.lunch(school.masha, on: last, "все", 11_000, rate: 8_200, besides: 1_500)
            let mistaken = try await school.lunch(school.egor, on: last - 1, "все", 11_000, rate: 8_200)
            // October is open in November still.
            let late = try await school.lunch(school.timur, on: last, "все", 11_000, bookedOn: last + 3)
            try await school.withdraw([mistaken])
            try await school.giveBack(500, of: withTea)
            let closed = try await month(school.october)
            expect(closed.rows.map(\.count) == [2, 1, 1] && closed.rows.map(\.shares.amount.kopecks) == [22_000, 1_500, -500])
            expectEqual(closed.budget.kopecks, 8_200)
            try await school.database.execute(
                "insert into closed_month (school_id, month, closed_at) values (\(school.school), \(school.october.first), \(school.now))")
            try await school.giveBack(11_000, of: late)
            try await school.lunch(school.egor, on: last, "ОВЗ", 16_804, rate: 16_804, bookedOn: school.today)
            try await school.decide([school.charge(school.masha, 45), school.charge(school.egor, 128, .collective)])
            try await expectEqual(month(school.october), closed)
            let november = try await month(school.october.next)
            expectEqual(november.rows.map(\.shares.amount.kopecks), [12_800, 4_500, 16_804, -11_000])
            expectEqual(november.rows.map { $0.key.corrected != nil }, [false, false, true, true])
            let accountant = try await cabinet.bookkeeper()
            for month in [school.october, school.october.next] {
                try await Self.eachFigureOpensItsLines(ActPage.address(school.school, month), accountant)
            }
            try await expect(accountant.get(ActPage.address(school.school, november.month)).body.contains("Корректировка за октябрь 2026"))
            try await expect(school.firstDifference() == nil)
        }
    }
}

@Suite("Rules of the supplier's papers") struct SupplierRuleTests {
    @Test("SM-11: whatever a basket holds and whoever pays it, the rows lose no kopeck and are count times price") func baskets() {
        var random = SeededGenerator(seed: 42)
        let month = Month(of: Day(daysSince1970: 20_750))
        for _ in 1...100 {
            let lines = (1...12).map { _ -> MealLine in
                let portions = ["breakfast", "lunch", "lunch"].prefix(.random(in: 0...3, using: &random)).map { meal in
                    let price = Money(kopecks: .random(in: 1...3, using: &random) * 3_333)
                    return SoldPortions(meal: meal, ration: "все", price: price, quantity: .random(in: 1...2, using: &random))
                }
                let amount =
                    portions.map { $0.price * $0.quantity }.total.kopecks + .random(in: portions.isEmpty ? 1...9 : 0...2, using: &random)
                let budget = Int64.random(in: 0...amount, using: &random)
                let shares = Shares(
                    amount: Money(kopecks: amount), budget: Money(kopecks: budget),
                    subsidies: Money(kopecks: .random(in: 0...amount - budget, using: &random)))
                let isBack = Bool.random(using: &random)
                return MealLine(
                    day: month.first - .random(in: 0...1, using: &random), classMeal: nil, portions: portions,
                    isPartial: isBack && .random(using: &random), shares: shares * (isBack ? -1 : 1),
                    budgetOfMeals: .random(using: &random) ? ["lunch": shares.budget] : [:], count: .random(in: 1...3, using: &random))
            }
            let act = SupplierAct(lines, month: month)
            expectEqual(act.shares, lines.reduce(Shares()) { $0 + $1.shares * $1.count })
            for row in act.rows { expectEqual(row.key.subject.price.map { $0 * row.count } ?? row.shares.amount, row.shares.amount) }
        }
    }

    @Test("A sum is spelt as documents spell it") func words() {
        let spelt: [(Int64, String)] = [
            (0, "Ноль рублей 00 копеек"), (2_100_101, "Двадцать одна тысяча один рубль 01 копейка"),
            (-1_212, "Минус двенадцать рублей 12 копеек"), (200_200_022, "Два миллиона две тысячи рублей 22 копейки"),
            (11_141_400, "Сто одиннадцать тысяч четыреста четырнадцать рублей 00 копеек"),
        ]
        for (kopecks, words) in spelt { expectEqual(Money(kopecks: kopecks).inRussianWords, words) }
        #expect(!Money(kopecks: .min).inRussianWords.isEmpty)
    }

    @Test("Real numbers pass their check digits, and one mistyped digit of an account never does") func checkDigits() {
        #expect(CheckDigits.isINN("7707083893") && CheckDigits.isINN("500100732259"))
        for wrong in ["7707083894", "500100732258", "0000000000", "77", ""] { #expect(!CheckDigits.isINN(wrong)) }
        #expect(CheckDigits.isCorrespondent("30101810400000000225", of: "044525225"))
        #expect(!CheckDigits.isCorrespondent("30101810200000000593", of: "044525225"))
        #expect(CheckDigits.isCorrespondent("40102810545370000003", of: "004525988"))
        #expect(CheckDigits.isAccount("03224643450000007300", at: "004525988"))
        let account = Array(SupplierPaymentTests.account)
        #expect(CheckDigits.isAccount(String(account), at: "044525225"))
        for place in account.indices {
            var typed = account
            typed[place] = account[place] == "7" ? "8" : "7"
            #expect(!CheckDigits.isAccount(String(typed), at: "044525225"))
        }
    }

    @Test("What is left of the acts is the debt, however they were paid") func unpaid() {
        var random = SeededGenerator(seed: 7)
        let months = (0..<4).map { Month(of: Day(daysSince1970: 20_700 + $0 * 31)) }
        for _ in 1...200 {
            let acts = months.map {
                SupplierAccount.Act(
                    month: $0, shares: Shares(amount: .roubles(.random(in: -20...100, using: &random))), isClosed: true)
            }
            let payments = (1...3).map { number in
                SupplierPayment(
                    id: .v7(), amount: .roubles(.random(in: 1...90, using: &random)), paidOn: months[0].first, number: number,
                    month: .random(using: &random) ? months.randomElement(using: &random) : nil, reverses: nil, reason: "")
            }
            let account = SupplierAccount(acts: acts, payments: payments)
            expectEqual(account.unpaid.map(\.left).total, max(.zero, account.debt()))
            #expect(account.unpaid.allSatisfy { $0.left >= .zero && $0.left <= max(.zero, $0.act.total) })
        }
    }
}
