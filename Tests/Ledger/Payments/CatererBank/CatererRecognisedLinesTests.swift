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

@Suite("What the schools know of a caterer's statement", .database(LedgerService.migrations)) struct CatererRecognisedLinesTests {
    /// What the caterer's accountant has done before the school records its order.
    enum Before: CaseIterable, Sendable {
        case nothing, loaded, disowned, handed
    }

    /// How the owner of the desk's cash changes on 19 November.
    enum Change: CaseIterable, Sendable {
        case holder, deskToHolder, deskToSchool, caterer
    }

    private typealias Paid = CatererBankOfTests.Paid
    private static let catererINN: String = "7707083893"
    private static let payerINN: String = "7736050003"
    let bank = CatererBankOfTests()

    @Test(
        "IN-3: the former operator's transfer pays his order in either sequence, and his number is not continued",
        arguments: Before.allCases)
    func formerOperator(before: Before) async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { cabinet in
            let school: SchoolOfTests = bank.home
            try await bank.open()
            try await Self.confirmBalances(of: school)
            let payments: [Paid] = [
                Paid(number: 108, roubles: 350, purpose: "Остатки по акту", payeeINN: Self.catererINN, payerINN: Self.payerINN),
                Paid(number: 109, roubles: 350, purpose: "За обеды", payeeINN: Self.catererINN),
            ]
            if before != .nothing {
                try await bank.load(payments, at: bank.caterer)
                let waiting: [ListedPayment] = try await bank.waiting(at: bank.caterer)
                expectEqual(waiting.map(\.isFromFormerOperator), [true, false])
                if before != .loaded { try await bank.settle(#require(waiting.first), before == .handed ? .hand(school.school) : .notOurs) }
            }
            func debts() async throws -> [HolderDebt] {
                try await bank.database.read { try HolderDebt.all(under: SupplyTerms(of: school.school, in: $0), on: school.today, in: $0) }
            }
            let debt: HolderDebt = try #require(await debts().first)
            let form: [String: String] = [
                "id": UUID.v7().text, "amount": "350", "number": "108", "day": "20.11.2026", "name": "Комбинат", "inn": Self.catererINN,
                "kpp": "770701001", "account": SupplierPaymentTests.account, "bank": "ПАО Сбербанк", "city": "г. Москва",
                "bic": "044525225", "correspondent": "30101810400000000225",
            ]
            let orders: String = "/ledger/schools/\(school.school.text)/holders/debts/\(debt.id.text)/orders"
            try await expectEqual(cabinet.accountant().post(orders, form).status, .seeOther)
            if before == .nothing { try await bank.load(payments, at: bank.caterer) }
            try await expectEqual(debts().map(\.unpaid), [.zero])
            try await expectEqual(bank.waiting(at: bank.caterer).map(\.shownNumber), ["109"])
            try await expectEqual(bank.waiting(at: school.school).count, 0)
            try await expectEqual(bank.database.read { try $0.nextOrderNumber(of: school.school, on: school.today) }, 1)

            // A line settles only the sum of its order.
            try await bank.database.execute("update holder_order set amount = 20000")
            try await expectEqual(debts().map(\.unpaid), [Money(roubles: 150)])
            let clerk: Browser = try await cabinet.reader(bank.clerk, sections: [CatererStatementsPage.menuSection])
            try await expect(clerk.get("/ledger/caterer/statements").body.contains("нет ни в одном поручении"))
            let differing: [BankOrder] = try await bank.database.read { try BankOrder.paidOtherwise(of: school.school, in: $0) }
            expectEqual(differing.map(\.paid), [Money(roubles: 350)])
        }
    }

    @Test("CT-6: the payment of a school that holds its parents' money itself is set aside in either sequence", arguments: [false, true])
    func paymentToHim(isLate: Bool) async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { _ in
            let school: UUID = .v7()
            try await bank.open()
            try await bank.database.transaction { tx in
                try bank.admit(at: school, named: "Лицей", in: tx)
                try tx.openBooks(of: school, version: 1, zone: .moscow, at: bank.home.now)
                try tx.execute("insert into supply_contract (id, school_id, caterer_id) values (\(school), \(school), \(bank.caterer))")
                for (side, inn, contract) in [("supplier", Self.catererINN, school), ("payer", Self.payerINN, nil)]
                    as [(String, String, UUID?)]
                {
                    try tx.execute(
                        """
                        insert into supply_party (school_id, side, name, inn, kpp, account, bank, city, bic, correspondent, signer,
                            contract, changed_by, changed_at, contract_id)
                        values (\(school), \(side), \(side), \(inn), '', '40702810400000000001', 'Банк', '', '044525225', '', '', '1',
                            \(bank.home.accountant), \(bank.home.now), \(contract))
                        """)
                }
            }
            let payments: [Paid] = [
                Paid(number: 42, roubles: 900, payer: "Лицей", purpose: "По акту", payeeINN: Self.catererINN, payerINN: Self.payerINN),
                Paid(number: 42, roubles: 900, purpose: "За обеды", payeeINN: Self.catererINN),
            ]
            let pay: PaySupplier = PaySupplier(
                id: .v7(), school: school, amount: .roubles(900), paidOn: bank.home.today, number: 42, month: nil, by: bank.home.accountant)
            if isLate { try await bank.load(payments, at: bank.caterer) }
            try await bank.database.transaction { try pay.run(in: $0, at: bank.home.now) }
            if !isLate { try await bank.load(payments, at: bank.caterer) }
            try await expectEqual(bank.waiting(at: bank.caterer).map(\.words.purpose), ["За обеды"])
            let line: ListedPayment = try #require(
                await bank.database.read { try ListedPayment.decided(at: bank.caterer, since: bank.home.now - 1, in: $0) }.first)
            try await expectEqual(bank.settle(line, .reopen), .settledAlready)
            try await bank.database.transaction {
                try RecordedOrder(kind: .supplier, id: pay.id)
                    .cancel(reason: "Ошибка", by: bank.home.accountant, on: bank.home.today, in: $0, at: bank.home.now)
            }
            try await expectEqual(bank.settle(line, .reopen), nil)
        }
    }

    @Test("AC-04: cash that a school has taken to his account is set aside in either sequence", arguments: [false, true], [false, true])
    func cash(isLate: Bool, isOfSchool: Bool) async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { cabinet in
            let school: SchoolOfTests = bank.home
            try await bank.open()
            try await school.topUp(school.masha, 500)
            try await bank.database.transaction { tx in
                _ = try tx.execute(
                    """
                    insert into desk_owner (school_id, starts_on, is_school, made_by, made_at)
                    values (\(school.school), '2026-11-01', \(isOfSchool), \(school.accountant), \(school.now))
                    """)
            }
            let payments: [Paid] = [Paid(roubles: 500, purpose: "Взнос наличных")]
            let deposit: [String: String] = ["id": UUID.v7().text, "amount": "500", "day": "20.11.2026"]
            if isLate { try await bank.load(payments, at: bank.caterer) }
            try await expectEqual(
                cabinet.accountant().post("/ledger/schools/\(school.school.text)/cash/deposits", deposit).status, .seeOther)
            if !isLate { try await bank.load(payments, at: bank.caterer) }
            // The school's own cash has gone to the school's own account.
            try await expectEqual(bank.waiting(at: bank.caterer).count, isOfSchool ? 1 : 0)
            try await expectEqual(bank.database.read { try CashDeposit.unmatched(at: school.school, in: $0).count }, isOfSchool ? 1 : 0)
            guard isOfSchool else { return }
            // His line contradicts the record also in the school's hands, until the record names his account.
            let line: ListedPayment = try #require(await bank.waiting(at: bank.caterer).first)
            try await expectEqual(bank.settle(line, .hand(school.school)), nil)
            let cash: String = "/ledger/schools/\(school.school.text)/cash"
            let browser = try await cabinet.accountant()
            let page: String = try await browser.get(cash).body
            expect(page.contains("отмените запись и внесите её с верным счётом") && !page.contains("Это та строка"))
            let record: CashDeposit = try #require(await bank.database.read { try CashDeposit.unmatched(at: school.school, in: $0) }.first)
            let choice: [String: String] = ["deposit": record.id.text, "partner-id": line.partnerID.text, "line": line.number]
            try await expectEqual(browser.post("\(cash)/deposits/line", choice).status.code, 422)
            try await expectEqual(bank.waiting(at: school.school).count, 1)
            try await expectEqual(browser.post("\(cash)/deposits/cancellation", ["deposit": record.id.text]).status, .seeOther)
            let right: [String: String] = deposit.merging(["id": UUID.v7().text, "passage": "to-\(Self.catererINN)"]) { $1 }
            try await expectEqual(browser.post("\(cash)/deposits", right).status, .seeOther)
            try await expectEqual(bank.waiting(at: school.school).count, 0)
        }
    }

    @Test(
        "AC-04: a deposit may reach a former owner's account only while his cash can be in the desk, and changes no debt",
        arguments: Change.allCases, [false, true])
    func formerOwner(change: Change, isGone: Bool) async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { cabinet in
            let school: SchoolOfTests = bank.home
            let cash: String = "/ledger/schools/\(school.school.text)/cash"
            let browser: Browser = try await cabinet.accountant()
            func debts() async throws -> [Money] {
                try await bank.database.read { try HolderDebt.all(under: SupplyTerms(of: school.school, in: $0), on: school.today, in: $0) }
                    .map(\.unpaid)
            }
            try await bank.open()
            try await bank.database.transaction { try Self.enter(change, at: school, in: $0) }
            try await school.topUp(school.masha, 500, at: school.now - 10 * 86_400)
            try await school.topUp(school.masha, 500)
            let before: [Money] = try await debts()
            for (day, line) in (isGone ? [("12.11.2026", "absent")] : []) + [("20.11.2026", "expected")] {
                let deposit: [String: String] = ["id": UUID.v7().text, "amount": "500", "day": day, "statement": line]
                try await expectEqual(browser.post("\(cash)/deposits", deposit).status, .seeOther)
            }
            let wasOfSchool: Bool = change == .holder || change == .deskToHolder
            let keeper: UUID = wasOfSchool ? school.school : bank.caterer
            let paid: Paid = Paid(roubles: 500, purpose: "Взнос наличных", payeeINN: wasOfSchool ? Self.payerINN : Self.catererINN)
            try await bank.load([paid], at: keeper)
            try await expectEqual(bank.waiting(at: keeper).count, isGone ? 1 : 0)
            let page: String = try await browser.get(cash).body
            expectEqual([page.contains("банк зачислил"), page.contains("с верным счётом")], [!isGone, isGone && wasOfSchool])
            try await expectEqual(debts(), before)
        }
    }

    private static func enter(_ change: Change, at school: SchoolOfTests, in tx: borrowing Transaction) throws {
        let (id, by): (UUID, UUID) = (school.school, school.accountant)
        switch change {
        case .holder:
            try tx.execute(
                """
                insert into money_holder (id, school_id, starts_on, kind, made_by, made_at)
                values (gen_random_uuid(), \(id), '2026-11-01', 'school', \(by), \(school.now)),
                    (gen_random_uuid(), \(id), '2026-11-19', 'supplier', \(by), \(school.now))
                """)
        case .deskToHolder, .deskToSchool:
            try tx.execute(
                """
                insert into desk_owner (school_id, starts_on, is_school, made_by, made_at)
                values (\(id), '2026-11-01', \(change == .deskToHolder), \(by), \(school.now)),
                    (\(id), '2026-11-19', \(change == .deskToSchool), \(by), \(school.now))
                """)
        case .caterer:
            let contract: UUID = .v7()
            try tx.execute("insert into supply_contract (id, school_id, starts_on) values (\(contract), \(id), '2026-11-19')")
            try tx.execute(
                """
                insert into supply_party (school_id, side, name, inn, kpp, account, bank, city, bic, correspondent, signer, contract,
                    changed_by, changed_at, contract_id)
                values (\(id), 'supplier', 'Каша', '0001000010', '', '40702810400000000002', 'Банк', '', '044525225', '', '', '2',
                    \(by), \(school.now), \(contract))
                """)
        }
    }

    @Test("IN-5: a payment that names a set-aside row says which school has the row") func setAsideRow() async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { _ in
            try await bank.open()
            try await Self.confirmBalances(of: bank.home)
            let payments: [Paid] = [Paid(roubles: 75, purpose: "л/с 0041200999"), Paid(number: 2, roubles: 75, purpose: "л/с 0041200998")]
            try await bank.load(payments, at: bank.caterer)
            let queue: CatererQueue = try await bank.database.read { try CatererQueue(HeldSchools(of: bank.caterer, in: $0), in: $0) }
            expectEqual(queue.unclear.map(\.doubt), [.setAside(at: bank.home.school), .notHeld])
        }
    }

    /// Confirms an opening balance of 350 ₽ that the former operator holds.
    private static func confirmBalances(of school: SchoolOfTests) async throws {
        let list: OpeningListSent = OpeningListSent(
            listID: .v7(), schoolID: school.school, day: school.today - 5,
            balances: [.init(personID: school.masha, amount: Money(roubles: 350), formerNumber: nil)], setAsideNumbers: ["0041200999"],
            sentBy: .v7(), sentAt: school.now)
        let former = BankParty(name: "Аксиома", inn: payerINN, kpp: "", account: "", bank: "", city: "", bic: "", correspondent: "")
        let decide: DecideOpeningList = DecideOpeningList(
            list: list.listID, school: school.school, decision: .confirm(formerOperator: former), by: school.accountant)
        try await school.database.transaction { try WhenOpeningListIsSent.remember(list, in: $0, school.outbox) }
        try await school.database.transaction { try decide.run(in: $0, school.outbox, at: school.now) }
    }
}
