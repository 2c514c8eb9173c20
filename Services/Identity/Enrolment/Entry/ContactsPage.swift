import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The contacts that the school holds for a parent, with the form that corrects them.
struct ContactsPage: Page {
    static let template: String = "entry/contacts"

    let title: String
    let section: String = "people"
    let parent: String
    let child: String
    let childAddress: String
    let action: String
    let done: String?
    /// The contacts as text, for a reader who may not change them.
    let held: [String]
    /// Empty where the reader may not change the contacts.
    let fields: [Field]

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let childID: UUID = try visit.uuid("person")
        let parentID: UUID = try visit.uuid("parent")
        let found: HeldContacts? = try await database.read {
            try HeldContacts(of: parentID, child: childID, for: visit.viewer.personID, on: visit.today, in: $0)
        }
        guard let found else { throw Problem.notFound }
        let form: FormRenderer = try await FormRenderer.trimming(for: visit, errors: errors)
        let inputs: ContactInputs = ContactRoutes.inputs
        title = visit.tr("A parent's contacts")
        parent = found.parent.full
        child = found.child.full
        childAddress = Routes.address("/identity/people/{person}", childID)
        action = Routes.address("/identity/people/{person}/parents/{parent}/contacts", childID, parentID)
        done = visit.isAsked(EntryRoutes.done) ? visit.tr("Saved. All parts of the system know it in a moment.") : nil
        held = found.contact.shown
        let phone: Field = form.field(inputs.phone, .some(found.contact.phone.map(PhoneNumber.spaced)))
        fields = found.isKeptElsewhere ? [] : [phone, form.field(inputs.email, .some(found.contact.email))]
    }
}
