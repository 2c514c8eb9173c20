import Foundation
import Kernel
import Logging
import Postgres
import Service

/// Asks the acquirer about payments and refunds that wait, at growing intervals: a notification that never came changes nothing.
///
/// Copies share the work: whoever takes a payment moves its time forward in the same statement.
struct AskAboutPayments: RepeatedWork {
    static let name = "card payments asked about"
    let settle: SettleCardPayment
    let logger: Logger
    var pause = Duration.seconds(1)
    var itemRetryDelay: Duration { .seconds(CardRules.pause(afterAsks: .max) + 30) }

    func round() async throws -> Int {
        try await Round.run(in: settle.database) { round in
            // Full hands go on at once.
            while try await ask(at: Date(), in: round) >= Self.most {}
        }
    }

    static let most = 10

    /// - Returns: how many payments and refunds were asked about.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        try await Round.run(in: settle.database) { _ = try await ask(at: now, in: $0) }
    }

    /// - Returns: how many were taken.
    private func ask(at now: Date, in round: Round) async throws -> Int {
        let payments = try await take("payment", from: "card_payment", at: now, in: round)
        let refunds = try await take("refund", from: "card_refund", at: now, in: round)
        let rechecks = try await take("recheck", from: "card_recheck", at: now, in: round)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for id in payments { group.addTask { try await advance("payment", id, in: round) { try await settle.run(id, at: now) } } }
            for id in refunds { group.addTask { try await advance("refund", id, in: round) { _ = try await settle.refunds.run(id, at: now) } } }
            try await group.waitForAll()
        }
        // After the refunds of ours, which they may wait for.
        for id in rechecks {
            try await advance("recheck", id, in: round) { try await settle.cabinetRefunds.run(id, at: now) }
        }
        return payments.count + refunds.count + rechecks.count
    }

    private func take(_ kind: String, from table: SQL, at now: Date, in round: Round) async throws -> [UUID] {
        var taken: [UUID] = []
        try await round.together(kind, due: "select id from \(table) where ask_at <= \(now)") { chosen in
            taken += try await settle.database.rows(
                """
                update \(table) set ask_at = \(now + 30)
                where id = any(array(
                    select id from \(table) where ask_at <= \(now) and \(chosen.allows("id"))
                    order by ask_at limit \(Self.most - taken.count) for update skip locked))
                returning id
                """, as: UUID.self)
            return 0
        }
        return taken
    }

    /// One that fails comes again at its time.
    private func advance(_ kind: String, _ id: UUID, in round: Round, _ step: () async throws -> Void) async throws {
        try await round.attempt("\(kind) \(id.text)") {
            try await step()
            return 1
        }
    }
}
