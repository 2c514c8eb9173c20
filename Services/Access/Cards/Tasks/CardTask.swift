import Foundation
import Kernel
import Postgres

/// A card that the guard has to block or allow in a system whose list Zvonok does not load (GA-7).
struct CardTask: Sendable, Equatable {
    /// The tasks of one kind in one system.
    struct Batch: Sendable, Equatable {
        let list: UUID
        let system: String
        let places: String
        let shouldOpen: Bool
        /// How many of them wait.
        let count: Int
        /// How many of them are ticked and still shown.
        let done: Int
        /// The list's revision at which the newest of these tasks appeared.
        let revision: Int
    }

    let id: UUID
    let list: UUID
    let shouldOpen: Bool
    let written: String
    /// The number in the system's own notation; nil if too little of it is known.
    let systemNumber: String?
    /// Nil after the holder's erasure.
    let holder: UUID?
    let since: Date
    let isDone: Bool

    /// How long after the school's last tick the ticked tasks keep their places on the page.
    static let shownFor: TimeInterval = 15 * 60
    /// How long after that a ticked number is stored, so that a tick on a page that was left open moves no row.
    static let storedFor: TimeInterval = 12 * 3600

    private static let waits: SQL = "t.opens is distinct from t.should_open"

    /// Selects a school's waiting tasks, and with a `moment` also the ticked ones that are shown then.
    private static func listed(at school: UUID, _ moment: Date?) -> SQL {
        guard let moment else { return "l.school_id = \(school) and \(waits)" }
        return "l.school_id = \(school) and (\(waits) or t.shown_until > \(moment))"
    }

    /// Returns a school's batches, blocks first.
    static func batches(at school: UUID, withDoneAt moment: Date? = nil, in tx: borrowing Transaction) throws -> [Batch] {
        try tx.records(batchesQuery(at: school, withDoneAt: moment)) { row in
            try Batch(
                list: row["device_id"], system: row["system"], places: row["places"], shouldOpen: row["should_open"], count: row["tasks"],
                done: row["done"], revision: row["revision"])
        }
    }

    static func batchesQuery(at school: UUID, withDoneAt moment: Date? = nil) -> SQL {
        """
        select l.device_id, l.system, l.places, t.should_open, max(t.revision) as revision,
            count(*) filter (where \(waits)) as tasks, count(*) filter (where t.opens = t.should_open) as done
        from own_list l join own_list_card t on t.list_id = l.device_id where \(listed(at: school, moment))
        group by l.device_id, t.should_open order by t.should_open, l.device_id
        """
    }

    /// Returns a part of a school's tasks in the order of their batches. Blocked cards precede those of leavers, since one may be stolen.
    ///
    /// Neither a tick nor its undoing changes the order.
    static func some(_ limit: Int, after offset: Int, at school: UUID, withDoneAt moment: Date? = nil, in tx: borrowing Transaction) throws
        -> [CardTask]
    {
        try tx.records(
            """
            select t.id, t.list_id, t.should_open, t.written, t.value, t.mask, t.changed_at, l.format, not (\(waits)) as is_done,
                (select person_id from card where id = t.card_id) as person_id
            from own_list l join own_list_card t on t.list_id = l.device_id where \(listed(at: school, moment))
            order by t.should_open, t.list_id, (select status = 'blocked' from card where id = t.card_id) desc nulls last,
                t.changed_at desc, t.written, t.id
            limit \(limit) offset \(offset)
            """
        ) { row in
            try CardTask(
                id: row["id"], list: row["list_id"], shouldOpen: row["should_open"], written: row["written"],
                systemNumber: row["format", as: JSON<CardFormat>.self].value.write(number(in: row)), holder: row["person_id"],
                since: row["changed_at"], isDone: row["is_done"])
        }
    }

    /// Reads the number from a row of `own_list_card`.
    static func number(in row: DatabaseRow) throws -> CardNumber {
        try CardNumber(value: UInt64(bitPattern: row["value", as: Int64.self]), mask: UInt64(bitPattern: row["mask", as: Int64.self]))
    }
}
