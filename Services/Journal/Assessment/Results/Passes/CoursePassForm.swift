import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Saves the form of results for an extracurricular group: all changed cells, or none.
enum CoursePassForm {
    /// - Returns: the address of the saved sheet.
    static func save(_ reader: FormReader, in tx: borrowing Transaction) throws -> String {
        let visit: Visit = reader.visit
        let inputs: SubjectResultForm.Fields = SubjectResultForm.inputs
        let read: CoursePasses = try CoursePasses(year: reader[inputs.choice.chosen.year], visit, in: tx)
        guard read.mayWrite else {
            throw FieldErrors(["form": visit.tr("This part is closed. Nothing was saved; what you typed is still here.")])
        }
        var errors: FieldErrors = FieldErrors()
        var passed: [UUID] = []
        var cleared: [UUID] = []
        for pupil in read.pupils.map(\.id).sorted() {
            let field: Input<String> = inputs.cell.row(pupil.text)
            let was: String = reader[inputs.was.row(pupil.text)] ?? ""
            guard let typed = reader.has(field) ? reader.read(field, noting: &errors) : was else { continue }
            if typed == was {
                let wasShown: Bool = reader.sentText(of: inputs.seen.row(pupil.text)) != ""
                if typed.isEmpty, reader.has(inputs.fill), wasShown, read.isProposed(for: pupil) { passed.append(pupil) }
            } else if typed.isEmpty {
                cleared.append(pupil)
            } else if (try? ResultEntry(typed))?.text == AssessmentRules.pass {
                passed.append(pupil)
            } else {
                errors[field] = SubjectKind.extracurricular.hint(visit)
            }
        }
        try errors.throwIfAny()
        let group: UUID = read.sheets.group.id
        let year: Int = read.sheets.year
        let name: String = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? visit.viewer.name
        try tx.execute("delete from course_pass where group_id = \(group) and year = \(year) and person_id = any(\(cleared))")
        try tx.execute(
            """
            insert into course_pass (group_id, year, person_id, set_by, set_by_name, set_at)
            select \(group), \(year), unnest(\(passed)::uuid[]), \(visit.viewer.personID), \(name), \(visit.now) on conflict do nothing
            """)
        return read.address(year: year, isSaved: true)
    }
}
