import Foundation
import Kernel
import Postgres
import Tables

/// When lessons begin and end: `number,starts,ends`, and `shift` and `weekday` for bells that are not those of every day.
///
/// The list is the whole truth about the shifts and weekdays that it names.
package struct ImportBells {
    let table: NamedRows

    package init(table: NamedRows) { self.table = table }

    package func run(school: UUID, in transaction: borrowing Transaction) throws -> ImportReport {
        var report = ImportReport(table, columns: ["number", "starts", "ends"])
        var plans: [SchoolBells.Plan: [Int: SchoolBells.Bell]] = [:]
        for row in table.rows {
            guard let number = Int(row["number"]), (0...14).contains(number) else {
                report.refuse(row.line, Sentence("«%@» is no number of a lesson: 0 to 14.", row["number"]))
                continue
            }
            guard let plan = Self.plan(row) else {
                report.refuse(row.line, Sentence("A shift is 1, 2 or 3, and a day of the week is written like «понедельник»."))
                continue
            }
            guard let starts = TimeOfDay(row["starts"]), let ends = TimeOfDay(row["ends"]), starts < ends else {
                report.refuse(row.line, Sentence("From «%@» to «%@» is no lesson: write the hours like 8:30 and 9:15.", row["starts"], row["ends"]))
                continue
            }
            let others = plans[plan] ?? [:]
            guard others[number] == nil else {
                report.refuse(row.line, Sentence("Lesson %@ stands in the list already.", "\(number)"))
                continue
            }
            if let other = others.first(where: { $0.value.starts < ends && starts < $0.value.ends }) {
                report.refuse(row.line, Sentence("Lesson %@ is at that time.", "\(other.key)"))
                continue
            }
            plans[plan, default: [:]][number] = SchoolBells.Bell(starts: starts, ends: ends)
            report.taken += 1
        }
        // Beside a line that cannot be read its lesson keeps the bell that it has.
        let known = try report.bad.isEmpty ? [:] : SchoolBells.of(school: school, in: transaction).plans
        for (plan, bells) in plans {
            try SchoolBells.replace(plan, with: (known[plan] ?? [:]).merging(bells) { $1 }, school: school, in: transaction)
        }
        return report
    }

    private static func plan(_ row: Table.Row) -> SchoolBells.Plan? {
        var plan = SchoolBells.Plan()
        if !row["shift"].isEmpty {
            guard let shift = Int(row["shift"]), (1...3).contains(shift) else { return nil }
            plan.shift = shift
        }
        if !row["weekday"].isEmpty {
            guard let weekday = WeekdayName.number(row["weekday"]) else { return nil }
            plan.weekday = weekday
        }
        return plan
    }
}

/// The parts of the school year: `name,starts,ends`, and `grades` (`10-11`) for those that only some have. The list is the whole truth.
package struct ImportTerms {
    let table: NamedRows
    /// Terms that ended before this day stay; nil where the list speaks of all years.
    var since: Day?

    package init(table: NamedRows, since: Day? = nil) {
        self.table = table
        self.since = since
    }

    package func run(school: UUID, in transaction: borrowing Transaction) throws -> ImportReport {
        var report = ImportReport(table, columns: ["name", "starts", "ends"])
        var taken: [SchoolCalendar.Term] = []
        var stored: [SchoolCalendar.Term] = []
        if table.rows.contains(where: { $0.lacks("grades") }) { stored = try SchoolCalendar.of(school: school, in: transaction).terms }
        for row in table.rows {
            guard !row["name"].isEmpty, let starts = Day(row["starts"]), let ends = Day(row["ends"]), starts <= ends else {
                report.refuse(row.line, Sentence("A term has a name and two days like 14.05.2026, the first not after the last."))
                continue
            }
            guard row["name"].count <= 200 else {
                report.refuse(row.line, Sentence("A name may have up to 200 letters."))
                continue
            }
            guard !SchoolCalendar.Term.isTooLong(starts, ends) else {
                report.refuse(row.line, Sentence("No term is so long: check the years."))
                continue
            }
            guard let listed = GradeRange.read(row["grades"]) else {
                report.refuse(row.line, Sentence("«%@» are no grades: write them like 10-11.", row["grades"]))
                continue
            }
            let grades: [Int] = row.lacks("grades") ? Self.grades(ofTerm: row["name"], from: starts, to: ends, among: stored) : listed
            // Half-years of some grades lie over the quarters of all.
            if let other = taken.first(where: { $0.starts <= ends && starts <= $0.ends && GradeRange.meet($0.grades, grades) }) {
                report.refuse(row.line, Sentence("It overlaps «%@».", other.name))
                continue
            }
            taken.append(.init(name: row["name"], starts: starts, ends: ends, grades: grades))
        }
        if report.bad.isEmpty {
            try transaction.execute(
                """
                delete from term where school_id = \(school) and not id = any(\(taken.map { $0.id(at: school) }))
                    and (\(since)::date is null or ends_on >= \(since)::date)
                """)
        }
        for term in taken { try term.store(at: school, in: transaction) }
        report.taken = taken.count
        return report
    }

    /// Returns the grades of the one stored term that has this name at this time; none if there is no such term, or several.
    private static func grades(ofTerm name: String, from starts: Day, to ends: Day, among stored: [SchoolCalendar.Term]) -> [Int] {
        var alike: [SchoolCalendar.Term] = stored.filter { $0.name == name && $0.starts <= ends && starts <= $0.ends }
        if alike.count > 1 { alike = alike.filter { $0.starts == starts && $0.ends == ends } }
        return alike.count == 1 ? alike[0].grades : []
    }
}

/// Days unlike their weekday: `date,works_as,name`, where `works_as` is `mon` … `sun` or `holiday`.
package struct ImportCalendar {
    let table: NamedRows
    /// Days before this one stay as they are; nil where the list speaks of all years.
    var since: Day?

    package init(table: NamedRows, since: Day? = nil) {
        self.table = table
        self.since = since
    }

    package func run(school: UUID, in transaction: borrowing Transaction) throws -> ImportReport {
        var report = ImportReport(table, columns: ["date", "works_as"])
        var days: [Day] = []
        var earlier: [Day: Table.Row] = [:]
        for row in table.rows {
            guard let day = Day(row["date"]) else {
                report.refuse(row.line, Sentence("«%@» is no day: write it like 14.05.2026.", row["date"]))
                continue
            }
            let worksAs = WeekdayName.number(row["works_as"])
            guard worksAs != nil || row["works_as"].lowercased() == "holiday" else {
                report.refuse(row.line, Sentence("«%@» is neither a day of the week nor «выходной».", row["works_as"]))
                continue
            }
            try transaction.execute(
                """
                insert into unusual_day (school_id, day, works_as, name) values (\(school), \(day), \(worksAs), \(row["name"]))
                on conflict (school_id, day) do update set works_as = excluded.works_as,
                    name = case when \(row.lacks("name"))::boolean then unusual_day.name else excluded.name end
                """)
            days.append(day)
            if let other = earlier.updateValue(row, forKey: day) {
                report.account.skip(row: other.line, cells: other.cells, why: Sentence("Row %@ names the same day and replaces it.", "\(row.line)"))
            }
        }
        if report.bad.isEmpty {
            try transaction.execute(
                """
                delete from unusual_day where school_id = \(school) and not day = any(\(days))
                    and (\(since)::date is null or day >= \(since)::date)
                """)
        }
        report.taken = days.count
        return report
    }
}
