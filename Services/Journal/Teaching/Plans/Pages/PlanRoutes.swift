import Directory
import Lists
import Postgres
import Web

/// The addresses of lesson plans. A whole class is a group too, so `{group}` names either.
package enum PlanRoutes {
    static let upload = "/journal/groups/{group}/plan/new"

    package static func add(to book: inout RouteBook, _ database: Database) {
        let forms = PlanForms(database: database)
        let group = RouteSubject.group(parameter: "group")
        let subject = PlannedBook.subject
        book.page("/journal/plans", .enterLessons, about: .anySchool, inputs: PlanInputs.shownClass.and(Input.saved)) {
            try await PlansPage(for: $0, database)
        }
        book.page("/journal/groups/{group}/plan", .enterLessons, about: group, inputs: subject.and(PlanInputs.line).and(Input.saved)) {
            try await PlanPage(for: $0, database)
        }
        book.file("/journal/groups/{group}/plan.xlsx", .enterLessons, about: group, holding: .noNames, inputs: subject) {
            try await PlanPage.sheet($0, database)
        }
        book.page(upload, .enterLessons, about: group, inputs: subject) { try await ImportPlanPage(for: $0, database) }
        PlanImporter(database: database).addUploadRoutes(to: &book)
        let preview = "/journal/groups/{group}/plan/preview"
        book.report(preview, .enterLessons, about: group, inputs: subject.and(PlanInputs.plan)) {
            try await PlanPreviewPage(for: $0, database)
        }
        book.form(
            preview, .enterLessons, about: group, inputs: PlanInputs.taking.and(subject.inQuery).and(ListQuestion.inputs),
            again: { try await PlanPreviewPage(for: $0, database, errors: $1) }
        ) { try await forms.take($0) }
        book.markImport(from: preview, database)
        book.page("/journal/groups/{group}/plan/line", .enterLessons, about: group, inputs: subject.and(PlanInputs.line)) {
            try await PlanLinePage(for: $0, database)
        }
        book.form(
            "/journal/groups/{group}/plan/line", .enterLessons, about: group, inputs: PlanInputs.correcting.and(subject.inQuery),
            again: { try await PlanLinePage(for: $0, database, errors: $1) }
        ) { try await forms.correct($0) }
        book.form(
            "/journal/groups/{group}/plan/place", .enterLessons, about: group, inputs: PlanInputs.placing.and(subject.inQuery),
            again: { try await PlanLinePage(for: $0, database, errors: $1) }
        ) { try await forms.place($0) }
        book.post("/journal/groups/{group}/plan/joins", .enterLessons, about: group, inputs: PlanInputs.joining.and(subject.inQuery)) {
            try await forms.join($0)
        }
        let deletion = "/journal/groups/{group}/plan/deletion"
        book.post(deletion, .enterLessons, about: group, inputs: PlanInputs.deleting.and(subject.inQuery)) {
            try await forms.delete($0)
        }
        book.post("/journal/groups/{group}/plan/withdrawal", .enterLessons, about: group, inputs: subject.inQuery) {
            try await forms.leave($0)
        }
        book.form(
            "/journal/schools/{school}/homework-limit", .closePeriods, about: .school(parameter: "school"), inputs: PlanInputs.firstGrade,
            again: { try await PlansPage(for: $0, database, errors: $1) }
        ) { try await forms.setLimit($0) }
    }
}
