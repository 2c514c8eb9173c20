public import Directory
public import Foundation
public import Postgres

extension SchoolRecord {
    /// Whether another school's settings may be copied into this one. Copying stops as soon as a closing day is set.
    public var takesCopies: Bool { closedOn == nil }
}

extension Visit {
    /// Returns the other schools that the user administers, from which he may copy settings into this one.
    public func schoolsToCopy(into school: UUID, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        let own: [SchoolRecord] = try Directory.schools(of: viewer.at(nil), .administer, in: tx)
        guard own.contains(where: { $0.id == school && $0.takesCopies }) else { return [] }
        return own.filter { $0.id != school && !$0.isMunicipality }
    }
}
