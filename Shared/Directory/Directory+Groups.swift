public import Events
public import Foundation
public import Kernel
public import Postgres

/// People who learn together.
public struct GroupRecord: Sendable, Hashable {
    /// The class's identifier where it is a whole class.
    public let id: UUID
    public let schoolID: UUID
    public let kind: GroupKind
    /// `7Б`, `1 группа`, `Шахматы`.
    public let title: String
    /// Nil for a whole class, which learns many things.
    public let subject: String?
    /// Where its pupils come from; empty where anybody of the school may come.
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

    /// The condition that membership `m` of pupil `p` in group `g` holds on a day, which may be in the past.
    private static func belongs(on day: Day, school: UUID, in tx: borrowing Transaction) throws -> SQL {
        let today = try zone(of: school, in: tx).day(of: Date())
        return """
            (m.from_on is null or m.from_on <= \(day)) and (m.until_on is null or m.until_on >= \(day))
                and (m.until_on < \(today) or \(hasPlace))
            """
    }

    private static func groupRows(_ condition: SQL, in tx: borrowing Transaction) throws -> [GroupRecord] {
        try tx.records(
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
    }

    /// One group. A class is one, whether Journal has said so yet or not.
    public static func group(_ id: UUID, in tx: borrowing Transaction) throws -> GroupRecord? {
        if let known = try groupRows("g.id = \(id)", in: tx).first { return known }
        return try schoolClass(id, in: tx).map(wholeClass)
    }

    /// The groups of a school that there are now.
    public static func groups(ofSchool school: UUID, in tx: borrowing Transaction) throws -> [GroupRecord] {
        try groupRows("g.school_id = \(school)", in: tx)
    }

    /// In which groups a pupil learns on a day, his class first.
    public static func groups(of child: UUID, on day: Day, in tx: borrowing Transaction) throws -> [GroupRecord] {
        guard let pupil = try self.child(child, in: tx) else { return [] }
        let home = try classID(of: pupil, on: day, in: tx)
        let holds = try belongs(on: day, school: pupil.schoolID, in: tx)
        let groups = try groupRows(
            """
            ((g.kind = any(\(wholeClassKinds)) and \(home)::uuid = any(g.class_ids))
                or exists (
                    select from directory_group_member m join directory_pupil p on p.id = m.person_id
                    where m.group_id = g.id and m.person_id = \(child) and \(holds)))
            """, in: tx)
        guard let home, !groups.contains(where: { $0.id == home }) else { return groups }
        return try (schoolClass(home, in: tx).map { [wholeClass($0)] } ?? []) + groups
    }

    /// For each pupil, the subject of each group other than his class in which he learns on a day. Pupils in none are left out.
    public static func groups(beside pupils: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [UUID: [UUID: String]] {
        guard !pupils.isEmpty else { return [:] }
        let rows = try tx.rows(
            """
            select p.id, g.id, coalesce(g.subject, '') from directory_pupil p join directory_group g on not g.ended and g.kind <> \(GroupKind.wholeClass.rawValue)
            where p.id = any(\(pupils)) and \(hasPlace) and (g.kind = any(\(wholeClassKinds)) or exists (
                select from directory_group_member m where m.group_id = g.id and m.person_id = p.id
                    and (m.from_on is null or m.from_on <= \(day)) and (m.until_on is null or m.until_on >= \(day))))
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
            exists (
                select from directory_group_teacher t where t.group_id = g.id and \(TaughtBy(person, on: day).teaches) and \(hasNotLeft))
            """, in: tx)
    }

    /// Who teaches what on a day to pupils of a class (the whole of it, a part, or it together with another one), or to another group.
    public static func teachers(ofPlace id: UUID, on day: Day, in tx: borrowing Transaction) throws -> [GroupTeacher] {
        let groups = try groupRows("(g.id = \(id) or \(id) = any(g.class_ids))", in: tx)
        return try teachers(of: groups.map(\.id), on: day, in: tx).values.flatMap(\.self)
    }

    /// Who learns in a group on a day, by surname.
    public static func members(of group: UUID, on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        guard let record = try self.group(group, in: tx) else { return [] }
        let people: [UUID]
        if record.kind.takesWholeClasses {
            people = try pupils(ofClasses: record.classIDs, on: day, school: record.schoolID, in: tx)
        } else {
            people = try tx.rows(
                """
                select m.person_id from directory_group_member m join directory_group g on g.id = m.group_id
                join directory_pupil p on p.id = m.person_id
                where g.id = \(group) and \(belongs(on: day, school: record.schoolID, in: tx))
                """, as: UUID.self)
        }
        return try childrenBySurname(people, in: tx)
    }

    /// Who teaches what to these groups on a day, of those who work at their schools still.
    public static func teachers(
        of groups: [UUID], on day: Day, in tx: borrowing Transaction
    ) throws -> [UUID: [GroupTeacher]] {
        guard !groups.isEmpty else { return [:] }
        let rows = try tx.records(
            """
            select group_id, person_id, subject, from_on, until_on from directory_group_teacher t
            where group_id = any(\(groups)) and (from_on is null or from_on <= \(day)) and (until_on is null or until_on >= \(day))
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
    /// In which classes a pupil was before, oldest first, each with the first day in the place after it.
    public static func pastClasses(
        of child: UUID, in tx: borrowing Transaction
    ) throws -> [(schoolID: UUID, classID: UUID, until: Day)] {
        let rows = try tx.rows(
            """
            select c.school_id, c.class_id, c.until_at, s.time_zone
            from directory_past_class c left join directory_school s on s.id = c.school_id
            where c.person_id = \(child) order by c.until_at
            """, as: UUID.self, UUID.self, Date.self, String?.self)
        return rows.map { school, schoolClass, until, zone in
            (school, schoolClass, (zone.flatMap(SchoolZone.init) ?? .moscow).day(of: until))
        }
    }

    /// The day on which each of these pupils last changed class. Pupils who never did are left out.
    public static func lastMoves(of pupils: [UUID], in tx: borrowing Transaction) throws -> [UUID: Day] {
        guard !pupils.isEmpty else { return [:] }
        let rows = try tx.rows(
            """
            select distinct on (c.person_id) c.person_id, c.until_at, s.time_zone
            from directory_past_class c left join directory_school s on s.id = c.school_id
            where c.person_id = any(\(pupils)) order by c.person_id, c.until_at desc
            """, as: UUID.self, Date.self, String?.self)
        return Dictionary(
            rows.map { pupil, until, zone in (pupil, (zone.flatMap(SchoolZone.init) ?? .moscow).day(of: until)) },
            uniquingKeysWith: { $1 })
    }

    /// On the day of a move the new class counts.
    private static func classID(of pupil: ChildRecord, on day: Day, in tx: borrowing Transaction) throws -> UUID? {
        let past = try pastClasses(of: pupil.id, in: tx).first { day < $0.until }
        return past?.classID ?? (pupil.hasLeft ? nil : pupil.classID)
    }

    private static func pupils(
        ofClasses classes: [UUID], on day: Day, school: UUID, in tx: borrowing Transaction
    ) throws -> [UUID] {
        let end = try zone(of: school, in: tx).start(of: day + 1)
        return try tx.rows(
            """
            select id from directory_pupil
            where class_id = any(\(classes)) and not ended and (placed_at is null or placed_at < \(end))
            union
            select person_id from directory_past_class
            where class_id = any(\(classes)) and (from_at is null or from_at < \(end)) and until_at >= \(end)
            """, as: UUID.self)
    }
}
