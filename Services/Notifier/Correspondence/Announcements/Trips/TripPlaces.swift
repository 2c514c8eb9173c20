import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Keeps the places of a trip equal to its answers, and publishes each change.
struct TripPlaces: Sendable {
    let outbox: Outbox
    /// Nil where nobody is to be told, as of a pupil who is erased.
    var losses: LostTripPlace?

    private struct Place: Sendable, Equatable {
        let childID: UUID
        let goes: Bool
        let owed: Money
        let answeredBy: UUID?
    }

    /// Ends every transaction that has changed a trip or its answers, under the trip's lock.
    ///
    /// - Parameter isChanged: whether the trip itself has changed, so that all places are published again.
    /// - Parameter isAnswerTold: whether the parents are told of a new answer, so that a place that it ends needs no second letter.
    /// - Returns: how many places were published.
    @discardableResult
    func settle(_ trip: Trip, isChanged: Bool = false, isAnswerTold: Bool = false, at now: Date, in tx: borrowing Transaction) throws -> Int
    {
        // Once the pupils have set out, no later move and no later change of rights undoes that they went.
        if !trip.hasBegun(at: now) {
            let present: SQL = TripAnswer.presentState(at: now)
            try tx.execute(
                """
                update trip_answer w set state = \(present) from announcement a join trip t on t.announcement_id = a.id
                where w.trip_id = \(trip.id) and a.id = w.trip_id and w.state not in ('void', \(present))
                """)
        }
        let consents: [UUID: TripConsent] = try TripConsent.all(of: trip, in: tx)
        let answered: Set<UUID> = Set(consents.filter { $0.value.standing != .silent }.keys)
        let noted: Set<UUID> = try Question.answered(trip.id, in: tx)
        if !noted.isSubset(of: answered) {
            try Question.noteSilent(trip.id, for: noted.subtracting(answered).sorted(), in: tx)
        }
        if !answered.isSubset(of: noted) {
            try Question.noteAnswered(
                trip.id, for: answered.subtracting(noted).sorted(), on: trip.zone.day(of: now), in: tx)
        }
        let stored: [Place] = try tx.rows(
            "select child_id, goes, owed_kopecks, answered_by from trip_place where trip_id = \(trip.id)",
            as: UUID.self, Bool.self, Money.self, UUID?.self
        ).map { child, goes, owed, by in Place(childID: child, goes: goes, owed: owed, answeredBy: by) }
        let known: [UUID: Place] = Dictionary(stored.map { ($0.childID, $0) }) { $1 }
        let changed: [Place] = answered.union(known.keys).sorted().compactMap { child -> Place? in
            let consent: TripConsent = consents[child] ?? TripConsent()
            let place = Place(
                childID: child, goes: !trip.isCancelled && consent.standing == .agreed, owed: consent.owed(for: trip),
                answeredBy: consent.voices.last?.answeredBy ?? known[child]?.answeredBy)
            guard let before = known[child] else { return place.goes ? place : nil }
            return isChanged || place != before ? place : nil
        }
        try publish(changed, of: trip.id, at: now, in: tx)
        // A change or a cancellation of the whole trip has its own letter.
        if let losses, !isChanged, !trip.isCancelled {
            for place in changed where known[place.childID]?.goes == !place.goes && (place.goes || !isAnswerTold) {
                try losses.tell(of: place.childID, consents[place.childID] ?? TripConsent(), on: trip, at: now, in: tx)
            }
        }
        return changed.count
    }

    private func publish(_ places: [Place], of trip: UUID, at now: Date, in tx: borrowing Transaction) throws {
        guard !places.isEmpty else { return }
        let ids: [UUID] = places.map { .derived(from: trip, "place of \($0.childID.text)") }
        try tx.execute(
            """
            insert into trip_place as known
                (trip_id, version, changed_at, id, child_id, goes, owed_kopecks, answered_by)
            select \(trip)::uuid, 1, \(now)::timestamptz, * from unnest(\(ids), \(places.map(\.childID)),
                \(places.map(\.goes)), \(places.map(\.owed)), \(places.map(\.answeredBy)))
            on conflict (id) do update set version = known.version + 1, changed_at = excluded.changed_at,
                goes = excluded.goes, owed_kopecks = excluded.owed_kopecks, answered_by = excluded.answered_by
            """)
        try outbox.publish(try Self.states(where: "p.id = any(\(ids))", limit: ids.count, in: tx), in: tx)
    }

    /// A page of all places, to be sent again.
    static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [TripPlaceChanged] {
        try states(where: page.condition(on: "p.id"), limit: page.limit, in: tx)
    }

    private static func states(where condition: SQL, limit: Int, in tx: borrowing Transaction) throws
        -> [TripPlaceChanged]
    {
        try tx.records(
            """
            select p.id, p.version, p.trip_id, p.child_id, p.goes, p.owed_kopecks, p.answered_by, p.changed_at,
                a.school_id, a.title, coalesce(q.led_by, a.written_by) as leader_id, t.destination, t.from_on, t.until_on,
                t.leaves_at, t.returns_at, t.cancels_meals
            from trip_place p join trip t on t.announcement_id = p.trip_id join announcement a on a.id = p.trip_id
            join question q on q.announcement_id = a.id
            where \(condition) order by p.id limit \(limit)
            """
        ) { row in
            try TripPlaceChanged(
                placeID: row["id"], version: row["version"], tripID: row["trip_id"], schoolID: row["school_id"],
                personID: row["child_id"], title: row["title"], destination: row["destination"], from: row["from_on"],
                until: row["until_on"], leavesAt: row["leaves_at"], returnsAt: row["returns_at"],
                owed: row["owed_kopecks"], cancelsMeals: row["cancels_meals"], leaderID: row["leader_id"],
                answeredBy: row["answered_by"], at: row["changed_at"], ended: !row["goes", as: Bool.self])
        }
    }

    /// Gives up the places of a pupil who is about to be forgotten, on trips that have not begun.
    func release(_ pupil: UUID, at now: Date, in tx: borrowing Transaction) throws {
        let trips: [UUID] = try tx.rows(
            """
            select p.trip_id from trip_place p join trip t on t.announcement_id = p.trip_id
            where p.child_id = \(pupil) and t.begins_at > \(now) order by 1
            """, as: UUID.self)
        for id in trips {
            guard let trip = try Trip.locked(id, in: tx) else { continue }
            try tx.execute("update trip_answer set state = 'void' where trip_id = \(id) and child_id = \(pupil)")
            try settle(trip, at: now, in: tx)
        }
    }
}
