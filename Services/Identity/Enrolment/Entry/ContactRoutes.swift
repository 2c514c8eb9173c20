import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Lets the office read and correct the contacts that the school holds for a pupil's parent.
struct ContactRoutes: Sendable {
    static let inputs: ContactInputs = ContactInputs()

    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        let path: String = "/identity/people/{person}/parents/{parent}/contacts"
        let pupil: RouteSubject = .child(parameter: "person")
        book.page(path, .correctContacts, about: pupil, inputs: EntryRoutes.done) { try await ContactsPage(for: $0, cabinet.database) }
        book.form(
            path, .correctContacts, about: pupil, inputs: Self.inputs,
            again: { try await ContactsPage(for: $0, cabinet.database, errors: $1) }
        ) { try await correct($0) }
    }

    private func correct(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let inputs: ContactInputs = Self.inputs
        let (phone, email) = try reader.read(inputs.phone, inputs.email)
        let typed = RosterContact(phone: phone, email: email, lacksPhone: !reader.has(inputs.phone), lacksEmail: !reader.has(inputs.email))
        let command = CorrectContacts(
            parentID: try visit.uuid("parent"), childID: try visit.uuid("person"), typed: typed, by: visit.viewer.personID, now: visit.now,
            today: visit.today)
        switch try await cabinet.enter(for: visit, { try command.run(in: $0, $1) }) {
        case .noSuchParent: throw Problem.notFound
        case .keptElsewhere: return .page(try await ContactsPage(for: visit, cabinet.database), .conflict)
        case .saved:
            return .seeOther(
                Routes.address(
                    "/identity/people/{person}/parents/{parent}/contacts", command.childID, command.parentID, query: ["done": "yes"]))
        }
    }
}
