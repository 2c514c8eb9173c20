import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// Printed report cards, one per pupil: a period's marks with the results up to it, or all results of a year.
struct ReportCards {
    /// Finished report cards, with the name of their class or pupil for the file's name.
    struct Printed: Sendable {
        let paper: Paper
        let whose: String

        func answer(_ visit: Visit) async throws -> Answer {
            Paper.File.pdf.answer(
                try await paper.bytes(.pdf, visit), name: "\(paper.title), \(whose), \(paper.period)".replacing("/", with: "-"))
        }
    }

    private let className: ClassName?
    private let parts: ResultParts
    private let period: StudyPeriods.Period
    private let head: PaperHead
    /// The subjects that each pupil's card lists even if they have no mark.
    private let subjects: [UUID: [String]]
    private let visit: Visit

    /// Returns the report cards of the pupils who were in the request's class at the period's end.
    static func ofClass(_ visit: Visit, in tx: borrowing Transaction) throws -> Printed {
        let shown = try ClassPeriod(visit, in: tx)
        let pupils = try Directory.childrenBySurname(try shown.scope(visit, in: tx).classes.flatMap(\.pupils), in: tx)
        let planned: [UUID: [String]] = subjects(of: pupils, in: shown.record.id, shown.period, shown.plan.timetable, visit)
        let cards = ReportCards(
            className: shown.record.name, parts: shown.parts, period: shown.period, head: try PaperHead(shown, visit, in: tx),
            subjects: shown.periods.goesOn(shown.period, today: visit.today) ? planned : [:], visit: visit)
        let sheets = try cards.sheets(of: pupils, school: shown.record.schoolID, withAbsences: true, in: tx)
        let nobody = Paper.Part(blocks: [.text(visit.tr("The class had no pupils in this period."))])
        return Printed(
            paper: cards.head.paper(visit.tr("Report card"), sheets.isEmpty ? [nobody] : sheets, visit), whose: shown.record.name.compact)
    }

    /// Returns the report card of the request's child, headed by the school in which he ended the period.
    static func ofChild(_ visit: Visit, in tx: borrowing Transaction) throws -> Printed {
        let id = try visit.uuid("child")
        let powers = try Directory.powers(of: visit.viewer, about: [id], at: visit.now, on: visit.today, in: tx)
        let shown = try ChildPeriod(of: id, key: visit.query(PeriodSwitch.input), today: visit.today, in: tx)
        let child = shown.child
        let period = shown.period
        let end = period.countingDay(today: visit.today)
        let stay = end < visit.today ? try Directory.stays(ofPupils: [id], in: tx).first { $0.includes(end) } : nil
        let school = stay?.schoolID ?? child.schoolID
        let home = stay?.classID ?? child.classID
        let record = try home.flatMap { try Directory.schoolClass($0, in: tx) }
        let className = (home == child.classID ? nil : record?.name) ?? shown.className
        var subjects: [UUID: [String]] = [:]
        if shown.periods.goesOn(period, today: visit.today), let home {
            subjects = Self.subjects(of: [child], in: home, period, try SchoolTimetable.of(school: school, only: home, in: tx), visit)
        }
        let parts = ResultParts(shown.periods, year: period.year, grade: className?.grade ?? 0)
        let head = try PaperHead(school: school, schoolClass: record, period, of: parts, visit, in: tx)
        let cards = ReportCards(className: className, parts: parts, period: period, head: head, subjects: subjects, visit: visit)
        let sheets = try cards.sheets(of: [child], school: school, withAbsences: powers.may(.seeAttendance, id), in: tx)
        return Printed(paper: head.paper(visit.tr("Report card"), sheets, visit), whose: child.listedName)
    }

    private static func subjects(
        of pupils: [ChildRecord], in home: UUID, _ period: StudyPeriods.Period, _ timetable: SchoolTimetable, _ visit: Visit
    ) -> [UUID: [String]] {
        let common: [String] = ClassPlan.subjects(of: home, timetable, today: visit.today)
        let own: OwnResults = OwnResults(of: pupils.map(\.id), in: home, period, timetable, today: visit.today)
        return Dictionary(pupils.map { ($0.id, own.subjects(of: $0.id, inClassWith: common)) }) { $1 }
    }

