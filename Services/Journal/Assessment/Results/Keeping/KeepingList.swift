import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// The detailed list behind a figure of ``KeepingReport``; each line links to where the gap is filled.
struct KeepingList: Sendable, Equatable {
    /// The kinds of list, in the order of the report's columns; a list of gaps has the raw value of its `Gap`.
    enum Kind: String, CaseIterable, Sendable {
        case results, topics, homework, marks, gradebooks, late, held

        func title(_ visit: Visit) -> String {
            switch self {
            case .results: visit.tr("Period marks not set")
            case .topics: visit.tr("Lessons without a topic")
            case .homework: visit.tr("Lessons without homework")
            case .marks: visit.tr("Pupils with few marks")
            case .gradebooks: visit.tr("Marks per pupil")
            case .late: visit.tr("Late entries")
            case .held: visit.tr("Lessons so far")
            }
        }
    }

    /// The maximum number of lines on a page; PDF and XLSX files have all.
    private static let longest = 400

    /// Which lines the list includes; the raw value is the suffix of its key.
    enum Share: String, CaseIterable, Sendable {
        case all = ""
        /// Only the lessons and gradebooks that have no teacher.
        case nobody = "-nobody"
        /// Only the entries that one teacher has to write now.
        case due = "-due"
    }

    let kind: Kind
    let share: Share

    var key: String { kind.rawValue + share.rawValue }

    func body(
        _ account: JournalKeeping.Account, _ keeping: JournalKeeping, _ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction
    )
        throws -> ReportBody
    {
        var table =
            switch kind {
            case .results: Self.results(account, keeping, scope, visit)
            case .marks: try Self.fewMarks(account, keeping, scope, visit, in: tx)
            case .gradebooks: Self.gradebooks(account, keeping, scope, visit)
            case .topics: lessons(account.lessons.filter(\.lacksTopic), keeping, scope, visit)
            case .homework: lessons(account.lessons.filter(\.lacksHomework), keeping, scope, visit)
            case .late: lessons(account.lessons.filter(\.isLate), keeping, scope, visit)
            case .held: lessons(account.lessons, keeping, scope, visit)
            }
        var notices: [String] = []
        if !scope.isWhole, table.rows.count > Self.longest {
            notices.append(visit.tr("The first %@ lines of %@ are shown; PDF and XLSX have all.", Self.longest, table.rows.count))
            table.rows.removeLast(table.rows.count - Self.longest)
        }
        let title =
            switch share {
            case .all: kind.title(for: account, visit)
            case .nobody: visit.tr("%@, without a teacher", kind.title(for: account, visit))
            case .due: visit.tr("%@: left to do", kind.title(for: account, visit))
            }
        return ReportBody(title: title, notices: notices, parts: [ReportPart(tables: [table], notes: notes(visit))])
    }

    private func notes(_ visit: Visit) -> [String] {
        switch kind {
        case .homework:
            [
                visit.tr("Where nothing was set, press «No homework» in the lesson."),
                visit.tr("None is expected in grade 1, after a test, before holidays, for Monday below grade 7, in sports and arts."),
            ]
        case .marks: [visit.tr("Pupils who are released from the subject, or have «н/а» or «осв» for the period, are not listed.")]
        case .results where share == .nobody:
            [visit.tr("The class teacher or the deputy head sets the marks of a subject that nobody teaches.")]
        default: []
        }
    }

    /// Returns a table with the teachers inserted as its second column, unless the report is about one teacher.
    private static func table(
        _ columns: [TableColumn], _ rows: [(teachers: Set<UUID>, cells: [ReportCell])], _ scope: ReportScope, _ visit: Visit
    ) -> ReportTable {
        guard scope.filter.teacher == nil else { return ReportTable(columns: columns, rows: rows.map { ReportRow($0.cells) }) }
        return ReportTable(
            columns: [columns[0], TableColumn(visit.tr("Teacher"))] + columns.dropFirst(),
            rows: rows.map { ReportRow([$0.cells[0], .staff($0.teachers.sorted())] + $0.cells.dropFirst()) })
    }

