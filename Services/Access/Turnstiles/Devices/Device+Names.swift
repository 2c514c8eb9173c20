import Foundation
import Kernel
import Postgres

/// A school names its devices as it likes; at the broker and the bridge each needs a name that no other school's has.
extension Device {
    /// Returns the ID of the pseudo-device for the passages that a guard enters by hand in a building.
    static func desk(of building: UUID) -> UUID { .derived(from: building, "passages by hand") }

    /// In SQL: whether the row `device` is such a pseudo-device.
    static let isDesk: SQL = "(device.name = 'desk-' || device.id)"

    var isDesk: Bool { id == Self.desk(of: buildingID ?? schoolID) }

    /// Thrown when a command names a device whose name several schools use.
    struct Ambiguous: Error, Equatable, CustomStringConvertible {
        let name: String
        var description: String { "several schools have a device «\(name)»: name one by --school" }
    }

    /// The database constraints that a duplicate device name violates.
    static let nameConstraints: Set<String?> = ["device_name_is_unique", "device_own_name_is_unique"]

    /// The name for routing keys: the school's own where that is free, and otherwise with the end of the device's identifier.
    ///
    /// A name that another school has just given up is not free: the broker may still hold what was sent under it.
    static func routingName(for ownName: String, of id: UUID, at school: UUID, in tx: borrowing Transaction) throws -> String {
        try tx.execute("select pg_advisory_xact_lock(hashtextextended(current_schema() || ' device ' || \(ownName)::text, 0))")
        guard let other = try named([ownName], in: tx)[ownName], other.id != id, other.schoolID != school || other.name == ownName else {
            return ownName
        }
        return "\(ownName.prefix(34))-\(id.text.suffix(6))"
    }

    /// The device that a command means, by either of its names.
    ///
    /// - Throws: ``Ambiguous``.
    static func called(_ name: String, at school: UUID?, in tx: borrowing Transaction) throws -> Device? {
        let own = try (school.map { try all(of: $0, in: tx) } ?? all(in: tx)).filter { $0.ownName == name }
        guard own.count < 2 else { throw Ambiguous(name: name) }
        return try own.first ?? named([name], in: tx)[name].flatMap { school == nil || $0.schoolID == school ? $0 : nil }
    }
}
