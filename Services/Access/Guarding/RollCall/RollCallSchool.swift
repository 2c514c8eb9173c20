import Directory
import Events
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
    static let building: Input<UUID> = .identifier("building")

    let record: SchoolRecord
    /// The schools to switch between; empty for a viewer who works at one.
    let choices: [Choice]

    /// Takes the request's school; throws `notFound` if the viewer does not work there.
    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let own = try Directory.schools(Array(try Directory.workplaces(of: visit.viewer.at(nil), .callRoll, in: tx)), in: tx)
        let found: SchoolRecord = try visit.school(among: own)
        record = found
        choices = own.count < 2 ? [] : own.map { Choice(id: $0.id.text, name: $0.name, isCurrent: $0.id == found.id) }
    }

    /// Returns the building in which a member of staff probably is: the one that he has entered, that of his class, or the main one.
    static func usualBuilding(of person: UUID, at school: SchoolRecord, now: Date, in tx: borrowing Transaction) throws -> UUID {
        guard !school.buildings.isEmpty else { return school.id }
        if let entered = try Presence.buildings(at: school, among: [person], now: now, in: tx)[person] { return entered }
        let classes: [UUID] = try Directory.roles(of: person, in: tx).filter { $0.schoolID == school.id }.compactMap(\.classID)
        let own: ClassRecord? = try Directory.classes(classes, in: tx).filter { !$0.hasEnded }.min { $0.name < $1.name }
        return own.map { school.buildingID(ofClass: $0.id) } ?? school.id
    }
}
