import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Notes for each day whether Journal's calendar took its meals off, or gave them back, before ordering closed (HM-3).
///
/// Only the days that a new calendar changes are judged, so prolonging a period leaves its earlier days in time, and the same calendar
/// changes nothing. As with an absence note, the moment that counts is when the school made the change, not when Canteen heard of it.
enum FollowHomeDays {
    private struct Key: Hashable {
        /// The class or the pupil.
        let subject: UUID
        let day: Day
        let isPupil: Bool
    }

    private struct Noted {
        var cooking: StayingHome.Cooking = .asOrdered
        var atDeadline: StayingHome.Cooking = .asOrdered
    }

    /// How many days before and after today are followed. Meals of any other day count as taken off in time.
    private static let reach: Int = 366

    /// - Returns: the days whose meals have changed for somebody.
    static func run(at school: UUID, now: Date, in tx: borrowing Transaction) throws -> [Day] {
        let calendar: JSON<SchoolDaysChanged>? =
            try tx.first("select \(Directory.calendar(ofSchool: "\(school)"))", as: JSON<SchoolDaysChanged>?.self) ?? nil
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        let window: ClosedRange<Day> = (zone.day(of: now) - reach)...(zone.day(of: now) + reach)
        let days: SchoolDays = calendar.map { SchoolDays($0.value) } ?? SchoolDays()
        let off: [Key: LearningDay] = daysOff(by: days, cancelled: calendar?.value.cancelledDays ?? [], within: window)
        let known: [Key: Noted] = try noted(at: school, within: window, in: tx)
        func cooking(_ key: Key) -> StayingHome.Cooking { off[key].map { StayingHome.Cooking($0) } ?? .asOrdered }
        let changed: [Key] = Set(off.keys).union(known.keys).filter { cooking($0) != known[$0]?.cooking ?? .asOrdered }
        guard !changed.isEmpty else { return [] }

        let rules: OrderRules = try OrderRules.of(school, in: tx)
        let ofPupils: [Key] = changed.filter(\.isPupil)
        let places: [UUID: [Day: DiningPlace]] = try DiningPlace.of(
            Set(ofPupils.map(\.subject)).sorted(), on: Set(ofPupils.map(\.day)).sorted(), in: tx)
        let atDeadline: [Int] = changed.map { key in
            let before: Noted = known[key] ?? Noted()
            // A calendar may be published again long after its period was entered.
            let entered: Date? = before.cooking == .asOrdered ? off[key]?.homePeriod?.changedAt : nil
            let schoolClass: UUID? = key.isPupil ? places[key.subject]?[key.day]?.schoolClass : key.subject
            let own: OrderRules = rules.of(schoolClass, on: key.day, by: days)
            return (own.isOpen(key.day, at: entered ?? days.publishedAt ?? now, in: zone) ? cooking(key) : before.atDeadline).rawValue
        }
        try tx.pipeline([
            """
            insert into home_day (school_id, day, subject_id, person_id, cooking, cooking_at_deadline)
            select \(school), day, subject, case when is_pupil then subject end, cooking, at_deadline
            from unnest(\(changed.map(\.day)), \(changed.map(\.subject)), \(changed.map(\.isPupil)),
                \(changed.map { cooking($0).rawValue }), \(atDeadline)) as told (day, subject, is_pupil, cooking, at_deadline)
            on conflict (school_id, day, subject_id)
            do update set cooking = excluded.cooking, cooking_at_deadline = excluded.cooking_at_deadline
            """,
            "delete from home_day where school_id = \(school) and (cooking = 0 and cooking_at_deadline = 0 or day < \(window.lowerBound))",
        ])
        return Set(changed.map(\.day)).sorted()
    }

    /// Returns the days on which meals are off for a class, or for a pupil by a period of his own.
    private static func daysOff(by days: SchoolDays, cancelled: [DaysOfClasses], within window: ClosedRange<Day>) -> [Key: LearningDay] {
        var keys: Set<Key> = []
        for period in days.homePeriods {
            let first: Day = max(period.first, window.lowerBound)
            let last: Day = min(period.last, window.upperBound)
            guard first <= last else { continue }
            for subject in period.pupilID.map({ [$0] }) ?? period.classIDs {
                keys.formUnion((first...last).map { Key(subject: subject, day: $0, isPupil: period.pupilID != nil) })
            }
        }
        for some in cancelled {
            for day in some.days where window.contains(day) {
                keys.formUnion(some.classIDs.map { Key(subject: $0, day: day, isPupil: false) })
            }
        }
        return keys.reduce(into: [:]) { off, key in
            let day: LearningDay = key.isPupil ? days.ownDay(key.day, of: key.subject) : days.learningDay(key.day, of: key.subject)
            if day.areMealsOff { off[key] = day }
        }
    }

    private static func noted(at school: UUID, within window: ClosedRange<Day>, in tx: borrowing Transaction) throws -> [Key: Noted] {
        let rows: [(Key, Noted)] = try tx.records(
            """
            select subject_id, day, person_id is not null as is_pupil, cooking, cooking_at_deadline from home_day
            where school_id = \(school) and day between \(window.lowerBound) and \(window.upperBound)
            """
        ) { row in
            let key: Key = try Key(subject: row["subject_id"], day: row["day"], isPupil: row["is_pupil"])
            let cooking: StayingHome.Cooking? = try StayingHome.Cooking(rawValue: row["cooking"])
            let atDeadline: StayingHome.Cooking? = try StayingHome.Cooking(rawValue: row["cooking_at_deadline"])
            return (key, Noted(cooking: cooking ?? .forNobody, atDeadline: atDeadline ?? .forNobody))
        }
        return Dictionary(rows) { $1 }
    }
}

extension SchoolDays {
    /// Stands for a class that no period or cancellation names.
    static let noClass: UUID = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))

    /// Returns what a day is for a pupil by his own periods, whatever holds for his class.
    func ownDay(_ day: Day, of pupil: UUID) -> LearningDay { learningDay(day, of: Self.noClass, pupil: pupil) }
}
