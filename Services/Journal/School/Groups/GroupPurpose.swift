import Events
import Foundation
import Postgres

/// What a group with a journal of its own is for (AF-1). Classes and their parts have no purpose.
package enum GroupPurpose: String, CaseIterable, Sendable {
    /// A course of внеурочная деятельность.
    case extracurricular
    case club
    /// An extended-day group (ГПД).
    case extendedDay
    /// One pupil's lessons in a subject of his own curriculum.
    case individual

    /// Reads the column `study_group.purpose`, which is null for the default of the kind; nil for a class or its part.
    package init?(stored: String?, kind: GroupKind) {
        switch kind {
        case .wholeClass, .subgroup, .merged: return nil
        case .course: self = stored.flatMap(Self.init(rawValue:)) ?? .extracurricular
        case .club, .supplementary: self = stored.flatMap(Self.init(rawValue:)) ?? .club
        }
    }

    /// Returns the purposes of those groups that have one.
    package static func of(_ groups: [UUID], in transaction: borrowing Transaction) throws -> [UUID: GroupPurpose] {
        guard !groups.isEmpty else { return [:] }
        let rows: [(UUID, String, String?)] = try transaction.rows(
            "select id, kind, purpose from study_group where id = any(\(groups))", as: UUID.self, String.self, String?.self)
        var found: [UUID: GroupPurpose] = [:]
        for (id, kind, stored) in rows {
            found[id] = GroupKind(rawValue: kind).flatMap { GroupPurpose(stored: stored, kind: $0) }
        }
        return found
    }

    package static func of(_ group: UUID, in transaction: borrowing Transaction) throws -> GroupPurpose? {
        try of([group], in: transaction)[group]
    }

    /// Makes this the purpose of a group.
    package func set(for group: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            "update study_group set purpose = \(rawValue) where id = \(group) and purpose is distinct from \(rawValue)")
    }
}
