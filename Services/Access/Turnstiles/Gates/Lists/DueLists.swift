import Directory
import Foundation
import Postgres

/// The database's side of sending lists: which schools need work, and what their gates are sent.
enum DueLists {
    /// How many user numbers are skipped after a restore: more cards than a school issues between two backups.
    private static let lostUsers = 5000

    /// Consumes the recorded changes, and returns the schools whose lists are due for a review or a repeat.
    ///
    /// When there are no changes, it costs one look at three indexes.
    static func schools(at now: Date, in database: Database) async throws -> [UUID] {
        let due: SQL = """
            select school_id from list_school where review_at <= \(now) union select school_id from list_delivery where due_at <= \(now)
            """
        let found = try await database.rows("\(due) union all (select null::uuid from list_change limit 1)", as: UUID?.self)
        guard found.contains(nil) else { return found.compactMap(\.self) }
        try await Batches().run { limit in
            try await database.rows(
                """
                with taken as (\(SQL.deleteBatch(from: "list_change", where: "true", limit: limit)) returning school_id, card_id),
                concerned as (
                    select school_id from taken
                    union select school_id from list_user where card_id = any(array(select card_id from taken))
                    union select p.school_id from \(Directory.peopleOfSchools) p
                    where p.person_id = any(array(select person_id from card where id = any(array(select card_id from taken))))),
                noted as (
                    insert into list_school (school_id, review_at)
                    select school_id, 'epoch'::timestamptz from concerned c
                    where exists (select from device d where d.school_id = c.school_id) order by school_id
                    on conflict (school_id) do update set review_at = excluded.review_at)
                select count(*) from taken
                """, as: Int.self
            ).first ?? 0
        }
        return try await database.rows(due, as: UUID.self)
    }

    /// Reviews a school's lists if due, and returns the messages for its gates. They count as sent on commit.
    static func letters(of school: UUID, at now: Date, in tx: borrowing Transaction) throws -> [GatePost.Letter] {
        let isStale = try tx.first(
            "select coalesce(review_at <= \(now), false) from list_school where school_id = \(school) for update", as: Bool.self)
        if isStale == true { try ReviewLists(school: school, now: now).run(in: tx) }
        var letters: [GatePost.Letter] = []
        var served: [ListKeeper] = []
        // Gates that lack the same get the same bytes.
        var written: [UUID: [ListDelivery.Sending: [GatePost.Letter]]] = [:]
        for var gate in try ListKeeper.all(of: [school], in: tx) {
            guard let sending = gate.delivery.next(present: gate.list.version, at: now) else { continue }
            var parts =
                try written[gate.list.id]?[sending]
                ?? gate.list.message(since: sending.since, in: tx).map { try GatePost.Letter($0, to: gate.name, kind: .list) }
            written[gate.list.id, default: [:]][sending] = parts
            for index in parts.indices { parts[index].name = gate.name }
            letters += parts
            served.append(gate)
        }
        try ListKeeper.save(served, in: tx)
        return letters
    }

    /// Records the list versions that gates report, in order, and schedules a sending for gates that are behind.
    static func hear(_ statuses: [(device: Device, list: Int64?)], at now: Date, in tx: borrowing Transaction) throws {
        let schools = Set(statuses.filter(\.device.settings.keepsList).map(\.device.schoolID)).sorted()
        guard !schools.isEmpty else { return }
        try tx.execute("select from list_school where school_id = any(\(schools)) order by school_id for update")
        // A list that a copy of another version has made by its own rules is made anew.
        let keepers = statuses.map(\.device).filter(\.settings.keepsList)
        try tx.execute(
            """
            update list_school set review_at = 'epoch' where school_id in (
                select l.school_id from unnest(\(keepers.map(\.id)), \(keepers.map { AllowList.key(of: $0.settings) })) as gate (id, format)
                join list_delivery d on d.device_id = gate.id join allow_list l on l.id = d.list_id where l.format <> gate.format)
            """)
        let named = Dictionary(grouping: statuses, by: \.device.id)
        var changed: [ListKeeper] = []
        for known in try ListKeeper.all(of: schools, in: tx) {
            guard let own = named[known.id] else { continue }
            var gate = known
            gate.delivery.hear(own.compactMap(\.list).last, present: gate.list.version, at: now)
            if gate != known { changed.append(gate) }
        }
        try ListKeeper.save(changed, in: tx)
        if changed.contains(where: { $0.delivery.dueAt != nil }) { ListSenders.wake(after: tx) }
    }

    /// Has every list sent whole after a restore, when gates hold versions and user numbers that the database lacks.
    static func startAnew(in tx: borrowing Transaction) throws {
        try tx.execute("update list_school set last_user = last_user + \(lostUsers)")
        try tx.execute("update list_delivery set held = null, confirmed_at = null, attempts = 0, requests = 0, due_at = 'epoch'")
    }
}
