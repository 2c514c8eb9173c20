import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("A caterer's statements", .database(LedgerService.migrations)) struct CatererStatementTests {
    private typealias Paid = CatererBankOfTests.Paid
    let bank = CatererBankOfTests()

    @Test("CT-6, EX-9: one statement credits the schools whose money he holds on each day, and only his accountant reads its payers")
    func pages() async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { cabinet in
            try await bank.open()
            let clerk: Browser = try await cabinet.reader(bank.clerk, sections: [CatererStatementsPage.menuSection])
            let school: Browser = try await cabinet.accountant()
            let root: String = "/ledger/caterers/\(bank.caterer.text)"
            let file: Data = CatererBankOfTests.statement([
                Paid(number: 11, roubles: 100, payer: "Белова Анна", purpose: "л/с 0270000001"),
                Paid(number: 12, roubles: 200, purpose: "л/с 0270000004"),
                Paid(number: 13, day: 19, roubles: 300, purpose: "л/с 0270000005"),
                Paid(number: 14, roubles: 400, purpose: "л/с 0270000005"),
                Paid(number: 15, roubles: 50, payer: "Зуев Олег", purpose: "За обеды"),
                Paid(number: 16, roubles: 60, payer: "Юдина Вера", purpose: "За сына"),
            ])
            let upload: Browser.Seen = try await clerk.post(root + "/statement-lists", [:], file: "file", named: "kl_to_1c.txt", file)
            let preview: String = try #require(upload.location)
            try await expect(clerk.get(preview).body.contains("нет счёта 0270000005"))
            try await expectEqual(school.get(preview).status, .notFound)
            _ = try await clerk.post(preview)
            let list: String = try await clerk.get("/ledger/caterer/statements").body
            for text in ["Школа 2", "Зуев Олег", "Зачислить все", "Невыясненные платежи: 3"] { #expect(list.contains(text), "\(text)") }
            for count in [3, 0] {
                try await expect(clerk.post(root + "/statement-credits").location?.contains("credited=\(count)") == true)
            }
            try await expectEqual(bank.roubles(), [100, 200, 300])

            let partner: String = try #require(try await bank.waiting(at: bank.caterer).first).partnerName
            func send(_ number: Int, _ act: String, _ fields: [String: String] = [:]) async throws -> Browser.Seen {
                try await clerk.post("\(root)/bank-payments/\(number)/\(act)", fields.merging(["partner": partner]) { $1 })
            }
            func atSchool(_ number: Int) async throws -> Browser.Seen {
                try await school.get("/ledger/schools/\(bank.home.school.text)/registers/\(number)?partner=\(partner)")
            }
            for account in ["0270000005", "0279999999"] {
                try await expect(send(14, "assignment", ["account": account]).body.contains("Такого счёта нет в школах"))
            }
            try await expectEqual(atSchool(15).status, .notFound)
            try await expectEqual(school.get("\(root)/bank-payments/15?partner=\(partner)").status, .notFound)
            let checked: String = try await clerk.get("\(root)/bank-payments/15?partner=\(partner)&account=0270000001").body
            #expect(checked.contains("/15/assignment"))
            expect(checked.contains("Платёж за такого ученика верните"))
            for _ in 1...2 { try await expectEqual(send(15, "assignment", ["account": "0270 000 001"]).status, .seeOther) }
            for (number, payer) in [(11, "Белова"), (15, "Зуев")] {
                let seen: Browser.Seen = try await atSchool(number)
                expect(seen.status == .ok && !seen.body.contains(payer))
            }
            try await expectEqual(send(15, "reopening").status, .unprocessableContent)

            try await expectEqual(send(16, "handover", ["recipient": UUID.v7().text]).status, .unprocessableContent)
            for _ in 1...2 { try await expectEqual(send(16, "handover", ["recipient": bank.home.school.text]).status, .seeOther) }
            try await expect(atSchool(16).body.contains("Юдина"))
            try await expectEqual(send(16, "assignment", ["account": "0270000004"]).status, .unprocessableContent)
            try await bank.decide(try #require(try await bank.waiting(at: bank.home.school).first), .notOurs)
            try await expect(clerk.get("/ledger/caterer/statements").body.contains("не принят школой (Школа 1)"))
            try await expectEqual(send(16, "reopening").status, .seeOther)
            try await expectEqual(atSchool(16).status, .notFound)
            try await expectEqual(send(16, "return", ["paper": "7"]).status, .seeOther)
            try await expectEqual(bank.waiting(at: bank.caterer).map(\.number), ["14"])
            try await expectEqual(bank.roubles(), [150, 200, 300])
        }
    }

    @Test("CT-6: she takes over what a school loaded first, and a payment after his last day becomes his debt to the new holder")
    func holders() async throws {
        try await bank.home.open()
        try await bank.open()
        let payments: [Paid] = [Paid(roubles: 200, purpose: "л/с 0270000004"), Paid(number: 2, roubles: 400, purpose: "л/с 0270000005")]
        try await bank.load(payments, at: bank.schools[0])
        try await bank.load(payments, at: bank.caterer)
        try await expectEqual(bank.waiting(at: bank.schools[0]).count, 0)
        let waiting: [ListedPayment] = try await bank.waiting(at: bank.caterer)
        try #require(waiting.count == 2)
        try await expectEqual(bank.settle(waiting[0], .credit), nil)
        try await expectEqual(bank.settle(waiting[1], .credit), .notHeld)
        try await bank.settle(waiting[1], .hand(bank.schools[2]))
        try await bank.load(payments, at: bank.caterer)
        try await bank.decide(try #require(try await bank.waiting(at: bank.schools[2]).first), .assign("0270000005"))
        try await expectEqual(bank.roubles(), [0, 200, 400])
        try await expectEqual(bank.database.rows("select count(*) from school_crossing", as: Int.self), [0])
        let third: UUID = bank.schools[2]
        let claims: [HolderClaim] = try await bank.database.read {
            try StrayTransfers(terms: SupplyTerms(of: third, in: $0)).claims(in: $0)
        }
        expectEqual(claims.map { "\($0.debtor.name) \($0.amount.kopecks)" }, ["Комбинат 40000"])
    }

    @Test("CT-8: her first page takes as many statements for thirty schools as for three")
    func statements() async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { cabinet in
            try await bank.open()
            try await bank.load([Paid(roubles: 1, purpose: "л/с 0270000004"), Paid(roubles: 2, purpose: "Обеды")], at: bank.caterer)
            let clerk: Browser = try await cabinet.reader(bank.clerk, sections: [CatererStatementsPage.menuSection])
            var counts: [Int] = []
            for more in [0, 27] {
                try await bank.database.transaction { tx in
                    for index in 0..<more { try bank.link(.v7(), named: "Лицей \(index)", in: tx) }
                }
                try await expectEqual(clerk.get("/ledger/caterer/statements").status, .ok)
                let log = StatementLog()
                _ = try await log.noting { try await clerk.get("/ledger/caterer/statements") }
                counts.append(log.statements.count)
            }
            expectEqual(counts[1], counts[0])
        }
    }

    @Test("EX-9: a payment that the caterer and his schools all load is credited once, in any order", arguments: 0..<8)
    func once(seed: Int) async throws {
        try await bank.home.open()
        try await bank.open()
        var random = SeededGenerator(seed: seed)
        let keepers: [UUID] = [bank.caterer, bank.schools[0], bank.schools[1]]
        var payments: [Paid] = []
        var expected: [Int64] = [0, 0, 0]
        // A payment's sum tells whom it is meant for. Numbers repeat, and some payments have no purpose at all.
        var meant: [Money: Int] = [:]
        for roubles in Int64(1)...12 {
            let child: Int = Int.random(in: 0...1, using: &random)
            let account: String = CatererBankOfTests.accounts[child]
            let purpose: String = ["л/с \(account)", "л/с 0270000909", "За питание", ""][Int.random(in: 0...3, using: &random)]
            let number: Int = Int.random(in: 1...2, using: &random)
            payments.append(Paid(number: number, day: Int.random(in: 19...20, using: &random), roubles: roubles, purpose: purpose))
            expected[child] += roubles
            meant[.roubles(roubles)] = child
        }
        func finish(_ payment: ListedPayment) async throws {
            let child: Int = meant[payment.amount] ?? 0
            let account: String = CatererBankOfTests.accounts[child]
            if payment.school == bank.caterer {
                try await bank.settle(payment, payment.account == account ? .credit : .assign(account))
            } else {
                try await bank.decide(payment, payment.school == bank.schools[child] ? .assign(account) : .notOurs)
            }
        }
        // Payments are decided from pages that were read earlier, so they may have moved on since.
        var seen: [ListedPayment] = []
        for _ in 1...10 {
            let keeper: UUID = keepers[Int.random(in: 0...2, using: &random)]
            try await bank.load(Array(payments.shuffled(using: &random).prefix(7)), at: keeper)
            seen += try await bank.waiting(at: keeper)
            for payment in seen.shuffled(using: &random).prefix(3) {
                switch Int.random(in: 0...3, using: &random) {
                case 0: try await bank.settle(payment, .hand(keepers[Int.random(in: 1...2, using: &random)]))
                case 1: try await bank.settle(payment, .reopen)
                default: try await finish(payment)
                }
            }
        }
        for keeper in keepers.dropFirst() {
            try await bank.load(payments, at: keeper)
        }
        for keeper in keepers.dropFirst() {
            for payment in try await bank.waiting(at: keeper) { try await finish(payment) }
        }
        try await bank.load(payments, at: bank.caterer)
        for payment in try await bank.waiting(at: bank.caterer) { try await finish(payment) }
        try await expectEqual(bank.roubles(), expected)
        try await expectEqual(bank.database.rows("select count(*) from statement_payment", as: Int.self), [payments.count])
        try await expectEqual(bank.home.firstDifference(), nil)
    }
}
