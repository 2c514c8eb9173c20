import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The part of the timetable's page that shows the whole school to whoever makes the timetable: its week or one day.
struct TimetableOverview: Encodable, Sendable {
    /// The weekly lesson that is being moved.
    struct Chosen: Encodable, Sendable {
        let name: String
        let advice: String
        /// The page that changes its teacher, room or last day.
        let edit: String
        let back: String
    }

    let views: LinkRow
    /// The days, or the weeks, before and after.
    let steps: Pager
    let advice: String
    let saved: String?
    /// Why there is no lesson; nil if there are some.
    let whyEmpty: String?
    private(set) var chosen: Chosen?
    let grid: SchoolGrid

    /// - Parameter lesson: the lesson to which the page scrolls.
    static func address(
        _ school: UUID, by axis: GridAxis, asOf: Day? = nil, day: Day? = nil, paper: GridPaper? = nil, line: UUID? = nil,
        at lesson: UUID? = nil, isSaved: Bool = false
    ) -> String {
        Routes.address(
            "/journal/timetable",
            query: [
                "school": school, "by": axis.rawValue, "as-of": asOf, "day": day, "paper": paper?.rawValue, "line": line,
                "saved": isSaved ? 1 : nil,
            ], fragment: lesson.map(SchoolGrid.anchor))
    }

    /// Returns the day whose weekly timetable is shown: the one that is asked for, or the first on which a change can begin.
    static func firstDay(_ timetable: SchoolTimetable, _ visit: Visit) -> Day {
        visit.query(GridInputs.asOf) ?? timetable.firstUntouchedDay(at: visit.now, in: visit.zone)
    }

    /// Returns the links to the week, to today, to another day if that is shown, and to the draft.
    private static func views(_ school: UUID, by axis: GridAxis, day: Day?, _ visit: Visit) -> LinkRow {
        let draft: String = Routes.address("/journal/schools/{school}/planning/draft", school, query: ["by": axis.rawValue])
        var links: [LinkRow.Link] = [
            .init(visit.tr("Week"), address(school, by: axis), isCurrent: day == nil),
            .init(visit.tr("Today, with substitutions"), address(school, by: axis, day: visit.today), isCurrent: day == visit.today),
        ]
        if let day, day != visit.today {
            let title: String = visit.tr("%@, with substitutions", visit.format.date(day, thisYear: visit.today.year))
            links.append(.init(title, address(school, by: axis, day: day), isCurrent: true))
        }
        return LinkRow(visit.tr("The whole school"), links + [.init(visit.tr("The draft of a timetable"), draft)])
    }

    init(_ timetable: SchoolTimetable, _ classes: [ClassRecord], _ visit: Visit, in tx: borrowing Transaction) throws {
        let school: UUID = timetable.school
        let axis: GridAxis = visit.query(GridInputs.axis) ?? .schoolClass
        let day: Day? = visit.query(GridInputs.day)
        let first: Day = Self.firstDay(timetable, visit)
        let asOf: Day? = day == nil ? first : nil
        var source: PlacedLessons = try PlacedLessons(timetable, classes, asOf: first, by: axis, visit, in: tx)
        if day == nil, let lesson = source.lessons.first(where: { $0.id == visit.query(GridInputs.line) }),
            let line = try TimetableLine.find(lesson.id, school: school, in: tx)
        {
            let subjects: SubjectSettings = try SubjectSettings.of(school: school, in: tx)
            source.choose(line, try LineClashes(timetable, from: first, in: tx), subjects, by: axis, visit)
            chosen = Chosen(
                name: ([lesson.subject] + source.details(of: lesson, by: .room, visit)).joined(separator: " · "),
                advice: source.targets.isEmpty
                    ? visit.tr("At every other hour its pupils, teachers or rooms are busy. Lessons can be swapped in a draft.")
                    : visit.tr("Choose a free hour and save. Two lessons can be swapped in a draft."),
                edit: Routes.address(
                    "/journal/schools/{school}/timetable-lines/{line}", school, line.id, query: ["by": axis.rawValue, "as-of": first]),
                back: Self.address(school, by: axis, asOf: first, at: line.id))
        }
        views = Self.views(school, by: axis, day: day, visit)
        if let day {
            steps = Pager(
                visit.tr("Day"), source.heading, before: Self.address(school, by: axis, day: day - 1), visit.tr("The day before"),
                after: Self.address(school, by: axis, day: day + 1), visit.tr("The day after"))
            advice = visit.tr("Press a lesson to replace, move or cancel it on this day.")
        } else {
            steps = Pager(
                visit.tr("Week"), source.heading, before: Self.address(school, by: axis, asOf: first - 7), visit.tr("The week before"),
                after: Self.address(school, by: axis, asOf: first + 7), visit.tr("The week after"))
            advice = visit.tr("Press a lesson to see its free hours.")
        }
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        let empty: String? = day.map { timetable.whyFree(nil, on: $0, visit) ?? visit.tr("no lessons") }
        whyEmpty = source.lessons.isEmpty ? empty ?? visit.tr("There is no timetable yet") : nil
        let file: String = Routes.address(
            "/journal/schools/{school}/timetable.xlsx", school, query: ["by": axis.rawValue, "as-of": asOf, "day": day])
        grid = SchoolGrid(
            source, of: school, by: axis, file: file, visit,
            address: { Self.address(school, by: $0, asOf: asOf, day: day, paper: $1) },
            page: { owner in
                owner == .nobody
                    ? nil : Routes.address("/journal/timetable", query: ["of": owner.text, "week": day ?? first, "school": school])
            })
    }
}
