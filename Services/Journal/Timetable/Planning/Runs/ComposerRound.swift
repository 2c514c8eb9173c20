import Foundation
import Kernel
import Logging
import Postgres
import Service
import Synchronization

/// The scheduled job that composes requested drafts, the oldest request first. A run whose replica has gone continues from its best draft.
package struct ComposerRound: ScheduledJob {
    package static let name: String = "composing timetables"
    /// Wakes the job in the process that received the request.
    static let asked: CommitSignal = CommitSignal()
    /// How many times a run is begun before the page reports it as failed.
    static let maximumAttempts: Int = 3

    package let context: JobContext
    package var pause: Duration { .seconds(10) }

    /// What the composer reported last, shared between tasks.
    private final class LatestProgress: Sendable {
        let value: Mutex<ComposerProgress?> = Mutex(nil)
    }

    package init(context: JobContext) { self.context = context }

    package func rest(_ pause: Duration) async { await Self.asked.wait(upTo: pause) }

    /// Works through the queue, and returns how many runs it took. A replica without FET leaves them to the others.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        guard let program = FETProgram.installed() else { return 0 }
        let waiting: [UUID] = try await database.rows(
            "select id from timetable_run where outcome is null order by asked_at, id", as: UUID.self)
        return try await Round.each("run", of: waiting, in: database) { id in
            let claimed: ComposerRun? = try await database.transaction { try ComposerRun.claim(id, in: $0) }
            guard let run = claimed else { return 0 }
            do { try await work(on: run, with: program) } catch {
                await release(run)
                throw error
            }
            await release(run)
            return 1
        }
    }

    /// Gives the lease back in a task of its own, which a shutdown does not cancel. If that fails, the lease runs out.
    private func release(_ run: ComposerRun) async {
        let counts: Bool = !Task.isCancelled
        await Task { _ = try? await database.transaction { try run.release(countingAttempt: counts, in: $0) } }.value
    }

    private func work(on run: ComposerRun, with program: FETProgram) async throws {
        guard run.attempts <= Self.maximumAttempts,
            let sheet = try await database.read({ tx in
                try TimetableDraft.of(school: run.school, run.year, in: tx).map { try DraftWeek($0, in: tx) }
            })
        else { return try await database.transaction { try run.end(as: .failed, in: $0) } }
        // The curriculum may have grown since the request. The draft's page says what is too large.
        guard sheet.curriculum.excess == nil else { return try await database.transaction { try run.end(as: .stopped, in: $0) } }
        let composer: TimetableComposer = TimetableComposer(
            program: program, seed: UInt64(truncatingIfNeeded: run.seed), processorSeconds: max(1, run.allowedSeconds - run.usedSeconds),
            keepsPresent: sheet.draft.keepsPresent)
        let latest: LatestProgress = LatestProgress()
        // Whichever of the two tasks ends first ends the other.
        let composition: Composition? = try await withThrowingTaskGroup(of: Composition?.self) { group in
            group.addTask {
                try await composer.compose(sheet.problem, from: run.best?.applied(to: sheet.week).placement) { progress in
                    latest.value.withLock { $0 = progress }
                }
            }
            group.addTask {
                await keepLease(of: run, sheet, latest)
                return nil
            }
            defer { group.cancelAll() }
            return try await group.next() ?? nil
        }
        try Task.checkCancellation()
        guard let composition else { return }
        var done: ComposerRun = run
        done.best = sheet.places(composition.placement)
        done.usedSeconds += Int(composition.processorSeconds.rounded(.up))
        done.setAside = composition.setAside.map { sheet.ids[$0] }
        try await database.transaction { [done] in try done.end(as: .finished, in: $0) }
    }

    /// Stores the progress every second, and returns once the run was stopped or has gone to another replica.
    private func keepLease(of run: ComposerRun, _ sheet: DraftWeek, _ latest: LatestProgress) async {
        var stored: WeekPlacement?
        while (try? await Task.sleep(for: .seconds(1))) != nil {
            let progress: ComposerProgress? = latest.value.withLock { $0 }
            let better: DraftPlaces? = progress?.best == stored ? nil : progress?.best.map(sheet.places)
            let used: Int = run.usedSeconds + Int(progress?.processorSeconds ?? 0)
            let isOurs: Bool? = try? await database.transaction { try run.renew(usedSeconds: used, better: better, in: $0) }
            if isOurs == false { return }
            if isOurs == true { stored = progress?.best }
        }
    }
}
