import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Former numbers in a caterer's statement", .database(LedgerService.migrations)) struct CatererFormerNumberTests {
    private typealias Paid = CatererBankOfTests.Paid
    let bank = CatererBankOfTests()

    @Test("IN-5: a former number counts among the schools whose money he holds on that day, unless it fits two of their accounts")
    func formerNumbers() async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { _ in
            try await bank.open()
            try await bank.database.transaction { tx in
                _ = try tx.execute(
                    """
                    insert into opening_balance (account_id, school_id, amount, day, former_number, sent_at)
                    select m.id, m.school_id, 0, '2026-11-15', f.former, \(bank.home.now)
                    from unnest(\(CatererBankOfTests.accounts), array['41200731', '555555', '555555']) as f(number, former)
                    join meals_account m on m.number = f.number
                    """)
            }
            // He holds the third school's money until 19 November.
            let payments: [Paid] = [
                Paid(number: 1, roubles: 10, purpose: "л/с 0041200731"),
                Paid(number: 2, roubles: 20, purpose: "л/с 555555"),
                Paid(number: 3, day: 19, roubles: 30, purpose: "л/с 555555"),
                Paid(number: 4, day: 15, roubles: 40, purpose: "л/с 0041200731"),
            ]
            for _ in 1...2 {
                try await bank.load(payments, at: bank.caterer)
                for payment in try await bank.waiting(at: bank.caterer) { try await bank.settle(payment, .credit) }
                try await expectEqual(bank.roubles(), [10, 20, 0])
            }
            let queue: CatererQueue = try await bank.database.read { try CatererQueue(HeldSchools(of: bank.caterer, in: $0), in: $0) }
            expectEqual(queue.unclear.map(\.doubt), [.beforeOpening, .sharedFormerNumber])
        }
    }

    @Test("IN-5: a number that another of his schools has set aside is not credited to the one account that it fits", arguments: [0, 1])
    func setAside(atSchool place: Int) async throws {
        let bank: CatererBankOfTests = bank
        try await Cabinet.story(bank.home) { _ in
            try await bank.open()
            try await bank.database.transaction { tx in
                try tx.execute(
                    """
                    insert into opening_balance (account_id, school_id, amount, day, former_number, sent_at)
                    select id, school_id, 0, '2026-11-15', '555555', \(bank.home.now) from meals_account
                    where number = \(CatererBankOfTests.accounts[0])
                    """)
                try tx.execute(
                    """
                    insert into opening_list
                        (id, school_id, day, total, set_aside, sent_by, sent_at, is_confirmed, decided_by, decided_at, set_aside_numbers)
                    values (\(UUID.v7()), \(bank.schools[place]), '2026-11-15', 0, 0, \(UUID.v7()), \(bank.home.now), true, \(bank.clerk),
                        \(bank.home.now), '{555555}')
                    """)
            }
            try await bank.load([Paid(roubles: 20, purpose: "л/с 555555")], at: bank.caterer)
            let queue: CatererQueue = try await bank.database.read { try CatererQueue(HeldSchools(of: bank.caterer, in: $0), in: $0) }
            expectEqual(queue.unclear.map(\.doubt), place == 0 ? [] : [.sharedFormerNumber])
        }
    }
}
