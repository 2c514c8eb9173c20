import Directory
import Foundation
import Kernel
import Postgres
import Service

/// The scheduled job that closes the school years still open on 1 November (YR-3).
///
/// These are years that no change of year has closed, and older ones whose terms were imported later.
package struct CloseOldYears: ScheduledJob {
    package static let name = "old years"
    package let context: JobContext
    package var pause: Duration { .seconds(3600) }

    package init(context: JobContext) { self.context = context }

    /// - Returns: how many years were closed.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        let schools = try await database.read { try Directory.schools(in: $0).map(\.id) }
        return try await Round.shareSchools(schools, in: database) { school in
            try await database.transaction { tx in
                let today = try Directory.zone(of: school, in: tx).day(of: now)
                return try ClosedYears.close(through: ClosedYears.latest(closedOn: today), school: school, change: nil, at: now, in: tx)
            }
        }
    }
}
