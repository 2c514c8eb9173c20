import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Adds, changes and removes the buildings of one school, and publishes the school.
struct ChangeBuildings: Sendable {
    enum Refused: Error, Equatable {
        case noSuchBuilding
        case noSuchClass
        case nameTaken
        case tooMany
    }

    static let maximum: Int = 20

    let school: UUID
    let outbox: Outbox

    /// Stores a building's name and classes. The classes that it loses go to the main building.
    ///
    /// - Parameters:
    ///   - building: nil adds one. The main building takes only the name, since it has all the classes that no other has.
    func save(_ building: UUID?, name: String, classes: [UUID], in tx: borrowing Transaction) throws {
        let known: [SchoolBuilding] = try locked(in: tx)
        guard building == nil || known.contains(where: { $0.id == building }) else { throw Refused.noSuchBuilding }
        guard building != nil || known.count < Self.maximum else { throw Refused.tooMany }
        guard !known.contains(where: { $0.id != building && $0.name.lowercased() == name.lowercased() }) else {
            throw Refused.nameTaken
        }
        let id: UUID = building ?? .v7()
        try tx.execute(
            """
            insert into building (id, school_id, name) values (\(id), \(school), \(name))
            on conflict (id) do update set name = excluded.name
            """)
        if id != school {
            let own: [UUID] = try tx.rows("select id from class where school_id = \(school) and not ended", as: UUID.self)
            guard Set(classes).isSubset(of: own) else { throw Refused.noSuchClass }
            try tx.execute(
                """
                update class set building_id = case when id = any(\(classes)::uuid[]) then \(id)::uuid end
                where school_id = \(school) and not ended and (building_id = \(id) or id = any(\(classes)::uuid[]))
                """)
        }
        try TouchedPeople(schools: [school]).publish(to: outbox, in: tx)
    }

    /// Removes a building other than the main one, which gets its classes.
    func remove(_ building: UUID, in tx: borrowing Transaction) throws {
        guard building != school, try locked(in: tx).contains(where: { $0.id == building }) else { throw Refused.noSuchBuilding }
        try tx.pipeline([
            "update class set building_id = null where school_id = \(school) and building_id = \(building)",
            "update building set ended = true where id = \(building)",
        ])
        try TouchedPeople(schools: [school]).publish(to: outbox, in: tx)
    }

    /// Raises the school's version, which makes a second change wait, and returns its buildings.
    private func locked(in tx: borrowing Transaction) throws -> [SchoolBuilding] {
        guard try tx.execute("update school set version = version + 1 where id = \(school) and not is_municipality and not is_caterer") > 0
        else {
            throw Refused.noSuchBuilding
        }
        return try SchoolBuildings.of(school, in: tx)
    }
}
