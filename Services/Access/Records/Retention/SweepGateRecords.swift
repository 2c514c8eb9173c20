import Configuration
import Directory
import Foundation
import Kernel
import Postgres
import Service

/// Deletes raw readings, readings with refusals, and passages with their corrections when they are past their terms. Who is inside is a
/// table of its own, and stays.
struct SweepGateRecords: ScheduledJob {
    static let name = "old readings and passages"

    /// The retention of raw messages; the minimum covers the day for which the guard's page shows unreadable ones.
    private static let rawReadings = RetentionTerm(
        "retention.rawReadingDays", of: "the messages of devices as they were sent", defaultDays: 35, minimumDays: 2)
    /// The retention of readings; the minimum covers the hour for which the guard's page shows unknown cards.
    private static let readings = RetentionTerm("retention.readingDays", of: "each touch of a card", defaultDays: 90, minimumDays: 2)
    /// The retention of passages; the minimum allows for a device that delivers passages 45 days late.
    static let passages = RetentionTerm(
        "retention.passageDays", of: "passages, which families see under «Attendance»", defaultDays: 0, minimumDays: 60)

    static let settings = [rawReadings, readings, passages].map(\.setting)

    let context: JobContext
    var pause: Duration { .seconds(600) }
    private let batches: Batches
    private let rawReadingDays: Int?
    private let readingDays: Int?
    private let passageDays: Int?

    init(_ parts: Parts, batches: Batches = Batches()) {
        context = JobContext(parts)
        self.batches = batches
        rawReadingDays = Self.rawReadings.days(in: parts.configuration)
        // Erasing a person finds his cards in raw readings by his readings, so these must not go first.
        readingDays = rawReadingDays.flatMap { raw in Self.readings.days(in: parts.configuration).map { max($0, raw) } }
        passageDays = Self.passages.days(in: parts.configuration)
    }

    /// - Returns: how many rows were deleted.
    func round(at now: Date) async throws -> Int {
        let schools = try await database.rows("select distinct school_id from device", as: UUID.self)
        return try await Round.run(in: database) { round in
            // One item: readings must not go before their raw readings.
            try await round.attempt("readings") {
                var count = 0
                if let rawReadingDays { count += try await sweepRawReadings(before: now - Double(rawReadingDays) * 86_400) }
                if let readingDays { count += try await sweepReadings(before: now - Double(readingDays) * 86_400) }
                return count
            }
            try await round.shareSchools(schools) { school in
                try await sweep(["refusal"], of: school, olderThanDays: readingDays, at: now)
                    + sweep(["passage", "ended_passage", "passage_correction"], of: school, olderThanDays: passageDays, at: now)
            }
        }
    }

    private func sweepRawReadings(before cutoff: Date) async throws -> Int {
        try await batches.delete(from: "raw_reading", where: "received_at < \(cutoff)", orderedBy: "received_at", in: database)
    }

    private func sweepReadings(before cutoff: Date) async throws -> Int {
        try await batches.run { limit in
            try await database.transaction { try SweptReadings.sweep(before: cutoff, limit: limit, in: $0) }
        }
    }

    /// Deletes a school's rows older than `days` from the tables, by whole days in the school's time zone.
    private func sweep(_ tables: [String], of school: UUID, olderThanDays days: Int?, at now: Date) async throws -> Int {
        guard let days else { return 0 }
        var count = 0
        let firstKept = try await database.read { try Directory.zone(of: school, in: $0) }.day(of: now) - days
        for table in tables {
            count += try await batches.delete(
                from: "\(unescaped: table)", where: "school_id = \(school) and day < \(firstKept)", orderedBy: "day", in: database)
        }
        return count
    }
}
