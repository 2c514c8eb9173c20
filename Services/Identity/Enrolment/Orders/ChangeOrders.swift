import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Numbers, corrects and cancels a school's existing orders. Every ID is looked up in that school only.
struct ChangeOrders: Sendable {
    let schoolID: UUID
    let by: UUID
    let now: Date
    let today: Day
    /// Whether lines may be added to an order of another kind.
    var mayJoin = false

    /// Gives waiting lines their order. Those that have got one meanwhile keep it.
    ///
    /// - Parameter reason: for the leavers among them who have none.
    /// - Returns: the order.
    /// - Throws: ``OrderRefused``.
    func number(_ ids: [UUID], as paper: SignedPaper, reason: LeavingReason?, in tx: borrowing Transaction, _ outbox: Outbox) throws -> UUID
    {
        let own = Set(try ownLines(ids, in: tx))
        let histories = try PupilHistories(ofLines: Array(own), in: tx)
        let waiting = histories.lines.filter { own.contains($0.id) && $0.orderID == nil }
        guard !waiting.isEmpty else {
            // The form was sent twice.
            if let known = try Orders.find(paper, of: schoolID, in: tx), !own.isEmpty { return known }
            throw OrderRefused.nobodyChosen
        }
        let order = try Orders.paper(paper, of: schoolID, by: by, now: now, in: tx)
        if !mayJoin { try Orders.checkKinds(of: order, against: waiting.map(\.kind), in: tx) }
        let numbered = try waiting.map { line in
            var line = line
            line.orderID = order
            if line.kind == .leaving, line.reason == nil {
                guard reason != nil else { throw OrderRefused.reasonNeeded }
                line.reason = reason
            }
            return line
        }
        try IssueOrder.checkAges(numbered, in: tx)
        try Orders.write(numbered, outbox, in: tx)
        try note(.orderIssued, count: numbered.count, in: tx)
        return order
    }

    /// Corrects the number and date of an order.
    ///
    /// - Throws: ``OrderRefused``.
    func correct(order: UUID, to paper: SignedPaper, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let lines = try tx.rows("select id from order_line where order_id = \(order) and school_id = \(schoolID)", as: UUID.self)
        _ = try PupilHistories(ofLines: lines, in: tx)
        guard try Orders.find(paper, of: schoolID, besides: order, in: tx) == nil else { throw OrderRefused.numberOfAnother }
        let changed = try tx.execute(
            """
            update pupil_order set number = \(paper.number), signed_on = \(paper.day)
            where id = \(order) and school_id = \(schoolID) and cancelled_at is null and (number <> \(paper.number) or signed_on <> \(paper.day))
            """)
        guard changed == 1 else { return }
        try Orders.repeatLines(where: "l.order_id = \(order)", outbox, in: tx)
        try note(.orderCorrected, count: lines.count, in: tx)
    }

    /// Gives an order the present names of its pupils, school and director, and the present letterhead.
    func renew(order: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            "update pupil_order set names_at = clock_timestamp() where id = \(order) and school_id = \(schoolID)")
        let count: Int? = try tx.first("select count(*) from order_line where order_id = \(order)", as: Int.self)
        try note(.orderCorrected, count: count ?? 0, in: tx)
    }

    /// The corrections to one order line; a nil value keeps the stored one.
    struct Correction: Sendable {
        var day: Day?
        var reason: LeavingReason?
        /// The school or place that the pupil comes from or goes to; an empty string clears it.
        var elsewhere: String?
        /// The order's number and date, for a line that has no order yet.
        var paper: SignedPaper?
    }

    /// - Throws: ``OrderRefused``.
    func correct(line id: UUID, _ correction: Correction, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        var histories = try PupilHistories(ofLines: try ownLines([id], in: tx), in: tx)
        guard var history = histories.changed.values.first, let index = history.lines.firstIndex(where: { $0.id == id }) else { return }
        var line = history.lines[index]
        if line.kind == .leaving { line.reason = correction.reason ?? line.reason }
        if let elsewhere = correction.elsewhere, line.kind == .enrolment || line.kind.endsStudies {
            line.elsewhere = elsewhere.isEmpty ? nil : elsewhere
        }
        if let paper = correction.paper, line.orderID == nil {
            guard line.kind != .leaving || line.reason != nil else { throw OrderRefused.reasonNeeded }
            let order = try Orders.paper(paper, of: schoolID, by: by, now: now, in: tx)
            if !mayJoin { try Orders.checkKinds(of: order, against: [line.kind], in: tx) }
            line.orderID = order
        }
        history.lines[index] = line
        if let day = correction.day { try history.redate(id, to: day, today: today, open: try histories.openClasses(in: tx)) }
        histories.changed[line.personID] = history
        guard !histories.changedLines.isEmpty else { return }
        try IssueOrder.checkAges(histories.changedLines, in: tx)
        var touched = TouchedPeople()
        try histories.store(now: now, &touched, outbox, in: tx)
        try touched.publish(to: outbox, in: tx)
        try note(.orderCorrected, count: 1, in: tx)
    }

    /// Cancels the matching lines, except those of a change of year. `condition` refers to the line as `l`.
    ///
    /// - Throws: ``OrderRefused/ofYearChange`` if only such lines match.
    func cancel(where condition: SQL, keepingPlaces: Bool, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let lines = try OrderLine.all(where: "l.school_id = \(schoolID) and l.state <> 'cancelled' and \(condition)", in: tx)
        guard !lines.isEmpty else { return }
        let own = lines.filter { $0.changeID == nil }.map(\.id)
        guard !own.isEmpty else { throw OrderRefused.ofYearChange }
        var touched = TouchedPeople()
        _ = try CancelLines(lines: own, now: now, keepsPlaces: keepingPlaces).run(&touched, outbox, in: tx)
        try touched.publish(to: outbox, in: tx)
        try note(.orderCancelled, count: own.count, in: tx)
    }

    /// Takes the lines of one kind out of an order, to wait for another number. It moves nobody, so a change of year's lines may go too.
    /// The order keeps a cancelled copy of each.
    func release(_ kind: OrderKind, from order: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let ids = try tx.rows("select id from order_line where order_id = \(order) and school_id = \(schoolID)", as: UUID.self)
        let lines = try PupilHistories(ofLines: ids, in: tx).lines.filter { $0.orderID == order && $0.kind == kind }
        guard !lines.isEmpty else { return }
        let written = lines.flatMap { line -> [OrderLine] in
            var waiting = line
            var trace = line
            waiting.orderID = nil
            (trace.id, trace.changeID, trace.state) = (.v7(), nil, .cancelled)
            return [waiting, trace]
        }
        try Orders.write(written, outbox, in: tx)
        try note(.orderCorrected, count: lines.count, in: tx)
    }

    private func ownLines(_ ids: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows("select id from order_line where id = any(\(ids)) and school_id = \(schoolID)", as: UUID.self)
    }

    /// Writes an audit line that names no pupil, since a school that the pupil later joins would read it too.
    private func note(_ action: AuditAction, count: Int, in tx: borrowing Transaction) throws {
        try Audit.note(action, by: by, school: schoolID, detail: ["count": "\(count)"], at: now, in: tx)
    }
}
