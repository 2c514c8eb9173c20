import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The school whose roll call a member of staff means. A class teacher has a role in one class only, and takes part for all of them.
struct RollCallSchool: Sendable {
    /// One of several schools at which the reader works.
    struct Choice: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        let isCurrent: Bool
    }

    static let input = Input.identifier("school")

    let record: SchoolRecord
    /// The schools to switch between; empty for a viewer who works at one.
    let choices: [Choice]

    /// Picks the school that the URL names, or else the viewer's first;
    /// throws `notFound` if the viewer does not work there.
    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let own = try Directory.schools(Array(try Directory.workplaces(of: visit.viewer, .callRoll, in: tx)), in: tx)
        let asked = visit.query(Self.input)
        guard let found = own.first(where: { $0.id == asked ?? $0.id }) else { throw Problem.notFound }
        record = found
        choices = own.count < 2 ? [] : own.map { Choice(id: $0.id.text, name: $0.name, isCurrent: $0.id == found.id) }
    }
}
