import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The school confirms its change of year: the orders are written, and it waits for its day, or is applied if that is today.
struct ConfirmYearChange: Sendable {
    let school: UUID
    let day: Day
    var papers = YearChange.Papers()
    let by: UUID
    let today: Day
    let now: Date

    /// Does nothing once it is applied (MV-12).
    ///
    /// - Throws: ``YearRefused``, ``YearOrders/NumberTaken``.
    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        var change = try YearChange.begin(at: school, on: today, in: tx, outbox)
        guard change.state != .applied else { return }
        guard change.season.contains(day), day >= today else { throw YearRefused.outOfSeason }
        guard change.results != nil else { throw YearRefused.resultsUnknown }
        let isSame = change.state == .scheduled && change.day == day && change.papers == papers
        guard !isSame || day == today else { return }
        if !isSame { try YearOrders.cancel(OrderLine.ofChange(change.id, in: tx), now: now, in: tx, outbox) }
        (change.state, change.day, change.papers, change.confirmedBy) = (.scheduled, day, papers, by)
        try tx.execute(
            "update year_change set state = 'scheduled', day_on = \(day), papers = \(JSON(papers)), confirmed_by = \(by) where id = \(change.id)"
        )
        let orders = YearOrders(change: change, now: now, refusesNumbers: true)
        guard day > today else { return try ApplyYearChange(orders: orders).run(in: tx, outbox) }
        _ = try orders.writeAhead(in: tx, outbox)
        try Audit.note(.yearScheduled, by: by, school: school, detail: ["first day of the year": day.iso], at: now, in: tx)
        try YearChangeFacts.changed(change.id, at: now, to: outbox, in: tx)
    }
}

/// Unschedules a change of year: cancels its orders and awaits its newcomers no more. The school's choices stay.
struct WithdrawYearChange: Sendable {
    let school: UUID
    let by: UUID
    let today: Day
    let now: Date

    /// - Throws: ``YearRefused/isApplied``.
    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let change = try YearChange.edit(at: school, on: today, in: tx, outbox)
        guard change.state == .scheduled else { return }
        try YearOrders.cancel(OrderLine.ofChange(change.id, in: tx), now: now, in: tx, outbox)
        try AwaitedPupils.keep(only: [], at: school, now: now, in: tx, outbox)
        try RightsOf.changed(NewcomersAdults.takeBack(of: change, in: tx), in: tx, outbox)
        try YearOrders.closeClasses(openedBy: change, in: tx, outbox)
        try tx.execute(
            "update year_change set state = case when times_applied > 0 then 'undone' else 'prepared' end where id = \(change.id)")
        try Audit.note(.yearWithdrawn, by: by, school: school, at: now, in: tx)
        try YearChangeFacts.changed(change.id, at: now, to: outbox, in: tx)
    }
}