    private func sheets(of pupils: [ChildRecord], school: UUID, withAbsences: Bool, in tx: borrowing Transaction) throws -> [Paper.Part] {
        let people = pupils.map(\.id)
        let rules = try AssessmentRules.of(school: school, in: tx)
        let marks = Dictionary(
            grouping: try WorkMark.of(pupils, from: period.starts, to: period.ends, today: visit.today, in: tx),
            by: \.personID)
        let results = Dictionary(grouping: try SubjectResult.of(people, years: [period.year], in: tx), by: \.personID)
        let missed = withAbsences ? try AbsenceCount.entries(of: people, school: school, days: period.starts...period.ends, in: tx) : [:]
        let passes: [UUID: [String]] = try CoursePasses.titles(of: people, year: period.year, in: tx)
        return pupils.map { pupil in
            let card: DataTable = table(subjects[pupil.id] ?? [], marks[pupil.id] ?? [], results[pupil.id] ?? [], rules)
            let passed: [Paper.Block] = (passes[pupil.id] ?? []).map { .fact($0, .text(visit.tr("course passed"))) }
            let absences = AbsenceCount(missed[pupil.id] ?? []) { _, _ in [] }
            let facts: [Paper.Block] = [
                .fact(visit.tr("Missed lessons"), .number(absences.lessons)),
                .fact(visit.tr("Of them with a valid reason"), .number(absences.excused)),
            ]
            return Paper.Part(
                [pupil.name?.full ?? pupil.pupilCode, className?.text].compactMap(\.self).joined(separator: ", "),
                blocks: [.table(card), legend] + passed + (withAbsences ? facts : []),
                signatures: [head.classTeacher, Paper.Signature(visit.tr("Parent or legal representative"))])
        }
    }

    /// Whether a card lists single marks; those of a year with several periods would not fit on a sheet.
    private var listsMarks: Bool { !period.isYear || parts.periods.isEmpty }

    private var legend: Paper.Block {
        let signs = visit.tr("«5×2» is a mark of weight 2, «2→4» another attempt, «•» a mark that is awaited.")
        return .text(visit.tr("The average is weighted.") + (listsMarks ? " " + signs : ""))
    }

    private func table(_ subjects: [String], _ all: [WorkMark], _ set: [SubjectResult], _ rules: AssessmentRules) -> DataTable {
        let shown = parts.all.filter { period.isYear || $0 <= period.part }
        let results = set.filter { shown.contains($0.part) }
        let card = ReportCard.subjects(planned: subjects, marks: all, results: results, of: period.part, by: rules)
        let behaviourLast = card.filter { $0.name != Behaviour.subject } + card.filter { $0.name == Behaviour.subject }
        var columns: [TableColumn] = [.init(visit.tr("Subject"))] + (listsMarks ? [.init(visit.tr("Marks"))] : [])
        columns += [.init(visit.tr("Average"), .mark)] + shown.map { TableColumn(parts.columnTitle($0, visit), .mark) }
        let rows = behaviourLast.map { subject in
            var cells: [TableCell] = [.text(subject.name)]
            if listsMarks { cells.append(.text(WorkMark.listed(subject.marks, visit.language))) }
            cells.append(.average(subject.average.hundredths))
            cells += shown.map { part in TableCell.mark(subject.results.first { $0.part == part }?.value) }
            return TableRow(cells)
        }
        return DataTable(columns: columns, rows: rows)
    }
}

extension WorkMark {
    /// Returns marks as printed text: attempts at one work joined by `→`, then the weight unless it is 1 (`2→4×2`).
    static func listed(_ marks: [WorkMark], _ language: Language) -> String {
        attempts(marks).map { attempts in
            let weight = attempts.first.flatMap { $0.tenths == 10 ? nil : "×" + language.text(tenths: $0.tenths) }
            return attempts.map(\.value).joined(separator: "→") + (weight ?? "")
        }.joined(separator: "  ")
    }
}
