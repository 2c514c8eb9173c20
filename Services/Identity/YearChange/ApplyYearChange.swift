import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Carries a scheduled change out, whole or not at all. The caller holds the lock of its row and has seen that it is scheduled.
struct ApplyYearChange {
    let orders: YearOrders

    private var change: YearChange { orders.change }

    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let day = change.expectedDay
        let now = orders.now
        try DueTransfers.carryOut(at: change.schoolID, upTo: day, now: now, in: tx, outbox)
        // Nobody is moved or dismissed between reading the plan and carrying it out.
        try tx.execute("select from pupil where school_id = \(change.schoolID) and not ended order by person_id for update")
        // The school's other orders up to this day speak of the old year's places.
        let earlier = try tx.rows(
            """
            select id from order_line where school_id = \(change.schoolID) and state = 'ahead' and change_id is null and effective_on <= \(day)
            order by effective_on, id
            """, as: UUID.self)
        var touched = TouchedPeople()
        if !earlier.isEmpty { _ = try CarryOutLines(lines: earlier, now: now).run(&touched, outbox, in: tx) }
        let written = try orders.write(in: tx, outbox)
        _ = try CarryOutLines(lines: OrderLine.ofChange(change.id, in: tx).map(\.id), now: now).run(&touched, outbox, in: tx)
        try touched.publish(to: outbox, in: tx)
        try RightsOf.changed(ClassRoles.give(as: written, of: change, in: tx), in: tx, outbox)
        let unentered: [ExpectedPupil] = written.newcomers.filter { !$0.isEntered || $0.refusal != nil }
        try NewcomersAdults.enter(of: unentered, change, in: tx, outbox)
        try AwaitedPupils.keep(only: [], at: change.schoolID, now: now, in: tx, outbox)
        try ExpectedPupil.writeAddresses(of: change, in: tx)
        try noteSteps(written, in: tx)

        let applied = YearChange.Applied(day: day, classes: written.classSteps, tally: YearTally(written.plan))
        try tx.execute(
            "update year_change set state = 'applied', times_applied = times_applied + 1, applied = \(JSON(applied)) where id = \(change.id)"
        )
        try Audit.note(
            .yearApplied, by: change.confirmedBy, school: change.schoolID, detail: ["first day of the year": day.iso], at: now, in: tx)
        try YearChangeFacts.changed(change.id, isAwaited: true, at: now, to: outbox, in: tx)
    }

    /// Stores each pupil's class before and after the change of year.
    private func noteSteps(_ written: YearOrders.Written, in tx: borrowing Transaction) throws {
        let moves = written.plan.moves
        let newcomers = written.newcomers.compactMap(\.personID)
        let from: [UUID?] = moves.map(\.pupil.classID) + newcomers.map { _ in nil }
        try tx.pipeline([
            "delete from year_change_step where change_id = \(change.id)",
            """
            insert into year_change_step (change_id, person_id, from_class_id, to_class_id, is_awaiting, place_version)
            select \(change.id), u.person_id, t.from_class_id, case when not u.ended then u.class_id end,
                u.person_id = any(\(moves.filter { $0.decision == .awaits }.map(\.pupil.id))::uuid[]), u.version
            from unnest(\(moves.map(\.pupil.id) + newcomers)::uuid[], \(from)::uuid[]) as t (person_id, from_class_id)
                join pupil u on u.person_id = t.person_id
            where t.from_class_id is not null or not u.ended
            on conflict do nothing
            """,
        ])
    }
}

/// Puts back pupils, class teachers and classes as they were before the change, and cancels its orders (MV-12).
struct UndoYearChange: Sendable {
    let school: UUID
    let by: UUID
    let today: Day
    let now: Date

    /// Undoes the change of year; does nothing unless it is applied.
    ///
    /// - Returns: how many pupils stay where they are, because somebody has moved them since.
    /// - Throws: ``YearRefused/hasNewMarks``.
    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws -> Int {
        guard let change = try YearChange.lock(YearChange.current(at: school, on: today, in: tx).id, in: tx), change.state == .applied
        else { return 0 }
        guard change.results?.hasNewMarks != true else { throw YearRefused.hasNewMarks }
        let reopened = try tx.rows(
            """
            update class set ended = false, version = version + 1
            where ended and id in (select from_class_id from year_change_step where change_id = \(change.id)) returning id
            """, as: UUID.self)
        try TouchedPeople(classes: Set(reopened)).publish(to: outbox, in: tx)
        let kept = try YearOrders.cancel(OrderLine.ofChange(change.id, in: tx), now: now, in: tx, outbox)
        let adults = try NewcomersAdults.takeBack(of: change, in: tx)
        try RightsOf.changed(adults.union(ClassRoles.restore(of: change, in: tx)), in: tx, outbox)
        try YearOrders.closeClasses(openedBy: change, in: tx, outbox)
        try tx.pipeline([
            "update year_change_step s set place_version = u.version from pupil u where s.change_id = \(change.id) and u.person_id = s.person_id",
            "update year_change set state = 'undone' where id = \(change.id)",
        ])
        try Audit.note(.yearUndone, by: by, school: school, at: now, in: tx)
        try YearChangeFacts.changed(change.id, isAwaited: true, at: now, to: outbox, in: tx)
        return kept.count
    }
}