    /// Returns whether the list links to a gradebook; a teacher gets no link to one that is no longer his.
    private static func opens(_ book: SchoolGradebooks.Gradebook, _ keeping: JournalKeeping, _ scope: ReportScope) -> Bool {
        guard scope.level == .own, !scope.isHead, let teacher = scope.filter.teacher else { return true }
        return keeping.gradebooks.teachers(of: book.subject, to: book.groupID).contains(teacher)
    }

    private func lessons(_ lessons: [KeptLesson], _ keeping: JournalKeeping, _ scope: ReportScope, _ visit: Visit) -> ReportTable {
        let late = kind == .late ? [TableColumn(visit.tr("Topic written"), .figure), TableColumn(visit.tr("Marks given"), .figure)] : []
        let columns =
            [TableColumn(visit.tr("Gradebook")), TableColumn(visit.tr("Date"), .figure), TableColumn(visit.tr("Lesson"), .figure)] + late
            + [TableColumn(visit.tr("Note"))]
        let begin: Day = scope.timetable.calendar.firstDay(ofYearBegunBy: scope.today)
        let rows = lessons.filter { $0.groupID == scope.filter.group ?? $0.groupID }.map {
            lesson -> (teachers: Set<UUID>, cells: [ReportCell]) in
            let isOwn = scope.level != .own || scope.isHead || keeping.isOwn(lesson, of: visit.viewer.personID)
            let isTakenOver = lesson.slot.change.map { Set($0.was?.teachers ?? $0.now.teachers) != Set($0.now.teachers) } ?? false
            let unrecorded: String? = lesson.isUnrecordedCare ? visit.tr("attendance is not recorded") : nil
            let notes = [unrecorded, isTakenOver ? visit.tr("taken over") : nil, lesson.isOpen ? nil : visit.tr("closed to teachers")]
            // A former teacher opens only this year's lessons.
            let single: String? = !isOwn && (lesson.slot.change != nil || begin <= lesson.day) ? lesson.substituteAddress : nil
            // A closed group has no pages, and a class teacher opens only the groups of his class.
            let isShut: Bool =
                lesson.planned.club.map { $0.isClosed || !scope.isHead && scope.level != .own && $0.classIDs.count != 1 } ?? false
            let hours: String? = scope.timetable.clockHours(at: lesson.key.dayAndNumber, of: lesson.groupID)
            let place: [ReportCell] = [
                .text(lesson.title).opening(isShut ? nil : isOwn ? lesson.address : single), .day(lesson.day),
                lesson.planned.club == nil ? .number(lesson.slot.number) : .text(hours),
            ]
            let days: [ReportCell] = kind == .late ? [.day(lesson.lateTopic), .day(lesson.lateMarks)] : []
            return (lesson.teachers, place + days + [.text(notes.compactMap(\.self).joined(separator: ", "))])
        }
        return Self.table(columns, rows, scope, visit)
    }

    private static func results(_ account: JournalKeeping.Account, _ keeping: JournalKeeping, _ scope: ReportScope, _ visit: Visit)
        -> ReportTable
    {
        let columns = [
            TableColumn(visit.tr("Gradebook")), TableColumn(visit.tr("Not set"), .figure),
            TableColumn(visit.tr("Pupils in all"), .figure),
            TableColumn(visit.tr("Note")),
        ]
        let rows = account.gradebooks.map(\.book).filter { $0.missing > 0 }.map { book -> (teachers: Set<UUID>, cells: [ReportCell]) in
            let name = ReportCell.text(book.title).opening(opens(book, keeping, scope) ? keeping.gradebooks.results(of: book) : nil)
            let note = book.hasMarks ? nil : SchoolGradebooks.Progress.blank.words(visit)
            return (book.teachers, [name, .number(book.missing), .number(book.expected), .text(note)])
        }
        return table(columns, rows, scope, visit)
    }

