import Events
import Foundation
import Kernel
import Postgres

/// A viewer's rights, and the school and class of the subject that he asks about, read in one statement.
struct Known {
    var rights: Entitlement.Rights?
    var sessionHasEnded = false
    var place: Entitlement.Place?
    /// When the time zone of any school last changed; nil if none has.
    var zonesChangedAt: Date?

    /// Whether the viewer has any role; without one, whom he teaches affects no decision.
    var hasRoles: Bool { rights?.roles.isEmpty == false }
}

extension Known: Record {
    /// Reads the viewer's rights and the subject's place, unless the read has cached both already.
    ///
    /// - Parameter day: the day for which to check who teaches whom; nil where no role is limited to its own groups.
    init(of viewer: Viewer, about subject: Subject, groupsOn day: Day? = nil, in tx: borrowing Transaction) throws {
        let recalled = tx.memory(Recalled.self)
        if let known = recalled.own(of: viewer)?.about(subject, asksGroups: day != nil, recalled) {
            self = known
            return
        }
        self = try tx.record(Known.statement(viewer, subject, groupsOn: day), as: Known.self) ?? Known()
        recalled.note(self, of: viewer)
    }

    /// These rights with the place of a subject; nil when the database has to be asked for it.
    private func about(_ subject: Subject, asksGroups: Bool, _ recalled: Recalled) -> Known? {
        var known = self
        switch subject {
        case .oneself, .anySchool: return known
        case .group: return nil
        case .child(let id):
            guard !(asksGroups && hasRoles), recalled.children.knows(id) else { return nil }
            known.place = recalled.children[id].map { Entitlement.Place($0) }
        case .schoolClass(let id):
            guard !(asksGroups && hasRoles), recalled.classes.knows(id) else { return nil }
            known.place = recalled.classes[id].map { Entitlement.Place(schoolID: $0.schoolID, classID: id, hasLeft: $0.hasEnded) }
        case .school(let id):
            guard let school = recalled.schools[id] else { return nil }
            known.place = Entitlement.Place(schoolID: id, classID: nil, hasLeft: school.hasEnded)
        }
        return known
    }

    /// Reads the rights from a row with `rightsColumns`; `place` stays nil.
    init(rightsIn row: DatabaseRow) throws {
        let isVoid = try row["ended", as: Bool?.self] ?? true
        rights = try row["version", as: Int64?.self].map { version in
            try Entitlement.Rights(
                version: version, roles: isVoid ? [] : row["roles", as: JSON<[RoleHeld]>?.self]?.value ?? [],
                children: isVoid ? [] : row["children", as: JSON<[Guardianship]>?.self]?.value ?? [])
        }
        sessionHasEnded = try row["session_has_ended"]
    }

    init(row: DatabaseRow) throws {
        try self.init(rightsIn: row)
        zonesChangedAt = try row["zones_changed_at"]
        place = try row["school_id", as: UUID?.self].map { school in
            try Entitlement.Place(
                schoolID: school, classID: row["class_id", as: UUID?.self], hasLeft: row["has_left", as: Bool?.self] ?? false,
                isTaught: row["is_taught", as: Bool?.self])
        }
    }

    /// Returns the columns of the viewer's rights, for a statement that calls their row `r`.
    ///
    /// An empty list comes as null: nearly everybody has one, and it needs no decoder.
    static func rightsColumns(_ viewer: Viewer) -> SQL {
        """
        r.version, r.ended, nullif(r.roles, '[]') as roles, nullif(r.children, '[]') as children,
            exists (select from directory_ended_session where id = \(viewer.sessionID)) as session_has_ended
        """
    }

    /// Returns the query for a viewer's rights and a subject's place.
    ///
    /// Its texts are constant, so that each is prepared once per connection.
    static func statement(_ viewer: Viewer, _ subject: Subject, groupsOn day: Day?) -> SQL {
        let isTaught: SQL = day.flatMap { TaughtBy(viewer.personID, on: $0).condition(for: subject) } ?? "false"
        let known: SQL = "select \(rightsColumns(viewer)), (select max(zone_changed_at) from directory_school) as zones_changed_at"
        let viewers: SQL = "from (values (1)) one left join directory_rights r on r.id = \(viewer.personID)"
        switch subject {
        case .child(let id):
            return """
                \(known), p.school_id, p.class_id, p.ended as has_left, \(isTaught) as is_taught
                \(viewers) left join directory_pupil p on p.id = \(id)
                """
        case .schoolClass(let id):
            return """
                \(known), c.school_id, c.id as class_id, c.ended as has_left, \(isTaught) as is_taught
                \(viewers) left join directory_class c on c.id = \(id)
                """
        case .group(let id, _):
            return """
                \(known), g.school_id, case when cardinality(g.class_ids) = 1 then g.class_ids[1] end as class_id,
                    g.ended as has_left, \(isTaught) as is_taught
                \(viewers) left join directory_group g on g.id = \(id)
                """
        case .school(let id):
            return """
                \(known), s.id as school_id, null::uuid as class_id, s.ended as has_left, false as is_taught
                \(viewers) left join directory_school s on s.id = \(id)
                """
        case .oneself, .anySchool:
            return "\(known), null::uuid as school_id, null::uuid as class_id, null::boolean as has_left, false as is_taught \(viewers)"
        }
    }
}

/// Conditions in SQL by which somebody teaches a child, a class as a whole or a group on a day.
struct TaughtBy {
    private let person: UUID
    private let day: Day

    init(_ person: UUID, on day: Day) {
        self.person = person
        self.day = day
    }

    /// Returns the condition that the person teaches the subject; nil for a subject that cannot be taught.
    ///
    /// The statement calls the row `p` (pupil), `c` (class) or `g` (group). The condition gives null until the group of
    /// the class has arrived.
    func condition(for subject: Subject) -> SQL? {
        switch subject {
        case .child: child
        case .schoolClass:
            """
            case when exists (select from directory_group known where known.id = c.id) then exists (
                select from directory_group_teacher t join directory_group own on own.id = t.group_id
                where own.id = c.id and not own.ended and \(teaches)) end
            """
        case .group(_, let subject):
            """
            (not g.ended and exists (
                select from directory_group_teacher t
                where t.group_id = g.id and (\(subject)::text is null or t.subject = \(subject)) and \(teaches)))
            """
        case .school, .oneself, .anySchool: nil
        }
    }

    /// The condition that pupil `p` is in a group that the person teaches.
    var child: SQL {
        """
        case when p.class_id is null or exists (select from directory_group known where known.id = p.class_id) then exists (
            select from directory_group_teacher t join directory_group g on g.id = t.group_id
            where not g.ended and \(teaches) and (
                (g.kind = any(\(Directory.wholeClassKinds)) and p.class_id = any(g.class_ids))
                or exists (
                    select from directory_group_member m
                    where m.group_id = g.id and m.person_id = p.id and (m.from_on is null or m.from_on <= \(day))
                        and (m.until_on is null or m.until_on >= \(day)) and \(Directory.hasPlace)))) end
        """
    }

    /// The condition that group teacher `t` is the person and teaches on the day.
    var teaches: SQL {
        """
        t.person_id = \(person) and (t.from_on is null or t.from_on <= \(day)) and (t.until_on is null or t.until_on >= \(day))
        """
    }
}
