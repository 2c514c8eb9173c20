import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A seat in a course or a programme that is kept for seven days after its pupil has left, in case the order is cancelled.
///
/// Courses and programmes name their seats, count the kept ones as taken, and release those that are due.
package struct SuspendedSeat: Sendable, Equatable {
    /// For how long a seat is kept. Journal hears of an order when it takes effect or is entered, whichever is later.
    static let keptFor: TimeInterval = 7 * 86_400

    /// A seat that a pupil has or has asked for.
    package struct Claim: Sendable {
        let personID: UUID
        let placeID: UUID
        let schoolID: UUID?
        let title: String

        /// - Parameter school: the school whose pupil he must be; nil where any school will do.
        package init(person: UUID, place: UUID, school: UUID?, title: String) {
            personID = person
            placeID = place
            schoolID = school
            self.title = title
        }
    }

    package let personID: UUID
    /// The period of a course, or the group of a programme.
    package let placeID: UUID
    /// The school of a course; nil for a programme.
    let schoolID: UUID?
    let title: String
    /// The pupil's first day away.
    package let leftOn: Day
    let isReleased: Bool

    /// Returns the SQL condition that a place is being kept for a pupil who has left.
    package static func isKept(_ place: SQL, for person: SQL) -> SQL {
        "exists (select from suspended_seat kept where kept.person_id = \(person) and kept.place_id = \(place) and not kept.is_released)"
    }

    /// Returns the SQL condition on `suspended_seat` that a seat has been kept long enough.
    package static func isDue(at now: Date) -> SQL { "(not is_released and kept_until <= \(now))" }

    /// Returns the seats that meet a condition, locked until the transaction ends.
    package static func locked(_ condition: SQL, in tx: borrowing Transaction) throws -> [SuspendedSeat] {
        try tx.records(
            """
            select person_id, place_id, school_id, title, left_on, is_released from suspended_seat
            where \(condition) order by person_id, place_id for update
            """, as: SuspendedSeat.self)
    }

    /// Suspends the seats of those pupils who have left. A seat that is suspended already keeps its term.
    package static func suspend(_ claims: [Claim], at now: Date, in tx: borrowing Transaction) throws {
        let stays: [UUID: UnbrokenStays] = try UnbrokenStays.of(claims.map(\.personID), in: tx)
        for claim in claims {
            guard let own = stays[claim.personID], own.pupil.hasLeft || own.pupil.schoolID != claim.schoolID ?? own.pupil.schoolID
            else { continue }
            let today: Day = try Directory.zone(of: own.pupil.schoolID, in: tx).day(of: now)
            let leftOn: Day = min(own.stretches(at: claim.schoolID).last?.until.map { $0 + 1 } ?? today, today)
            try tx.execute(
                """
                insert into suspended_seat (person_id, place_id, school_id, title, left_on, kept_until)
                values (\(claim.personID), \(claim.placeID), \(claim.schoolID), \(claim.title), \(leftOn), \(now + keptFor))
                on conflict do nothing
                """)
        }
    }

    /// Follows a new order about these pupils: gives kept seats back, names the released ones, and takes over a corrected day.
    static func follow(_ pupils: [UUID], at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let seats: [SuspendedSeat] = try locked("person_id = any(\(pupils))", in: tx)
        let stays: [UUID: UnbrokenStays] = try UnbrokenStays.of(seats.map(\.personID), in: tx)
        var lost: [UUID: Set<String>] = [:]
        for seat in seats {
            let stretches: [DayRange] = stays[seat.personID]?.stretches(at: seat.schoolID) ?? []
            let left: DayRange? = stretches.last { $0.from ?? seat.leftOn <= seat.leftOn }
            let isBack: Bool = stretches.contains { $0.until == nil }
            if let left, left.until == nil {
                if seat.isReleased { lost[seat.personID, default: []].insert(seat.title) }
                try seat.forget(in: tx)
            } else if seat.isReleased {
                if isBack { try seat.forget(in: tx) }
            } else {
                let leftOn: Day = left?.until.map { $0 + 1 } ?? seat.leftOn
                guard isBack || leftOn != seat.leftOn else { continue }
                // A pupil who has come back by another order did leave, and must be free to ask for a seat anew.
                let keptUntil: Date = isBack ? now : now + Self.keptFor
                try tx.execute("update suspended_seat set left_on = \(leftOn), kept_until = \(keptUntil) where \(seat.isThis)")
            }
        }
        let events: [SeatsLost] = lost.sorted { $0.key < $1.key }.compactMap { person, titles in
            stays[person].map { SeatsLost(personID: person, schoolID: $0.pupil.schoolID, titles: titles.sorted(), at: now) }
        }
        if !events.isEmpty { try outbox.publish(events, in: tx) }
    }

    /// Notes that the seat's owner has let it go.
    ///
    /// - Parameter isLost: false when the pupil had nothing there any more, so that no cancellation has to name it.
    package func release(isLost: Bool, in tx: borrowing Transaction) throws {
        let stretches: [DayRange] = try UnbrokenStays.of([personID], in: tx)[personID]?.stretches(at: schoolID) ?? []
        guard isLost, !stretches.contains(where: { $0.until == nil }) else { return try forget(in: tx) }
        try tx.execute("update suspended_seat set is_released = true where \(isThis)")
    }

    private var isThis: SQL { "person_id = \(personID) and place_id = \(placeID)" }

    private func forget(in tx: borrowing Transaction) throws { try tx.execute("delete from suspended_seat where \(isThis)") }
}

extension SuspendedSeat: Record {
    package init(row: DatabaseRow) throws {
        try self.init(
            personID: row["person_id"], placeID: row["place_id"], schoolID: row["school_id"], title: row["title"], leftOn: row["left_on"],
            isReleased: row["is_released"])
    }
}
