import Events
import Foundation
import HTTPTypes
import Kernel
import Service
import Support
import Testing

@testable import Ledger
@testable import Postgres

@Suite("Contracts with suppliers", .database(LedgerService.migrations)) struct ContractTests {
    let school = SchoolOfTests()

    static let successor: [String: String] = SupplierPaymentTests.supplier.merging([
        "name": "ООО «Каша»", "inn": "0001000010", "contract": "№ 2", "vat": "", "starts": "10.11.2026",
    ]) { $1 }

    @Test("SM-11, EX-9: acts, debts and orders stay with their contract, and a wrong contract or return is taken back")
    func newSupplier() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let path: String = "/ledger/schools/\(school.school.text)/supplier"
            let first: String = school.school.text
            func send(_ name: String, _ form: [String: String], _ more: [String: String] = [:]) async throws -> Browser.Seen {
                try await accountant.post("\(path)/\(name)", form.merging(more) { $1 })
            }
            func pay(_ number: Int, _ more: [String: String]) async throws -> String {
                let form: [String: String] = ["amount": "400", "day": "20.11.2026", "number": "\(number)", "source": "municipal"]
                return try await String(send("payments", form, more).location?.prefix { $0 != "?" } ?? "")
            }
            func debts() async throws -> [Int64] {
                let all: SupplierAccounts = try await school.database.read { try SupplierAccounts(of: school.school, in: $0) }
                return all.terms.contracts.map { all.account(of: $0.id).debt().kopecks / 100 }
            }
            for side in [SupplierPaymentTests.supplier, SupplierPaymentTests.payer] { _ = try await send("details", side) }
            for (day, kopecks) in [(school.october.first, 100_000), (school.today - 11, 20_000), (school.today - 10, 3_000)]
                as [(Day, Int64)]
            {
                try await school.lunch(school.masha, on: day, "все", kopecks, rate: kopecks)
            }
            try await school.closeOctober()
            let early: String = try await pay(1, ["month": "2026-10"])
            let recorded: Data = try await accountant.bytes("\(early)/order.txt")
            try await expect(send("details", Self.successor, ["contract-id": first]).body.contains("нужен новый договор"))
            try await expect(
                send("details", Self.successor, ["contract-id": first, "mistake": "yes"]).body.contains("заменить его нельзя"))
            try await expect(send("contracts", Self.successor, ["starts": "31.10.2026"]).body.contains("Этот месяц закрыт"))
            for _ in 1...2 { try await expectEqual(send("contracts", Self.successor).status, .seeOther) }
            try await expectEqual(send("contracts", Self.successor, ["ends": "31.05.2027"]).status, .seeOther)
            try await expect(send("contracts", Self.successor, ["starts": "15.12.2026"]).body.contains("с другим первым днём"))
            let lastDays: [Day?] = try await school.database.read { try SupplyTerms(of: school.school, in: $0).contracts.map(\.endsOn) }
            expectEqual(lastDays.map { $0?.iso }, [nil, "2027-05-31"])
            _ = try await send("details", SupplierPaymentTests.payer, ["name": "ИП Новикова"])
            try await expectEqual(accountant.bytes("\(early)/order.txt"), recorded)
            let late: String = try await accountant.get(pay(2, ["month": "2026-10"])).body
            expect(late.contains("ООО «Щи") && late.contains("НДС 22%") && !late.contains("Каша"))
            try await expectEqual(debts(), [400, 30])
            try await expect(accountant.get("\(path)/statement.json?contract-id=\(first)").body.contains(#""closing":40000"#))
            try await expectEqual(accountant.get("\(path)?contract-id=\(UUID.v7().text)").status, .notFound)

            let advance: String = try await pay(3, [:])
            try await expectEqual(pay(3, ["returned": "1", "amount": "400,01"]), "")
            let back: [String: String] = ["returned": "1", "amount": "370", "id": UUID.v7().text]
            let returned: String = try await pay(3, back)
            try await expectEqual(pay(3, back), returned)
            try await expectEqual(debts(), [400, 0])
            let second: UUID = try await school.database.read { try SupplyTerms(of: school.school, in: $0).contract(on: school.today).id }
            try await expectEqual(send("contracts/cancellation", ["contract-id": second.text]).status, .conflict)
            for (payment, debt) in [(advance, 400), (returned, 30)] as [(String, Int64)] {
                _ = try await accountant.post("\(payment)/reversal", ["reason": "Ошибка"])
                try await expectEqual(debts(), [400, debt])
            }
            try await expectEqual(send("contracts/cancellation", ["contract-id": second.text]).status, .seeOther)
            try await expectEqual(debts(), [430])
            try await expect(school.firstDifference() == nil)
        }
    }

    @Test("SM-11: a school's first contract leaves no nameless one before it, unless meals were served earlier", arguments: [false, true])
    func firstContract(hasEarlierMeal: Bool) async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let path: String = "/ledger/schools/\(school.school.text)"
            try await school.lunch(school.masha, on: school.today - (hasEarlierMeal ? 11 : 10), "все", 10_000, rate: 10_000)
            let backwards: [String: String] = Self.successor.merging(["ends": "09.11.2026"]) { $1 }
            let refused: Browser.Seen = try await accountant.post("\(path)/supplier/contracts", backwards)
            expect(refused.status.code == 422 && refused.body.contains("Договор не может закончиться раньше, чем начнётся"))
            for _ in 1...2 { try await expectEqual(accountant.post("\(path)/supplier/contracts", Self.successor).status, .seeOther) }
            let terms: SupplyTerms = try await school.database.read { try SupplyTerms(of: school.school, in: $0) }
            let names: [String] = terms.contracts.map { $0.supplier?.details.name ?? "" }
            expectEqual(names, hasEarlierMeal ? ["", "ООО «Каша»"] : ["ООО «Каша»"])
            try await expectEqual(accountant.get("\(path)/month?month=2026-11").body.contains("Поставщик не указан"), hasEarlierMeal)
        }
    }

    @Test("SM-10: a first closing asks about the months before the first sale, and closes only those chosen", arguments: ["", "2026-09"])
    func earlierMonths(since: String) async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let path: String = "/ledger/schools/\(school.school.text)/month"
            try await school.assign(rate: 1, to: .regional)
            let rates: [MealRate] = [MealRate(from: school.october.first - 90, amount: .roubles(168))]
            try await school.database.execute("update meal_category set kind = 'home', rates = \(JSON(rates))")
            _ = try await accountant.post("\(path)/signers", ["head": "А", "chief-accountant": "Б", "author": "В", "telephone": "123456"])
            let page: String = try await accountant.get(path).body
            let dialog = String(try #require(page.firstMatch(of: /(?s)id="close-month".*?<\/details>/)).0)
            // The script opens a confirmation only if it finds the row of buttons.
            #expect(dialog.contains("С какого месяца") && dialog.contains(#"class="acts""#))
            _ = try await accountant.post("\(path)/closing", ["month": "2026-10", "since": since])
            try await expectEqual(school.database.rows("select count(*) from closed_month", as: Int.self), [since.isEmpty ? 1 : 2])
        }
    }
}

