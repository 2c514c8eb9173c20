import Foundation
import Kernel
import Logging
import Postgres
import Support
import Testing

@testable import Ledger

/// A school with one shop in memory, and what its people do with card payments.
struct ShopOfTests {
    let school = SchoolOfTests()
    let acquirer = BadAcquirer(seed: 1, losses: 0)
    let logger: Logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    var settle: SettleCardPayment { settle(CardShops(only: acquirer)) }

    func settle(_ shops: CardShops) -> SettleCardPayment {
        SettleCardPayment(
            database: school.database, outbox: school.outbox, shops: shops, publicAddress: "https://localhost",
            logger: logger)
    }

    func open(_ terms: CardTerms = CardTerms()) async throws {
        try await school.open()
        try await set(terms)
    }

    func set(_ terms: CardTerms) async throws {
        try await school.database.transaction { [school] in try $0.set(terms, of: school.school, at: school.now) }
    }

    /// The mother pays for Masha, and perhaps for Egor too. Returns Masha's row.
    @discardableResult
    func pay(_ roubles: Int64, egor: Int64? = nil, fee: Int64 = 0, at moment: Date? = nil) async throws -> UUID {
        let now: Date = moment ?? school.now
        let start = StartCardPayment(
            id: .v7(), child: school.masha, amount: .roubles(roubles), fee: .roubles(fee), email: "olga@example.ru",
            by: school.mother, others: egor.map { [.init(child: school.egor, amount: .roubles($0))] } ?? [])
        try await school.database.transaction { _ = try start.run(in: $0, at: now) }
        try await settle.run(start.id, at: now)
        await acquirer.payer(start.id, says: true)
        try #require(try await settle.run(start.id, at: now)?.state == .credited)
        return start.id
    }

    func askRefund(_ roubles: Int64, of payment: UUID) async throws -> UUID {
        let ask = AskCardRefund(
            id: .v7(), paymentID: payment, schoolID: school.school, amount: .roubles(roubles), reason: "Ошиблись",
            email: "olga@example.ru", by: school.accountant)
        return try await school.database.transaction { [school] in try ask.run(in: $0, school.outbox, at: school.now).id
        }
    }

    /// As a notification of a refund does; then the loop asks.
    func notify(_ payment: UUID, after seconds: TimeInterval = 0) async throws {
        let now: Date = school.now + seconds
        try await school.database.transaction { tx in
            if let row = try tx.cardPayment(.id(payment)) { try tx.recheck(row, at: now) }
        }
        try await AskAboutPayments(settle: settle, logger: logger).round(at: now)
    }

    @discardableResult
    func compare(afterDays days: Double, _ shops: CardShops? = nil) async throws -> Int {
        try await CompareWithAcquirer(settle: shops.map(settle) ?? settle, zone: .moscow, logger: logger)
            .round(at: school.now + days * 86_400)
    }

    func differences() async throws -> [CardDifference] {
        try await school.database.read { [school] in try $0.cardDifferences(at: school.school) }
    }

    func kinds() async throws -> [CardDifference.Kind] { try await differences().map(\.kind) }

    func decide(
        _ decision: DecideDifference.Decision, _ difference: CardDifference, account: String = "", at now: Date? = nil
    ) async throws {
        let decide = DecideDifference(
            id: difference.id(at: school.school), schoolID: school.school, decision: decision, account: account,
            by: school.accountant)
        try await school.database.transaction { [school] in
            try decide.run(in: $0, school.outbox, at: now ?? school.now)
        }
    }

    /// In whole roubles, of Masha and of Egor; the books must be right.
    func balances() async throws -> [Int64] {
        try await expect(school.firstDifference() == nil)
        let accounts: [Account?] = [try await school.account(school.masha), try await school.account(school.egor)]
        return accounts.map { ($0?.balance.kopecks ?? 0) / 100 }
    }
}
