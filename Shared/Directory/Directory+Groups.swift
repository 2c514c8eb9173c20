public import Events
public import Foundation
public import Kernel
public import Postgres

/// A teaching group: a whole class, a subgroup, a club or a course.
public struct GroupRecord: Sendable, Hashable {
    /// The class's identifier where it is a whole class.
    public let id: UUID
    public let schoolID: UUID
    public let kind: GroupKind
    /// `7Б`, `1 группа`, `Шахматы`.
    public let title: String
    /// The subject taught; nil for a whole class, which has many.
    public let subject: String?
    /// The classes that the group's pupils come from; empty where anybody of the school may join.
    public let classIDs: [UUID]
}

extension Directory {
    /// The kinds whose members are all pupils of their classes.
    static let wholeClassKinds = GroupKind.allCases.filter(\.takesWholeClasses).map(\.rawValue)

    /// The condition that pupil `p` may be in group `g` now. A pupil who has left the group's class or school is not in it, whether
    /// Journal has said so yet or not.
    static var hasPlace: SQL {
        """
        (not p.ended and (p.school_id = g.school_id or g.kind = \(GroupKind.supplementary.rawValue))
            and (g.class_ids = '{}' or p.class_id = any(g.class_ids)))
        """
    }

    /// The condition that pupil `p` may be in group `g` on a day: by that day's stay, or by his present place while no order ends it.
    private static func hasPlace(on day: Day) -> SQL {
        """
        ((\(hasPlace) and not exists (
                select from directory_stay s where s.person_id = p.id and s.phase = 'present' and s.until_on < \(day) offset 0))
            or exists (
                select from directory_stay s where s.person_id = p.id and \(stayIncludes(day))
                    and (s.school_id = g.school_id or g.kind = \(GroupKind.supplementary.rawValue))
                    and (g.class_ids = '{}' or s.class_id = any(g.class_ids)) offset 0))
        """
    }

    /// The condition that membership `m` of pupil `p` in group `g` holds on a day, past or future.
    private static func belongs(on day: Day, school: UUID, in tx: borrowing Transaction) throws -> SQL {
        let today = try zone(of: school, in: tx).day(of: Date())
        return """
            (m.from_on is null or m.from_on <= \(day)) and (m.until_on is null or m.until_on >= \(day))
                and (m.until_on < \(today) or \(hasPlace(on: day)))
            """
    }

    private static func groupRows(_ condition: SQL, in tx: borrowing Transaction) throws -> [GroupRecord] {
        let recalled = tx.memory(Recalled.self)
        let groups = try tx.records(
            """
            select g.id, g.school_id, g.kind, g.title, g.subject, g.class_ids from directory_group g
            where not g.ended and \(condition) order by g.subject nulls first, g.title, g.id
            """
        ) { row in
            // A group of a kind that this program does not know yet is left out.
            try GroupKind(rawValue: row["kind"]).map { kind in
                try GroupRecord(
                    id: row["id"], schoolID: row["school_id"], kind: kind, title: row["title"], subject: row["subject"],
                    classIDs: row["class_ids"])
            }
        }.compactMap(\.self)
        for group in groups { recalled.groups.note(group, for: group.id) }
        return groups
    }

    /// Returns a group by its id. A class counts as a group even before Journal has published it as one.
    public static func group(_ id: UUID, in tx: borrowing Transaction) throws -> GroupRecord? {
        try groups([id], in: tx)[id]
    }

    /// Returns groups by their ids, classes included; unknown ids are left out.
    public static func groups(_ ids: [UUID], in tx: borrowing Transaction) throws -> [UUID: GroupRecord] {
        let recalled = tx.memory(Recalled.self)
        let unknown = recalled.groups.unknown(of: ids)
        if !unknown.isEmpty {
            for group in try groupRows("g.id \(unknown.matched)", in: tx) { recalled.groups.note(group, for: group.id) }
            recalled.groups.noteAsked(unknown)
        }
        var groups: [UUID: GroupRecord] = ids.reduce(into: [:]) { $0[$1] = recalled.groups[$1] }
        for record in try classes(ids.filter { groups[$0] == nil }, in: tx) { groups[record.id] = wholeClass(record) }
        return groups
    }

    /// Returns the groups with these ids and those that take pupils of these classes, sorted by subject and title.
    public static func groups(atPlaces ids: [UUID], in tx: borrowing Transaction) throws -> [GroupRecord] {
        guard !ids.isEmpty else { return [] }
        let recalled: Recalled = tx.memory(Recalled.self)
        let asked: Set<UUID> = Set(ids)
        if let wider = recalled.groupsAtPlaces.first(where: { asked.isSubset(of: $0.places) }) {
            return wider.groups.filter { asked.contains($0.id) || !asked.isDisjoint(with: $0.classIDs) }
        }
        let found: [GroupRecord] = try groupRows("(g.id \(ids.matched) or g.class_ids && \(ids))", in: tx)
        recalled.groups.noteAsked(ids)
        recalled.groupsAtPlaces.append((places: asked, groups: found))
        return found
    }