/// The schema before contracts.
private let beforeContracts: [Migrations] = LedgerService.migrations.map { series in
    series.name == "ledger" ? Migrations(series.name, files: series.files.filter { $0.number < 1141 }.map { ($0.name, $0.text) }) : series
}

@Suite("Suppliers of before", .database(beforeContracts), .newConnections) struct ContractUpgradeTests {
    let school = SchoolOfTests()

    @Test("SM-12, EX-9: each supplier of a closed act gets a contract with his acts and payments, and the whole debt stays")
    func contracts() async throws {
        try await school.database.transaction { [school] tx in
            let id: UUID = school.school
            try tx.openBooks(of: id, version: 1, zone: .moscow, at: school.now)
            try tx.pipeline([
                """
                insert into supply_party (school_id, side, name, inn, kpp, account, bank, city, bic, correspondent, signer, contract,
                    changed_by, changed_at)
                select \(id), 'supplier', name, name, '', '', '', '', '', '', '', '', \(id), at::timestamptz
                from (values ('A', '2026-07-01'), ('typo', '2026-09-09'), ('B', '2026-09-10'), ('A', '2026-10-10'), ('C', '2026-11-10'))
                    entered (name, at)
                """,
                """
                insert into closed_month (school_id, month, closed_at)
                select \(id), make_date(2026, n, 1), make_date(2026, n + 1, 3) from generate_series(7, 10) n
                """,
                // Every act corrects a day of July, and stays whole all the same.
                """
                insert into told_month (id, school_id, month, version, sums, until, is_over, is_closed)
                select gen_random_uuid(), school_id, month, 1, '[{"day": "2026-07-06", "amount": 1000}]', closed_at, true, true
                from closed_month
                """,
                "insert into supplier_paid values (\(id), 730)",
                """
                insert into supplier_payment (id, school_id, source, target, amount, paid_on, number, month, reason, made_by, made_at)
                select gen_random_uuid(), \(id), 'bank', 'supplier', amount, day::date, 1, month::date, '', \(id), day::timestamptz
                from (values (700, '2026-09-05', '2026-08-01'), (20, '2026-10-05', null), (10, '2026-11-15', null))
                    paid (amount, day, month)
                """,
            ])
        }
        try await Migrations.apply(LedgerService.migrations, to: school.database)
        let all: SupplierAccounts = try await school.database.read { [school] in try SupplierAccounts(of: school.school, in: $0) }
        let contracts: [String] = all.terms.contracts.map {
            "\($0.supplier?.details.name ?? "") \($0.startsOn?.iso ?? "first") \(all.account(of: $0.id).debt().kopecks)"
        }
        expectEqual(contracts, ["A first 1300", "B 2026-09-01 980", "A 2026-10-01 1000", "C 2026-11-01 -10"])
        expectEqual(all.account(of: nil).debt().kopecks, 3_270)
        expectEqual(all.account(of: nil).payments.map(\.payee?.details.name), ["A", "B", "C"])
        try await expect(school.firstDifference() == nil)
    }
}
