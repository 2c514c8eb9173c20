import Directory
import JournalCore
import Messaging
import Postgres
import Web

/// The routes for viewing and managing groups.
enum GroupRoutes {
    static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let forms = GroupForms(database: database, outbox: outbox)
        let schoolClass = RouteSubject.schoolClass(parameter: "class")
        let group = RouteSubject.group(parameter: "group")
        book.page("/journal/groups", .seeGroups, about: .anySchool) { try await GroupsPage(for: $0, database) }
        book.form(
            "/journal/schools/{school}/groups", .manageGroups, about: .school(parameter: "school"),
            inputs: GroupInputs.founding.and(Input.askedSubject),
            again: { try await GroupsPage(for: $0, database, errors: $1) }
        ) { try await forms.found($0) }

        book.page("/journal/classes/{class}/groups", .seeGroups, about: schoolClass, inputs: Input.saved) {
            try await ClassGroupsPage(for: $0, database)
        }
        let classAgain = { @Sendable (visit: Visit, errors: FieldErrors) in try await ClassGroupsPage(for: visit, database, errors: errors)
        }
        let placing: any Inputs = GroupInputs.placing.and(GroupInputs.placing.subject.conditional)
        book.form("/journal/classes/{class}/groups", .manageGroups, about: schoolClass, inputs: placing, again: classAgain) {
            try await forms.place($0)
        }
        let dividing: any Inputs = GroupInputs.dividing.and(Input.askedSubject)
        book.form("/journal/classes/{class}/divisions", .manageGroups, about: schoolClass, inputs: dividing, again: classAgain) {
            try await forms.divide($0)
        }
        book.form(
            "/journal/classes/{class}/divided-lessons", .manageTimetable, about: schoolClass, inputs: DivideLessonsForm.inputs.conditional,
            again: classAgain
        ) { try await DivideLessonsForm(database: database, outbox: outbox).save($0) }

        book.page("/journal/groups/{group}", .seeGroups, about: group, inputs: GroupInputs.offeredClass.and(Input.saved)) {
            try await GroupPage(for: $0, database)
        }
        let groupAgain = { @Sendable (visit: Visit, errors: FieldErrors) in try await GroupPage(for: visit, database, errors: errors) }
        book.form("/journal/groups/{group}", .manageGroups, about: group, inputs: GroupInputs.title, again: groupAgain) {
            try await forms.rename($0)
        }
        book.form("/journal/groups/{group}/hours", .manageGroups, about: group, inputs: ClubHoursForm.inputs, again: groupAgain) {
            try await ClubHoursForm(database: database, outbox: outbox).save($0)
        }
        book.form("/journal/groups/{group}/purpose", .manageGroups, about: group, inputs: GroupPurposeForm.purpose, again: groupAgain) {
            try await GroupPurposeForm(database: database, outbox: outbox).save($0)
        }
        let appointing: any Inputs = GroupInputs.appointing.and(GroupInputs.appointing.subject.conditional, Input.askedSubject)
        book.form("/journal/groups/{group}/teachers", .manageGroups, about: group, inputs: appointing, again: groupAgain) {
            try await forms.appoint($0)
        }
        book.form("/journal/groups/{group}/pupils", .manageGroups, about: group, inputs: GroupInputs.joining, again: groupAgain) {
            try await forms.join($0)
        }
        book.post("/journal/groups/{group}/teachers/{person}/end", .manageGroups, about: group, inputs: GroupInputs.taughtSubject.inQuery) {
            try await forms.dismiss($0)
        }
        book.post("/journal/groups/{group}/pupils/{person}/end", .manageGroups, about: group) { try await forms.leave($0) }
        book.post("/journal/groups/{group}/end", .manageGroups, about: group) { try await forms.close($0) }
    }
}
