import ArgumentParser
import Foundation
import Kernel
import Logging
import Mail
import Messaging
import Postgres
import Service

/// Builds and sends the letters that are due; several copies share the work.
///
/// It works in a few lanes: while one waits for the mail server, another builds. Each builds a set of letters in one
/// transaction that claims them, and sends them from memory over the kept connections.
struct DigestWorker: RepeatedWork {
    static let name = "letters"
    let digests: Digests
    let delivery: LetterDelivery
    var lanes = 3
    /// Letters of one building.
    var portion = 100
    var pause = Duration.seconds(20)
    var logger: Logger { delivery.logger }

    func round() async throws -> Int { try await sendDue { Date() } }

    /// Builds what is due and sends what waits, as long as the mail server takes anything.
    ///
    /// - Returns: how many letters the server took.
    func sendDue(at clock: @escaping @Sendable () -> Date) async throws -> Int {
        try await Round.run(in: delivery.database) { round in
            var isShut = false
            try await round.together("reader", due: "select person_id from digest_due") { readers in
                guard !isShut else { return 0 }
                let new = try await inLanes { try await lane(for: readers, clock) }
                isShut = new.isShut
                return new.sent
            }
            guard !isShut else { return }
            // Only now: a letter that waits may have been replaced by a new one.
            try await round.attempt("waiting letters") {
                try await inLanes { try await delivery.sendWaiting(portion: portion, at: clock) }.sent
            }
        }
    }

    private func inLanes(_ work: @escaping @Sendable () async throws -> LetterRound.Result) async throws -> LetterRound.Result {
        try await withThrowingTaskGroup(of: LetterRound.Result.self) { group in
            for _ in 0..<lanes { group.addTask { try await work() } }
            // A lane that fails must not cancel the others in the middle of a letter.
            var ends: [Result<LetterRound.Result, any Error>] = []
            while let end = await group.nextResult() { ends.append(end) }
            let results = try ends.map { try $0.get() }
            return LetterRound.Result(sent: results.map(\.sent).reduce(0, +), isShut: results.contains(where: \.isShut))
        }
    }

    /// Ends when it finds nobody: whom it has passed by, the lane or copy that held him has served.
    private func lane(for readers: ItemFilter, _ clock: @escaping @Sendable () -> Date) async throws -> LetterRound.Result {
        var result = LetterRound.Result()
        while !result.isShut {
            try Task.checkCancellation()
            let (now, worker, portion) = (clock(), delivery.worker, portion)
            let built = try await delivery.database.transaction { [digests] tx in
                try digests.build(for: readers, at: now, limit: portion, by: worker, in: tx)
            }
            guard built.looked > 0 else { break }
            let round = try await delivery.deliver(built.letters, claimedAt: now, at: clock)
            result = LetterRound.Result(sent: result.sent + round.sent, isShut: round.isShut)
        }
        return result
    }
}
