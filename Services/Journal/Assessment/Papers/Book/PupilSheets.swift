import Directory
import Events
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// The sheets of a class's book that follow its subjects and have a row for each pupil (AR-2).
struct PupilSheets {
    let entries: BookEntries
    let shown: ClassPeriod
    let head: PaperHead
    let visit: Visit

    func parts(in tx: borrowing Transaction) throws -> [Paper.Part] {
        try [broughtMarks(in: tx), particulars(in: tx), missed(in: tx)].compactMap(\.self)
    }

    private var firstColumns: [TableColumn] { [.init("№", .figure), .init(visit.tr("Pupil"))] }

    private func part(_ title: String, _ orientation: Paper.Orientation = .portrait, _ columns: [TableColumn], _ rows: [TableRow])
        -> Paper.Part
    {
        Paper.Part(
            title, entry: title, orientation: orientation, blocks: [.table(.init(columns: columns, rows: rows, repeatedColumns: 2))],
            signatures: [head.classTeacher])
    }

    /// Returns the sheet of marks from other schools, or nil if there are none (FM-8).
    ///
    /// Such marks count for a result, but belong to no lesson of this book.
    private func broughtMarks(in tx: borrowing Transaction) throws -> Paper.Part? {
        let brought = try EarlierMarks.of(entries.pupils.map(\.id), from: shown.period.starts, to: shown.period.ends, in: tx)
            .filter { !$0.marks.isEmpty && !entries.classRoll.hasGone($0.personID, by: $0.day) }
        let rows = entries.pupils.flatMap { pupil in
            brought.filter { $0.personID == pupil.id }.map {
                TableRow([.text(pupil.listedName), .text($0.subject), .text($0.school), .day($0.day), .text($0.text)])
            }
        }
        let columns: [TableColumn] = [
            .init(visit.tr("Pupil")), .init(visit.tr("Subject")), .init(visit.tr("School")), .init(visit.tr("Day"), .mark),
            .init(visit.tr("Marks")),
        ]
        return rows.isEmpty ? nil : part(visit.tr("Marks from another school"), .portrait, columns, rows)
    }

    private func particulars(in tx: borrowing Transaction) throws -> Paper.Part {
        let birthdays = try Birthdays.of(entries.pupils.map(\.id), in: tx)
        let moved = entries.pupils.filter { $0.schoolID != shown.record.schoolID }.map(\.id)
        let formerNumbers = moved.isEmpty ? [:] : try Directory.numbers(of: moved, at: shown.record.schoolID, in: tx)
        let files: [UUID: String] = try PersonalFiles.of(entries.pupils.map(\.id), at: shown.record.schoolID, in: tx)
        let (first, last) = shown.moves(in: shown.period)
        let rows = entries.pupils.enumerated().map { index, pupil in
            let sex = pupil.gender.map { $0 == .female ? visit.tr("f.") : visit.tr("m.") }
            let moves = entries.classRoll.words(about: pupil, from: first, to: last, visit)
            let orders = entries.orders(of: pupil.id, from: first, to: last).map {
                "№ " + ($0.paper?.words(visit) ?? "_____ \(visit.tr("dated")) ________")
            }
            let end: Day = min(shown.period.lastDay, entries.classRoll.lastDay(of: pupil.id) ?? shown.period.lastDay)
            let atHome: [String] = shown.timetable.homeTuition(of: pupil.id, from: shown.period.firstDay, to: end, visit)
            return TableRow([
                .number(index + 1), .text(pupil.name?.full ?? pupil.pupilCode), .text(sex ?? ""),
                birthdays[pupil.id].map(TableCell.day) ?? .empty, .text(files[pupil.id] ?? ""),
                .text(formerNumbers[pupil.id] ?? pupil.rosterNumber ?? ""), .text(moves ?? ""),
                .text(((moves == nil ? [] : orders) + atHome).joined(separator: "\n")),
            ])
        }
        let columns: [TableColumn] = [
            .init(visit.tr("Sex"), .mark), .init(visit.tr("Date of birth"), .mark), .init(visit.tr("Personal file"), .mark),
            .init(visit.tr("Number in the school's lists"), .mark), .init(visit.tr("Came, left")), .init(visit.tr("School's order")),
        ]
        return part(visit.tr("Particulars of the pupils"), .portrait, firstColumns + columns, rows)
    }

    /// Returns the sheet that counts this book's absences; illness counts as a valid reason, unnamed (AR-4).
    private func missed(in tx: borrowing Transaction) throws -> Paper.Part {
        let first: Day = shown.plan.timetable.calendar.notBeforeHorizon(shown.period.starts)
        let last: Day = min(shown.period.ends, shown.today)
        let absences = try ClassAbsences(school: shown.record.schoolID, first <= last ? [shown.record.id: first...last] : [:], in: tx)
        let spans = shown.terms.count > 1 ? shown.terms + [shown.period] : shown.terms
        let counts: [[AbsenceCount]] = entries.pupils.map { pupil in
            let days: [Day: AbsenceCount] = absences.days(of: pupil.id, in: [shown.record.id])
            return spans.map { span in days.filter { span.starts <= $0.key && $0.key <= span.ends }.values.reduce(AbsenceCount(), +) }
        }
        func cells(_ counts: [AbsenceCount]) -> [TableCell] {
            counts.flatMap { [$0.days, $0.lessons, $0.excused] }.map { $0 == 0 ? TableCell.empty : .number($0) }
        }
        let rows = zip(entries.pupils, counts).enumerated().map { TableRow([.number($0 + 1), .text($1.0.listedName)] + cells($1.1)) }
        let total = spans.indices.map { place in counts.reduce(AbsenceCount()) { $0 + $1[place] } }
        let columns = spans.flatMap { span in
            [visit.tr("whole days"), visit.tr("lessons in all"), visit.tr("of them with a valid reason")].map {
                TableColumn($0, .mark, group: shown.parts.columnTitle(span.part, visit), isTurned: spans.count > 1)
            }
        }
        return part(
            visit.tr("Missed days and lessons"), .portrait, firstColumns + columns,
            rows + [TableRow([.empty, .text(visit.tr("The whole class"))] + cells(total), .total)])
    }
}
