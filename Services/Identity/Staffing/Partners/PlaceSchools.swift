import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Puts schools and organisations into a municipality, which counts their days and keeps their certificates, or takes them out (CE-1).
///
/// Only the operator at the command line does it: no page lets a school join somebody's money.
struct PlaceSchools: Sendable {
    /// The schools' codes.
    let schools: [String]
    /// The municipality's code; nil removes the schools from their municipality.
    let municipality: String?
    /// The first day. Without it, a school's first placement covers all earlier days, and a later one holds from the school's today.
    var from: Day?
    let now: Date

    enum Refused: Error, Equatable, CustomStringConvertible {
        case noSchool(String)
        case noMunicipality(String)

        var description: String {
            switch self {
            case .noSchool(let code): "No school has the code «\(code)»."
            case .noMunicipality(let code): "No municipality has the code «\(code)»."
            }
        }
    }

    /// Places the schools, which replaces whatever was entered for the first day and later ones.
    ///
    /// - Returns: for each school, the days up to today whose figures have passed to another municipality.
    /// - Throws: ``Refused``, before anything is changed.
    @discardableResult
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> [UUID: [SchoolPlacements.Change]] {
        var place: UUID?
        if let municipality {
            place = try transaction.first(
                "select id from school where code = \(municipality) and is_municipality and not ended", as: UUID.self)
            guard place != nil else { throw Refused.noMunicipality(municipality) }
        }
        let known = try RosterKnown.schools(in: transaction)
        if let unknown = schools.first(where: { known[$0] == nil }) { throw Refused.noSchool(unknown) }
        var changes: [UUID: [SchoolPlacements.Change]] = [:]
        for school in try SchoolPlacements.of(schoolsWhere: "code = any(\(schools))", locking: true, in: transaction) {
            let placements: [SchoolPlacement] =
                school.all.isEmpty && from == nil
                ? SchoolPlacement.undated(place) : school.placing(in: place, from: from ?? school.zone.day(of: now))
            try school.save(placements, at: now, in: transaction, outbox)
            changes[school.school] = school.changes(to: placements, until: school.zone.day(of: now))
        }
        return changes
    }
}
