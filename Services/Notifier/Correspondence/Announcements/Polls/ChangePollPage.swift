import Foundation
import Kernel
import Postgres
import Web

/// The form that corrects or prolongs an open poll.
struct ChangePollPage: Page {
    static let template: String = "polls/change"
    let title: String
    let section: String = "announcements"
    /// The poll's question, and the address of its page.
    let about: String
    let poll: String
    let address: String
    /// The question, explanation and options; empty once a family has answered.
    let wording: [Field]
    let allowsSeveral: Bool
    /// Why a new wording was refused, and what was typed, if the first answer came while the form was open.
    let wrong: String?
    let refused: String?
    let until: Field
    let addendum: Field
}

extension ChangePollPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let edited: EditedPoll = try await database.read { try EditedPoll(for: visit, in: $0) }
        visit.shows(school: edited.announcement.schoolID)
        let inputs: PollInputs = HoldPoll.inputs
        let poll: Poll = edited.poll
        let wording: [Field] = [
            form.field(inputs.headline, edited.announcement.title), form.field(inputs.details, poll.details),
            form.field(inputs.options, poll.options),
        ]
        let typed: [String] = [form.text(inputs.headline), form.text(inputs.details), form.text(inputs.options)].filter { !$0.isEmpty }
        let wrong: String? = edited.hasAnswers ? errors[inputs.headline] ?? errors[inputs.options] ?? errors[inputs.details] : nil
        self.init(
            title: visit.tr("Change the poll"), about: edited.announcement.title, poll: edited.announcement.address,
            address: Routes.address("/notifier/polls/{poll}/edit", poll.id), wording: edited.hasAnswers ? [] : wording,
            allowsSeveral: form.reader?[inputs.allowsSeveral] ?? poll.allowsSeveral, wrong: wrong,
            refused: wrong == nil ? nil : typed.joined(separator: "\n"), until: form.field(inputs.lastDay, edited.announcement.lastDay),
            addendum: form.field(ChangePoll.inputs.addendum, poll.addendum))
    }
}
