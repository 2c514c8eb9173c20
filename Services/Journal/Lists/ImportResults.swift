import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Tables

/// Imports pupils' final marks of earlier periods and years: `pupil_number,year,grade,part,subject,value,date`.
package struct ImportResults {
    let table: NamedRows

    package init(table: NamedRows) { self.table = table }

    /// The key of a batch of lines that are written together.
    private struct Group: Hashable {
        let year: Int
        let grade: Int
        let part: ResultPart
        let subject: String
        let day: Day
    }

    package func run(school: UUID, at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> ImportReport {
        var report = ImportReport(table, columns: ["pupil_number", "year", "grade", "part", "subject", "value"])
        let pupils = Dictionary(
            try Directory.pupils(ofSchool: school, in: transaction).compactMap { child in child.rosterNumber.map { ($0, child.id) } },
            uniquingKeysWith: { first, _ in first })
        let calendar = try SchoolCalendar.of(school: school, in: transaction)
        let zone = try Directory.zone(of: school, in: transaction)
        let rules = try AssessmentRules.of(school: school, in: transaction)
        let today = zone.day(of: now)
        var groups: [Group: [UUID: ResultEntry]] = [:]
        for row in table.rows {
            guard let year = Int(row["year"]), (1990...today.year).contains(year), let grade = Int(row["grade"]), (1...12).contains(grade)
            else {
                report.refuse(row.line, "year is when the school year began, grade the class's: 2025 and 7")
                continue
            }
            guard let part = ResultPart(row["part"]) else {
                report.refuse(row.line, "«\(row["part"])» is neither the number of a period nor year, exam or final")
                continue
            }
            guard !row["subject"].isEmpty, let entry = try? ResultEntry(row["value"], by: rules), entry.value != nil, entry.reason == nil
            else {
                report.refuse(row.line, "«\(row["value"])» in «\(row["subject"])» is no result")
                continue
            }
            guard let pupil = LostZeros.find(row["pupil_number"], in: pupils) else {
                report.refuse(row.line, "no pupil \(row["pupil_number"]) is known: bring the roster first")
                continue
            }
            let parts = ResultParts(StudyPeriods(calendar, grade: grade, today: today), year: year, grade: grade)
            let end = parts.year.year == year ? parts.days(of: part).lastDay : Day(year: year + 1, month: 5, day: 31) ?? today
            let day = Day(row["date"]) ?? min(end, today)
            let group = Group(year: year, grade: grade, part: part, subject: row["subject"], day: day)
            if groups[group]?[pupil] != nil {
                report.refuse(row.line, "the pupil has a line for this subject and part already")
                continue
            }
            groups[group, default: [:]][pupil] = entry
            if Day(row["date"]) == nil {
                report.account.skip(row: row.line, cells: [row["date"]], why: Sentence("It is no day; the result is dated %@.", day.iso))
            }
            report.taken += 1
        }
        for (group, cells) in groups.sorted(by: { ($0.key.day, $0.key.subject, $0.key.grade) < ($1.key.day, $1.key.subject, $1.key.grade) })
        {
            let parts = ResultParts(StudyPeriods(calendar, grade: group.grade, today: today), year: group.year, grade: group.grade)
            let title = parts.year.year == group.year ? parts.toldTitle(group.part) : Self.title(group.part)
            try SetResults(
                school: school, grade: group.grade, year: group.year, part: group.part, title: title, subject: group.subject,
                cells: cells.map { .init(person: $0.key, entry: $0.value, proposal: nil) }, isCorrection: false, by: nil, byName: "Школа",
                isHistory: group.day < today
            ).run(
                at: group.day < today ? zone.date(group.day, TimeOfDay(hour: 12, minute: 0) ?? .midnight) : now, on: group.day,
                in: transaction, outbox: outbox)
        }
        return report
    }

    /// Returns the default title of a period or final result, for a year whose terms have no names.
    private static func title(_ part: ResultPart) -> String {
        if case .period(let number) = part { return "\(number) период" }
        return part == .year ? "год" : part == .exam ? "экзамен" : "итоговая оценка"
    }
}
