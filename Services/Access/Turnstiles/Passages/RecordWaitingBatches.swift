import Foundation
import Kernel
import Postgres
import Service

/// Records long batches beside the queue of readings, which does not wait for them. The devices take turns, one portion each.
struct RecordWaitingBatches: ScheduledJob {
    static let name: String = "long batches of readings"

    let context: JobContext
    var report: ReadingReport?
    var pause: Duration { .seconds(2) }
    var itemRetryDelay: Duration { .seconds(600) }

    /// Returns the number of portions.
    func round(at now: Date) async throws -> Int {
        try await Round.run(in: database) { round in
            var open: [SurveyedBatch] = []
            var isBusy: Bool = true
            while isBusy {
                for batch in try await WaitingBatch.claim(in: database) where !open.contains(where: { $0.batch.id == batch.id }) {
                    try await round.cleanUp("device \(batch.deviceID.text)") {
                        if let surveyed = try await SurveyedBatch(batch, in: database) { open.append(surveyed) }
                    }
                }
                isBusy = !open.isEmpty
                try await round.each("device", of: exchange(&open, with: []), id: \.batch.deviceID) { surveyed in
                    if try await recordNextPortion(of: surveyed, at: now) { open.append(surveyed) }
                    return 1
                }
            }
        }
    }

    /// Rests for as long as the portion has taken, which leaves the processor and the database to live readings.
    private func recordNextPortion(of surveyed: SurveyedBatch, at now: Date) async throws -> Bool {
        let began: ContinuousClock.Instant = .now
        let isUnfinished: Bool = try await database.transaction {
            try surveyed.recordNextPortion(at: now, in: $0, outbox: outbox, report: report)
        }
        await GateNews.passagesHeard.tell(database)
        try await Task.sleep(for: min(began.duration(to: .now), .seconds(1)))
        return isUnfinished
    }
}
