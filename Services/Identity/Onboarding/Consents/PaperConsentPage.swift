import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A pupil's consent to health data, with the form in which the office records one that was signed on paper.
struct PaperConsentPage: Page {
    static let template: String = "consents/paper"

    let title: String
    let section: String = "consents"
    let pupil: String
    let state: String
    /// Who decided last, when, and whether on paper.
    let decided: String?
    /// The address of the text to print and sign.
    let text: String
    /// The address of the earlier wording for which the consent stands.
    let earlierText: String?
    let action: String
    /// The form's fields, of which there are none while a consent to the present text holds.
    let fields: [Field]
    let refusal: String?
    let cancellation: Confirmation?

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let child: UUID = try visit.uuid("person")
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let (record, held) = try await database.read { tx -> (ChildRecord, PaperConsent) in
            guard let record = try Directory.child(child, in: tx) else { throw Problem.notFound }
            return (record, try PaperConsent(of: child, in: tx))
        }
        let inputs: PaperConsentForms.Fields = PaperConsentForms.inputs
        let name: String = [record.name?.full, record.className?.description].compactMap(\.self).joined(separator: ", ")
        title = visit.tr("Consent to health data")
        pupil = name
        state = visit.tr(held.line.state.text)
        decided = held.line.last.map { last in
            let when: String =
                held.paper.map { visit.tr("on paper, signed %@", visit.format.date($0.day, thisYear: 0)) }
                ?? visit.format.moment(last.at, now: visit.now)
            return [held.line.lastBy?.initials, when].compactMap(\.self).joined(separator: ", ")
        }
        text = Routes.address("/identity/consent-texts/{text}", held.line.textID)
        earlierText = held.line.earlierText
        action = Routes.address("/identity/people/{person}/health-consent", child)
        let parents: [(value: UUID, title: String)] = held.parents.map { ($0.id, $0.name.full) }
        let isGiven: Bool = held.line.state == .given
        let signer: Field = form.field(inputs.parent, parents.count == 1 ? parents[0].value : nil, among: parents, blank: "—")
        fields = isGiven ? [] : [signer, form.field(inputs.day, visit.today)]
        refusal = isGiven ? errors.messages.values.first : nil
        cancellation = held.paper.map { _ in
            Confirmation(
                id: "cancel", button: visit.tr("Recorded by mistake"), heading: name,
                sentence: visit.tr("The record is taken back, and the consent stands as it did before it."),
                action: Routes.address("/identity/people/{person}/health-consent/cancellation", child),
                decision: visit.tr("Cancel the entry"))
        }
    }
}