    /// Returns a school's groups that have not ended.
    public static func groups(ofSchool school: UUID, in tx: borrowing Transaction) throws -> [GroupRecord] {
        try groups(ofSchools: [school], in: tx)
    }

    /// Returns these schools' groups that have not ended, sorted by subject and title.
    public static func groups(ofSchools schools: [UUID], in tx: borrowing Transaction) throws -> [GroupRecord] {
        schools.isEmpty ? [] : try groupRows("g.school_id \(schools.matched)", in: tx)
    }

    /// In which groups a pupil learns on a day, his class first.
    public static func groups(of child: UUID, on day: Day, in tx: borrowing Transaction) throws -> [GroupRecord] {
        guard let pupil = try self.child(child, in: tx) else { return [] }
        let home = try classID(of: pupil, on: day, in: tx)
        let holds = try belongs(on: day, school: pupil.schoolID, in: tx)
        let groups = try groupRows(
            """
            g.id = any(array(
                select g.id from directory_group g where g.class_ids @> array[\(home)::uuid] and g.kind = any(\(wholeClassKinds))
                union all
                select g.id from directory_group_member m
                join directory_group g on g.id = m.group_id join directory_pupil p on p.id = m.person_id
                where m.person_id = \(child) and \(holds)))
            """, in: tx)
        guard let home, !groups.contains(where: { $0.id == home }) else { return groups }
        return try (schoolClass(home, in: tx).map { [wholeClass($0)] } ?? []) + groups
    }

