import Foundation
import Kernel
import Postgres

/// A school's bell schedules: lesson times by number, weekday and shift, with variants for short days (LS-8).
struct SchoolBells: Sendable, Equatable {
    typealias Bell = SchoolTimetable.Bell

    /// The key of a bell schedule: the shift and the weekday that it applies to.
    struct Plan: Sendable, Hashable {
        var shift = 1
        /// 1 for Monday; 0 for every day that has none of its own.
        var weekday = 0
    }

    private(set) var plans: [Plan: [Int: Bell]]
    /// The shift of each class that is not in the first, by class ID.
    private(set) var shifts: [UUID: Int]
    /// The special bell schedules, by ID; each applies only on its days in ``shortDays``.
    var variants: [UUID: BellVariant] = [:]
    /// The days on which a variant rings.
    var shortDays: [Day: UUID] = [:]

    /// The bells of every day in the first shift.
    var usual: [Int: Bell] { plans[Plan()] ?? [:] }

    func variant(on day: Day) -> BellVariant? { shortDays[day].flatMap { variants[$0] } }

    /// Returns the start and end of a class's lesson.
    ///
    /// - Parameters:
    ///   - weekday: the weekday whose timetable is followed.
    ///   - day: the date, which may be a short day; nil for an ordinary day.
    func bell(_ number: Int, of schoolClass: UUID, on weekday: Int, _ day: Day? = nil) -> Bell? {
        bells(of: schoolClass, on: weekday, day)[number]
    }

    /// Returns the times of all lessons of a class's day, by lesson number.
    func bells(of schoolClass: UUID, on weekday: Int, _ day: Day?) -> [Int: Bell] {
        let shift = shifts[schoolClass] ?? 1
        if let day, let short = variant(on: day)?.bells[shift] { return short }
        return plans[Plan(shift: shift, weekday: weekday)] ?? plans[Plan(shift: shift)] ?? usual
    }

    static func of(school: UUID, in transaction: borrowing Transaction) throws -> SchoolBells {
        try TimetableSnapshot.of(school: school, in: transaction).bells
    }

    /// Reads a school's bells from the database, bypassing the cache. Only `TimetableSnapshot` should call it.
    static func read(school: UUID, in transaction: borrowing Transaction) throws -> SchoolBells {
        var plans: [Plan: [Int: Bell]] = [:]
        let bells = try transaction.records(
            """
            select 1 as shift, 0 as weekday, number, starts_at, ends_at from bell where school_id = \(school)
            union all select shift, weekday, number, starts_at, ends_at from special_bell where school_id = \(school)
            """
        ) { try (plan: Plan(shift: $0["shift"], weekday: $0["weekday"]), number: $0["number", as: Int.self], bell: Bell(row: $0)) }
        for (plan, number, bell) in bells { plans[plan, default: [:]][number] = bell }
        let shifts = try transaction.rows("select class_id, shift from class_shift where school_id = \(school)", as: UUID.self, Int.self)
        let days = try transaction.rows("select day, variant_id from short_day where school_id = \(school)", as: Day.self, UUID.self)
        return SchoolBells(
            plans: plans, shifts: Dictionary(shifts, uniquingKeysWith: { $1 }),
            variants: try BellVariant.read(school: school, in: transaction),
            shortDays: Dictionary(days, uniquingKeysWith: { $1 }))
    }

    /// Replaces the bells of a shift and weekday. An empty list leaves the weekday with the bells of every day.
    static func replace(_ plan: Plan, with bells: [Int: Bell], school: UUID, in transaction: borrowing Transaction) throws {
        if plan == Plan() {
            try transaction.execute("delete from bell where school_id = \(school)")
        } else {
            try transaction.execute(
                "delete from special_bell where school_id = \(school) and shift = \(plan.shift) and weekday = \(plan.weekday)")
        }
        for (number, bell) in bells.sorted(by: { $0.key < $1.key }) {
            try transaction.execute(
                plan == Plan()
                    ? "insert into bell (school_id, number, starts_at, ends_at) values (\(school), \(number), \(bell.starts), \(bell.ends))"
                    : """
                    insert into special_bell (school_id, shift, weekday, number, starts_at, ends_at)
                    values (\(school), \(plan.shift), \(plan.weekday), \(number), \(bell.starts), \(bell.ends))
                    """)
        }
    }
}

extension SchoolTimetable.Bell: Record {
    package init(row: DatabaseRow) throws { try self.init(starts: row["starts_at"], ends: row["ends_at"]) }
}
