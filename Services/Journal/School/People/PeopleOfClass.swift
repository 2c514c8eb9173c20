import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A class's pupils with their names, as JSON. Pages of services that know children only by ID (D-05) have the user's
/// browser fetch it.
package struct PeopleOfClass: Encodable, Sendable, Equatable {
    struct Pupil: Encodable, Sendable, Equatable {
        let id: String
        let name: String
    }

    /// The pupils, in the gradebook's order.
    let people: [Pupil]

    /// Responds with the class's pupils. The route's permission admits the class teacher and its other teachers.
    package static func answer(_ visit: Visit, _ database: Database) async throws -> Answer {
        let schoolClass: UUID = try visit.uuid("class")
        let pupils: [ChildRecord] = try await database.read { try Directory.pupils(of: schoolClass, in: $0) }
        let people = pupils.map { Pupil(id: $0.id.text, name: $0.name == nil ? $0.accountNumber : $0.listedName) }
        return .json(PeopleOfClass(people: people))
    }
}
