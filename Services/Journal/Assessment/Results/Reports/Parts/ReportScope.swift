import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A class in the period of a report.
struct ReportClass: Sendable {
    let plan: ClassPlan
    let parts: ResultParts
    /// The class's own part that ends within the report's period; nil if none does.
    ///
    /// For example, it is the first half-year in a report of the second quarter.
    let part: ResultPart?
    /// The days of `part`; the report's days if that is nil.
    let days: StudyPeriods.Period
    let counted: CountedDays
    /// The class's pupils at the end of `days`, or today while they last.
    let pupils: [UUID]

    var record: ClassRecord { plan.record }
    var id: UUID { record.id }
    var name: ClassName { record.name }
    var countingDay: Day { counted.end }
    /// The class's `part` if it gets marks; nil in the first grade.
    var markedPart: ResultPart? { name.grade > 1 ? part : nil }
}

/// The classes and the period that a report is about.
package struct ReportScope: Sendable {
    /// A period that is closed for a parallel, and not opened again.
    private struct Closing: Sendable {
        let year: Int
        let part: String
        let grade: Int
        /// The newest finished copy of the closing's reports; nil if there is none.
        let copy: UUID?
    }

    static let query = ReportQuery()

    let school: SchoolRecord
    let level: ReportLevel
    let filter: ReportFilter
    /// Whether the report is for a file or a saved copy, which include what is too long for a page.
    let isWhole: Bool
    /// Whether the user is a head of the school, who may see all of it.
    let isHead: Bool
    let timetable: SchoolTimetable
    /// The study periods of the level's grade; the school-wide ones for a level without a grade.
    let periods: StudyPeriods
    let parts: ResultParts
    let part: ResultPart
    /// The report's classes that pass the filter, sorted by name.
    private(set) var classes: [ReportClass] = []
    let stays: SchoolStays
    /// All classes that the school has had, by name.
    let schoolClasses: [ClassRecord]
    /// The pupils who are left out, because their class of a past year is not known.
    let strangers: Set<UUID>
    let today: Day
    /// The classes of the level and the filter, also those that had no pupils in this period.
    private let asked: [ClassRecord]
    private let closings: [Closing]

    var year: Int { parts.year.year }
    var unplaced: Int { strangers.count }
    var days: StudyPeriods.Period { parts.days(of: part) }

    var parallels: [(grade: Int, classes: [ReportClass])] {
        Dictionary(grouping: classes, by: \.name.grade).sorted { $0.key < $1.key }.map { (grade: $0.key, classes: $0.value) }
    }

    /// The days that are counted, by class.
    var countedDays: [UUID: CountedDays] { Dictionary(classes.map { ($0.id, $0.counted) }, uniquingKeysWith: { $1 }) }

    /// Reads the scope from a request to a route of the level `door`, which has authorized the path's school or class.
    init(_ door: ReportLevel.Kind, isYearly: Bool = false, isWhole: Bool = false, _ visit: Visit, in tx: borrowing Transaction) throws {
        var address: ReportAddress
        switch door {
        case .school, .parallel:
            let level = visit.query(Self.query.grade).map(ReportLevel.parallel) ?? .school
            address = ReportAddress(school: try visit.uuid("school"), level: level)
        case .schoolClass:
            guard let record = try Directory.schoolClass(try visit.uuid("class"), in: tx) else { throw Problem.notFound }
            address = ReportAddress(school: record.schoolID, level: .schoolClass(record.id))
        case .own:
            let schools = try Self.ownSchools(visit, in: tx)
            let asked = visit.query(Self.query.school)
            let school: SchoolRecord = try schools.first { $0.id == asked } ?? visit.school(among: schools)
            address = ReportAddress(school: school.id, level: .own)
        }
        address.year = visit.query(Self.query.chosen.year)
        address.part = isYearly ? .year : visit.query(Self.query.chosen.part)
        address.filter = Self.query.filter(visit)
        try self.init(address, isWhole: isWhole, visit, in: tx)
    }

    /// Reads the scope of an address; the caller has checked that the user may see its level.
    ///
    /// - Parameter isAllowed: whether the caller checked the year too; if not, only heads see a class's earlier pupils.
    init(_ address: ReportAddress, isWhole: Bool = false, isAllowed: Bool = false, _ visit: Visit, in tx: borrowing Transaction) throws {
        guard let school = try Directory.school(address.school, in: tx) else { throw Problem.notFound }
        let today = visit.today
        let level = address.level
        var filter = address.filter
        if level == .own { filter.teacher = visit.viewer.personID }
        let isHead = try Directory.schools(of: visit.viewer, .closePeriods, in: tx).contains { $0.id == school.id }
        let timetable = try SchoolTimetable.of(school: school.id, in: tx).seen {
            isHead || isAllowed || level.kind == .school || level.kind == .parallel
        }
        if let year = address.year, timetable.calendar.hides(year: year) { throw Learners.ofEarlierYear }
        let (ended, closings) = try Self.endedClassesAndClosings(
            of: school.id, years: Self.possibleYears(of: address, timetable.calendar, today: today), today: today,
            in: tx)
        self.closings = closings
        let own: [UUID] = if case .schoolClass(let id) = level { [id] } else { [] }
        let all = Set(try Directory.classes(ofSchool: school.id, in: tx) + Directory.classes(ended + own, in: tx))
            .filter { $0.schoolID == school.id }.sorted { ($0.name, $0.id) < ($1.name, $1.id) }
        let grade = Self.grade(of: level, among: all)
        let periods = StudyPeriods(timetable.calendar, grade: grade, today: today)
        let now = periods.period(on: today)
        let year = address.year.flatMap { year in periods.all.contains { $0.year == year } ? year : nil } ?? now.year
        let parts = ResultParts(periods, year: year, grade: grade ?? 0)
        let part = address.part.flatMap { parts.all.contains($0) ? $0 : nil } ?? (year == now.year ? now.part : .year)
        let asked = all.filter { record in
            (own.first ?? record.id) == record.id && (filter.schoolClass ?? record.id) == record.id
                && (grade ?? record.name.grade) == record.name.grade && (filter.grade ?? record.name.grade) == record.name.grade
                && filter.stage?.includes(grade: record.name.grade) != false
        }
        var stays = try SchoolStays(school: school.id, classes: asked.map(\.id), in: tx)
        if let horizon = timetable.calendar.horizon {
            stays = SchoolStays(school: school.id, stays.byPupil.values.joined().filter { ($0.until ?? horizon) >= horizon })
        }
        let strangers = year < now.year ? try Self.pupilsOfOtherGrades(in: asked, stays, during: parts.year, in: tx) : []
        if !strangers.isEmpty {
            stays = SchoolStays(school: school.id, stays.byPupil.filter { !strangers.contains($0.key) }.flatMap(\.value))
        }
        self.isHead = isHead
        self.school = school
        self.level = level
        self.filter = filter
        self.isWhole = isWhole
        self.timetable = timetable
        self.periods = periods
        self.parts = parts
        self.part = part
        self.stays = stays
        self.today = today
        schoolClasses = all
        self.strangers = strangers
        self.asked = asked
        classes = classes(in: part)
    }

    /// Returns the scope's classes as they were in `part` of its year.
    func classes(in part: ResultPart) -> [ReportClass] {
        let days = parts.days(of: part)
        let isPast = year < periods.period(on: today).year
        let byGrade = Dictionary(
            uniqueKeysWithValues: Set(asked.map(\.name.grade)).map { ($0, StudyPeriods(timetable.calendar, grade: $0, today: today)) })
        return asked.compactMap { record -> ReportClass? in
            let ownPeriods = byGrade[record.name.grade] ?? periods
            let ownParts = ResultParts(ownPeriods, year: year, grade: record.name.grade)
            let ending = ownParts.periods.last { days.starts <= $0.lastDay && $0.lastDay <= days.ends }
            let ownPart: ResultPart? = ownParts.year.year != year ? nil : days.isYear ? part : ending?.part
            let ownDays = ownPart.map { ownParts.days(of: $0) } ?? days
            let counted = CountedDays(ownDays, among: ownPart == nil ? periods : ownPeriods, today: today)
            let hadPupils = stays.stays(in: record.id).contains { $0.meets(counted.start...counted.end) }
            guard hadPupils || level.kind == .schoolClass || (!record.hasEnded && !isPast) else { return nil }
            return ReportClass(
                plan: ClassPlan(record, timetable, today: today), parts: ownParts, part: ownPart, days: ownDays, counted: counted,
                pupils: stays.pupils(of: record.id, on: counted.end).sorted())
        }
    }

    /// Returns the schools in which the user records lessons, those with classes first.
    static func ownSchools(_ visit: Visit, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        let schools = try Directory.schools(Directory.workplaces(of: visit.viewer, .enterLessons, in: tx).sorted(), in: tx)
        guard schools.count > 1 else { return schools }
        let classes = try Directory.classes(ofSchools: schools.map(\.id), in: tx)
        return schools.filter { classes[$0.id] != nil } + schools.filter { classes[$0.id] == nil }
    }

    /// Returns the years that a report may be about, before its grade is known: the one asked for, and today's.
    private static func possibleYears(of address: ReportAddress, _ calendar: SchoolCalendar, today: Day) -> [Int] {
        let grades: [Int?] = [nil] + Set(calendar.terms.flatMap(\.grades)).map(Optional.some)
        let present: [Int] = grades.map { StudyPeriods(calendar, grade: $0, today: today).period(on: today).year }
        return Set(present + [address.year].compactMap(\.self)).sorted()
    }

    /// Returns the school's ended classes and its closings, in one query because a report has few to spare.
    private static func endedClassesAndClosings(
        of school: UUID, years: [Int], today: Day, in tx: borrowing Transaction
    ) throws -> ([UUID], [Closing]) {
        let rows = try tx.rows(
            """
            select id, null::integer, null::text, null::integer from study_group
            where school_id = \(school) and kind = 'wholeClass' and ended
            union all
            select (
                select k.id from report_copy k
                where k.school_id = \(school) and (k.year, k.part, k.grade) = (c.year, c.part, c.grade) and k.made_at is not null
                order by k.closed_at desc, k.id desc limit 1), c.year, c.part, c.grade
            from closed_period c where c.school_id = \(school) and c.year = any(\(years)) and not exists (
                select from period_opening o
                where o.school_id = \(school) and (o.year, o.part, o.grade) = (c.year, c.part, c.grade) and not o.ended
                    and o.until_on >= \(today))
            """, as: UUID?.self, Int?.self, String?.self, Int?.self)
        var ended = [UUID]()
        var closings = [Closing]()
        for (id, year, part, grade) in rows {
            if let year, let part, let grade {
                closings.append(Closing(year: year, part: part, grade: grade, copy: id))
            } else if let id {
                ended.append(id)
            }
        }
        return (ended, closings)
    }

    private var ownClosings: [Closing] { closings(of: classes) }

    /// Whether a part of the scope's year has days left, and is not closed.
    func goesOn(_ part: ResultPart) -> Bool { today <= parts.days(of: part).lastDay && closings(of: classes(in: part)).isEmpty }

    /// Returns the closing of each grade's period among `reported`; empty unless all of them are closed.
    private func closings(of reported: [ReportClass]) -> [Closing] {
        var found: [Closing] = []
        for (grade, classes) in Dictionary(grouping: reported, by: \.name.grade) {
            guard let own = classes.first?.part else { continue }
            let key = (own.isForHeads ? ResultPart.year : own).key
            guard let closing = closings.first(where: { $0.year == year && $0.grade == grade && $0.part == key }) else { return [] }
            found.append(closing)
        }
        return found
    }

    /// Returns the link to the report's copy saved at closing; only for a head, and for a scope of one closed grade.
    func copyLinks(_ report: any SchoolReport.Type, _ visit: Visit) -> [ReportLink] {
        guard isHead, report.isKept, level.kind == .parallel || level.kind == .schoolClass, let copy = ownClosings.first?.copy else {
            return []
        }
        let address = Routes.address("/journal/schools/{school}/report-copies/{copy}", school.id, copy, query: ["kind": report.key])
        return [ReportLink(visit.tr("The copy kept at closing"), address)]
    }

    private static func grade(of level: ReportLevel, among classes: [ClassRecord]) -> Int? {
        switch level {
        case .school, .own: nil
        case .parallel(let grade): grade
        case .schoolClass(let id): classes.first { $0.id == id }?.name.grade
        }
    }

    /// Returns the pupils whose results show that they were in another grade during `year`.
    ///
    /// A stay without a first day reaches back into every year, so only imported results reveal this.
    private static func pupilsOfOtherGrades(
        in classes: [ClassRecord], _ stays: SchoolStays, during year: StudyPeriods.Period, in tx: borrowing Transaction
    ) throws -> Set<UUID> {
        let undated = classes.flatMap { record in
            stays.stays(in: record.id).filter { $0.from == nil && $0.includes(year.lastDay) }
                .map { (pupil: $0.personID, grade: record.name.grade) }
        }
        guard !undated.isEmpty else { return [] }
        return Set(
            try tx.rows(
                """
                select asked.id from unnest(\(undated.map(\.pupil)), \(undated.map(\.grade))) as asked (id, grade)
                where (select max(grade) from result where person_id = asked.id and year = \(year.year) and not ended) <> asked.grade
                """, as: UUID.self))
    }
}

