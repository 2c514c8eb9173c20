import Foundation
import Kernel
import Postgres
import Web

/// One line of a plan: its words, and its place among the lessons of one gradebook.
struct PlanLinePage: Page {
    static let template = "plans/line"
    let title: String
    let section = "gradebook"
    let heading: String
    let back: String
    let plan: UUID
    let line: Int
    let day: String?
    let address: String
    let fields: [Field]
    let kinds: [String]
    /// A notice on which other gradebooks a correction affects, or that it will make a copy of the plan.
    let reach: String?
    let placing: String
    /// The field that chooses the lesson to put this line on; nil if the year has no lessons.
    let lesson: Field?
    let joining: String
    /// The next line, which may share this one's lesson.
    let joinable: Int?
    /// The line that may get a lesson of its own again.
    let splittable: Int?
    /// Where the line is deleted; nil for a plan's only line.
    let deleting: String?
}

extension PlanLinePage {
    /// How many past lessons are offered as the line's lesson.
    private static let pastLessons = 10

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let inputs = PlanInputs.correcting
        let form = try await FormRenderer(for: visit, errors: errors)
        let number = visit.query(PlanInputs.line) ?? 1
        let (planned, course, stored, text) = try await database.read { tx in
            let planned = try PlannedBook(visit, in: tx)
            guard planned.entry.mayChange else { throw PlannedBook.notHis }
            guard let course = planned.course, let plan = try LessonPlan.find(course.use.plan, in: tx),
                let line = try PlanLine.of(plan.id, number...number, in: tx).first
            else { throw Problem.notFound }
            return (planned, course, plan, line)
        }
        let book: PlanYear.Book = planned.book
        let query: TeacherAddress.Query = ["subject": planned.book.subject, "line": number]
        title = visit.tr("Topic № %@", number)
        heading = planned.title
        back = planned.address(line: number)
        (plan, line) = (stored.id, number)
        day = course.lesson(of: number).map { visit.format.longDate($0.day) }
        address = Routes.address("/journal/groups/{group}/plan/line", book.id, query: query)
        let own = form.ifSent(form.reader?.has(inputs.topic) == true)
        fields = [
            own.field(inputs.topic, text.topic), own.field(inputs.work, text.work), own.field(inputs.homework, text.homework),
            own.field(inputs.minutes, text.minutes),
        ]
        kinds = WorkKind.allCases.map(\.title)
        let others = planned.followers(of: stored.id).filter { $0.book != book }.map(\.title).joined(separator: "; ")
        reach =
            !planned.mayCorrect(stored, visit)
            ? visit.tr("%@ has brought this plan. Your correction makes a copy for your own gradebooks.", stored.authorName)
            : others.isEmpty ? nil : visit.tr("The correction also reaches: %@.", others)
        placing = Routes.address("/journal/groups/{group}/plan/place", book.id, query: query)
        let next = course.lessons.count { $0.day < visit.today }
        let offered = course.lessons.dropFirst(max(0, next - Self.pastLessons))
        lesson =
            offered.isEmpty
            ? nil
            : form.field(
                PlanInputs.placing.lesson, course.lessons.dropFirst(next).first ?? offered.last,
                among: offered.map { (value: $0, title: planned.name(of: $0, visit)) },
                label: visit.tr("Put it on the lesson"), hint: visit.tr("The topics after it follow in their order."))
        joining = Routes.address("/journal/groups/{group}/plan/joins", book.id, query: query)
        joinable = number < stored.count && !course.use.joined.contains(number + 1) ? number + 1 : nil
        deleting =
            stored.count > 1 ? Routes.address("/journal/groups/{group}/plan/deletion", book.id, query: query) : nil
        splittable = [number, number + 1].first(where: course.use.joined.contains)
    }
}
