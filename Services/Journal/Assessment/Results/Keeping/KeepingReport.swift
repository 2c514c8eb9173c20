import Directory
import Events
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// «Контроль ведения журнала»: the report of gaps in gradebooks, by teacher or for one teacher's gradebooks.
package enum KeepingReport: SchoolReport {
    package static let key = "keeping"
    package static let levels: Set<ReportLevel.Kind> = [.school, .parallel, .schoolClass, .own]

    package static func title(_ visit: Visit) -> String { visit.tr("How journals are kept") }

    package static func purpose(_ visit: Visit) -> String {
        visit.tr("Lessons without topic or homework, few marks, late entries, marks not set")
    }

    package static func page(at address: ReportAddress) -> String? {
        address.level == .own || address.filter.list != nil ? nil : self.address(address)
    }

    /// Returns the address of the page on which teachers are reminded.
    static func address(_ at: ReportAddress, reminded: Int? = nil) -> String {
        let grade: Int? = if case .parallel(let grade) = at.level { grade } else { nil }
        let query: TeacherAddress.Query = [
            "grade": grade, "year": at.year, "part": at.part?.key, "parallel": at.filter.grade, "class": at.filter.schoolClass,
            "teacher": at.filter.teacher, "reminded": reminded,
        ]
        if case .schoolClass(let id) = at.level { return Routes.address("/journal/classes/{class}/teachers", id, query: query) }
        return Routes.address("/journal/schools/{school}/teachers", at.school, query: query)
    }

    package static func read(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        try body(keeping(scope, in: tx), scope, visit, in: tx)
    }

    static func keeping(_ scope: ReportScope, in tx: borrowing Transaction) throws -> JournalKeeping {
        let only: Set<UUID>? = scope.filter.teacher.map { [$0] }
        let own = try only.map { try JournalKeeping.classes(of: $0, in: scope.days, scope.timetable, today: scope.today, in: tx) }
        let spans = scope.classes.filter { own?.contains($0.id) ?? true }.map {
            SchoolGradebooks.Span(record: $0.record, part: $0.part, days: $0.days, pupils: $0.pupils)
        }
        let gradebooks = try SchoolGradebooks(scope.timetable, spans, in: scope.days, today: scope.today, in: tx)
        let clubs: [ClubTimetable.Group] = JournalKeeping.clubs(of: only, in: scope.days, scope.timetable).filter { concerns($0, scope) }
        return try JournalKeeping(gradebooks, clubs: clubs, only: only, scope.timetable, today: scope.today, in: tx)
    }

    /// Whether a group belongs into a report. That of some classes has the groups that are only theirs, and their pupils' own subjects.
    private static func concerns(_ club: ClubTimetable.Group, _ scope: ReportScope) -> Bool {
        let isNarrowed: Bool = scope.filter.schoolClass != nil || scope.filter.grade != nil || scope.filter.stage != nil
        if !isNarrowed, scope.level == .school || scope.level == .own { return true }
        let classes: Set<UUID> = Set(scope.classes.map(\.id))
        return !club.classIDs.isEmpty && classes.isSuperset(of: club.classIDs)
            || scope.timetable.curricula.all.contains {
                $0.groupID == club.id && classes.contains($0.classID) && $0.first <= scope.days.ends && scope.days.starts <= $0.last
            }
    }

    /// Returns the school-wide period under which a scope's reminders are stored.
    ///
    /// For a half-year it is the quarter that ends with it.
    static func schoolPeriod(_ scope: ReportScope) -> StudyPeriods.Period? {
        let address = scope.address(at: .school)
        return StudyPeriods(scope.timetable.calendar, grade: nil, today: scope.today).all.first {
            $0.year == address.year && $0.part == address.part
        }
    }

    static func reminders(_ scope: ReportScope, in tx: borrowing Transaction) throws -> [UUID: GradebookReminder] {
        guard let period = schoolPeriod(scope) else { return [:] }
        return try GradebookReminder.latest(of: scope.school.id, year: period.year, part: period.part, in: tx)
    }

    static func body(_ keeping: JournalKeeping, _ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody {
        let signatures = try scope.signatures(visit, in: tx)
        // The filter names anybody: only who has an account here is named on the page.
        let teacher = scope.filter.teacher.flatMap { keeping.teachers[$0] == nil ? nil : $0 }
        let account = scope.filter.teacher.map { keeping.teachers[$0] ?? JournalKeeping.Account() } ?? keeping.whole
        let named = teacher.map { [ReportFigure(visit.tr("Teacher"), .staff([$0]))] } ?? []
        if let key = scope.filter.list {
            guard let list = KeepingList(key) else { throw Problem.notFound }
            let listed: JournalKeeping.Account
            switch (list.share, scope.filter.teacher) {
            case (.all, _): listed = account
            case (.nobody, nil): listed = keeping.nobody
            case (.due, let asked?): listed = keeping.undone[asked] ?? JournalKeeping.Account()
            default: throw Problem.notFound
            }
            var body = try list.body(listed, keeping, scope, visit, in: tx)
            (body.parts[0].figures, body.parts[0].signatures) = (scope.level == .own && !scope.isWhole ? [] : named, signatures)
            return body
        }
        guard !account.lessons.isEmpty || !account.gradebooks.isEmpty else {
            return ReportBody(parts: [ReportPart(signatures: signatures)])
        }
        var part = ReportPart(notes: notes(keeping.rules, visit), signatures: signatures, isLandscape: true)
        if teacher == nil {
            part.tables = [try byTeacher(keeping, scope, visit, in: tx)]
        } else {
            part.figures =
                named + zip(KeepingList.Kind.allCases, cells(account, scope)).map { ReportFigure($0.title(for: account, visit), $1) }
            part.tables = [KeepingList.gradebooks(account, keeping, scope, visit)]
        }
        return ReportBody(parts: [part])
    }

    /// Returns the table with a row for each teacher, sorted by the most entries due and then by name.
    private static func byTeacher(_ keeping: JournalKeeping, _ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws
        -> ReportTable
    {
        let people = try Directory.people(keeping.teachers.keys.sorted(), in: tx)
        let reminders = try reminders(scope, in: tx)
        func order(_ one: (key: UUID, value: JournalKeeping.Account)) -> (Int, String, UUID) {
            (-one.value.due.total, people[one.key]?.name.full ?? "", one.key)
        }
        var rows = keeping.teachers.sorted { order($0) < order($1) }.map { teacher, account in
            // A teacher's page shows the present period only.
            let opensPage: Bool =
                scope.isHead && people[teacher] != nil && scope.days.starts <= scope.today && scope.today <= scope.days.ends
            let name = ReportCell.staff([teacher]).opening(
                opensPage ? TeacherPageAddress.of(teacher, at: scope.school.id) : scope.address(Self.self, ReportFilter(teacher: teacher)))
            return ReportRow(
                [name] + cells(account, teacher: teacher, scope) + [.day(reminders[teacher].map { visit.zone.day(of: $0.at) })])
        }
        if !keeping.nobody.lessons.isEmpty || !keeping.nobody.gradebooks.isEmpty {
            rows.append(ReportRow([.text(visit.tr("Without a teacher"))] + cells(keeping.nobody, isOfNobody: true, scope)))
        }
        rows.append(ReportRow([.text(visit.tr("In all"))] + cells(keeping.whole, scope), isTotal: true))
        let columns = KeepingList.Kind.allCases.map { TableColumn($0.title(for: keeping.whole, visit), .figure) }
        return ReportTable(
            columns: [TableColumn(visit.tr("Teacher"))] + columns + [TableColumn(visit.tr("Reminded"), .figure)], rows: rows)
    }

    /// Returns an account's cells, one for each kind of list, highlighted where something is due.
    private static func cells(_ account: JournalKeeping.Account, teacher: UUID? = nil, isOfNobody: Bool = false, _ scope: ReportScope)
        -> [ReportCell]
    {
        KeepingList.Kind.allCases.map { kind in
            func count(_ gap: JournalKeeping.Gap) -> ReportCell { .number(account.count(gap)).alarming(account.due[gap] > 0) }
            let cell: ReportCell =
                switch kind {
                case .held: .number(account.lessons.count)
                case .late: .number(account.lessons.count(where: \.isLate))
                case .gradebooks: .hundredths(account.marksPerPupil)
                case .topics: count(.topics)
                case .homework: count(.homework)
                case .marks: count(.marks)
                case .results: count(.results)
                }
            let list = KeepingList(kind: kind, share: isOfNobody ? .nobody : .all)
            return cell.opening(scope.address(Self.self, ReportFilter(list: list.key, teacher: teacher)))
        }
    }

    private static func notes(_ rules: AssessmentRules, _ visit: Visit) -> [String] {
        [
            visit.tr("Lessons count through yesterday, for the teacher who held them.") + " "
                + visit.tr(
                    "Late is a topic after more than %@ days, a first mark after more than %@.", KeptLesson.daysForTopic,
                    KeptLesson.daysForMarks),
            visit.tr("Few marks are fewer than %@ in a subject, from two weeks before the period ends.", rules.fewestMarks) + " "
                + visit.tr("A pupil counts in each such subject, also when his period mark is set.") + " "
                + visit.tr("Period marks are due in its last week."),
        ]
    }
}
