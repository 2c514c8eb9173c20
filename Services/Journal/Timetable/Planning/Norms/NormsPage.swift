import Foundation
import Kernel
import Postgres
import Web

/// The figures by which a school's timetable is checked and composed: the common ones, or those of one grade.
struct NormsPage: Page {
    static let template: String = "planning/norms"

    let title: String
    let section: String = "timetable"
    let back: String
    let address: String
    let saved: String?
    let parts: LinkRow
    /// The grade that is shown; nil for the common figures.
    let grade: String?
    /// The common figures, or the grade's limits.
    let fields: [Field]
    let points: [Field]
    /// The choice between pupils and teachers.
    let priority: Field
    let weekdays: [ClassHoursPage.Box]
    let wrongWeekdays: String?
}

extension NormsPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let common: CommonNormsInputs = NormsForms.common
        let ofGrade: GradeNormsInputs = NormsForms.ofGrade
        let shown: Int? = form.reader?[ofGrade.grade] ?? visit.query(ofGrade.grade)
        let (norms, subjects): (WeekNorms, [String]) = try await database.read { tx in
            let norms: WeekNorms = try WeekNorms.of(school: school, in: tx)
            guard let shown else { return (norms, []) }
            return (norms, try GradeNormsInputs.subjects(grade: shown, school: school, today: visit.today, in: tx))
        }
        /// Returns the field of a figure, which names the usual one if the school has another.
        func field<Value: Equatable & CustomStringConvertible & Sendable>(
            _ input: Input<Value?>, label: String? = nil, _ figure: (WeekNorms) -> Value?
        ) -> Field {
            let usual: Value? = figure(WeekNorms())
            let hint: String? = usual == figure(norms) ? nil : usual.map { visit.tr("The usual figure is %@.", $0) }
            return form.field(input, .some(figure(norms)), label: label, hint: hint)
        }
        title = visit.tr("Norms of the timetable")
        back = PlanningStep.check.address(school)
        address = Self.address(school)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        let grades: [LinkRow.Link] = WeekNorms.grades.map {
            LinkRow.Link(visit.tr("Grade %@", $0), Self.address(school, grade: $0), isCurrent: $0 == shown)
        }
        parts = LinkRow(title, [LinkRow.Link(visit.tr("Common norms"), address, isCurrent: shown == nil)] + grades)
        grade = shown.map(String.init)
        if let shown {
            fields = ofGrade.limits.map { input, path in field(input) { $0.limits(grade: shown)[keyPath: path] } }
            points = subjects.map { name in field(ofGrade.points(of: name, at: school), label: name) { $0.points(of: name, grade: shown) } }
        } else {
            let times: [Field] = common.times.map { input, path in field(input) { TimeOfDay(minutes: $0[keyPath: path]) } }
            fields = times + common.figures.map { input, path in field(input) { $0[keyPath: path] } }
            points = []
        }
        priority = form.field(common.teachersFirst, norms.putsTeachersFirst)
        let ticked: [Int] = form.reader?[common.lightWeekdays] ?? norms.lightWeekdays
        weekdays = (1...6).map {
            ClassHoursPage.Box(
                name: common.lightWeekdays.name, value: "\($0)", title: visit.format.weekday(number: $0), isTicked: ticked.contains($0))
        }
        wrongWeekdays = form.errors[common.lightWeekdays]
    }

    static func address(_ school: UUID, grade: Int? = nil, isSaved: Bool = false) -> String {
        Routes.address("/journal/schools/{school}/planning/norms", school, query: ["grade": grade, "saved": isSaved ? 1 : nil])
    }
}
