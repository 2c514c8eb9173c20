import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The form that corrects a teacher's subjects, for everybody who may add a teacher. It first asks which teacher.
struct TeacherSubjectsPage: Page {
    static let template: String = "entry/subjects"
    static let teacher: Input<UUID?> = Input.identifier("teacher", .tr("Teacher")).optional

    let title: String
    let section: String
    let action: String
    let saved: String?
    /// The selector of the teacher; nil once he is chosen.
    let choice: Field?
    let teacherID: UUID?
    let name: String?
    let subjectField: Field?
    let knownSubjects: [String]

    init(_ form: FormRenderer, in tx: borrowing Transaction) throws {
        let visit: Visit = form.visit
        let school: UUID = try visit.uuid("school")
        let asked: UUID? = (form.reader ?? visit.queryReader)[Self.teacher]
        let teachers: [(id: UUID, name: PersonName, subjects: String)] = try tx.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, coalesce(string_agg(distinct r.subject, ', '), '') as subjects
            from role_held r join person p on p.id = r.person_id
            where r.school_id = \(school) and r.role = \(Role.subjectTeacher.rawValue) and not r.ended and not p.ended
                and p.id <> \(visit.viewer.personID)
            group by p.id order by \(SQL.nameOrder(of: "p")), p.id
            """
        ) { row in try (id: row["id", as: UUID.self], name: row.name(), subjects: row["subjects", as: String.self]) }
        let chosen = teachers.first { $0.id == asked }
        if asked != nil, chosen == nil { throw Problem.notFound }
        title = visit.tr("Correct a teacher's subjects")
        section = ["people", "staff"].first { visit.sections.contains($0) } ?? "school"
        action = Self.address(at: school)
        saved = visit.isAsked(EntryRoutes.done) ? visit.tr("Saved. All parts of the system know it in a moment.") : nil
        let choices: [(value: UUID?, title: String)] = teachers.map {
            ($0.id, $0.subjects.isEmpty ? $0.name.full : "\($0.name.full) · \($0.subjects)")
        }
        choice = chosen == nil ? form.field(Self.teacher, among: choices, blank: visit.tr("not chosen")) : nil
        (teacherID, name) = (chosen?.id, chosen?.name.full)
        subjectField = chosen.map { form.field(ClassAndStaffRoutes.staff.subjects, $0.subjects).askingAboutSpelling }
        knownSubjects = try SchoolSubjects.offered(at: [school], in: tx)
    }

    static func address(at school: UUID, of teacher: UUID? = nil, isSaved: Bool = false) -> String {
        Routes.address("/identity/schools/{school}/staff/subjects", school, query: ["teacher": teacher, "done": isSaved ? "yes" : nil])
    }

    /// Returns the address of the form about one person; nil unless he is a subject teacher at the school, and not the reader.
    static func link(to person: UUID, at school: UUID, for visit: Visit, in tx: borrowing Transaction) throws -> String? {
        let teaches: Bool? = try tx.first(
            """
            select exists (select from role_held
                where person_id = \(person) and school_id = \(school) and role = \(Role.subjectTeacher.rawValue) and not ended)
            """, as: Bool.self)
        return teaches == true && person != visit.viewer.personID ? address(at: school, of: person) : nil
    }
}
