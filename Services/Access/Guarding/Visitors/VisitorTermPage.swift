import Foundation
import Kernel
import Postgres
import Web

/// The page where the operator sets the retention period for visitors' records.
struct VisitorTermPage: Page {
    static let template = "visitors/term"
    let title: String
    let section = "devices"
    let school: String
    let back: String
    let done: String?
    let days: Field
}

extension VisitorTermPage {
    static let done = Input.tick("done", value: "1")

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let school = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let kept = try await database.read { try VisitorTerm.days(of: school, in: $0) }
        title = visit.tr("What is kept of visitors")
        self.school = school.text
        back = Routes.address("/access/schools/{school}/devices", school)
        done = visit.isAsked(Self.done) ? visit.tr("Saved.") : nil
        days = form.field(VisitorTermForm.days, kept)
    }
}
