import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes which days are school days for which classes, and who stays at home. Subsidies, the kitchen and the gates follow it.
package struct PublishSchoolDays {
    let draft: SchoolDaysDraft

    /// Publishes only if something has changed. The caller must hold a lock on the school.
    func run(at now: Date, on today: Day, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let school = draft.school
        let calendar = draft.calendar
        let stored = try transaction.first("select days from school_days where school_id = \(school)", as: JSON<SchoolDaysChanged>.self)
        let known = stored?.value
        let hasRecords: Bool =
            !draft.entered.isEmpty || !draft.ownSubjects.isEmpty || !draft.routines.isEmpty || !draft.enteredRoutines.isEmpty
        guard known != nil || !calendar.terms.isEmpty || !calendar.unusual.isEmpty || hasRecords else { return }
        // The federal calendar of meals covers a calendar year, and so reaches into the school year before this one.
        let first: Day = calendar.firstDay(ofYearBegunBy: today - 366)
        if let known, known == draft.event(version: known.version, since: first, at: known.at) { return }
        if let known, try Self.lacksClasses(of: known, in: transaction) { return }
        // A message carries whole milliseconds, and the stored state must equal its copies.
        let days = draft.event(version: (known?.version ?? 0) + 1, since: first, at: Date(iso8601: now.iso8601) ?? now)
        try transaction.execute(
            """
            insert into school_days (school_id, days) values (\(school), \(JSON(days)))
            on conflict (school_id) do update set days = excluded.days
            """)
        try outbox.publish(days, in: transaction)
    }

    /// Whether the directory has no record of a class that a published period names, which happens only while it is being filled.
    ///
    /// Days computed then would withdraw the period from those families, and the next batch of classes would announce it anew.
    private static func lacksClasses(of known: SchoolDaysChanged, in transaction: borrowing Transaction) throws -> Bool {
        let named: Set<UUID> = Set((known.homePeriods ?? []).flatMap(\.classIDs))
        return try Directory.classes(named.sorted(), in: transaction).count < named.count
    }

    /// A page of what was published last, for republishing.
    package static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [SchoolDaysChanged] {
        try transaction.rows(
            "select days from school_days where \(page.rows(by: "school_id"))",
            as: JSON<SchoolDaysChanged>.self
        ).map(\.value)
    }
}
