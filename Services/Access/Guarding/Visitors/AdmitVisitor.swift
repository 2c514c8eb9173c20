import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Records a visitor's entry or exit for the guard, and publishes it for the host. A repeat changes nothing.
struct AdmitVisitor: Sendable {
    /// Within this time a second reading of the same pass is a repeat and changes nothing.
    static let sameTouch: TimeInterval = 60

    enum Outcome: String, Sendable, CaseIterable {
        case cameIn, wentOut
        /// The entry or exit is already recorded.
        case known
        /// The visitor is announced for other days, or no longer.
        case notExpected
    }

    let visitor: UUID
    let gateGuard: UUID
    let today: Day
    let now: Date
    let outbox: Outbox

    func letIn(in tx: borrowing Transaction) throws -> Outcome {
        guard let known = try locked(in: tx) else { return .notExpected }
        if known.isInside { return .known }
        guard !known.isCancelled, (known.facts.from...known.facts.until).contains(today) else { return .notExpected }
        let id = UUID.v7(at: now)
        try tx.execute(
            """
            insert into visit (id, visitor_id, school_id, day, entered_at, let_in_by)
            values (\(id), \(visitor), \(known.schoolID), \(today), \(now), \(gateGuard))
            """)
        if let host = known.facts.host {
            try outbox.publish(
                VisitChanged(
                    visitID: id, version: 1, schoolID: known.schoolID, hostID: host, visitor: known.facts.name, at: now, day: today),
                in: tx)
        }
        return .cameIn
    }

    func letOut(in tx: borrowing Transaction) throws -> Outcome {
        guard let known = try locked(in: tx) else { return .notExpected }
        let left = try tx.first(
            """
            update visit set left_at = \(now), let_out_by = \(gateGuard), version = version + 1
            where visitor_id = \(visitor) and day = \(today) and left_at is null returning id, version, entered_at
            """, as: UUID.self, Int64.self, Date.self)
        guard let (id, version, enteredAt) = left else { return .known }
        if let host = known.facts.host {
            try outbox.publish(
                VisitChanged(
                    visitID: id, version: version, schoolID: known.schoolID, hostID: host, visitor: "", at: enteredAt, day: today,
                    ended: true), in: tx)
        }
        return .wentOut
    }

    /// Handles a scanned pass or typed name: lets the visitor in if outside, and out if inside.
    func touch(in tx: borrowing Transaction) throws -> Outcome {
        guard let known = try locked(in: tx) else { return .notExpected }
        if let last = known.leftAt ?? known.enteredAt, now.timeIntervalSince(last) < Self.sameTouch { return .known }
        return try known.isInside ? letOut(in: tx) : letIn(in: tx)
    }

    /// Takes a lock, so that two guards cannot handle the same visitor at once.
    private func locked(in tx: borrowing Transaction) throws -> Visitor? {
        guard try tx.first("select id from visitor where id = \(visitor) for update", as: UUID.self) != nil else { return nil }
        return try Visitor.visitor(visitor, on: today, in: tx)
    }
}

extension Visitor {
    /// A page of the visits that are kept and have a host, for republishing.
    static func visits(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [VisitChanged] {
        try visits(page.condition(on: "visit.id"), limit: page.limit, in: tx)
    }

    /// The events that tell hosts of these visits.
    static func visits(_ ids: [UUID], in tx: borrowing Transaction) throws -> [VisitChanged] {
        try visits("visit.id = any(\(ids))", limit: ids.count, in: tx)
    }

    private static func visits(_ condition: SQL, limit: Int, in tx: borrowing Transaction) throws -> [VisitChanged] {
        try tx.records(
            """
            select visit.id, version, visit.school_id, host_person_id, full_name, entered_at, day,
                left_at is not null or is_forgotten as ended
            from visit join visitor on visitor.id = visitor_id
            where host_person_id is not null and (\(condition)) order by visit.id limit \(limit)
            """
        ) { row -> VisitChanged in
            let ended: Bool = try row["ended"]
            return try VisitChanged(
                visitID: row["id"], version: row["version"], schoolID: row["school_id"], hostID: row["host_person_id"],
                visitor: ended ? "" : row["full_name"], at: row["entered_at"], day: row["day"], ended: ended)
        }
    }
}
