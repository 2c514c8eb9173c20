import Foundation
import Messaging
import Postgres
import Service

/// Carries out the office's entries whose day has come, and ends the consents and requests that lapse with any guardianship.
///
/// Access does not wait for this job, because every service knows the last day from the moment of the entry.
struct DueRightsEndings: ScheduledJob {
    static let name: String = "ended rights"
    let context: JobContext

    var pause: Duration { .seconds(60) }

    /// Returns how many children's guardians or consents have changed.
    func round(at now: Date) async throws -> Int {
        let due: SQL = """
            from rights_ending e join pupil u on u.person_id = e.child_id join school s on s.id = u.school_id
            where e.carried_out_at is null and e.cancelled_at is null
                and e.from_on <= (\(now)::timestamptz at time zone s.time_zone)::date
            """
        return try await Round.run(in: database) { round in
            let children: [UUID] = try await database.rows("select distinct e.child_id \(due)", as: UUID.self)
            try await round.each("child", of: children) { child in
                try await database.transaction { [outbox] tx -> Int in
                    _ = try RightsEnding.lock(child: child, in: tx)
                    let parents: [UUID] = try tx.rows(
                        "select e.guardian_id \(due) and e.child_id = \(child)", as: UUID.self)
                    for parent in parents {
                        guard let ending = try RightsEnding.standing(of: parent, about: child, in: tx) else { continue }
                        try EndParentRights.carryOut(ending, at: now, in: tx, outbox)
                    }
                    return parents.isEmpty ? 0 : 1
                }
            }
            let requested: [UUID] = try await database.read { try LapsedDeletions.children(at: now, in: $0) }
            try await round.each("erasure of", of: requested) { child in
                try await database.transaction { try LapsedDeletions.close(about: child, at: now, in: $0) }
            }
            let untold: [UUID] = try await database.read { try LapsedConsents.untold(in: $0) }
            try await round.each("consents of", of: untold) { child in
                try await database.transaction { [outbox] tx -> Int in
                    try LapsedConsents.tell(about: child, to: outbox, in: tx) ? 1 : 0
                }
            }
        }
    }
}
