import Events
import Foundation
import Kernel
import Postgres

/// A period at home as the school has entered it (HM-1).
struct EnteredPeriod: Sendable, Equatable {
    /// Whom a period concerns. Without a class, a grade or a pupil it is the whole school.
    struct Whom: Sendable, Equatable {
        var classes: [UUID] = []
        var grades: [Int] = []
        /// Limits the period to the days on which a class learns in this shift.
        var shift: Int?
        var pupil: UUID?

        var hasAllClasses: Bool { classes.isEmpty && grades.isEmpty && pupil == nil }
    }

    struct Signature: Sendable, Equatable {
        let person: UUID
        let moment: Date
    }

    /// The most days that the last day may lie after the first.
    static let longest: Int = 366

    let id: UUID
    let kind: HomePeriodKind
    let first: Day
    var last: Day
    let whom: Whom
    let reason: String?
    let order: String?
    let made: Signature
    var changed: Signature
    var isWithdrawn: Bool = false
    /// The lessons that had been held and recorded when it was saved. They stay held.
    var heldLessons: Set<UUID> = []
    /// The lessons that teachers had only prepared when it was saved. Their records are kept, and count again after a withdrawal.
    var droppedLessons: Set<UUID> = []

    var days: ClosedRange<Day> { first...last }

    /// Whether another period says the same, as when a form is sent twice.
    func repeats(_ other: EnteredPeriod) -> Bool {
        kind == other.kind && days == other.days && whom == other.whom && reason == other.reason && order == other.order
    }
}

extension EnteredPeriod: Record {
    init(row: DatabaseRow) throws {
        let whom: Whom = try Whom(classes: row["class_ids"], grades: row["grades"], shift: row["shift"], pupil: row["pupil_id"])
        try self.init(
            id: row["id"], kind: HomePeriodKind(rawValue: row["kind"]) ?? .mayStayHome, first: row["first_on"], last: row["last_on"],
            whom: whom, reason: row["reason"], order: row["order_text"], made: Signature(person: row["made_by"], moment: row["made_at"]),
            changed: Signature(person: row["changed_by"], moment: row["changed_at"]), isWithdrawn: row["is_withdrawn"],
            heldLessons: Set(row["held_lesson_ids", as: [UUID].self]), droppedLessons: Set(row["dropped_lesson_ids", as: [UUID].self]))
    }

    /// Returns the periods of a school that are not withdrawn, in the order of their first days.
    static func standing(at school: UUID, in transaction: borrowing Transaction) throws -> [EnteredPeriod] {
        try rows("school_id = \(school) and not is_withdrawn", in: transaction)
    }

    /// Returns the periods of a school that reach a day or lie after it, withdrawn ones included.
    static func all(at school: UUID, since first: Day, in transaction: borrowing Transaction) throws -> [EnteredPeriod] {
        try rows("school_id = \(school) and last_on >= \(first)", in: transaction)
    }

    static func find(_ id: UUID, school: UUID, in transaction: borrowing Transaction) throws -> EnteredPeriod? {
        try rows("id = \(id) and school_id = \(school)", in: transaction).first
    }

    private static func rows(_ condition: SQL, in transaction: borrowing Transaction) throws -> [EnteredPeriod] {
        try transaction.records(
            """
            select id, kind, first_on, last_on, class_ids, grades, shift, pupil_id, reason, order_text, held_lesson_ids,
                dropped_lesson_ids, made_by, made_at, changed_by, changed_at, is_withdrawn
            from home_period where \(condition) order by first_on, id
            """, as: EnteredPeriod.self)
    }

    /// Stores a new period, or the last day and the withdrawal of a stored one.
    func save(at school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into home_period (id, school_id, kind, first_on, last_on, class_ids, grades, shift, pupil_id, reason, order_text,
                held_lesson_ids, dropped_lesson_ids, made_by, made_at, changed_by, changed_at, is_withdrawn)
            values (\(id), \(school), \(kind.rawValue), \(first), \(last), \(whom.classes), \(whom.grades), \(whom.shift), \(whom.pupil),
                \(reason), \(order), \(heldLessons.sorted()), \(droppedLessons.sorted()), \(made.person), \(made.moment),
                \(changed.person), \(changed.moment), \(isWithdrawn))
            on conflict (id) do update set last_on = excluded.last_on, held_lesson_ids = excluded.held_lesson_ids,
                dropped_lesson_ids = excluded.dropped_lesson_ids, changed_by = excluded.changed_by, changed_at = excluded.changed_at,
                is_withdrawn = excluded.is_withdrawn
            """)
    }
}
