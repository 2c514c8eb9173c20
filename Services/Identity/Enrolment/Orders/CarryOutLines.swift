import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Carries out order lines, moving each pupil as of the line's day. Lines that are no longer pending are skipped.
struct CarryOutLines: Sendable {
    let lines: [UUID]
    let now: Date

    /// - Returns: the lines that are done by this; those that have lapsed are not among them.
    func run(_ touched: inout TouchedPeople, _ outbox: Outbox, in tx: borrowing Transaction) throws -> [OrderLine] {
        var histories = try PupilHistories(ofLines: lines, in: tx)
        let open = try histories.openClasses(in: tx)
        let wanted = Set(lines)
        for line in histories.lines where wanted.contains(line.id) { histories.changed[line.personID]?.carryOut(line.id, open: open) }
        try histories.store(now: now, &touched, outbox, in: tx)
        return histories.changedLines.filter { $0.state == .done }
    }
}

/// Cancels lines, and puts their pupils back as if they had never moved.
struct CancelLines: Sendable {
    let lines: [UUID]
    let now: Date
    /// Whether the pupils stay where they are, because only the document was wrong; the lines await a new number.
    var keepsPlaces = false

    /// - Returns: the lines whose movement stays, because it was asked for or the pupil has moved again since.
    func run(_ touched: inout TouchedPeople, _ outbox: Outbox, in tx: borrowing Transaction) throws -> [OrderLine] {
        var histories = try PupilHistories(ofLines: lines, in: tx)
        let open = try histories.openClasses(in: tx)
        let wanted = Set(lines)
        var kept: [OrderLine] = []
        for pupil in Array(histories.changed.keys) {
            kept += histories.changed[pupil]?.cancel(wanted, keepingPlace: keepsPlaces, open: open) ?? []
        }
        try histories.store(now: now, &touched, outbox, in: tx)
        // Lines that have lapsed go with the last of their order, so that its number is free again.
        let lapsed = try OrderLine.all(
            where: """
                l.state = 'lapsed' and (l.id = any(\(lines)) or l.order_id = any(array(select order_id from order_line where id = any(\(lines))))
                    and not exists (select from order_line k where k.order_id = l.order_id and k.state in ('ahead', 'done')))
                """, in: tx)
        let cancelled = lapsed.map { line in
            var line = line
            line.state = .cancelled
            return line
        }
        try Orders.write(cancelled, outbox, in: tx)
        return kept
    }
}

/// The scheduled job that carries out order lines whose day has come, except those of a change of year.
///
/// A line waits for an accepted transfer of its day or an earlier one, which may fulfil it.
struct DueOrders: ScheduledJob {
    static let name = "due orders"
    let context: JobContext

    var pause: Duration { .seconds(60) }

    /// - Returns: how many lines were carried out.
    func round(at now: Date) async throws -> Int {
        let due = try await database.read { tx in
            try tx.rows(
                """
                select l.school_id, array_agg(l.id) from order_line l join school s on s.id = l.school_id
                where l.state = 'ahead' and l.change_id is null and l.effective_on <= (\(now)::timestamptz at time zone s.time_zone)::date
                group by l.school_id
                """, as: UUID.self, [UUID].self)
        }
        return try await Round.shareSchools(due, id: { school, _ in school }, in: database) { _, lines in
            try await database.transaction { [outbox] tx -> Int in
                // A day may have been put off since it was read.
                _ = try PupilHistories(ofLines: lines, in: tx)
                let still = try tx.rows(
                    """
                    select l.id from order_line l join school s on s.id = l.school_id
                    where l.id = any(\(lines)) and l.effective_on <= (\(now)::timestamptz at time zone s.time_zone)::date
                        and not exists (
                            select from transfer t where t.child_id = l.person_id and t.state = 'asked' and t.accepted_from <= l.effective_on)
                    """, as: UUID.self)
                try BegunDays.skip(in: tx)
                var touched = TouchedPeople()
                let done = try CarryOutLines(lines: still, now: now).run(&touched, outbox, in: tx)
                try touched.publish(to: outbox, in: tx)
                return done.count
            }
        }
    }
}
