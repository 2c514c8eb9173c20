import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// One teacher at one school: where the timetable has her now, her week, load, unfinished gradebooks and substitution hours.
///
/// Her passages through the gates are never read.
struct TeacherPage: Page {
    /// What she teaches of one subject, or in one group with a journal of its own.
    struct Share: Encodable, Sendable, Equatable {
        let title: String
        let detail: String
    }

    struct Load: Encodable, Sendable, Equatable {
        let heading: String
        let shares: [Share]
    }

    /// A part with figures, and the page that has their details.
    struct Panel: Encodable, Sendable, Equatable {
        let heading: String
        let address: String
        let lines: [String]
        let gaps: [ReportLink]
    }

    static let template: String = "school/teacher-page"
    let title: String
    let section: String = "timetable"
    /// Where the timetable has her at this moment, with today's substitutions.
    let now: String
    /// Her next lesson of today.
    let next: String?
    /// Her present and coming absences; empty unless the reader makes the timetable.
    let absences: [ReportLink]
    let actions: [ReportLink]
    /// Nil for a teacher without weekly hours.
    let load: Load?
    /// Nil unless she has gradebooks, and the reader is she or a head.
    let gradebooks: Panel?
    /// Nil unless the reader makes the timetable.
    let substitutions: Panel?
    let weeks: Pager
    /// The days of the week that is shown: Monday to Friday, and the weekend as far as she teaches in it.
    let days: [TimetablePage.DayPart]
}

extension TeacherPage {
    /// Any day of the week to show.
    static let week: Input<Day> = Input.day("week")

    /// The school, or the reader himself on his own page.
    static let subject: RouteSubject = .resolved { visit, _ in
        let teacher: UUID = try visit.uuid("teacher")
        return teacher == visit.viewer.personID ? .child(teacher) : .school(try visit.uuid("school"))
    }

    init(for request: Visit, _ database: Database) async throws {
        let school: UUID = try request.uuid("school")
        let id: UUID = try request.uuid("teacher")
        let visit: Visit = id == request.viewer.personID ? request.inZone(ofSchool: school) : request
        let monday: Day = (visit.query(Self.week) ?? visit.today).monday
        let facts: TeacherFacts = try await database.read { try TeacherFacts(id, at: school, week: monday, visit, in: $0) }
        visit.shows(school: school)
        func address(week: Day) -> String {
            Routes.address("/journal/schools/{school}/teachers/{teacher}", school, id, query: ["week": week], fragment: "week")
        }
        title = facts.teacher.name.full
        let load: Load? = facts.roles.isEmpty && !facts.mayManage ? nil : Self.load(facts, visit)
        self.load = load
        let place: TeacherPlace = TeacherPlace(facts, teaches: load != nil, visit)
        now = place.now
        next = place.next
        absences = facts.absences.map { absence in
            let days: String = visit.format.days(absence.from, absence.until)
            return ReportLink(
                visit.tr("Absent %@: substitutes", days),
                Routes.address("/journal/schools/{school}/absent-teachers/{absence}", school, absence.id))
        }
        let pages: StaffLinks = StaffLinks(visit, powers: facts.powers)
        days = TimetablePage.explainedDays(facts.week, from: monday, links: pages, visit)
        weeks = Pager(
            visit.tr("Week"), visit.format.days(monday, monday + (days.count - 1)), before: address(week: monday - 7),
            visit.tr("The week before"), after: address(week: monday + 7), visit.tr("The week after"))
        actions = Self.actions(facts, teaches: load != nil, visit)
        gradebooks = facts.due.map { Self.gradebooks($0, facts, visit) }
        substitutions = facts.hours.map { Self.substitutions($0, facts, visit) }
    }

