import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Where a teacher writes down with which marks a pupil has come from another school.
struct EarlierMarksPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let subject: String
        let marks: String
        let detail: String
        /// The address of the form that corrects the marks; nil unless the user teaches the subject.
        let correction: String?
    }

    static let template = "results/earlier-marks"
    let title: String
    let section = "gradebook"
    let name: String
    /// The address of the pupil's page, which is open to whoever writes in his gradebooks.
    let profile: String
    let accent: String
    let back: String
    let address: String
    let rows: [Row]
    let isEmpty: Bool
    let fields: [Field]
    let saved: String?
}

extension EarlierMarksPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let read = try await database.read { try Reading(visit, in: $0) }
        let child = read.child
        title = visit.tr("Marks from another school")
        name = child.listedName
        profile = Routes.address("/identity/people/{person}", child.id)
        accent = child.accent.rawValue
        back = Routes.address("/journal/children/{child}/remarks", child.id)
        address = Routes.address("/journal/children/{child}/earlier-marks", child.id)
        rows = read.marks.map { one in
            Row(
                subject: one.subject, marks: one.text, detail: visit.tr("%@, until %@", one.school, visit.format.date(one.day)),
                correction: read.subjects.contains(one.subject)
                    ? Routes.address("/journal/children/{child}/earlier-marks", child.id, query: ["subject": one.subject, "day": one.day])
                    : nil)
        }
        isEmpty = rows.isEmpty
        let inputs = EarlierMarksForm.inputs
        let asked = visit.query(inputs.subject)
        let known = read.marks.first { $0.subject == asked && $0.day == visit.query(inputs.day) }
        let last = known ?? read.marks.last
        fields = [
            form.field(inputs.subject, asked, among: read.subjects.map { ($0, $0) }), form.field(inputs.marks, known?.text),
            form.field(inputs.school, last?.school), form.field(inputs.day, last?.day),
        ]
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
    }

    /// The page's data: the pupil, the subjects that the user teaches him, and his earlier marks of this year.
    struct Reading: Sendable {
        let child: ChildRecord
        let home: ClassRecord
        let plan: ClassPlan
        let subjects: [String]
        let marks: [EarlierMarks]
        let year: StudyPeriods.Period

        init(_ visit: Visit, in tx: borrowing Transaction) throws {
            let id = try visit.uuid("child")
            guard let child = try Directory.child(id, in: tx),
                let home = try child.classID.flatMap({ try Directory.schoolClass($0, in: tx) })
            else { throw Problem.notFound }
            let plan = try ClassPlan(home, today: visit.today, in: tx)
            let may = try MayWrite(visit.viewer, home.id, on: visit.today, in: tx)
            let periods = plan.periods
            let year = periods.year(of: periods.period(on: visit.today))
            self.child = child
            self.home = home
            self.plan = plan
            self.year = year
            subjects = plan.subjects.filter(may.allows(subject:))
            marks = try EarlierMarks.of([id], from: year.starts, to: year.ends, in: tx)
        }
    }
}
