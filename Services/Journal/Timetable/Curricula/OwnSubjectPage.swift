import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The form that says how a pupil takes one subject from a day on, with the entries made so far.
struct OwnSubjectPage: Page {
    struct Entry: Encodable, Sendable, Equatable {
        let id: String
        let days: String
        let words: String
    }

    /// A withdrawal that waits for a confirmation.
    struct Question: Encodable, Sendable, Equatable {
        let entry: String
        let text: String
    }

    static let template: String = "curricula/subject"
    let title: String
    let section: String = "groups"
    let pupil: String
    let address: String
    let back: String
    let withdrawal: String
    /// The subject; nil in the form that adds one, which has a field for it.
    let subject: String?
    let knownSubjects: [String]
    let fields: [Field]
    /// Nil where no course or subgroup learns the subject.
    let group: Field?
    let lessonFields: [Field]
    let dayFields: [Field]
    let clash: String?
    /// The errors that no field shows.
    let refusal: String?
    /// The latest comes first.
    let entries: [Entry]
    var question: Question?
}

extension OwnSubjectPage {
    static func address(_ school: UUID, _ pupil: UUID, _ subject: String?) -> String {
        Routes.address("/journal/schools/{school}/curricula/{child}/subject", school, pupil, query: ["subject": subject])
    }

    init(for visit: Visit, _ database: Database, withdrawing errors: FieldErrors) async throws {
        let entry: UUID? = try await visit.formReader()[CurriculumForms.entry]
        try await self.init(for: visit, database)
        if let entry, let text = errors[CurriculumForms.entry.name] { question = Question(entry: entry.text, text: text) }
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let inputs: CurriculumInputs = CurriculumForms.inputs
        let read: CurriculumReading = try await database.read { try CurriculumReading(visit, in: $0) }
        let school: UUID = read.planner.school
        let asked: String? = errors?[inputs.subject.name] == nil ? visit.query(inputs.subject).map(read.spelling(of:)) : nil
        let made: [CurriculumEntry] = read.entries.filter { $0.terms.subject == asked }
        let latest: CurriculumEntry.Terms? = made.last?.terms
        let groups: [GroupRecord] = read.groups.filter { asked == nil || $0.subject == asked }
        let period: EnteredPeriod? = read.curriculum.homePeriods.first { read.day <= $0.last }
        let begins: Day? = period.map { max($0.first, read.planner.timetable.calendar.firstDay(ofYearWith: read.day)) }
        let first: Day = latest.map { max($0.first, read.day) } ?? begins ?? read.day
        title = asked ?? visit.tr("A subject that the class does not have")
        pupil = "\(read.child.listedName), \(read.schoolClass.name.text)"
        address = Self.address(school, read.child.id, asked)
        back = CurriculumPage.address(school, read.child.id)
        withdrawal = Routes.address(
            "/journal/schools/{school}/curricula/{child}/withdrawal", school, read.child.id, query: ["subject": asked])
        subject = asked
        knownSubjects = asked == nil ? read.knownSubjects : []
        let usual: CurriculumInputs.Way = latest == nil && (period != nil || asked == nil) ? .individually : .withClass
        let way: CurriculumInputs.Way = latest?.way.flatMap { CurriculumInputs.Way(rawValue: $0.rawValue) } ?? usual
        // A chosen group names its subject.
        let name: Field = form.field(inputs.subject.assisted(suggestions: Planner.subjects).optional).askingAboutSpelling
        let ways: [(CurriculumInputs.Way, String)] = Self.ways(withGroups: !groups.isEmpty, isNew: asked == nil, visit)
        fields = (asked == nil ? [name] : []) + [form.field(inputs.way, way, among: ways)]
        let titles: [(UUID?, String)] = groups.map { ($0.id, asked == nil ? "\($0.subject ?? ""): \($0.title)" : $0.title) }
        group = groups.isEmpty ? nil : form.field(inputs.group, latest?.group, among: titles, blank: visit.tr("choose"))
        let present: UUID? = read.teachers(of: latest?.group, on: first).first ?? latest?.teacher
        let teacher: UUID? = present ?? asked.flatMap { read.planner.timetable.teachers(of: $0, to: read.schoolClass.id).first }
        var staff: [(UUID?, String)] = read.planner.staff.map { ($0.id, $0.listedName) }
        if let teacher, read.planner.mayTeach(teacher), !staff.contains(where: { $0.0 == teacher }) {
            staff.insert((teacher, read.planner.name(teacher)), at: 0)
        }
        lessonFields = [
            form.field(inputs.teacher, teacher, among: staff, blank: visit.tr("choose")), form.field(inputs.times, latest?.times),
            form.field(inputs.room, latest?.room),
        ]
        let hint: String =
            period == nil
            ? visit.tr("If empty, to the end of the school year.")
            : visit.tr("If empty, an entry that begins during teaching at home lasts as long as that does in this school year.")
        let last: Day? = latest?.last.flatMap { first <= $0 ? $0 : nil }
        dayFields = [form.field(inputs.first, first), form.field(inputs.last, last, hint: hint)]
        clash = errors?["clash"]
        refusal = groups.isEmpty ? errors?[inputs.group.name] : nil
        entries = made.reversed().map { Entry(id: $0.id.text, days: Self.days(of: $0.terms, visit), words: read.words($0.terms, visit)) }
    }

    private static func ways(withGroups: Bool, isNew: Bool, _ visit: Visit) -> [(CurriculumInputs.Way, String)] {
        var ways: [(CurriculumInputs.Way, String)] = [(.individually, visit.tr("takes it individually"))]
        if withGroups { ways.append((.inGroup, visit.tr("in another group"))) }
        return isNew ? ways : [(.withClass, visit.tr("with the class"))] + ways + [(.notStudied, visit.tr("does not take it"))]
    }

    private static func days(of terms: CurriculumEntry.Terms, _ visit: Visit) -> String {
        if let last = terms.last { return HomePeriodNames.text(of: terms.first...last, visit) }
        let first: String = visit.format.date(terms.first, thisYear: visit.today.year)
        return terms.isForHome ? visit.tr("since %@, while taught at home", first) : visit.tr("since %@", first)
    }
}