// MARK: - Addresses

extension ReportScope {
    /// The address of the reports of this level and period, without a filter.
    var address: ReportAddress { ReportAddress(school: school.id, level: level, year: year, part: part) }

    /// Returns the address of the same period at another level.
    ///
    /// A quarter maps to the half-year that contains it, and a half-year to its last quarter.
    func address(at other: ReportLevel) -> ReportAddress {
        guard !days.isYear else {
            let grade = Self.grade(of: other, among: schoolClasses) ?? 0
            return ReportAddress(
                school: school.id, level: other, year: year, part: ResultParts.gradesWithExam.contains(grade) ? part : .year)
        }
        let theirs = StudyPeriods(timetable.calendar, grade: Self.grade(of: other, among: schoolClasses), today: today)
        let lastDay = days.lastDay
        let holding = theirs.all.first { $0.year == year && !$0.isYear && $0.ends >= lastDay }
        return ReportAddress(school: school.id, level: other, year: year, part: holding?.part ?? .year)
    }

    func address(_ report: any SchoolReport.Type, at other: ReportLevel) -> String { address(at: other).page(report) }

    /// Returns the address of the list behind a figure, adding `narrower` to the page's present filter.
    func address(_ report: any SchoolReport.Type, _ narrower: ReportFilter) -> String {
        var list = address
        list.filter = ReportFilter(
            list: narrower.list, stage: narrower.stage ?? filter.stage,
            grade: narrower.grade ?? filter.grade, schoolClass: narrower.schoolClass ?? filter.schoolClass,
            subject: narrower.subject ?? filter.subject, group: narrower.group ?? filter.group, teacher: narrower.teacher ?? filter.teacher,
            month: narrower.month ?? filter.month, week: narrower.week ?? filter.week, pupil: narrower.pupil)
        return list.page(report)
    }

