import Foundation
import Kernel
import Postgres
import Service
import Synchronization
import Tables

/// The scheduled job that builds requested exports and deletes expired ones.
/// An export whose process has died is started again.
struct ExportRound: ScheduledJob {
    static let name = "exports of schools"
    /// Wakes the job in the process that received the export request.
    static let asked = CommitSignal()
    /// How many times an export is started before the page reports it as failed.
    static let maximumAttempts = 5

    let context: JobContext
    var pause: Duration { .seconds(15) }

    /// The completed percentage of an export, shared between tasks.
    private final class Progress: Sendable {
        let percent = Atomic<Int>(0)
    }

    func rest(_ pause: Duration) async { await Self.asked.wait(upTo: pause) }

    /// Deletes expired exports, builds the waiting ones, and returns how many were deleted or built.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        // The batches are small, because the pieces of an export's files go with it.
        let deleted: Int = try await Batches(size: 10).delete(
            from: "school_export", where: "coalesce(made_at, asked_at) <= \(now - SchoolExport.life)", in: database)
        let began = ContinuousClock.now
        let waiting = try await database.rows(
            "select id from school_export where \(Self.isWaiting) order by attempts, asked_at", as: UUID.self)
        let made = try await Round.each("export", of: waiting, in: database) { id in
            guard let export = try await claim(id), export.isUnderWay else { return 0 }
            do {
                try await make(export, at: now + (ContinuousClock.now - began) / .seconds(1))
            } catch {
                _ = try? await database.execute(
                    "update school_export set seen_at = null where id = \(export.id) and attempts = \(export.attempts)")
                throw error
            }
            return 1
        }
        return deleted + made
    }

    private static let isWaiting: SQL =
        "made_at is null and not has_failed and (seen_at is null or seen_at < now() - interval '30 seconds')"

    /// Claims a waiting export for this process; returns nil when another process is working on it.
    private func claim(_ id: UUID) async throws -> SchoolExport? {
        try await database.records(
            """
            update school_export set attempts = attempts + 1, has_failed = attempts >= \(Self.maximumAttempts), seen_at = now(), percent = 0
            where id = (select id from school_export where id = \(id) and \(Self.isWaiting) for update skip locked)
            returning \(SchoolExport.columns)
            """, as: SchoolExport.self
        ).first
    }

    private func make(_ export: SchoolExport, at now: Date) async throws {
        let progress = Progress()
        let telling = Task { [database] in
            while (try? await Task.sleep(for: .seconds(1))) != nil {
                _ = try? await database.execute(
                    """
                    update school_export set seen_at = now(), percent = \(progress.percent.load(ordering: .relaxed))
                    where id = \(export.id) and attempts = \(export.attempts) and made_at is null
                    """)
            }
        }
        defer { telling.cancel() }
        // One read is one snapshot: what teachers write meanwhile is in none of the files.
        let (roster, tables, counts) = try await database.read { tx -> (ZipWriter, ZipWriter, SchoolExport.Summary) in
            try tx.setStatementTimeout(.seconds(120))
            let roster = try ZipWriter()
            let tables = try ZipWriter()
            let year = try ExportedYear(export.year, of: export.school, at: now, in: tx)
            let marks = try OneRosterWriter(year: year).write(to: roster, withMarks: export.withMarks, in: tx) { share in
                progress.percent.store(Int(share * 55), ordering: .relaxed)
            }
            try OwnTables(year: year).write(to: tables, withMarks: export.withMarks, in: tx) { share in
                progress.percent.store(55 + Int(share * 35), ordering: .relaxed)
            }
            return (roster, tables, SchoolExport.Summary(people: year.people.count, groups: year.groups.count, marks: marks))
        }
        let files: [SchoolExport.File: Data] = [.oneRoster: try await roster.finish(), .tables: try await tables.finish()]
        try await database.transaction { try export.keep(files, counts, at: now, in: $0) }
    }
}
