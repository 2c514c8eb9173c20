import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// The scheduled job that carries out accepted transfers whose first day has come at the receiving school.
struct DueTransfers: ScheduledJob {
    static let name: String = "due transfers"
    let context: JobContext

    var pause: Duration { .seconds(60) }

    /// - Returns: how many pupils were taken in.
    func round(at now: Date) async throws -> Int {
        let due: [UUID] = try await database.rows(
            "select t.id from transfer t where \(Self.isDue(at: now)) order by t.accepted_from, t.id", as: UUID.self)
        return try await Round.each("transfer", of: due, in: database) { id in
            try await database.transaction { [outbox] tx -> Int in
                try BegunDays.skip(in: tx)
                return try Self.carryOut(id, now: now, in: tx, outbox) ? 1 : 0
            }
        }
    }

    /// Carries out the due transfers from and to a school up to a day, which come before its change of year on that day.
    static func carryOut(at school: UUID, upTo day: Day, now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let due: [UUID] = try tx.rows(
            """
            select t.id from transfer t
            where \(school) in (t.from_school_id, t.to_school_id) and t.accepted_from <= \(day) and \(isDue(at: now))
            order by t.accepted_from, t.id
            """, as: UUID.self)
        for id in due { _ = try carryOut(id, now: now, in: tx, outbox) }
    }

    /// The condition that the transfer `t` is due.
    ///
    /// It waits for the receiving school's change of year up to its day, which would promote the pupil out of his class.
    private static func isDue(at now: Date) -> SQL {
        """
        t.state = 'asked'
            and t.accepted_from <= (select (\(now)::timestamptz at time zone z.time_zone)::date from school z
                where z.id = t.to_school_id)
            and not exists (select from year_change y
                where y.school_id = t.to_school_id and y.state = 'scheduled' and y.day_on <= t.accepted_from)
        """
    }

    /// Moves the pupil as of the first day. A transfer that holds no longer waits for a decision again.
    ///
    /// - Returns: whether the pupil was taken in.
    private static func carryOut(_ id: UUID, now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        guard let open = try OpenTransfer.lock(where: "t.id = \(id) and \(isDue(at: now))", in: tx),
            let day = open.acceptedFrom, let by = open.acceptedBy
        else { return false }
        _ = try PupilPlace.of([open.childID], locking: true, in: tx)
        let earlier: [UUID] = try tx.rows(
            """
            select id from order_line
            where person_id = \(open.childID) and state = 'ahead' and change_id is null and effective_on < \(day)
            """, as: UUID.self)
        if !earlier.isEmpty {
            var touched: TouchedPeople = TouchedPeople()
            _ = try CarryOutLines(lines: earlier, now: now).run(&touched, outbox, in: tx)
            try touched.publish(to: outbox, in: tx)
        }
        guard let place = try PupilPlace.of([open.childID], locking: false, in: tx).first,
            place.isIn(open.toClass) || open.holds(for: place, on: day)
        else {
            try open.lapse(in: tx, outbox)
            return false
        }
        try MoveByTransfer(transfer: open, place: place, by: by, now: now).run(asOf: day, in: tx, outbox)
        return true
    }
}
