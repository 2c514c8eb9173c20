import Foundation
import Postgres
import Web

/// The progress of the archiving job on one school year, as the archive's page shows it.
struct ArchiveProgress: Encodable, Sendable, Equatable {
    let words: String
    let classes: Int
    let done: Int
    /// The message that counts the classes whose processing failed; nil if none did.
    let trouble: String?

    /// Returns nil when the job has no work pending for the year.
    init?(_ year: ArchivedYear, _ visit: Visit) {
        guard year.isWorkedOn else { return nil }
        classes = max(year.classes, 1)
        done = year.due == 0 ? 0 : year.classes - year.due
        if year.isStored {
            words = visit.tr("The books are being compared with the journal: those that a correction has changed get a new edition.")
        } else if year.askedAt != nil {
            words = visit.tr("Journals stored: %@ of %@. You may close the page.", year.classes - year.unstored, year.classes)
        } else {
            words = visit.tr("The gaps in the journals are being counted.")
        }
        trouble = year.failed == 0 ? nil : visit.tr("Journals that failed, and are tried again every minute: %@.", year.failed)
    }

    /// Streams the rendered progress whenever it changes; a last, empty event makes the page reload.
    static func live(_ visit: Visit, _ database: Database, _ pages: Pages) throws -> AsyncStream<ServerEvent> {
        let school = try visit.uuid("school")
        let year = visit.query(ArchiveInputs.year)
        return AsyncStream { continuation in
            let task = Task {
                var last: ArchiveProgress?
                while !Task.isCancelled, let found = try? await database.read({ try ArchivedYear.find(year, of: school, in: $0) }),
                    let now = ArchiveProgress(found, visit)
                {
                    if now != last, let html = pages.render(now, template: "archive/progress", language: visit.language) {
                        continuation.yield(ServerEvent("change", html))
                    }
                    last = now
                    try? await Task.sleep(for: .seconds(2))
                }
                continuation.yield(ServerEvent("change", ""))
                continuation.finish()
            }
            continuation.onTermination = { _ in task.cancel() }
        }
    }
}