    private static func fewMarks(
        _ account: JournalKeeping.Account, _ keeping: JournalKeeping, _ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> ReportTable {
        let pupils = try ReportNames.sorted(Array(Set(account.fewMarks.map(\.pupil))), in: tx)
        let places = Dictionary(zip(pupils, pupils.indices)) { $1 }
        func order(_ one: JournalKeeping.FewMarks) -> (ClassName, String, String, Int) {
            (one.gradebook.classes[0].name, one.gradebook.subject, one.gradebook.part?.title ?? "", places[one.pupil] ?? 0)
        }
        let columns = [
            TableColumn(visit.tr("Gradebook")), TableColumn(visit.tr("Pupil")), TableColumn(visit.tr("Marks so far"), .figure),
            TableColumn(visit.tr("Note")),
        ]
        let rows = account.fewMarks.sorted { order($0) < order($1) }.map { one -> (teachers: Set<UUID>, cells: [ReportCell]) in
            let book = one.gradebook
            // Whoever teaches them no more reads no names.
            guard opens(book, keeping, scope) else { return (book.teachers, [.text(book.title)]) }
            let name = ReportCell.text(book.title).opening(keeping.gradebooks.lessons(of: book))
            let isDue = book.lacking.values.contains { $0.contains(one.pupil) }
            let note = isDue ? nil : visit.tr("the period mark is set already")
            return (book.teachers, [name, .pupil(one.pupil), .number(one.count).alarming(isDue), .text(note)])
        }
        return table(columns, rows, scope, visit)
    }

    /// Returns the table of an account's gradebooks with their counts of pupils, marks and missing results.
    static func gradebooks(_ account: JournalKeeping.Account, _ keeping: JournalKeeping, _ scope: ReportScope, _ visit: Visit)
        -> ReportTable
    {
        let titles = [visit.tr("Pupils in all"), visit.tr("Marks so far"), Kind.gradebooks.title(visit), Kind.results.title(visit)]
        let rows = account.gradebooks.map { book, pupils, marks -> (teachers: Set<UUID>, cells: [ReportCell]) in
            let isOpen = opens(book, keeping, scope)
            let name = ReportCell.text(book.title).opening(isOpen ? keeping.gradebooks.lessons(of: book) : nil)
            let counts: [ReportCell] =
                pupils == 0
                ? [.empty, .empty, .empty] : [.number(pupils), .number(marks), .hundredths(JournalKeeping.perPupil(marks, pupils))]
            let missing = ReportCell.number(book.expected == 0 ? nil : book.missing).opening(
                isOpen ? keeping.gradebooks.results(of: book) : nil)
            return (book.teachers, [name] + counts + [missing])
        }
        return table([TableColumn(visit.tr("Gradebook"))] + titles.map { TableColumn($0, .figure) }, rows, scope, visit)
    }
}

extension KeepingList {
    init?(_ key: String) {
        let share = Share.allCases.last { key.hasSuffix($0.rawValue) } ?? .all
        guard let kind = Kind(rawValue: String(key.dropLast(share.rawValue.count))) else { return nil }
        self.init(kind: kind, share: share)
    }

    init(due gap: JournalKeeping.Gap) {
        let kind: Kind =
            switch gap {
            case .results: .results
            case .marks: .marks
            case .topics: .topics
            case .homework: .homework
            }
        self.init(kind: kind, share: .due)
    }
}

extension KeepingList.Kind {
    /// Returns the title of an account's figure, which names unrecorded extended days if it counts any.
    func title(for account: JournalKeeping.Account, _ visit: Visit) -> String {
        guard self == .topics, account.lessons.contains(where: \.isUnrecordedCare) else { return title(visit) }
        return visit.tr("Lessons without a topic and unrecorded extended days")
    }
}
