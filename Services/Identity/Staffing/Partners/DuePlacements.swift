import Foundation
import Messaging
import Postgres
import Service

/// Makes a placement that was dated ahead the school's present one when its day has come.
///
/// A municipality's figures do not wait for this job, because every service knows the days from the moment of the entry.
struct DuePlacements: ScheduledJob {
    static let name: String = "placements of schools"
    let context: JobContext

    var pause: Duration { .seconds(60) }

    /// Returns how many schools have joined or left a municipality.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        try await Round.run(in: database) { round in
            let due: [UUID] = try await database.read { tx in
                try SchoolPlacements.of(schoolsWhere: "placements is not null", in: tx).filter { $0.isDue(at: now) }.map(\.school)
            }
            try await round.each("school", of: due) { school in
                try await database.transaction { [outbox] tx -> Int in
                    guard let found = try SchoolPlacements.of(schoolsWhere: "id = \(school)", locking: true, in: tx).first else { return 0 }
                    return try found.save(found.all, at: now, in: tx, outbox) ? 1 : 0
                }
            }
        }
    }
}
