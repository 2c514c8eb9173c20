import Directory
import Foundation
import Kernel
import Postgres

/// On which days a school feeds its children: on its school days, except the kitchen's days without meals.
struct MealCalendar: Sendable, Equatable {
    struct Break: Sendable, Equatable {
        let first: Day
        let last: Day
    }

    /// A day of a class or a pupil whose meals went off, or came back, after ordering had closed.
    struct LateChange: Codable, Sendable, Equatable {
        let subject: UUID
        let day: Day
        let atDeadline: StayingHome.Cooking
    }

    var schoolDays = SchoolDays()
    /// The kitchen's days without meals.
    var breaks: [Break] = []
    /// Days that have a menu.
    var served: Set<Day> = []
    /// The late changes by day, as `FollowHomeDays` has noted them.
    var lateChanges: [Day: [LateChange]] = [:]

    /// Returns what keeps a class, or one pupil of it, at home on a day; nil if the meals are as ordered.
    func home(on day: Day, of schoolClass: UUID?, pupil: UUID? = nil) -> StayingHome? {
        let schoolClass: UUID = schoolClass ?? SchoolDays.noClass
        let learning: LearningDay = schoolDays.learningDay(day, of: schoolClass, pupil: pupil)
        var atDeadline: StayingHome.Cooking = StayingHome.Cooking(learning)
        // Nothing is cooked on a day off, however late it was declared.
        if let late = lateChanges[day], !isDayOff(day, for: schoolClass) {
            func then(_ subject: UUID, _ latest: LearningDay) -> StayingHome.Cooking {
                late.first { $0.subject == subject }?.atDeadline ?? StayingHome.Cooking(latest)
            }
            let own: StayingHome.Cooking = pupil.map { then($0, schoolDays.ownDay(day, of: $0)) } ?? .asOrdered
            atDeadline = max(own, then(schoolClass, schoolDays.learningDay(day, of: schoolClass)))
        }
        return learning.areMealsOff || atDeadline != .asOrdered ? StayingHome(day: learning, atDeadline: atDeadline) : nil
    }

    /// Whether the school's calendar or the kitchen marks a day as without meals; then nothing is cooked, menu or not.
    ///
    /// - Parameter schoolClass: Nil asks about the whole school.
    func isDayOff(_ day: Day, for schoolClass: UUID? = nil) -> Bool {
        schoolDays.byCalendar(day, for: schoolClass) == false || breaks.contains { $0.first <= day && day <= $0.last }
    }

    /// Whether a day has a menu, or needs one.
    func hasMeals(_ day: Day) -> Bool { !isDayOff(day) && (served.contains(day) || schoolDays.isMealDay(day)) }

    static func of(_ school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> MealCalendar {
        try of(school, from: day, through: day, in: transaction)
    }

    /// The first day from `day` on, within a year, that has a menu and is not a day off.
    static func nextDay(at school: UUID, for schoolClass: UUID? = nil, from day: Day, in transaction: borrowing Transaction) throws -> Day?
    {
        let calendar = try of(school, from: day, through: day + 366, in: transaction)
        return calendar.served.sorted().first { !calendar.isDayOff($0, for: schoolClass) }
    }

    static func of(_ school: UUID, from first: Day, through last: Day, in transaction: borrowing Transaction) throws -> MealCalendar {
        var calendar =
            try transaction.record(
                "select \(columns(from: first, through: last)) from (select \(school)::uuid as id) school", as: MealCalendar.self)
            ?? MealCalendar()
        calendar.schoolDays = try Directory.schoolDays(of: school, in: transaction)
        return calendar
    }

    /// Returns SQL columns with the kitchen's breaks, menu days and late changes in a period, for a query that has `school.id`.
    ///
    /// School days are not among them: they come from Directory.
    static func columns(from first: Day, through last: Day) -> SQL {
        let breaks: SQL = "meal_break where school_id = school.id and until_on >= \(first) and from_on <= \(last) order by from_on"
        return """
            array(select from_on from \(breaks)) as breaks_from, array(select until_on from \(breaks)) as breaks_until,
                array(select day from menu where school_id = school.id and day between \(first) and \(last)) as served_days,
                (select coalesce(jsonb_agg(jsonb_build_object('subject', subject_id, 'day', day, 'atDeadline', cooking_at_deadline)), '[]')
                from home_day where school_id = school.id and day between \(first) and \(last) and cooking <> cooking_at_deadline
                ) as late_changes
            """
    }

    static func add(_ new: Break, for school: UUID, by person: UUID, in transaction: borrowing Transaction, at now: Date) throws {
        try transaction.execute(
            """
            insert into meal_break (school_id, from_on, until_on, set_by, set_at) values (\(school), \(new.first), \(new.last), \(person), \(now))
            on conflict (school_id, from_on) do update set until_on = excluded.until_on, set_by = excluded.set_by, set_at = excluded.set_at
            """)
    }

    static func end(from day: Day, for school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from meal_break where school_id = \(school) and from_on = \(day)")
    }
}

extension MealCalendar: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            breaks: zip(row["breaks_from", as: [Day].self], row["breaks_until", as: [Day].self]).map { Break(first: $0, last: $1) },
            served: Set(row["served_days", as: [Day].self]),
            lateChanges: Dictionary(grouping: row["late_changes", as: JSON<[LateChange]>.self].value, by: \.day))
    }
}
