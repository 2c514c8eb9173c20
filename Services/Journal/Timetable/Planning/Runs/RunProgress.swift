import Foundation
import Postgres
import Web

/// How far an open run has come, for the partial `planning/progress`.
struct RunProgress: Encodable, Sendable, Equatable {
    let words: String
    /// How many lessons the best draft so far has placed.
    let best: String?
    let allowedSeconds: Int
    let usedSeconds: Int

    /// Returns nil for a run that has ended.
    init?(_ run: ComposerRun, _ visit: Visit) {
        guard run.isOpen else { return nil }
        allowedSeconds = run.allowedSeconds
        usedSeconds = min(run.usedSeconds, run.allowedSeconds)
        words =
            run.isLeased
            ? visit.tr("The timetable is being composed. You may close the page.")
            : visit.tr("Waiting for its turn: the server composes one timetable at a time. You may close the page.")
        best = run.best.map { places in
            let missing: Int = places.entries.count { $0.place == nil }
            return missing == 0
                ? visit.tr("Every lesson has a place. A better variant is being sought.")
                : visit.tr("Lessons still without a place: %@.", missing)
        }
    }

    /// Streams the rendered progress; a last, empty event makes the page reload.
    static func live(_ visit: Visit, _ database: Database, _ pages: Pages) throws -> AsyncStream<ServerEvent> {
        let school: UUID = try visit.uuid("school")
        return AsyncStream { continuation in
            let task: Task<Void, Never> = Task {
                while let run = try? await database.read({ try ComposerRun.latest(at: school, in: $0) }),
                    let now = RunProgress(run, visit), let html = pages.render(now, template: "planning/progress", language: visit.language)
                {
                    continuation.yield(ServerEvent("change", html))
                    guard (try? await Task.sleep(for: .seconds(1))) != nil else { break }
                }
                continuation.yield(ServerEvent("change", ""))
                continuation.finish()
            }
            continuation.onTermination = { _ in task.cancel() }
        }
    }
}
