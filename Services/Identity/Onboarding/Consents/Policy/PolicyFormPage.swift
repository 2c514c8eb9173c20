import Foundation
import Kernel
import Postgres
import Web

/// The step of a school's setup in which it names itself as the operator of personal data, and publishes its policy.
struct PolicyFormPage: Page {
    static let template: String = "consents/policy-form"

    let title: String
    let section: String = "staff"
    let school: String
    let action: String
    let isSaved: Bool
    /// The address of the public page; nil until a policy is published.
    let published: String?
    /// Whether a consent is worded by hand, and so is not filled in from these details.
    let keepsOwnText: Bool
    let fields: [Field]

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let id: UUID = try visit.uuid("school")
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let (names, policy, hasOwnText) = try await database.read { tx -> ((String, String), DataPolicy?, Bool) in
            let names: (String, String)? = try tx.first(
                """
                select s.name, coalesce(w.wording ->> 'name', s.name) from school s left join school_wording w on w.school_id = s.id
                where s.id = \(id)
                """, as: String.self, String.self)
            guard let names else { throw Problem.notFound }
            return (names, try DataPolicy.of(id, in: tx), try DataPolicy.hasHandWrittenConsent(at: id, in: tx))
        }
        let inputs: PolicyRoutes.Fields = PolicyRoutes.inputs
        title = visit.tr("Personal data")
        school = names.0
        action = Routes.address("/identity/schools/{school}/privacy", id)
        isSaved = visit.isAsked(.saved)
        published = policy == nil ? nil : PolicyPage.address(of: id)
        keepsOwnText = hasOwnText
        fields = [
            form.field(inputs.name, policy?.name ?? names.1.split(whereSeparator: \.isNewline).joined(separator: " ")),
            form.field(inputs.address, policy?.address), form.field(inputs.responsible, policy?.responsible),
            form.field(inputs.link, policy?.link), form.field(inputs.text, policy?.text),
        ]
    }
}