    /// Returns whether the user may open a pupil's pages: the pupil is still in his class or, for a head, his school.
    func mayOpen(_ pupil: UUID) -> Bool {
        guard let stay = stays.byPupil[pupil]?.last, stay.until == nil else { return false }
        return isHead ? stay.schoolID == school.id : level == .schoolClass(stay.classID)
    }
}

// MARK: - Words

extension ReportScope {
    static func title(ofGrade grade: Int, _ visit: Visit) -> String { visit.tr("Classes of grade %@", grade) }

    /// Returns the name of the scope's classes: `7 «Б»`, `7-е классы`, `Вся школа`.
    func title(_ visit: Visit) -> String {
        if let id = filter.schoolClass, let one = classes.first(where: { $0.id == id }) { return one.name.text }
        if let grade = filter.grade { return Self.title(ofGrade: grade, visit) }
        if let stage = filter.stage { return stage.title(visit) }
        return switch level {
        case .school: visit.tr("The whole school")
        case .parallel(let grade): Self.title(ofGrade: grade, visit)
        case .schoolClass(let id): schoolClasses.first { $0.id == id }?.name.text ?? ""
        case .own: visit.tr("Own groups")
        }
    }

    /// Returns the period's title with its year: `2 четверть, 2026/27 учебный год`, `2026/27 учебный год`.
    func periodTitle(_ visit: Visit) -> String {
        let years = parts.year.title(visit)
        guard days.isYear else { return "\(visit.format.term(days.name)), \(years)" }
        return part == .year ? years : "\(parts.title(part, visit)), \(years)"
    }

