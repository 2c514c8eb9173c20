import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// The import endpoints at which the deputy head uploads terms, bells and exceptional days.
extension ListDoor {
    package static let ofYear = [terms, bells, unusualDays]

    static let terms = year(
        "term-lists",
        .init(
            title: "Load the terms", field: "A list of terms",
            hint:
                "The whole year: a term that the list does not name is taken away. Half-years of the seniors have their grades beside them."
        ),
        kind: ListKind.terms, example: [("Название", "1 четверть"), ("Начало", "01.09.2026"), ("Конец", "25.10.2026"), ("Классы", "")]
    ) { try ImportTerms(table: $0, since: $1).run(school: $2, in: $3) }

    static let bells = year(
        "bell-lists",
        .init(
            title: "Load the bells", field: "A list of bells",
            hint: "When each lesson begins and ends. Another shift, or a day with bells of its own, has its column."),
        kind: ListKind.bells, example: [("Урок", "1"), ("Начало", "8:30"), ("Конец", "9:15"), ("Смена", "1"), ("День недели", "")]
    ) { table, _, school, tx in try ImportBells(table: table).run(school: school, in: tx) }

    static let unusualDays = year(
        "day-lists",
        .init(
            title: "Load days unlike others", field: "A list of days",
            hint:
                "Days off, and days that follow the timetable of another day of the week. What the list does not name is a day like any other."
        ),
        kind: ListKind.calendar, example: [("Дата", "04.11.2026"), ("Учимся как", "выходной"), ("Название", "День народного единства")]
    ) { try ImportCalendar(table: $0, since: $1).run(school: $2, in: $3) }

    /// What an empty cell means in the columns that may have one.
    private static let emptyCells: [(column: String, meaning: Sentence)] = [
        ("grades", Sentence("A term that names no grades is for all that have none of their own at that time.")),
        ("shift", Sentence("Bells that name no shift are the first shift's.")),
        ("weekday", Sentence("Bells that name no day of the week are for every day that has none of its own.")),
    ]

    /// Builds an endpoint whose `run` imports a table for the school year that begins on the day passed to it.
    private static func year(
        _ name: String, _ words: Words, kind: TableKind, example: [(title: String, value: String)],
        _ run: @escaping @Sendable (NamedRows, Day, UUID, borrowing Transaction) throws -> ImportReport
    ) -> ListDoor {
        ListDoor(
            "/journal/schools/{school}/\(name)", .manageTimetable,
            from: [Home("timetable", "School year", "/journal/schools/{school}/school-year")], words, kind: kind, example: example
        ) { table, context, tx, outbox in
            let school = context.school
            let following: FollowLessons? = context.isPreview ? nil : try FollowLessons(school: school, in: tx)
            let today = try Directory.zone(of: school, in: tx).day(of: context.now)
            let before = (calendar: try SchoolCalendar.of(school: school, in: tx), bells: try SchoolBells.of(school: school, in: tx))
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
            let report = try run(NamedRows(table), before.calendar.firstDay(ofYearWith: today), school, tx)
            let after = (calendar: try SchoolCalendar.of(school: school, in: tx), bells: try SchoolBells.of(school: school, in: tx))
            let isWhole = report.bad.isEmpty
            if isWhole, let following {
                try following.run(at: context.now, in: tx, outbox: outbox)
                try AnnounceClassDays(school: school).run(at: context.now, in: tx, outbox: outbox)
            }
            let changes: [Sentence] = isWhole ? try TermChanges(since: timetable, today: today, in: tx).sentences : []
            context.done.add(table.rows.count)
            var account: CellAccount = report.account
            for (column, meaning) in emptyCells where kind.column(column) != nil {
                if table.rows.contains(where: { $0[column].isEmpty }) { account.guess(meaning) }
            }
            return ListOutcome(
                [.init("rows understood", report.taken)], isNews: isWhole && before != after,
                bad: report.bad.map { .init(line: $0.line, why: $0.why) },
                remarks: isWhole
                    ? before == after ? [Sentence("All of this is so already.")] : changes
                    : [Sentence("This list is loaded whole or not at all: mend the rows below and bring it again.")],
                account: account)
        }
    }
}
