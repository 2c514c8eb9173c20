import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The routes that open and close classes and add staff members.
struct ClassAndStaffRoutes: Sendable {
    static let staff = StaffInputs()
    static let newClass = Input.line("class", .tr("New class"), maximumLength: 40).assisted(placeholder: .verbatim("7Б"))
        .converted(.tr(EntryRefused.gradeUnknown.text), read: { ClassName($0) }, written: { $0.compact })
        .ifEmpty(.tr(EntryRefused.gradeUnknown.text))

    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        let school = RouteSubject.school(parameter: "school")
        book.page("/identity/schools/{school}/classes", .managePeople, about: school) { try await classesPage($0) }
        book.form(
            "/identity/schools/{school}/classes", .managePeople, about: school, inputs: Self.newClass,
            again: { try await classesPage($0, errors: $1) }
        ) { try await openClass($0) }
        book.post("/identity/classes/{class}/end", .managePeople, about: .schoolClass(parameter: "class")) { try await closeClass($0) }
        book.page("/identity/schools/{school}/staff/new", .addTeachers, about: school, inputs: EntryRoutes.added) {
            try await staffPage($0)
        }
        book.form(
            "/identity/schools/{school}/staff/new", .addTeachers, about: school, inputs: Self.staff.and(Cabinet.spellingInputs),
            again: { try await staffPage($0, errors: $1) }
        ) { try await enterStaff($0) }
        let subjects: String = "/identity/schools/{school}/staff/subjects"
        book.page(subjects, .addTeachers, about: school, inputs: TeacherSubjectsPage.teacher.and(EntryRoutes.done)) {
            try await subjectsPage($0)
        }
        book.form(
            subjects, .addTeachers, about: school, inputs: TeacherSubjectsPage.teacher.and(Self.staff.subjects, Cabinet.spellingInputs),
            again: { try await subjectsPage($0, errors: $1) }
        ) { try await correctSubjects($0) }
    }

    private func subjectsPage(_ visit: Visit, errors: FieldErrors? = nil) async throws -> TeacherSubjectsPage {
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        return try await cabinet.database.read { try TeacherSubjectsPage(form, in: $0) }
    }

    private func correctSubjects(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let (teacher, typed) = try reader.read(TeacherSubjectsPage.teacher, Self.staff.subjects)
        guard let teacher else { throw FieldErrors([TeacherSubjectsPage.teacher.name: visit.tr("Choose the teacher.")]) }
        try await cabinet.checkSpelling(of: typed, in: reader.form, visit)
        let command: CorrectSubjects = CorrectSubjects(
            personID: teacher, school: try visit.uuid("school"), typed: typed, by: visit.viewer.personID, now: visit.now)
        do {
            try await cabinet.enter(for: visit) { try command.run(in: $0, $1) }
        } catch is AppointmentRefused {
            throw Problem.notFound
        }
        return .seeOther(TeacherSubjectsPage.address(at: command.school, of: teacher, isSaved: true))
    }

    private func classesPage(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> ClassesPage {
        let id = try visit.uuid("school")
        let found = try await cabinet.database.read { transaction -> (String, [ListedClass], StaffLinks)? in
            guard let school = try transaction.first("select name from school where id = \(id)", as: String.self) else { return nil }
            return (school, try ListedClass.of(id, in: transaction), try StaffLinks(visit, in: transaction))
        }
        guard let (school, classes, links) = found else { throw Problem.notFound }
        return ClassesPage(visit, school: (id, school), classes, links: links, form: try await FormRenderer(for: visit, errors: errors))
    }

    private func openClass(_ visit: Visit) async throws -> Answer {
        let name = try await visit.formReader().read(Self.newClass)
        let command = EnterClass(schoolID: try visit.uuid("school"), name: name, by: visit.viewer.personID, now: visit.now)
        let outbox = cabinet.outbox
        do {
            try await cabinet.database.transaction { try command.run(in: $0, outbox) }
        } catch let refused as EntryRefused {
            throw FieldErrors(refused, visit)
        }
        return .seeOther(Routes.address("/identity/schools/{school}/classes", command.schoolID))
    }

    private func closeClass(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("class")
        let viewer = visit.viewer.personID
        let now = visit.now
        let outbox = cabinet.outbox
        do {
            let school = try await cabinet.database.transaction { transaction -> UUID in
                guard let school = try transaction.first("select school_id from class where id = \(id)", as: UUID.self) else {
                    throw EntryRefused.noSuchClass
                }
                try CloseClass(schoolID: school, classID: id, by: viewer, now: now).run(in: transaction, outbox)
                return school
            }
            return .seeOther(Routes.address("/identity/schools/{school}/classes", school))
        } catch EntryRefused.noSuchClass {
            throw Problem.notFound
        } catch let refused as EntryRefused {
            throw Problem(.conflict, "The class is still in use", detail: visit.tr(refused.text))
        }
    }

    private func staffPage(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> StaffEntryPage {
        let id = try visit.uuid("school")
        let viewer = visit.viewer.personID
        let form = try await FormRenderer.trimming(for: visit, errors: errors)
        let name = form.name(askedAbout: Self.staff.namesake)
        let added: UUID? = visit.query(EntryRoutes.added)
        return try await cabinet.database.read { tx -> StaffEntryPage in
            guard let school = try tx.first("select name from school where id = \(id)", as: String.self) else { throw Problem.notFound }
            let namesakes = try name.map { try Namesake.find($0, kind: "staff", at: id, in: tx) } ?? []
            let appointment: Appointment = try Appointment.of(viewer, at: id, about: nil, in: tx)
            let hiring: TeacherHiring? =
                appointment.roles.isEmpty ? try TeacherHiring(at: id, added: added, by: appointment, visit, in: tx) : nil
            return StaffEntryPage(
                visit, school: (id, school), givable: hiring == nil ? appointment.roles : [.subjectTeacher],
                classes: try ListedClass.of(id, in: tx), form: form, namesakes: namesakes, hiring: hiring,
                knownSubjects: try SchoolSubjects.offered(at: [id], in: tx))
        }
    }

    private func enterStaff(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.staff
        var errors = FieldErrors()
        let name = inputs.person.name(in: reader, noting: &errors)
        let gender = inputs.person.gender(of: name, in: reader, noting: &errors)
        let (phone, email, roles, className, taught, number) = try reader.read(
            inputs.phone, inputs.email, inputs.roles, inputs.className, inputs.subjects, inputs.person.number, besides: errors)
        let subjects = taught.split(separator: ",").map(\.trimmed).filter { !$0.isEmpty }
        guard let name, let gender else { throw Problem.badRequest }
        // The question about namesakes comes second, so whoever answers it has settled the spelling.
        if Namesake.Answer(reader[inputs.namesake]) == .notAsked { try await cabinet.checkSpelling(of: taught, in: reader.form, visit) }
        let posts = roles.flatMap { role -> [EnterStaff.Post] in
            if Role.ofClass.contains(role) { return [.init(role: role, className: className)] }
            if role == .subjectTeacher, !subjects.isEmpty { return subjects.map { .init(role: role, subject: $0) } }
            return [.init(role: role)]
        }
        let command = EnterStaff(
            schoolID: try visit.uuid("school"), name: name, gender: gender, contact: RosterContact(phone: phone, email: email),
            number: number, posts: posts, namesake: Namesake.Answer(reader[inputs.namesake]), by: visit.viewer.personID, now: visit.now)
        let outbox = cabinet.outbox
        do {
            let next: String = try await cabinet.database.transaction { tx -> String in
                let id: UUID = try command.run(in: tx, outbox)
                return try Appointment.of(command.by, at: command.schoolID, about: nil, in: tx).roles.isEmpty
                    ? Routes.address("/identity/schools/{school}/staff/new", command.schoolID, query: ["added": id])
                    : Routes.address("/identity/people/{person}/roles", id)
            }
            return .seeOther(next)
        } catch let refused as EntryRefused {
            throw FieldErrors(refused, visit)
        } catch let refused as AppointmentRefused {
            throw FieldErrors([refused.field == inputs.person.number.name ? inputs.roles.name : refused.field: visit.tr(refused.text)])
        } catch let error as PostgresError where error.constraint == ListNumbers.constraint {
            throw FieldErrors(EntryRefused.numberTaken, visit)
        }
    }
}
