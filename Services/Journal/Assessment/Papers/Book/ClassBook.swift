import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// The class journal on paper (AR-2 to AR-6): all of it as one book, or the spreads of one gradebook.
enum ClassBook {
    /// Returns the whole class journal; the caller has checked that the user may see the class and its year.
    static func whole(_ shown: ClassPeriod, _ visit: Visit, in tx: borrowing Transaction) throws -> Paper {
        let subjects = try TaughtSubject.all(of: shown, extracurricular: false, in: tx)
        let stays = try shown.scope(visit, in: tx).stays
        let entries = try BookEntries(subjects, shown, only: Set(stays.byPupil.keys), in: tx)
        let head = try PaperHead(shown, visit, in: tx)
        var parts = subjects.flatMap { SubjectSpreads(subject: $0, entries: entries, shown: shown, visit: visit).parts }
        parts += try PupilSheets(entries: entries, shown: shown, head: head, visit: visit).parts(in: tx)
        parts += try SummaryReport.paperParts(ofClass: shown.record.id, year: shown.period.year, visit, in: tx)
        return head.paper(visit.tr("Class journal of %@", shown.record.name.text), binding: .book(certifiedBy: head.director), parts, visit)
    }

    /// Returns the journal of the extracurricular subjects in a class's timetable, which the class journal leaves out (AF-1).
    static func extracurricular(_ shown: ClassPeriod, _ visit: Visit, in tx: borrowing Transaction) throws -> Paper {
        let subjects: [TaughtSubject] = try TaughtSubject.all(of: shown, extracurricular: true, in: tx)
        let entries: BookEntries = try BookEntries(subjects, shown, only: Set(shown.scope(visit, in: tx).stays.byPupil.keys), in: tx)
        return spreads(
            subjects.map { SubjectSpreads(subject: $0, entries: entries, shown: shown, visit: visit) },
            extracurricularTitle(of: shown.record.name.text, visit), try PaperHead(shown, visit, in: tx), visit)
    }

    static func extracurricularTitle(of name: String, _ visit: Visit) -> String {
        "\(visit.tr("Journal of extracurricular activities")): \(name)"
    }

    /// Returns a journal that has nothing but gradebooks: a year as a book, and a period as loose sheets.
    static func spreads(_ gradebooks: [SubjectSpreads], _ title: String, _ head: PaperHead, _ visit: Visit) -> Paper {
        let parts: [Paper.Part] = gradebooks.flatMap(\.parts)
        guard !parts.isEmpty else {
            return head.paper(title, [Paper.Part(blocks: [.text(visit.tr("Nothing was written down in this period"))])], visit)
        }
        guard gradebooks.contains(where: \.shown.period.isYear) else { return head.paper(title, parts.map { loose($0) }, visit) }
        return head.paper(title, binding: .book(certifiedBy: head.director), parts, visit)
    }

    /// Loose sheets have no facing pages to keep, so no empty one stands between them.
    private static func loose(_ part: Paper.Part, adding blocks: [Paper.Block] = []) -> Paper.Part {
        Paper.Part(part.title, side: part.side == .left ? .any : part.side, blocks: part.blocks + blocks, signatures: part.signatures)
    }

    /// The gradebook that the register's page shows, with the pupils of all classes that learn in it.
    static func register(_ visit: Visit, in tx: borrowing Transaction) throws -> Paper {
        if let group = try? visit.uuid("group"), try GroupPurpose.of(group, in: tx) != nil {
            return try GroupBook.paper(GroupPeriod.asked(visit, in: tx), visit, in: tx)
        }
        let chosen = try RegisterPage.Choice(visit, in: tx)
        let plan: ClassPlan = ClassPlan(try chosen.learners.schoolClass(), chosen.learners.timetable, today: visit.today)
        let shown = ClassPeriod(plan, key: chosen.period.key, today: visit.today)
        let subjects = try TaughtSubject.all(of: shown, in: tx).filter {
            $0.subject == chosen.subject && $0.group?.id == chosen.learners.part
        }
        let entries = try BookEntries(subjects, shown, only: nil, in: tx)
        let parts = subjects.flatMap { SubjectSpreads(subject: $0, entries: entries, shown: shown, visit: visit).parts }
        let brought: [Paper.Block] = try broughtMarks(chosen, subjects.flatMap(\.written), entries, visit, in: tx)
        let nothing: Paper.Block = .text(visit.tr("Nothing was written down in this period"))
        let noLessons: Paper.Part = Paper.Part(chosen.subject, blocks: brought.isEmpty ? [nothing] : brought)
        let lastMarks: Int? = parts.lastIndex { $0.side == .left }
        let sheets = parts.enumerated().map { loose($1, adding: $0 == lastMarks ? brought : []) }
        let kind: SubjectKind = shown.kind(of: chosen.subject, try SubjectSettings.of(school: shown.record.schoolID, in: tx))
        let name: String = chosen.learners.title
        let title: String = kind.isExtracurricular ? extracurricularTitle(of: name, visit) : visit.tr("Class journal of %@", name)
        return try PaperHead(shown, visit, in: tx).paper("\(title), \(chosen.subject)", sheets.isEmpty ? [noLessons] : sheets, visit)
    }

    /// Returns the marks of other gradebooks that the register's page shows beside the averages; empty if nobody has any.
    private static func broughtMarks(
        _ chosen: RegisterPage.Choice, _ lessons: [WrittenLesson], _ entries: BookEntries, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> [Paper.Block] {
        let period: StudyPeriods.Period = chosen.period
        let last: Day = max(period.countingDay(today: visit.today), lessons.last?.day ?? period.firstDay)
        let listed: Set<UUID> = chosen.learners.roll.pupils(from: period.firstDay, to: last).union(entries.cells.values.flatMap(\.keys))
        let learners: Learners = try chosen.learners.listing(listed, in: tx)
        let averages: GradebookAverages = try GradebookAverages(
            of: learners, in: chosen.subject, period, lessons: lessons, cells: entries.cells, today: visit.today, in: tx)
        let rows: [TableRow] = learners.pupils.compactMap { pupil in
            averages.brought(by: pupil.id, visit.language).map { TableRow([.text(pupil.listedName), .text($0)]) }
        }
        guard !rows.isEmpty else { return [] }
        let columns: [TableColumn] = [TableColumn(visit.tr("Pupil")), TableColumn(visit.tr("Marks"))]
        return [.heading(visit.tr("From other gradebooks")), .table(DataTable(columns: columns, rows: rows))]
    }
}
