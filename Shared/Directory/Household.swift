import Events
import Foundation
import Kernel
import Postgres

/// What a family's page reads first: the viewer's rights, and his and other named children with their time zones.
struct Household {
    /// The viewer's rights; `place` is nil.
    let own: Known
    /// The viewer's children and the other requested pupils, by id; unknown ones are left out.
    private(set) var children: [UUID: ChildRecord] = [:]
    /// The time zone of each child's school, by child.
    private(set) var zones: [UUID: SchoolZone] = [:]
    private(set) var places: [UUID: Entitlement.Place] = [:]

    /// Reads the household in one statement, or in none when the read has cached it all already.
    ///
    /// - Parameter day: the day for which to check whom the viewer teaches; nil skips the check.
    init(of viewer: Viewer, and others: Set<UUID> = [], teachingOn day: Day? = nil, in tx: borrowing Transaction) throws {
        let recalled = tx.memory(Recalled.self)
        var isTaught: [UUID: Bool] = [:]
        if let known = recalled.own(of: viewer), day == nil || !known.hasRoles {
            own = known
        } else {
            (own, isTaught) = try Self.read(viewer, others, teachingOn: day, into: recalled, in: tx)
        }
        let ids = (own.rights?.children.map(\.childID) ?? []) + others
        for child in try Directory.children(ids, recalled, in: tx) {
            children[child.id] = child
            zones[child.id] = recalled.zones[child.schoolID]
            places[child.id] = Entitlement.Place(child, isTaught: isTaught[child.id])
        }
    }

    private static func read(
        _ viewer: Viewer, _ others: Set<UUID>, teachingOn day: Day?, into recalled: Recalled, in tx: borrowing Transaction
    ) throws -> (own: Known, isTaught: [UUID: Bool]) {
        let asked = others.union([viewer.personID]).sorted()
        let teaches: SQL = day.map { "case when r.roles <> '[]' then \(TaughtBy(viewer.personID, on: $0).child) end" } ?? "null::boolean"
        var own: Known?
        var isTaught: [UUID: Bool] = [:]
        _ = try tx.records(
            """
            select \(Known.rightsColumns(viewer)), \(Directory.childFields), \(teaches) as is_taught
            from (values (1)) one
            left join directory_rights r on r.id = \(viewer.personID)
            left join directory_pupil p on p.id = any(\(asked) || array(
                select (grants.one ->> 'childID')::uuid
                from directory_rights own, jsonb_array_elements(own.children) as grants(one) where own.id = \(viewer.personID)))
            \(Directory.childJoins)
            """
        ) { row in
            // Every row repeats the rights.
            if own == nil { own = try Known(rightsIn: row) }
            guard let id = try row["id", as: UUID?.self] else { return }
            _ = try Directory.child(in: row, into: recalled)
            isTaught[id] = try row["is_taught", as: Bool?.self]
        }
        let known = own ?? Known()
        recalled.note(known, of: viewer)
        recalled.children.noteAsked(asked + (known.rights?.children.map(\.childID) ?? []))
        return (known, isTaught)
    }
}

extension Entitlement.Place {
    init(_ child: ChildRecord, isTaught: Bool? = false) {
        self.init(schoolID: child.schoolID, classID: child.classID, hasLeft: child.hasLeft, isTaught: isTaught)
    }
}
