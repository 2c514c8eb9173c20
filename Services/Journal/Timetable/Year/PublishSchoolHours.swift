import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes a school's usual bells, its holidays and its days with other bells, for its public page (NT-08) and its families.
package struct PublishSchoolHours {
    let school: UUID

    /// Publishes only if something has changed. The caller must hold a lock on the school.
    func run(
        _ ringing: SchoolBells, _ calendar: SchoolCalendar, on today: Day, in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        let bells = ringing.plans.filter { $0.key.weekday == 0 }.flatMap { plan, bells in
            bells.map { BellTime(shift: plan.shift, number: $0.key, startsAt: $0.value.starts, endsAt: $0.value.ends) }
        }.sorted { ($0.shift, $0.number) < ($1.shift, $1.number) }
        let holidays = calendar.holidays(inYearWith: today).map {
            SchoolHolidays(first: $0.first, last: $0.last, name: $0.name)
        }
        let changed: [ChangedBells]? = try changedBells(ringing, calendar, from: today, in: transaction)
        let known = try transaction.record(
            "select school_id, version, bells, holidays, changed_bells from school_hours where school_id = \(school)", Self.event)
        if let known {
            guard known.bells != bells || known.holidays != holidays || known.changedBells != changed else { return }
        } else if bells.isEmpty, holidays.isEmpty {
            return
        }
        let told = SchoolHoursChanged(
            schoolID: school, version: (known?.version ?? 0) + 1, bells: bells, holidays: holidays, changedBells: changed)
        try transaction.execute(
            """
            insert into school_hours (school_id, version, bells, holidays, changed_bells)
            values (\(school), \(told.version), \(JSON(bells)), \(JSON(holidays)), \(changed.map { JSON($0) }))
            on conflict (school_id) do update set version = excluded.version, bells = excluded.bells, holidays = excluded.holidays,
                changed_bells = excluded.changed_bells
            """)
        try outbox.publish(told, in: transaction)
    }

    /// The short days from a day on, each with the classes whose bells it moves; nil when there are none.
    private func changedBells(
        _ ringing: SchoolBells, _ calendar: SchoolCalendar, from today: Day, in transaction: borrowing Transaction
    ) throws -> [ChangedBells]? {
        let days: [Day] = ringing.shortDays.keys.filter { $0 >= today }.sorted()
        guard !days.isEmpty else { return nil }
        let classes: [UUID] = try Directory.classes(ofSchool: school, in: transaction).map(\.id).sorted()
        let changed: [ChangedBells] = days.compactMap { day in
            let weekday: Int = calendar.weekday(followedOn: day) ?? day.weekday
            let moved: [UUID] = classes.filter {
                ringing.bells(of: $0, on: day, following: weekday) != ringing.ordinaryBells(of: $0, on: day, following: weekday)
            }
            guard let variant = ringing.variant(on: day), !moved.isEmpty else { return nil }
            return ChangedBells(day: day, name: variant.name, classIDs: moved)
        }
        return changed.isEmpty ? nil : changed
    }

    /// A page of what was published last, for republishing.
    package static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [SchoolHoursChanged] {
        try transaction.records(
            """
            select school_id, version, bells, holidays, changed_bells from school_hours
            where \(page.rows(by: "school_id"))
            """, event)
    }

    private static func event(_ row: DatabaseRow) throws -> SchoolHoursChanged {
        try SchoolHoursChanged(
            schoolID: row["school_id"], version: row["version"], bells: row["bells", as: JSON<[BellTime]>.self].value,
            holidays: row["holidays", as: JSON<[SchoolHolidays]>.self].value,
            changedBells: row["changed_bells", as: JSON<[ChangedBells]>?.self]?.value)
    }
}
