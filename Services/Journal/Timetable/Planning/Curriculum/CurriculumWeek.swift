import Directory
import Foundation
import Kernel
import Postgres

/// The composer's problem: the lessons that the curriculum asks for from a day on, with their places in the present timetable.
///
/// Lines that the curriculum does not speak of stay pinned if they are «внеурочная деятельность» or their class has no curriculum.
struct CurriculumWeek: Sendable {
    private(set) var week: SchoolWeek
    /// The subgroups, of which some may have to be created.
    private(set) var groups: NeededGroups
    /// The classes of each group that has a lesson.
    let homes: [UUID: [UUID]]
    /// Whether the school has no curriculum for that year.
    let isEmpty: Bool
    /// Why the week has none of the curriculum's lessons; nil if it has them.
    let excess: CurriculumExcess?
    let context: CurriculumContext

    init(school: UUID, from day: Day, in tx: borrowing Transaction) throws {
        let context: CurriculumContext = try CurriculumContext(school, on: day, in: tx)
        self.context = context
        let curriculum: SchoolCurriculum = context.curriculum
        excess = CurriculumExcess(curriculum.items) { id in context.groups.classes.first { $0.id == id }?.name.text ?? "" }
        let today: Day = try Directory.zone(of: school, in: tx).day(of: Date())
        let frame: WeekFrame = try WeekFrame(school: school, classes: context.groups.classes, on: day, today: today, in: tx)
        let conditions: WeekConditions = try WeekConditions(context.timetable, curriculum, context.groups, in: tx)
        let classes: [UUID] = context.groups.classes.map(\.id)
        let weekdays: [UUID: [Int]] = Dictionary(classes.map { ($0, context.weekdays(of: $0)) }) { $1 }
        let planned: Set<UUID> = Set(classes.filter(curriculum.covers))
        let items: [String: [CurriculumItem]] = Dictionary(grouping: curriculum.items, by: \.subject)
        var kept: [SchoolWeek.Lesson] = frame.lessons(of: frame.lines).filter { lesson in
            let named: [CurriculumItem] = (items[lesson.subject] ?? []).filter { $0.classes.contains(where: lesson.classes.contains) }
            guard lesson.classes.allSatisfy(planned.contains) else { return !named.contains { $0.groups.contains(lesson.group) } }
            return !lesson.counts && named.isEmpty
        }
        for index in kept.indices { kept[index].pinned = kept[index].present }
        let asked: [SchoolWeek.Lesson] = excess == nil ? CurriculumLessons(context, frame, weekdays: weekdays).lessons : []
        week = frame.week(of: kept + asked.filter { $0.pinned != nil }, weekdays: weekdays)
        week.lessons = kept + asked
        week.demands = conditions.demands
        week.blocks = conditions.blocks
        week.roomCapacities = conditions.roomCapacities
        homes = Dictionary(week.lessons.map { ($0.group, $0.classes) }) { $1 }
        isEmpty = curriculum.items.isEmpty
        groups = try NeededGroups(school, in: tx)
        for item in curriculum.items where excess == nil && !item.groupTitle.isEmpty {
            let lacking: [UUID] = item.groups.filter { context.groups.part($0) == nil }.flatMap { context.groups.homes(of: $0, in: item) }
            for home in lacking { _ = groups.find(item.groupTitle, of: home, learning: item.subject) }
        }
    }
}
