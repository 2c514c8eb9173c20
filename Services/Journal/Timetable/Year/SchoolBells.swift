import Foundation
import Kernel
import Postgres

/// A school's bell schedules: lesson times by number, weekday and shift, with those of single classes and short days (LS-8).
struct SchoolBells: Sendable, Equatable {
    typealias Bell = SchoolTimetable.Bell

    /// The key of a bell schedule: the shift and the weekday that it applies to.
    struct Plan: Sendable, Hashable {
        var shift = 1
        /// 1 for Monday; 0 for every day that has none of its own.
        var weekday = 0
    }

    /// What decides a class's bells on an ordinary day.
    struct Source: Sendable, Hashable {
        let shift: Int
        /// The place in ``classHours`` of the record that holds; nil if none does.
        let hours: Int?
    }

    private(set) var plans: [Plan: [Int: Bell]]
    /// The shift of each class that is not in the first before its ``shiftChanges``, by class ID.
    private(set) var shifts: [UUID: Int]
    /// The dated changes of shift, sorted by their days.
    var shiftChanges: [ShiftChange] = []
    /// The shifts and bells of single classes, which outrank all of the above. The last record that holds counts.
    var classHours: [ClassHours] = []
    /// The special bell schedules, by ID; each applies only on its days in ``shortDays``.
    var variants: [UUID: BellVariant] = [:]
    /// The days on which a variant rings.
    var shortDays: [Day: UUID] = [:]

    /// The bells of every day in the first shift.
    var usual: [Int: Bell] { plans[Plan()] ?? [:] }

    func variant(on day: Day) -> BellVariant? { shortDays[day].flatMap { variants[$0] } }

    /// Returns the shift that a class has on a day unless ``classHours`` give it another.
    func standingShift(of schoolClass: UUID, on day: Day) -> Int {
        shiftChanges.last { $0.classID == schoolClass && $0.first <= day }?.shift ?? shifts[schoolClass] ?? 1
    }

    /// - Parameter weekday: the weekday whose timetable is followed.
    func source(of schoolClass: UUID, on day: Day, following weekday: Int) -> Source {
        let place: Int? = classHours.lastIndex { $0.holds(for: schoolClass, on: day, following: weekday) }
        return Source(shift: place.map { classHours[$0].shift } ?? standingShift(of: schoolClass, on: day), hours: place)
    }

    /// Returns the times of all lessons of a class's day, by lesson number, as if it were no short day.
    func ordinaryBells(of schoolClass: UUID, on day: Day, following weekday: Int) -> [Int: Bell] {
        let source: Source = source(of: schoolClass, on: day, following: weekday)
        let common: [Int: Bell] = plans[Plan(shift: source.shift, weekday: weekday)] ?? plans[Plan(shift: source.shift)] ?? usual
        return source.hours.map { common.merging(classHours[$0].bells) { $1 } } ?? common
    }

    /// Returns the times of all lessons of a class's day, by lesson number.
    ///
    /// A class with bells of its own keeps them on a short day whose lessons are no shorter than its own.
    func bells(of schoolClass: UUID, on day: Day, following weekday: Int) -> [Int: Bell] {
        if let variant = variant(on: day) {
            let source: Source = source(of: schoolClass, on: day, following: weekday)
            let own: Int = source.hours.flatMap { classHours[$0].bells.values.map(\.minutes).max() } ?? .max
            if let short = variant.bells[source.shift], short.values.contains(where: { $0.minutes < own }) { return short }
        }
        return ordinaryBells(of: schoolClass, on: day, following: weekday)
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
        let shifts: [(UUID, Day?, Int)] = try transaction.rows(
            """
            select class_id, null::date as from_on, shift from class_shift where school_id = \(school)
            union all select class_id, from_on, shift from shift_change where school_id = \(school) order by from_on, class_id
            """, as: UUID.self, Day?.self, Int.self)
        let days = try transaction.rows("select day, variant_id from short_day where school_id = \(school)", as: Day.self, UUID.self)
        return SchoolBells(
            plans: plans, shifts: Dictionary(shifts.filter { $0.1 == nil }.map { ($0.0, $0.2) }, uniquingKeysWith: { $1 }),
            shiftChanges: shifts.compactMap { id, first, shift in first.map { ShiftChange(classID: id, first: $0, shift: shift) } },
            classHours: try ClassHours.read(school: school, in: transaction),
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