    /// Returns the warnings for any report of this scope: a closed or unfinished period, and uncounted pupils.
    func notices(_ visit: Visit) -> [String] {
        var notices: [String] = []
        if !ownClosings.isEmpty {
            notices.append(visit.tr("The period is closed: its marks change only by a correction."))
        } else if today < days.firstDay {
            notices.append(visit.tr("The period has not begun: it begins on %@.", visit.format.date(days.firstDay)))
        } else if today <= days.lastDay, days.isYear {
            notices.append(visit.tr("The school year is not over: it lasts until %@.", visit.format.date(days.lastDay)))
        } else if today <= days.lastDay {
            notices.append(
                visit.tr("The period is not over: it lasts until %@, and the figures may change.", visit.format.date(days.lastDay)))
        }
        if unplaced > 0 { notices.append(visit.tr("Pupils whose class of that year is not known, and who are not counted: %@.", unplaced)) }
        return notices
    }

    /// Who signs a paper of this level. A page has no signatures.
    func signatures(_ visit: Visit, in tx: borrowing Transaction) throws -> [ReportSignature] {
        let signers = try ReportSigners(self, visit, in: tx)
        return switch level {
        case .school, .parallel: signers.ofSchool
        case .schoolClass(let id): signers.of(schoolClass: id)
        case .own: signers.of(teachers: [visit.viewer.personID])
        }
    }

    /// The parts with the level's signatures where they have none of their own. An empty report is signed too.
    func signed(_ parts: [ReportPart], _ visit: Visit, in tx: borrowing Transaction) throws -> [ReportPart] {
        let usual = try signatures(visit, in: tx)
        return (parts.isEmpty ? [ReportPart()] : parts).map { part in
            var signed = part
            if signed.signatures.isEmpty { signed.signatures = usual }
            return signed
        }
    }
}
