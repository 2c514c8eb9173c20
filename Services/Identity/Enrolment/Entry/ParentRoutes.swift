import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Adds a pupil's parents on a page, and removes one who was added by mistake.
struct ParentRoutes: Sendable {
    static let inputs = ParentInputs()

    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        let path = "/identity/people/{person}/parents"
        let pupil = RouteSubject.child(parameter: "person")
        book.page(path, .managePeople, about: pupil, inputs: EntryRoutes.done) { try await ParentsPage(for: $0, cabinet.database) }
        book.form(
            path, .managePeople, about: pupil, inputs: Self.inputs, again: { try await ParentsPage(for: $0, cabinet.database, errors: $1) }
        ) { try await enter($0) }
        book.post("/identity/people/{person}/parents/{parent}/end", .managePeople, about: pupil) { try await remove($0) }
        ContactRoutes(cabinet: cabinet).add(to: &book)
        ParentRightsRoutes(cabinet: cabinet).add(to: &book)
    }

    private func enter(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        var errors = FieldErrors()
        let name = inputs.person.name(in: reader, noting: &errors)
        let gender = inputs.person.gender(of: name, in: reader, noting: &errors)
        let (relation, phone, email, number) = try reader.read(
            inputs.relation, inputs.phone, inputs.email, inputs.person.number, besides: errors)
        guard let name, let gender else { throw Problem.badRequest }
        let command = EnterParent(
            childID: try visit.uuid("person"), name: name, gender: gender, relation: relation,
            contact: RosterContact(phone: phone, email: email), number: number, namesake: Namesake.Answer(reader[inputs.namesake]),
            by: visit.viewer.personID, now: visit.now)
        try await cabinet.enter(for: visit) { try command.run(in: $0, $1) }
        return .seeOther(Routes.address("/identity/people/{person}/parents", command.childID, query: ["done": "yes"]))
    }

    private func remove(_ visit: Visit) async throws -> Answer {
        let command = RemoveParent(
            childID: try visit.uuid("person"), parentID: try visit.uuid("parent"), by: visit.viewer.personID, now: visit.now)
        guard try await cabinet.enter(for: visit, { try command.run(in: $0, $1) }) else { throw Problem.notFound }
        return .seeOther(Routes.address("/identity/people/{person}/parents", command.childID, query: ["done": "yes"]))
    }
}
