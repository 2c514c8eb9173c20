import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A teacher's tasks with work that waits for her, the oldest first, and then her recent ones.
struct ReviewListPage: Page {
    struct Row: Encodable, Sendable {
        let title: String
        let task: String
        let detail: String
        /// How many works wait; nil for none.
        let waiting: Int?
        let address: String
    }

    static let template: String = "reviews/index"
    /// For how many days a task is listed although nothing waits.
    private static let recentDays: Int = 14

    let title: String
    let section: String = "gradebook"
    let tasks: [Row]

    init(for visit: Visit, _ database: Database) async throws {
        let rows: [Row] = try await database.read { tx in
            let groups: [GroupRecord] = try Directory.groups(taughtBy: visit.viewer.personID, on: visit.today, in: tx)
                .filter { visit.viewer.isAt($0.schoolID) }
            return try Dictionary(grouping: groups, by: \.schoolID).sorted { $0.key < $1.key }.flatMap {
                try Self.rows(of: $0.value, at: $0.key, visit, in: tx)
            }
        }
        title = visit.tr("Work to review")
        tasks = rows.filter { $0.waiting != nil } + rows.filter { $0.waiting == nil }.reversed()
    }

    private static func rows(of groups: [GroupRecord], at school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> [Row] {
        let ids: [UUID] = groups.map(\.id)
        let teachers: [UUID: [GroupTeacher]] = try Directory.teachers(of: ids, on: visit.today, in: tx)
        let tasks: [Assignment] = try Assignment.all(
            where: """
                a.class_id = any(\(ids + groups.flatMap(\.classIDs))) and coalesce(a.group_id, a.class_id) = any(\(ids))
                    and a.day > \(visit.today - 366)
                """, in: tx
        ).filter { $0.reviewers(among: teachers).contains(visit.viewer.personID) }
        guard !tasks.isEmpty else { return [] }
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
        let window: SubmissionWindow = try SubmissionWindow(for: tasks, timetable, visit.zone, today: visit.today, in: tx)
        let open: [Assignment] = tasks.filter { window.closedOn($0) == nil }
        let counts: [UUID: (all: Int, waiting: Int)] = try tx.rows(
            """
            select task_id, count(*), count(*) filter (where \(Submission.stateColumn) = 'handedIn') from submission s
            where task_id = any(\(open.map(\.id))) group by task_id
            """, as: UUID.self, Int.self, Int.self
        ).reduce(into: [:]) { $0[$1.0] = (all: $1.1, waiting: $1.2) }
        let classes: [ClassRecord] = try Directory.classes(Set(open.map(\.lesson.classID)).sorted(), in: tx)
        let headings: GroupHeadings = try GroupHeadings(timetable, in: tx) { ids.contains($0) }
        return open.compactMap { task -> Row? in
            let day: Day = task.deadline(timetable, visit.zone)?.day ?? task.lesson.day
            let count: (all: Int, waiting: Int) = counts[task.id] ?? (0, 0)
            guard count.waiting > 0 || day + recentDays >= visit.today, let group = groups.first(where: { $0.id == task.groupID }) else {
                return nil
            }
            let home: ClassName? = group.kind == .merged ? nil : classes.first { $0.id == task.lesson.classID }?.name
            let learners: String = Learners.title(home, part: group.kind == .wholeClass ? nil : group.title)
            return Row(
                title: timetable.clubs.group(group.id).map(headings.heading) ?? "\(learners) \(task.subject)", task: task.text,
                detail: visit.tr("for %@", visit.format.date(day)) + " · " + visit.tr("handed in: %@", count.all),
                waiting: count.waiting > 0 ? count.waiting : nil, address: Routes.address("/journal/reviews/{assignment}", task.id))
        }
    }
}
