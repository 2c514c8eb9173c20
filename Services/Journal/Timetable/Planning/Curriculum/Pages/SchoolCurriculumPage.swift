import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The curriculum of all classes at a glance, and the ways to fill it.
struct SchoolCurriculumPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let address: String
        /// The weekly hours against the limit, and the weekdays.
        let summary: String
        let warnings: [String]
    }

    static let template: String = "planning/curriculum"
    let title: String
    let section: String = "timetable"
    let steps: LinkRow
    let years: LinkRow
    let saved: String?
    let address: String
    let year: Int
    let importAddress: String
    /// Nil while the curriculum is empty.
    let fileAddress: String?
    let rows: [Row]
    /// The names of the classes that have a timetable and no curriculum.
    let proposed: String
    /// Whether a class has both a timetable and a curriculum.
    let mayReplace: Bool
    let classes: [ClassHoursPage.Box]
    let weekdays: [ClassHoursPage.Box]
    let wrongDays: String?
    /// The rooms that take several lessons at once.
    let sharedRooms: String
    let roomFields: [Field]
    let areRoomsOpen: Bool
}

extension SchoolCurriculumPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let (context, norms, capacities): (CurriculumContext, WeekNorms, [String: Int]) = try await database.read { tx in
            try (CurriculumContext(visit, in: tx), WeekNorms.of(school: school, in: tx), RoomCapacities.of(school: school, in: tx))
        }
        let records: [ClassRecord] = context.groups.classes
        title = visit.tr("Curriculum")
        steps = PlanningStep.curriculum.tabs(school, visit)
        years = context.year.tabs(visit) { PlanningStep.curriculum.address(school, year: $0.number) }
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        address = PlanningStep.curriculum.address(school)
        year = context.year.number
        importAddress = Routes.address("/journal/schools/{school}/planning/curriculum-lists", school, query: ["about": year])
        fileAddress = context.curriculum.items.isEmpty ? nil : WorkloadSheets.address(context)
        rows = records.map { Row($0, context, norms, visit) }
        let weeks: [UUID: [TimetableLine]] = CurriculumProposal(for: records.map(\.id), context).weeks
        let unplanned: [ClassRecord] = records.filter { weeks[$0.id] != nil && !context.curriculum.covers($0.id) }
        proposed = unplanned.map(\.name.compact).joined(separator: ", ")
        mayReplace = unplanned.count < weeks.count
        let days: ClassWeekdaysInputs = SchoolCurriculumForms.days
        wrongDays = form.errors[days.classes] ?? form.errors[days.weekdays]
        let chosen: [UUID] = form.reader?[days.classes] ?? []
        let ticked: [Int] = wrongDays == nil ? Array(1...6) : form.reader?[days.weekdays] ?? []
        classes = records.map { .init(name: days.classes.name, value: $0.id.text, title: $0.name.text, isTicked: chosen.contains($0.id)) }
        weekdays = (1...6).map {
            .init(name: days.weekdays.name, value: "\($0)", title: visit.format.weekday(number: $0), isTicked: ticked.contains($0))
        }
        let capacity: RoomCapacityInputs = SchoolCurriculumForms.capacity
        let rooms: [(value: String, title: String)] = Set(context.rooms).union(capacities.keys).sorted().map { ($0, $0) }
        sharedRooms = capacities.map { "\($0.key): \($0.value)" }.sorted().joined(separator: "; ")
        roomFields = rooms.isEmpty ? [] : [form.field(capacity.room, among: rooms, blank: "—"), form.field(capacity.lessons, 2)]
        areRoomsOpen = form.errors[capacity.room] != nil || form.errors[capacity.lessons] != nil
    }

    static func address(_ context: CurriculumContext, isSaved: Bool) -> String {
        Routes.address(
            "/journal/schools/{school}/planning/curriculum", context.school,
            query: ["year": context.year.number, "saved": isSaved ? 1 : nil])
    }
}

extension SchoolCurriculumPage.Row {
    init(_ record: ClassRecord, _ context: CurriculumContext, _ norms: WeekNorms, _ visit: Visit) {
        let items: [CurriculumItem] = context.curriculum.items(of: record.id)
        let days: Int = context.weekdays(of: record.id).count
        let limit: Int = norms.weeklyLimit(grade: record.name.grade, days: days)
        let halfHours: Int = context.halfHours(of: record.id)
        let vacant: Int = items.count(where: context.isVacant)
        let unnamed: Int = context.remainder(of: record.id)
        let remainder: [String] = unnamed > 0 ? [visit.tr("%@ h without a subject yet", visit.weeklyHours(unnamed))] : []
        name = record.name.text
        address = ClassCurriculumPage.address(record.id, context.school, context.year)
        let hours: String = items.isEmpty ? visit.tr("no hours yet") : visit.tr("%@ of %@ h", visit.weeklyHours(halfHours), limit)
        summary = hours + ", " + visit.trn(days, "%d day", "%d days")
        warnings =
            remainder + (halfHours > limit * 2 ? [visit.tr("above the norm")] : [])
            + (vacant > 0 ? [visit.tr("vacancies: %@", vacant)] : [])
            + (context.subjectsTaughtOtherwise(to: record.id, today: visit.today).isEmpty ? [] : [visit.tr("differs from the timetable")])
            + (context.emptyClasses.contains(record.id) ? [visit.tr("no pupils in that year")] : [])
    }
}
