import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("What stays with a caterer's accountant", .database(LedgerService.migrations)) struct CatererOwnPaymentsTests {
    private typealias Paid = CatererBankOfTests.Paid
    let bank = CatererBankOfTests()

    @Test("CT-6: a school cannot load the statement of a caterer who has an accountant, but loads its own")
    func refusal() async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { cabinet in
            try await bank.open()
            let school: Browser = try await cabinet.accountant()
            let door: String = "/ledger/schools/\(bank.home.school.text)/register-lists"
            for (inn, waiting) in [("7707083893", 0), ("7736050003", 1)] {
                let file: Data = CatererBankOfTests.statement([Paid(roubles: 10, purpose: "л/с 0270000004", payeeINN: inn)])
                let upload: Browser.Seen = try await school.post(door, ["about": SchoolBank.choice], file: "file", named: "1c.txt", file)
                let preview: String = try #require(upload.location)
                try await expectEqual(school.get(preview).body.contains("Это выписка организатора питания"), waiting == 0)
                _ = try await school.post(preview)
                try await expectEqual(bank.waiting(at: bank.home.school).count, waiting)
            }
        }
    }

    @Test("CT-6: her decisions outlast a school's loading, and she finds decided payments by their numbers")
    func decisions() async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { cabinet in
            try await bank.open()
            let payments: [Paid] = [
                Paid(number: 1, roubles: 10, purpose: "Аренда"), Paid(number: 2, roubles: 20, purpose: "л/с 0270000001"),
                Paid(number: 3, roubles: 30, purpose: "л/с 0270000004"), Paid(number: 4, roubles: 40, purpose: "л/с 0270000005"),
            ]
            try await bank.load(payments, at: bank.caterer)
            let decisions: [SettleCatererPayment.Decision] = [.notOurs, .notOurs, .credit]
            for (payment, decision) in zip(try await bank.waiting(at: bank.caterer), decisions) { try await bank.settle(payment, decision) }
            try await bank.load(payments, at: bank.home.school)
            try await expectEqual(bank.waiting(at: bank.home.school).count, 0)
            let clerk: Browser = try await cabinet.reader(bank.clerk, sections: [CatererStatementsPage.menuSection])
            let list: String = try await clerk.get("/ledger/caterer/statements").body
            for text in ["/bank-payments/1?", "/bank-payments/2?", "зачислен на счёт", "получателем денег этих школ: Школа 3"] {
                #expect(list.contains(text), "\(text)")
            }
            try await expect(clerk.get("/ledger/caterer/statements?q=3").body.contains("/bank-payments/3?"))
            try await expect(clerk.get("/ledger/caterer/statements?q=9").body.contains("нет платежа с таким номером"))
        }
    }

    @Test("CT-6: a contract's page shows the balances that pass between him and the school when the holder changes")
    func balances() async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { cabinet in
            try await bank.open()
            try await bank.load([Paid(day: 19, roubles: 300, purpose: "л/с 0270000005")], at: bank.caterer)
            for payment in try await bank.waiting(at: bank.caterer) { try await bank.settle(payment, .credit) }
            let clerk: Browser = try await cabinet.reader(bank.clerk)
            let root: String = "/ledger/caterers/\(bank.caterer.text)"
            try await SupplierBalances.store(of: bank.schools[2], at: bank.home.now, bank.home.database)
            try await expect(clerk.get(root + "/acts.json").body.contains(#""owing":30000"#))
            try await expect(clerk.get("\(root)/contract?contract-id=\(bank.schools[2].text)").body.contains("Вы должны"))
            try await expect(clerk.get("\(root)/contract.json?contract-id=\(bank.schools[1].text)").body.contains(#""balances":[]"#))
        }
    }
}
