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

    package func run(school: UUID, at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> ImportReport {
        var report = ImportReport(table, columns: ["pupil_number", "year", "grade", "part", "subject", "value"])
        let pupils = Dictionary(
            try Directory.pupils(ofSchool: school, in: transaction).compactMap { child in child.rosterNumber.map { ($0, child.id) } },
            uniquingKeysWith: { first, _ in first }
        ).merging(try ListedPupil.leavers(of: school, in: transaction).mapValues(\.id)) { present, _ in present }
        let calendar = try SchoolCalendar.of(school: school, in: transaction)
        let zone = try Directory.zone(of: school, in: transaction)
        let rules = try AssessmentRules.of(school: school, in: transaction)
        let today = zone.day(of: now)
        var results = ListedResults(calendar: calendar, today: today)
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
            guard !row["subject"].isEmpty, let entry = try? ResultEntry(GridCell.withoutZeros(row["value"]), by: rules),
                entry.value != nil, entry.reason == nil
            else {
                report.refuse(row.line, "«\(row["value"])» in «\(row["subject"])» is no result")
                continue
            }
            guard let pupil = LostZeros.find(row["pupil_number"], in: pupils) else {
                report.refuse(row.line, "no pupil \(row["pupil_number"]) is known: bring the roster first")
                continue
            }
            let day = Day(row["date"]) ?? results.day(of: part, year: year, results.parts(year: year, grade: grade))
            let batch = ListedResults.Batch(year: year, grade: grade, part: part, subject: row["subject"], day: day)
            if results.batches[batch]?[pupil] != nil {
                report.refuse(row.line, "the pupil has a line for this subject and part already")
                continue
            }
            results.batches[batch, default: [:]][pupil] = entry
            if Day(row["date"]) == nil {
                report.account.skip(row: row.line, cells: [row["date"]], why: Sentence("It is no day; the result is dated %@.", day.iso))
            }
            report.taken += 1
        }
        try noteReplaced(by: results, in: &report.account, transaction)
        try results.write(school: school, zone: zone, at: now, in: transaction, outbox: outbox)
        return report
    }

    /// Names each stored result that the list changes.
    private func noteReplaced(
        by results: ListedResults, in account: inout CellAccount, _ tx: borrowing Transaction
    ) throws {
        for (batch, cells) in results.batches.sorted(by: { $0.key.subject < $1.key.subject }) {
            let stored: [SubjectResult] = try SubjectResult.of(
                Array(cells.keys), years: [batch.year], part: batch.part, subject: batch.subject, in: tx)
            for old in stored {
                guard let new = cells[old.personID]?.value, new != old.value else { continue }
                let number: String = try Directory.child(old.personID, in: tx)?.rosterNumber ?? ""
                let place = "\(number), \(batch.subject), \(results.title(of: batch))"
                account.guess(CellLines.replacement(at: place, of: old.value, by: old.by, with: new))
            }
        }
    }
}