    /// Returns the forms that the reader may use and that accept this teacher.
    private static func actions(_ facts: TeacherFacts, teaches: Bool, _ visit: Visit) -> [ReportLink] {
        let school: UUID = facts.school
        let id: UUID = facts.teacher.id
        let mayBeChosen: Bool = facts.mayManage && facts.roles.contains { StudyGroups.teacherRoles.contains($0.role) }
        var links: [ReportLink] = []
        if mayBeChosen {
            let absence: String = Routes.address(
                "/journal/schools/{school}/substitutions", school, query: ["teacher": id], fragment: "missing")
            links.append(ReportLink(visit.tr("Absence and substitutes"), absence))
        }
        if mayBeChosen, !facts.week.classes.isEmpty {
            let lines: String = Routes.address("/journal/schools/{school}/timetable-lines", school, query: ["for": id])
            links.insert(ReportLink(visit.tr("Give hours"), lines), at: teaches ? links.endIndex : 0)
        }
        if facts.mayManage, teaches { links.append(ReportLink(visit.tr("Hand over a load"), HandoverPage.address(school, teacher: id))) }
        if facts.powers.may(.administer, at: school), !facts.roles.isEmpty {
            links.append(ReportLink(visit.tr("Roles"), Routes.address("/identity/people/{person}/roles", id)))
        }
        return links
    }

    /// Returns her weekly hours of today, or those of her first day if they have yet to begin.
    private static func load(_ facts: TeacherFacts, _ visit: Visit) -> Load? {
        let timetable: SchoolTimetable = facts.timetable
        let id: UUID = facts.teacher.id
        let own: [TimetableLine] = timetable.lines(inYearWith: visit.today).filter {
            $0.teachers.contains(id) && visit.today <= $0.until ?? visit.today
        }
        let day: Day = own.map { max($0.from ?? visit.today, visit.today) }.min() ?? visit.today
        let lines: [TimetableLine] = own.filter { $0.holds(on: day) }
        let subjects: [Share] = Dictionary(grouping: lines, by: \.subject).sorted { $0.key < $1.key }.map { subject, lines in
            let homes: Set<UUID> = Set(lines.flatMap { timetable.classes(of: $0.group) })
            let names: [String] = facts.week.classes.filter { homes.contains($0.id) }.map(\.name.text)
            return Share(title: subject, detail: "\(visit.tr("%@ h", TeacherLoad.weeklyHours(lines))) · \(names.joined(separator: ", "))")
        }
        let groups: [Share] = timetable.clubs.groups.filter { $0.teacherIDs(on: visit.today).contains(id) }.compactMap { group in
            let count: Int = timetable.clubs.weeklyTimes(of: group, on: visit.today).count
            return count == 0 ? nil : Share(title: group.title, detail: visit.trn(count, "%d meeting a week", "%d meetings a week"))
        }
        guard !subjects.isEmpty || !groups.isEmpty else { return nil }
        let hours: Int = TeacherLoad.weeklyHours(lines)
        let heading: String =
            hours == 0
            ? visit.tr("Teaching load")
            : day == visit.today
                ? visit.tr("Load: %@ h a week", hours) : visit.tr("Load from %@: %@ h a week", visit.format.date(day), hours)
        return Load(heading: heading, shares: subjects + groups)
    }

    private static func gradebooks(_ due: JournalKeeping.Due, _ facts: TeacherFacts, _ visit: Visit) -> Panel {
        func report(_ list: KeepingList?) -> String {
            ReportAddress(
                school: facts.school, level: facts.isHead ? .school : .own, year: facts.period.year, part: facts.period.part,
                filter: ReportFilter(list: list?.key, teacher: facts.isHead ? facts.teacher.id : nil)
            ).page(KeepingReport.self)
        }
        return Panel(
            heading: visit.tr("Gradebooks: %@", facts.period.title(visit)), address: report(nil),
            lines: due.isEmpty ? [visit.tr("Nothing is left to fill in")] : [], gaps: due.links(visit, address: report))
    }

    private static func substitutions(_ hours: SubstitutionHours, _ facts: TeacherFacts, _ visit: Visit) -> Panel {
        let given: SubstitutionHours.Given = hours.given[facts.teacher.id] ?? SubstitutionHours.Given()
        let missed: Int = hours.missed[facts.teacher.id]?.all ?? 0
        let lines: [String?] = [
            visit.tr("Taught for others: %@ h", given.all),
            given.together == 0 ? nil : visit.tr("Of these with groups together: %@ h", given.together),
            given.assigned == 0 ? nil : visit.tr("Assigned, not held: %@ h", given.assigned),
            missed == 0 ? nil : visit.tr("Own lessons substituted or cancelled: %@", missed),
        ]
        return Panel(
            heading: visit.tr("Substitutions: %@", visit.format.month(visit.today, thisYear: visit.today.year)),
            address: Routes.address("/journal/schools/{school}/substitution-hours", facts.school), lines: lines.compactMap(\.self), gaps: []
        )
    }
}
