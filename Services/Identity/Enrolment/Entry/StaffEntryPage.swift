import Events
import Foundation
import Kernel
import Web

/// The form for adding a member of staff with all their roles at the school.
struct StaffEntryPage: Page {
    static let template = "entry/staff"

    struct Post: Encodable, Sendable {
        let role: String
        let title: String
        let isTicked: Bool
    }

    let title: String
    let section: String
    let school: String
    let action: String
    let person: PersonFields
    let phone: Field
    let email: Field
    let roles: [Post]
    let rolesWrong: String?
    let classField: Field
    let subjectField: Field
    let knownSubjects: [String]
    /// The address of the form that corrects the subjects of a teacher who is entered already.
    let correction: String
    let namesakes: NamesakeQuestion?
    /// Present for a reader who may add only subject teachers.
    let hiring: TeacherHiring?

    init(
        _ visit: Visit, school: (id: UUID, name: String), givable: [Role], classes: [ListedClass], form: FormRenderer,
        namesakes: [Namesake], hiring: TeacherHiring?, knownSubjects: [String]
    ) {
        self.knownSubjects = knownSubjects
        correction = TeacherSubjectsPage.address(at: school.id)
        self.hiring = hiring
        title = hiring == nil ? visit.tr("New member of staff") : visit.tr("New teacher")
        section = hiring == nil ? "staff" : visit.sections.contains("people") ? "people" : "school"
        self.school = school.name
        action = Routes.address("/identity/schools/{school}/staff/new", school.id)
        let inputs = ClassAndStaffRoutes.staff
        person = PersonFields(form, numberHint: visit.tr("May stay empty: the next list of the school brings it."))
        phone = form.field(inputs.phone)
        email = form.field(inputs.email)
        let ticked = form.reader?[inputs.roles] ?? []
        roles = givable.map { Post(role: $0.rawValue, title: visit.tr($0.english), isTicked: ticked.contains($0)) }
        rolesWrong = form.errors[inputs.roles]
        classField = form.field(inputs.className, among: classes.map { (value: $0.name.compact, title: $0.name.description) }, blank: "—")
        subjectField = form.field(inputs.subjects).askingAboutSpelling
        self.namesakes = NamesakeQuestion(visit, form.errors[inputs.namesake], namesakes) {
            hiring == nil ? Routes.address("/identity/people/{person}/roles", $0) : nil
        }
    }
}
