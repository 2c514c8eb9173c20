import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Warns a family once, two weeks ahead, that its child's free-meal document ends.
///
/// No warning is sent if the next document is already entered or the category ends first.
struct WarnOfEndingDocuments: ScheduledJob {
    static let name = "ending documents"
    let context: JobContext

    var pause: Duration { .seconds(60) }

    /// - Returns: how many warnings were published.
    func round(at now: Date) async throws -> Int {
        try await Round.together("school", due: "select distinct school_id from meal_entitlement", in: database) { schools in
            try await Batches().run { try await warn(schools, limit: $0, at: now) }
        }
    }

    private func warn(_ chosen: ItemFilter, limit: Int, at now: Date) async throws -> Int {
        let roughly = SchoolZone.moscow.day(of: now)
        let ahead = MealEntitlement.daysOfWarning
        return try await database.transaction { [outbox] tx in
            let isDue: SQL = """
                not e.ended and not e.is_stopped and e.warned_of is distinct from e.valid_until
                    and e.valid_until between \(roughly - 1) and \(roughly + (ahead + 1)) and \(chosen.allows("e.school_id"))
                """
            let ids = try tx.rows("select distinct e.school_id from meal_entitlement e where \(isDue)", as: UUID.self)
            guard !ids.isEmpty else { return 0 }
            let schools = try Directory.schools(ids, in: tx)
            let warnings = try tx.records(
                """
                with due as materialized (
                    select e.id, c.title
                    from meal_entitlement e, meal_category c,
                        unnest(\(schools.map(\.id)), \(schools.map { $0.zone.day(of: now) })) as s (id, today)
                    where \(isDue)
                        and c.id = e.category_id and s.id = e.school_id and c.valid_until is distinct from e.valid_until
                        and e.valid_until - s.today between 0 and \(ahead)
                        and exists (
                            select from entitled held
                            where held.person_id = e.person_id and held.entitlement_id = e.id and held.until_on = e.valid_until offset 0)
                        and not exists (
                            select from meal_entitlement later
                            where later.person_id = e.person_id and later.category_id = e.category_id and not later.ended
                                and later.valid_from = e.valid_until + 1)
                    limit \(limit) for no key update of e skip locked)
                update meal_entitlement e set warned_of = e.valid_until from due where e.id = due.id
                returning e.id, e.person_id, e.school_id, due.title, e.valid_until
                """
            ) { row in
                try MealEntitlementEnding(
                    entitlementID: row["id"], personID: row["person_id"], schoolID: row["school_id"], title: row["title"],
                    lastDay: row["valid_until"], at: now)
            }
            if !warnings.isEmpty { try outbox.publish(warnings, in: tx) }
            return warnings.count
        }
    }
}
