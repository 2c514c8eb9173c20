import Foundation
import Kernel
import Postgres
import Web

/// The list of a school's subjects by their kinds, or the form that changes one of them.
struct SubjectSettingsPage: Page {
    /// The subjects of one kind. A subject that differs between grades is listed under each kind, with those grades.
    struct Kind: Encodable, Sendable, Equatable {
        let title: String
        let subjects: [LinkRow.Link]
    }

    /// The form for one subject.
    struct Chosen: Encodable, Sendable, Equatable {
        let subject: String
        /// Nil if only one grade has the subject.
        let all: Field?
        let grades: [Field]
        let back: String
    }

    static let template: String = "results/subject-settings"
    let title: String
    let section: String = "periods"
    let address: String
    let year: Int
    let years: LinkRow
    let kinds: [Kind]
    let chosen: Chosen?
    let saved: String?
    let alarm: String?

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let inputs: SubjectSettingForm.Fields = SubjectSettingForm.inputs
        let reader: FormReader = form.reader ?? visit.queryReader
        let read: SchoolSubjects = try await database.read { try SchoolSubjects(year: reader[inputs.year], visit, in: $0) }
        let chosen: Chosen? = reader[inputs.subject].flatMap { Self.chosen($0, read, form) }
        let links: [LinkRow.Link] = read.years.map { year in
            let address: String = SchoolSubjects.address(read.school, year: year, subject: chosen?.subject)
            return LinkRow.Link(StudyPeriods.title(ofYear: year, visit), address, isCurrent: year == read.year)
        }
        self.chosen = chosen
        title = chosen?.subject ?? visit.tr("Subjects and their grading")
        address = SchoolSubjects.address(read.school)
        year = read.year
        years = LinkRow(visit.tr("Year"), links)
        kinds = SubjectKind.options.map { Self.kind($0.value, read, visit) }.filter { !$0.subjects.isEmpty }
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        alarm = form.errors[inputs.year] ?? form.errors[inputs.subject]
    }

    private static func kind(_ kind: SubjectKind, _ read: SchoolSubjects, _ visit: Visit) -> Kind {
        let subjects: [LinkRow.Link] = read.grades.sorted { $0.key < $1.key }.compactMap { subject, all in
            let grades: [Int] = all.filter { read.settings.kind(of: subject, grade: $0, year: read.year) == kind }.sorted()
            guard !grades.isEmpty else { return nil }
            let listed: String = grades.map(String.init).joined(separator: ", ")
            return LinkRow.Link(
                grades.count == all.count ? subject : visit.tr("%@ (grades: %@)", subject, listed),
                SchoolSubjects.address(read.school, year: read.year, subject: subject))
        }
        return Kind(title: kind.title(visit), subjects: subjects)
    }

    private static func chosen(_ subject: String, _ read: SchoolSubjects, _ form: FormRenderer) -> Chosen? {
        guard let grades = read.grades[subject] else { return nil }
        let visit: Visit = form.visit
        let inputs: SubjectSettingForm.Fields = SubjectSettingForm.inputs
        let kinds: [(value: SubjectKind?, title: String)] = SubjectKind.options.map { ($0.value, $0.value.title(visit)) }
        let fields: [Field] = grades.sorted().map { grade in
            let kind: SubjectKind? = read.settings.kind(of: subject, grade: grade, year: read.year)
            return form.field(inputs.grade.row(grade), .some(kind), among: kinds, label: visit.tr("Grade %@", grade))
        }
        return Chosen(
            subject: subject, all: grades.count > 1 ? form.field(inputs.all, among: kinds, blank: visit.tr("As chosen below")) : nil,
            grades: fields, back: SchoolSubjects.address(read.school, year: read.year))
    }
}