    /// For each pupil, the subject of each group other than his class in which he learns on a day. Pupils in none are left out.
    ///
    /// The subject of a club, course or programme is empty, because such a group divides no class.
    public static func groups(beside pupils: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [UUID: [UUID: String]] {
        guard !pupils.isEmpty else { return [:] }
        let isBeside: SQL =
            "p.id \(pupils.matched) and not g.ended and g.kind <> \(GroupKind.wholeClass.rawValue) and \(hasPlace(on: day))"
        let rows = try tx.rows(
            """
            select p.id, g.id, coalesce(g.subject, '') from directory_pupil p
            join directory_group g on g.school_id = p.school_id and g.kind = any(\(wholeClassKinds))
            where \(isBeside)
            union all
            select p.id, g.id, case when g.kind = \(GroupKind.subgroup.rawValue) then coalesce(g.subject, '') else '' end
            from directory_pupil p
            join directory_group_member m on m.person_id = p.id join directory_group g on g.id = m.group_id
            where \(isBeside) and m.person_id \(pupils.matched)
                and (m.from_on is null or m.from_on <= \(day)) and (m.until_on is null or m.until_on >= \(day))
            """, as: UUID.self, UUID.self, String.self)
        return rows.reduce(into: [:]) { subjects, row in
            let (pupil, group, subject) = row
            subjects[pupil, default: [:]][group] = subject
        }
    }

    /// The groups in which somebody teaches on a day.
    public static func groups(taughtBy person: UUID, on day: Day, in tx: borrowing Transaction) throws -> [GroupRecord] {
        try groupRows(
            """
            g.id = any(array(
                select t.group_id from directory_group_teacher t where \(TaughtBy(person, on: day).teaches) and \(hasNotLeft)))
            """, in: tx)
    }

    /// Returns who teaches which subject on a day to a group, or to pupils of a class: whole, in part or merged.
    public static func teachers(ofPlace id: UUID, on day: Day, in tx: borrowing Transaction) throws -> [GroupTeacher] {
        try teachers(ofPlaces: [id], on: day, in: tx)[id] ?? []
    }

    /// Returns the teachers of several classes or groups on a day, by id; one without teachers is left out.
    public static func teachers(ofPlaces ids: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [UUID: [GroupTeacher]] {
        let groups: [GroupRecord] = try Self.groups(atPlaces: ids, in: tx)
        let byGroup = try teachers(of: groups.map(\.id), on: day, in: tx)
        let asked = Set(ids)
        var byPlace: [UUID: [GroupTeacher]] = [:]
        for group in groups {
            guard let teachers = byGroup[group.id] else { continue }
            for place in asked.intersection([group.id] + group.classIDs) { byPlace[place, default: []] += teachers }
        }
        return byPlace
    }

    /// Who learns in a group on a day, by surname.
    public static func members(of group: UUID, on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        try members(ofGroups: [group], on: day, in: tx)[group] ?? []
    }

    /// Returns the pupils of several groups on a day, by group and sorted by surname; empty groups are left out.
    public static func members(ofGroups ids: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [UUID: [ChildRecord]] {
        var groupsOfPupils: [UUID: Set<UUID>] = [:]
        let records = try groups(ids, in: tx).values.sorted { $0.id < $1.id }
        // Days are each school's own.
        for (school, groups) in Dictionary(grouping: records, by: \.schoolID) {
            let whole = groups.filter(\.kind.takesWholeClasses)
            for place in try places(inClasses: whole.flatMap(\.classIDs).withoutRepeats, on: day, in: tx) {
                for group in whole where group.classIDs.contains(place.classID) {
                    groupsOfPupils[place.personID, default: []].insert(group.id)
                }
            }
            let listed = groups.filter { !$0.kind.takesWholeClasses }.map(\.id)
            guard !listed.isEmpty else { continue }
            let rows = try tx.rows(
                """
                select m.person_id, m.group_id from directory_group_member m join directory_group g on g.id = m.group_id
                join directory_pupil p on p.id = m.person_id
                where m.group_id \(listed.matched) and \(belongs(on: day, school: school, in: tx))
                """, as: UUID.self, UUID.self)
            for (pupil, group) in rows { groupsOfPupils[pupil, default: []].insert(group) }
        }
        var members: [UUID: [ChildRecord]] = [:]
        for child in try childrenBySurname(groupsOfPupils.keys.sorted(), in: tx) {
            for group in groupsOfPupils[child.id] ?? [] { members[group, default: []].append(child) }
        }
        return members
    }

    /// Returns each group's teachers on a day, without those who have left the group's school.
    public static func teachers(
        of groups: [UUID], on day: Day, in tx: borrowing Transaction
    ) throws -> [UUID: [GroupTeacher]] {
        let recalled: Recalled = tx.memory(Recalled.self)
        var known: Recalled.Records<[GroupTeacher]> = recalled.teachers[day] ?? Recalled.Records()
        let unknown: [UUID] = known.unknown(of: groups)
        for (group, teachers) in try readTeachers(of: unknown, on: day, in: tx) { known.note(teachers, for: group) }
        known.noteAsked(unknown)
        recalled.teachers[day] = known
        return groups.reduce(into: [:]) { $0[$1] = known[$1] }
    }

    private static func readTeachers(of groups: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [UUID: [GroupTeacher]] {
        guard !groups.isEmpty else { return [:] }
        let rows = try tx.records(
            """
            select group_id, person_id, subject, from_on, until_on from directory_group_teacher t
            where group_id \(groups.matched) and (from_on is null or from_on <= \(day)) and (until_on is null or until_on >= \(day))
                and \(hasNotLeft)
            order by subject, person_id
            """
        ) { row in
            let teacher = try GroupTeacher(
                personID: row["person_id"], subject: row["subject"], from: row["from_on"], until: row["until_on"])
            return (group: try row["group_id", as: UUID.self], teacher: teacher)
        }
        return Dictionary(grouping: rows, by: \.group).mapValues { $0.map(\.teacher) }
    }

    private static func wholeClass(_ record: ClassRecord) -> GroupRecord {
        GroupRecord(
            id: record.id, schoolID: record.schoolID, kind: .wholeClass, title: record.name.compact, subject: nil,
            classIDs: [record.id])
    }
}

// MARK: - The class of an old day

extension Directory {
    /// Returns a pupil's former classes, oldest first; `until` is the first day after he left each.
    public static func pastClasses(
        of child: UUID, in tx: borrowing Transaction
    ) throws -> [(schoolID: UUID, classID: UUID, until: Day)] {
        try placements(of: [child], in: tx).compactMap { stay in stay.until.map { (stay.schoolID, stay.classID, $0 + 1) } }
    }

    /// The day on which each of these pupils last changed class. Pupils who never did are left out.
    public static func lastMoves(of pupils: [UUID], in tx: borrowing Transaction) throws -> [UUID: Day] {
        try placements(of: pupils, in: tx).reduce(into: [:]) { moves, stay in
            if let until = stay.until { moves[stay.personID] = until + 1 }
        }
    }

    /// Returns a pupil's class on a day, which may lie ahead; on the day of a transfer, the new class.
    private static func classID(of pupil: ChildRecord, on day: Day, in tx: borrowing Transaction) throws -> UUID? {
        let stays: [ClassStay] = try placements(of: [pupil.id], includingComing: true, in: tx)
        if let stay = stays.first(where: { $0.includes(day) }) { return stay.classID }
        // A day before the records of a pupil begin counts in his first class.
        guard let first = stays.first, !first.isComing, day <= first.until ?? day else { return nil }
        return first.classID
    }
}
