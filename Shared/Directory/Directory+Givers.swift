public import Foundation
public import Kernel
public import Postgres

/// The last days of guardians' rights, which end the permissions, notes and orders that those guardians gave.
public struct GiverRights: Sendable {
    /// By guardian and child.
    fileprivate var lastDays: [UUID: [UUID: Day]] = [:]
    fileprivate var restrictions: [UUID: [UUID: [DayRange]]] = [:]

    /// Returns the days on which a parent may not take a child from school.
    public func restrictedDays(of giver: UUID, about child: UUID) -> DayRangeSet { DayRangeSet(restrictions[giver]?[child] ?? []) }

    /// Returns the last day on which what a person gave about a child holds; nil if his rights have no end, or he was no guardian.
    public func lastDay(of giver: UUID?, about child: UUID) -> Day? { giver.flatMap { lastDays[$0]?[child] } }

    /// Whether what a person gave about a child holds on a day, as far as his rights decide that.
    public func hold(of giver: UUID?, about child: UUID, on day: Day) -> Bool { day <= lastDay(of: giver, about: child) ?? day }
}

extension Directory {
    /// `guardian_id, child_id, until_on`: the last day of each guardianship that has ended or will end. Ask by guardian.
    ///
    /// Only Identity's word ends an act, so nothing lapses because a person is unknown, is staff, or was merged into another account.
    public static let endsOfGuardianships: SQL = """
        (select guardian_id, child_id, until_on from directory_guardianship where until_on is not null
        union all
        select r.id, former."childID", former.until from directory_rights r
        cross join lateral jsonb_to_recordset(r.former_children) as former ("childID" uuid, until date)
        where not exists (select from directory_guardianship g where g.guardian_id = r.id and g.child_id = former."childID"))
        """

    /// Returns the SQL condition that what `giver` gave about `child` still holds on `day`. It is true for a null giver.
    public static func giverHasRights(_ giver: SQL, about child: SQL, on day: SQL) -> SQL {
        """
        not exists (select from \(endsOfGuardianships) ending
            where ending.guardian_id = \(giver) and ending.child_id = \(child) and ending.until_on < \(day) offset 0)
        """
    }

    /// Reads until when these people's acts about children hold.
    public static func rights(ofGivers givers: [UUID], in tx: borrowing Transaction) throws -> GiverRights {
        guard !givers.isEmpty else { return GiverRights() }
        let asked: SQL = "guardian_id \(givers.withoutRepeats.matched)"
        let rows: [(UUID, UUID, Day?, Day?)] = try tx.rows(
            """
            select guardian_id, child_id, null::date, until_on from \(endsOfGuardianships) e where \(asked)
            union all select guardian_id, child_id, from_on, until_on from \(pickupRestrictions) ban where \(asked)
            """, as: UUID.self, UUID.self, Day?.self, Day?.self)
        var rights: GiverRights = GiverRights()
        for (guardian, child, from, until) in rows {
            if from == nil {
                rights.lastDays[guardian, default: [:]][child] = until
            } else {
                rights.restrictions[guardian, default: [:]][child, default: []].append(DayRange(from: from, until: until))
            }
        }
        return rights
    }

    /// Whether some adult has lost his rights to a child.
    public static func hasFormerGuardian(_ child: UUID, in tx: borrowing Transaction) throws -> Bool {
        let entry: JSON<[[String: UUID]]> = JSON([["childID": child]])
        return try tx.first(
            "select exists (select from directory_rights where former_children <> '[]' and former_children @> \(entry)::jsonb)",
            as: Bool.self) ?? false
    }
}
