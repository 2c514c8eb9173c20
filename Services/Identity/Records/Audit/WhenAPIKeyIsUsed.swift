import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Writes one line of the school's log for each key, day and scope, and counts its requests beside the log, whose lines never change.
enum WhenAPIKeyIsUsed {
    static func record(_ reports: [RecordAPIKeyUse], at now: Date, in tx: borrowing Transaction) throws {
        let uses: [(entry: UUID, counter: UUID, use: APIKeyUse)] = reports.flatMap { report in
            report.uses.map { (.derived(from: $0.keyID, "use \($0.schoolID.text) \($0.day.iso) \($0.scope)"), report.counterID, $0) }
        }
        // In one order always, so that two replicas never wait for each other.
        for (entry, counter, use) in uses.sorted(by: { ($0.entry, $0.counter) < ($1.entry, $1.counter) }) {
            let zone: SchoolZone = try Directory.zone(of: use.schoolID, in: tx)
            let scope: String = APIScope(rawValue: use.scope)?.title ?? use.scope
            try Audit.note(
                .apiKeyUsed, aboutKey: use.keyID, by: nil, school: use.schoolID, detail: ["day": use.day.iso, "reads": scope],
                at: min(max(now, zone.start(of: use.day)), zone.start(of: use.day + 1) - 1), id: entry, in: tx)
            try tx.pipeline([
                """
                insert into api_key_use as u (entry_id, counter_id, requests) values (\(entry), \(counter), \(Int64(use.requests)))
                on conflict (entry_id, counter_id) do update set requests = greatest(u.requests, excluded.requests)
                """,
                // A row that somebody is changing is left to the next report, which keeps this batch out of deadlocks.
                """
                update api_key_scope set used_on = \(use.day) where (key_id, school_id, scope) in (
                    select key_id, school_id, scope from api_key_scope
                    where key_id = \(use.keyID) and school_id = \(use.schoolID) and scope = \(use.scope)
                        and coalesce(used_on, '-infinity') < \(use.day)
                    for no key update skip locked)
                """,
            ])
        }
    }
}

extension Audit {
    /// Writes a line that names a key.
    static func note(
        _ action: AuditAction, aboutKey key: UUID, by: UUID?, about: UUID? = nil, school: UUID, detail: [String: String] = [:], at: Date,
        id: UUID? = nil, in tx: borrowing Transaction
    ) throws {
        let (title, schools): (String, [UUID]) = try APIKeyFacts.inLog(key, at: school, in: tx)
        try note(action, by: by, about: about, onlyAt: schools, detail: detail.merging(["key": title]) { $1 }, at: at, id: id, in: tx)
    }
}
