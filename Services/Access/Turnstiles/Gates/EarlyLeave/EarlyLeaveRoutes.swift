import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The routes of early leaving and their permissions.
struct EarlyLeaveRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let forms = EarlyLeaveForms(database: database, outbox: outbox)
        book.get("/access/early-leave", .seeEarlyLeave, about: .anySchool) { try await start($0) }
        let school = RouteSubject.school(parameter: "school")
        book.page("/access/schools/{school}/early-leave", .seeEarlyLeave, about: school, inputs: Input.saved) {
            try await SchoolLeavePage(for: $0, database)
        }
        book.form(
            "/access/schools/{school}/early-leave", .setEarlyLeaveRule, about: school, inputs: EarlyLeaveForms.lastGrade,
            again: { try await SchoolLeavePage(for: $0, database, errors: $1) }
        ) { try await forms.setRule($0) }
        addChild(to: &book, forms)
        addClass(to: &book, forms)
    }

    private func addChild(to book: inout RouteBook, _ forms: EarlyLeaveForms) {
        let child = RouteSubject.child(parameter: "child")
        let page: @Sendable (Visit, FieldErrors) async throws -> PermissionsPage = { try await .ofChild(for: $0, database, errors: $1) }
        book.page("/access/children/{child}/early-leave", .seeAttendance, about: child, inputs: PermissionsPage.query) {
            try await page($0, FieldErrors())
        }
        book.form("/access/children/{child}/early-leave", .permitEarlyLeave, about: child, inputs: EarlyLeaveForms.when, again: page) {
            try await forms.permitChild($0)
        }
        book.form(
            "/access/children/{child}/early-leave/withdrawal", .permitEarlyLeave, about: child, inputs: EarlyLeaveForms.permission,
            again: page
        ) { try await forms.withdrawFromChild($0) }
    }

    private func addClass(to book: inout RouteBook, _ forms: EarlyLeaveForms) {
        let schoolClass = RouteSubject.schoolClass(parameter: "class")
        let page: @Sendable (Visit, FieldErrors) async throws -> PermissionsPage = { try await .ofClass(for: $0, database, errors: $1) }
        book.page("/access/classes/{class}/early-leave", .permitEarlyLeave, about: schoolClass, inputs: PermissionsPage.query) {
            try await page($0, FieldErrors())
        }
        book.form(
            "/access/classes/{class}/early-leave/withdrawal", .permitEarlyLeave, about: schoolClass, inputs: EarlyLeaveForms.permission,
            again: page
        ) { try await forms.withdrawInClass($0) }
    }

    /// Redirects to the school's page if the viewer may see it, else to the class teacher's first class.
    private func start(_ visit: Visit) async throws -> Answer {
        let address = try await database.read { tx -> String in
            let schools: [SchoolRecord] = try Directory.schools(of: visit.viewer, .seeEarlyLeave, in: tx)
            if !schools.isEmpty { return Routes.address("/access/schools/{school}/early-leave", try visit.school(among: schools).id) }
            guard let own = try PermissionsPage.ownClasses(of: visit.viewer, in: tx).first else { throw Problem.notFound }
            return Routes.address("/access/classes/{class}/early-leave", own.id)
        }
        return .seeOther(address)
    }
}
