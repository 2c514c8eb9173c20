import Foundation
import Kernel
import Logging
import Postgres
import Service

/// The scheduled job of automatic top-ups: links cards, makes the debits that are due, and announces new ones.
struct TopUpAutomatically: RepeatedWork {
    static let name = "automatic top-ups"
    let settle: SettleCardPayment
    let logger: Logger
    var pause: Duration { .seconds(3) }

    func round() async throws -> Int { try await round(at: nil) }

    /// - Parameter moment: nil reads the clock for each item, since the acquirer may take long to answer.
    @discardableResult
    func round(at moment: Date?) async throws -> Int {
        let database: Database = settle.database
        let start: Date = moment ?? Date()
        return try await Round.run(in: database) { round in
            try await RecoverDebits(settle: settle).run(in: round, at: start)
            let linking: [UUID] = try await database.rows(
                "select id from auto_top_up where check_at <= \(start) and state = 'linking' order by check_at",
                as: UUID.self)
            try await round.each("automatic top-up", of: linking) { id in
                try await LinkMethod(settle: settle).run(id, at: moment ?? Date())
                return 1
            }
            let debits: [UUID] = try await database.rows(
                "select id from auto_debit where next_at <= \(start) order by next_at, id", as: UUID.self)
            try await round.each("debit", of: debits) { id in
                try await MakeDebit(settle: settle).run(id, at: moment ?? Date())
                return 1
            }
            let review = ReviewAutoTopUps(shops: settle.shops, outbox: settle.outbox)
            let accounts = try await database.read { try review.due(at: moment ?? Date(), in: $0) }
            try await round.each("account", of: accounts, id: \.account) { due in
                try await database.transaction { try review.run(for: due.child, in: $0, at: moment ?? Date()) }
            }
            let changed: [UUID] = try await database.rows("select id from auto_top_up where \(PublishPauses.isDue)", as: UUID.self)
            try await round.each("automatic top-up", of: changed) { id in
                try await database.transaction { try PublishPauses.publish(id, in: $0, settle.outbox) }
            }
        }
    }
}
