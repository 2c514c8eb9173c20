import Foundation
import Postgres

/// Whom to ring during a trip. The staff see only what was given for it, never a profile's telephone (ID-11).
enum TripContact {
    /// - Parameter contact: nil takes back what this person gave.
    static func give(
        _ contact: String?, for child: UUID, on trip: UUID, by person: UUID, at now: Date, in tx: borrowing Transaction
    ) throws {
        guard let contact else {
            try tx.execute(
                "delete from trip_contact where trip_id = \(trip) and child_id = \(child) and person_id = \(person)")
            return
        }
        try tx.execute(
            """
            insert into trip_contact (trip_id, child_id, person_id, contact, given_at)
            values (\(trip), \(child), \(person), \(contact), \(now))
            on conflict (trip_id, child_id, person_id) do update
                set contact = excluded.contact, given_at = excluded.given_at
            """)
    }

    /// Returns by child what those gave whose yes holds.
    static func all(of trip: Trip, in tx: borrowing Transaction) throws -> [UUID: [String]] {
        let rows: [(UUID, String)] = try tx.rows(
            """
            select c.child_id, c.contact from trip_contact c where c.trip_id = \(trip.id) and exists (
                select from trip_answer w where w.trip_id = c.trip_id and w.child_id = c.child_id
                    and w.answered_by = c.person_id and w.terms = \(trip.terms) and w.is_yes and w.state = 'holds')
            order by c.given_at
            """, as: UUID.self, String.self)
        return Dictionary(grouping: rows) { child, _ in child }.mapValues { $0.map(\.1).withoutRepeats }
    }

    /// Returns by child what a parent's form offers: what he gave for this trip or last, or else his own telephone.
    static func offered(
        to parent: UUID, for children: [UUID], on trip: UUID, in tx: borrowing Transaction
    ) throws -> [UUID: String] {
        let rows: [(UUID, String?)] = try tx.rows(
            """
            select child, coalesce(
                (select contact from trip_contact where person_id = \(parent)
                order by child_id = child desc, trip_id = \(trip) desc, given_at desc limit 1),
                (select phone from contact where person_id = \(parent)))
            from unnest(\(children)::uuid[]) as child
            """, as: UUID.self, String?.self)
        return Dictionary(rows) { $1 }.compactMapValues(\.self)
    }
}
