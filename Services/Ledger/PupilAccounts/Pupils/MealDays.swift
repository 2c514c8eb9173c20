import Directory
import Events
import Foundation
import Kernel
import Postgres

/// On which days of a period a child eats at school, by the class that he has on each of them (AC-08, HM-3).
struct MealDays: Sendable {
    /// The days with meals, as `ledger import-calendar` says, else by the rule that Canteen follows too.
    private var schoolDays: Set<Day> = []
    /// The public holidays and summer days on which nothing is served, although no calendar has taken them off.
    private(set) var unserved: Set<Day> = []
    /// The days on which his meals are off, because he or his class stays at home.
    private(set) var atHome: Set<Day> = []
    /// Those school days at home on which he may come and eat.
    private(set) var mayCome: Set<Day> = []
    private let period: ClosedRange<Day>

    /// Returns whether each day brings a daily subsidy its money.
    ///
    /// Ledger does not know who comes on a day on which children may stay at home. Such a day has its money while it lasts, so that
    /// a child who comes can pay, and a review returns the money afterwards if he did not.
    func subsidised(today: Day) -> [Day: Bool] {
        let paid: Set<Day> = schoolDays.subtracting(atHome).union(mayCome.intersection([today]))
        return Dictionary(uniqueKeysWithValues: period.map { ($0, paid.contains($0)) })
    }

    /// - Parameter usualSchool: Whose calendar counts until Directory knows the child; a subsidy stays with the school that entered it.
    init(of child: UUID, at usualSchool: UUID, in period: ClosedRange<Day>, _ tx: borrowing Transaction) throws {
        self.period = period
        let pupil: ChildRecord? = try Directory.child(child, in: tx)
        let rows: [(Day, UUID, UUID?, Bool?)] = try tx.rows(
            """
            select asked.day, place.school_id, coalesce(stay.class_id, \(pupil?.classID)::uuid),
                (select is_school_day from school_calendar c where c.school_id = place.school_id and c.day = asked.day)
            from unnest(\(Array(period))::date[]) as asked (day)
            left join lateral (
                select school_id, class_id from \(Directory.allStays) s
                where s.person_id = \(child) and coalesce(s.from_on <= asked.day, true) and coalesce(s.until_on >= asked.day, true) limit 1
            ) stay on true
            cross join lateral (select coalesce(stay.school_id, \(pupil?.schoolID ?? usualSchool)::uuid)) place (school_id)
            """, as: Day.self, UUID.self, UUID?.self, Bool?.self)
        var calendars: [UUID: SchoolDays] = [:]
        for (day, school, schoolClass, exception) in rows {
            let calendar: SchoolDays = try calendars[school] ?? Directory.schoolDays(of: school, in: tx)
            calendars[school] = calendar
            let learning: LearningDay? = schoolClass.map { calendar.learningDay(day, of: $0, pupil: child) }
            let isSchoolDay: Bool = learning?.isSchoolDay ?? calendar.isSchoolDay(day)
            if exception ?? (isSchoolDay && calendar.isMealDay(day, for: schoolClass)) {
                schoolDays.insert(day)
            } else if exception == nil, isSchoolDay, learning?.areMealsOff != true {
                unserved.insert(day)
            }
            // Ledger's own list outranks holidays of some classes, as it does those of all.
            guard let learning, learning.areMealsOff, exception != true || learning.homePeriod?.kind != .holidays else { continue }
            atHome.insert(day)
            if learning.lessons == .atSchool, schoolDays.contains(day) { mayCome.insert(day) }
        }
    }

    /// Notes on a subsidy which of these days are spent at home, and forgets the days before `earliest`.
    func note(on subsidy: UUID, since earliest: Day, in tx: borrowing Transaction) throws {
        let kept: SQL = """
            array(select day from unnest(days_at_home) as noted (day)
                where day >= \(earliest) and day not between \(period.lowerBound) and \(period.upperBound)
                union select unnest(\(atHome.filter { $0 >= earliest }.sorted())::date[]) order by 1)
            """
        try tx.execute("update subsidy set days_at_home = \(kept) where id = \(subsidy) and days_at_home <> \(kept)")
    }
}
