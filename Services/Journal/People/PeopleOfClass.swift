import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Who is in a class, by name, for programs: pages of services that know children by their numbers alone (D-05) let the reader's
/// browser ask for it.
struct PeopleOfClass: Encodable, Sendable, Equatable {
    struct Pupil: Encodable, Sendable, Equatable {
        let id: String
        let name: String
    }

    /// In the order of the gradebook.
    let people: [Pupil]

    /// For whoever has the class or teaches it anything: the route's permission says so.
    static func answer(_ visit: Visit, _ database: Database) async throws -> Answer {
        let schoolClass: UUID = try visit.uuid("class")
        let pupils: [ChildRecord] = try await database.read { try Directory.pupils(of: schoolClass, in: $0) }
        let people = pupils.map { Pupil(id: $0.id.text, name: $0.name == nil ? $0.accountNumber : $0.listedName) }
        return .json(PeopleOfClass(people: people))
    }
}
