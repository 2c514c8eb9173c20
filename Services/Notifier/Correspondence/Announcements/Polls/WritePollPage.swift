import Foundation
import Kernel
import Postgres
import Web

/// Where a poll is made. Only its question has no default.
struct WritePollPage: Page {
    static let template = "polls/write"
    let title: String
    let section = "announcements"
    let kinds: LinkRow
    /// The author's only class.
    let place: String?
    let school: Field?
    /// The checkboxes of the classes; empty if the author has only one.
    let classes: [WriteAnnouncementPage.Box]
    let wrongClasses: String?
    let isNarrowed: Bool
    let headline: Field
    let options: Field
    let allowsSeveral: Bool
    let isAnonymous: Bool
    let until: Field
    let details: Field
}

extension WritePollPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs: PollInputs = HoldPoll.inputs
        // A poll is addressed as an announcement is, by fields of the same names.
        let whom = try await WriteAnnouncementPage(for: visit, database, errors: errors)
        self.init(
            title: visit.tr("New poll"), kinds: visit.kindTabs(.poll), place: whom.place, school: whom.school,
            classes: whom.classes, wrongClasses: whom.wrongClasses, isNarrowed: whom.isNarrowed,
            headline: form.field(inputs.headline),
            options: form.field(inputs.options, [visit.tr("Yes"), visit.tr("No")]),
            allowsSeveral: form.reader?[inputs.allowsSeveral] ?? false,
            isAnonymous: form.reader?[inputs.isAnonymous] ?? false, until: form.field(inputs.lastDay, visit.today + 7),
            details: form.field(inputs.details))
    }
}
