import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

extension AdvisoryLock {
    /// Replicas take turns at a school, so that an older count never gets the higher version.
    fileprivate static let comingMeals: AdvisoryLock = AdvisoryLock("coming meals")
}

/// Publishes each pupil's coming ordered meals, from which Ledger and Notifier tell how long his money lasts.
///
/// It works off the pupils and schools that `StaleOrders` has noted, and publishes only what differs from a pupil's last message.
struct PublishComingMeals: ScheduledJob {
    static let name: String = "coming meals"
    /// How many pupils one transaction takes.
    private static let batch: Int = 200

    let context: JobContext
    var pause: Duration { .seconds(60) }

    func rest(_ pause: Duration) async { await StaleOrders.noted.wait(upTo: pause) }

    /// Takes at most one whole school, so that a family's order never waits for a town.
    ///
    /// - Returns: how many events were published.
    func round(at now: Date) async throws -> Int {
        try await Round.run(in: database) { round in
            try await round.step("whole school") { try StaleOrders.spreadOneSchool(in: $0) }
            let schools: [UUID] = try await database.rows(
                "select school_id from stale_order where person_id is not null group by school_id order by count(*)", as: UUID.self)
            try await round.each("school", of: schools) { school in
                var published: Int = 0
                while let count = try await database.transaction(.readCommitted, { try publishBatch(of: school, at: now, in: $0) }) {
                    published += count
                }
                return published
            }
        }
    }

    /// Returns one page of the last published events, for `republish`.
    static func told(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [ComingMealsChanged] {
        try tx.records("select person_id, version, periods from coming_meals where \(page.rows(by: "person_id"))") { try event(in: $0) }
    }

    /// - Returns: how many events were published; nil if no pupil of the school is noted.
    private func publishBatch(of school: UUID, at now: Date, in tx: borrowing Transaction) throws -> Int? {
        try tx.lock(.comingMeals, of: school)
        let noted: [UUID] = try tx.rows(
            """
            delete from stale_order where id = any(array(
                select id from stale_order where school_id = \(school) and person_id is not null order by due_at desc limit \(Self.batch)))
            returning person_id
            """, as: UUID.self)
        guard !noted.isEmpty else { return nil }
        let pupils: [ChildRecord] = try Directory.children(Set(noted).sorted(), in: tx).filter { $0.schoolID == school && !$0.hasLeft }
        let coming: ComingMeals = try ComingMeals(of: pupils, at: school, from: Directory.zone(of: school, in: tx).day(of: now), in: tx)
        let stored: [(UUID, JSON<[OrderedMeals]>)] = try tx.rows(
            "select person_id, periods from coming_meals where person_id = any(\(noted))", as: UUID.self, JSON<[OrderedMeals]>.self)
        let published: [UUID: [OrderedMeals]] = Dictionary(stored.map { ($0, $1.value) }) { $1 }
        let changed: [(child: UUID, periods: [OrderedMeals])] = pupils.compactMap { pupil in
            coming.periods(of: pupil.id, unlike: published[pupil.id] ?? []).map { (pupil.id, $0) }
        }
        let events: [ComingMealsChanged] = try tx.records(
            """
            insert into coming_meals as known (person_id, periods, version)
            select *, 1 from unnest(\(changed.map(\.child)), \(changed.map { JSON($0.periods) }))
            on conflict (person_id) do update set periods = excluded.periods, version = known.version + 1
            returning person_id, version, periods
            """
        ) { try Self.event(in: $0) }
        try outbox.publish(events, in: tx)
        return events.count
    }

    private static func event(in row: DatabaseRow) throws -> ComingMealsChanged {
        try ComingMealsChanged(
            personID: row["person_id"], version: row["version"], periods: row["periods", as: JSON<[OrderedMeals]>.self].value)
    }
}
