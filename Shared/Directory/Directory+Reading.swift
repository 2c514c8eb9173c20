public import Events
public import Foundation
public import Kernel
public import Postgres

/// A pupil as a service knows him.
public struct ChildRecord: Sendable, Hashable {
    public let id: UUID
    /// None in Ledger, which hears no names, and until the name has arrived.
    public let name: PersonName?
    public let gender: Gender?
    public let accent: Accent
    public let schoolID: UUID
    public let classID: UUID?
    public let className: ClassName?
    public let accountNumber: String
    public let pupilCode: String
    public let rosterNumber: String?
    public let hasLeft: Bool
    /// Whether this is a member of staff at a till; only `Directory.staffAsBuyers` returns such records.
    public internal(set) var isStaff: Bool = false
    /// What tells him from namesakes in the list that he was read with.
    public internal(set) var distinction: String?
}

/// Anybody with a name: staff and guardians too.
public struct PersonRecord: Sendable, Hashable {
    public let id: UUID
    public let name: PersonName
    public let gender: Gender?
    public let schoolID: UUID?
    public let classID: UUID?
    public let rosterNumber: String?
    public let isPupil: Bool
    /// What tells him from namesakes in the list that he was read with.
    public internal(set) var distinction: String?
}

public struct ClassRecord: Sendable, Hashable {
    public let id: UUID
    public let schoolID: UUID
    public let name: ClassName
    public let hasEnded: Bool
}

public struct SchoolRecord: Sendable, Hashable {
    public let id: UUID
    public let name: String
    public let zone: SchoolZone
    /// The modules connected for it (SC-03).
    public let modules: [String]
    public let contacts: [SchoolContact]
    /// A municipality has staff, but no classes, pupils or modules.
    public internal(set) var isMunicipality = false
    /// The municipality in which a school or an organisation lies today.
    public internal(set) var municipalityID: UUID?
    /// The buildings, with the main one first; empty for a school with one building.
    public internal(set) var buildings: [SchoolBuilding] = []
    /// The first day on which the school is closed; nil for an open one.
    public internal(set) var closedOn: Day?
    /// The system that the school has named for its marks. It counts only while `keepsMarks` is false.
    public internal(set) var outsideGradebook: OutsideGradebook?
    /// A caterer has staff, but no classes, pupils or modules.
    public internal(set) var isCaterer: Bool = false
    public internal(set) var admissions: [CatererAdmission] = []
    /// The past, present and future municipalities, the earliest first.
    public internal(set) var placements: [SchoolPlacement] = []

    /// Whether it is a municipality or a caterer, and so no school.
    public var isPartner: Bool { isMunicipality || isCaterer }

    /// Whether a caterer's office may see the school's portions and complaints of a day (CT-6).
    public func admits(caterer: UUID, on day: Day) -> Bool { admissions.contains { $0.catererID == caterer && $0.holds(on: day) } }

    /// Returns the municipality whose figures include the school's day.
    public func municipality(on day: Day) -> UUID? { placements.municipality(on: day) }

    public func isOpen(inMunicipality id: UUID, on day: Day) -> Bool { municipality(on: day) == id && !isClosed(on: day) }

    public func isClosed(on day: Day) -> Bool { closedOn.map { $0 <= day } ?? false }

    public func isClosed(at moment: Date) -> Bool { isClosed(on: zone.day(of: moment)) }

    /// Returns the building in which a class learns. The main building has the school's own identifier.
    public func buildingID(ofClass schoolClass: UUID) -> UUID { buildings.first { $0.classIDs.contains(schoolClass) }?.id ?? id }

    /// Returns the building that a gate or a passage names; the main one for nil, and for a building that the school no longer has.
    public func buildingID(named building: UUID?) -> UUID { buildings.first { $0.id == building }?.id ?? id }

    /// Who keeps the certificates of its pupils: its municipality, or the school itself.
    public var registerID: UUID { municipalityID ?? id }

    /// Stands among the modules of a school that has switched off the informer: the terminals in its hall and its public page.
    ///
    /// The informer is connected unless a school says so, because schools use both without having named the module.
    public static let withoutInformer = "no-informer"

    public var hasInformer: Bool { !modules.contains(Self.withoutInformer) }

    /// Stands among the modules of a school that keeps its marks in another system (BS-1).
    public static let withoutGradebook: String = "no-gradebook"

    /// Whether the school keeps marks and homework in Zvonok. If it does not, no page, letter or alert mentions them (BS-2).
    public var keepsMarks: Bool { !modules.contains(Self.withoutGradebook) }

    /// Whether a module other than the informer and the gradebook is connected. A school that has named none has all.
    public func has(module: String) -> Bool { modules.isEmpty || modules.contains(module) }
}

// MARK: - Children

extension Directory {
    /// Of pupil `p` and what `childJoins` adds. His class and his school's zone come with him: whoever asks for him asks for them next.
    static let childFields: SQL = """
        p.id, p.school_id, p.class_id, p.account_number, p.pupil_code, p.roster_number, p.ended as has_left,
            c.grade, c.letter, c.school_id as class_school_id, c.ended as class_has_ended,
            n.surname, n.given_name, n.patronymic, n.gender, n.accent, s.time_zone
        """

    /// `offset 0` makes the school a look-up by key, so that the rows read do not depend on the number of schools.
    static let childJoins: SQL = """
        left join directory_class c on c.id = p.class_id
        left join directory_person n on n.id = p.id
        left join lateral (select time_zone from directory_school where id = p.school_id offset 0) s on true
        """

    private static let childColumns: SQL = "select \(childFields) from directory_pupil p \(childJoins)"

    /// The same columns for a list. Classes are read by school, and so are the names where over 100 of a school's pupils are asked for:
    /// that costs a twentieth of looking each up. Any other name, also one that is filed under another school, is looked up by itself.
    private static func childList(where condition: SQL) -> SQL {
        """
        with p as materialized (select * from directory_pupil p where \(condition)),
            asked as materialized (select school_id, count(*) as pupils from p group by school_id),
            c as materialized (
                select id, school_id, grade, letter, ended from directory_class where school_id = any(array(select school_id from asked))),
            s as materialized (select id, time_zone from directory_school where id = any(array(select school_id from asked))),
            own as materialized (
                select id, surname, given_name, patronymic, gender, accent from directory_person
                where school_id = any(array(select school_id from asked where pupils > 100)))
        select \(childFields) from p left join c on c.id = p.class_id left join s on s.id = p.school_id left join own on own.id = p.id
        left join lateral (
            select own.surname, own.given_name, own.patronymic, own.gender, own.accent where own.id is not null
            union all
            (select surname, given_name, patronymic, gender, accent from directory_person where id = p.id and own.id is null limit 1)
        ) n on true
        """
    }

    /// By name, and by account number where names are not known.
    private static let childOrder: SQL =
        "\(SQL.nameOrder(of: "n")), case when n.surname is null then p.account_number end, p.id"

    private static func childRows(_ sql: SQL, in tx: borrowing Transaction) throws -> [ChildRecord] {
        let recalled = tx.memory(Recalled.self)
        return try tx.records(sql) { try child(in: $0, into: recalled) }
    }

    /// The pupil of a row of `childFields`, who is noted with his class and his school's zone.
    static func child(in row: DatabaseRow, into recalled: Recalled) throws -> ChildRecord {
        let (id, school, classID) = try (row["id", as: UUID.self], row["school_id", as: UUID.self], row["class_id", as: UUID?.self])
        if let known = recalled.children[id] { return known }
        var name: PersonName?
        if let surname = try row["surname", as: String?.self], let given = try row["given_name", as: String?.self] {
            name = try PersonName(surname: surname, given: given, patronymic: row["patronymic"])
        }
        if let classID, !recalled.classes.knows(classID), let classSchool = try row["class_school_id", as: UUID?.self] {
            let name = try ClassName(grade: row["grade"], letter: row["letter"])
            recalled.classes.note(try ClassRecord(id: classID, schoolID: classSchool, name: name, hasEnded: row["class_has_ended"]), for: classID)
        }
        if recalled.zones[school] == nil {
            recalled.zones[school] = try row["time_zone", as: String?.self].flatMap(SchoolZone.init) ?? .moscow
        }
        let child = try ChildRecord(
            id: id, name: name, gender: row["gender", as: String?.self].flatMap(Gender.init(rawValue:)),
            accent: row["accent", as: String?.self].flatMap(Accent.init) ?? .sea, schoolID: school, classID: classID,
            className: classID.flatMap { recalled.classes[$0]?.name }, accountNumber: row["account_number"], pupilCode: row["pupil_code"],
            rosterNumber: row["roster_number"], hasLeft: row["has_left"])
        recalled.children.note(child, for: id)
        return child
    }

    /// One pupil; also one who has left. None when he was never heard of.
    public static func child(_ id: UUID, in tx: borrowing Transaction) throws -> ChildRecord? {
        try children([id], in: tx).first
    }

    public static func child(accountNumber: String, in tx: borrowing Transaction) throws -> ChildRecord? {
        try childRows("\(childColumns) where p.account_number = \(accountNumber) order by p.ended limit 1", in: tx).first
    }

    /// The pupil whom the roster of a school names so.
    public static func child(
        rosterNumber: String, school: UUID, in tx: borrowing Transaction
    ) throws -> ChildRecord? {
        try childRows(
            """
            \(childColumns) where p.roster_number = \(rosterNumber) and p.school_id = \(school)
            order by p.ended limit 1
            """, in: tx
        ).first
    }

    /// These pupils, in the order of the list; unknown ones are left out.
    public static func children(_ ids: [UUID], in tx: borrowing Transaction) throws -> [ChildRecord] {
        try children(ids, tx.memory(Recalled.self), in: tx).labelled()
    }

    /// The same, asking only for those who are not recalled.
    static func children(_ ids: [UUID], _ recalled: Recalled, in tx: borrowing Transaction) throws -> [ChildRecord] {
        let unknown = recalled.children.unknown(of: ids)
        if !unknown.isEmpty {
            let condition: SQL = "p.id \(unknown.matched)"
            // For a family, the simpler statement saves more in planning than it reads twice.
            let sql: SQL = unknown.count < 10 ? "\(childColumns) where \(condition)" : childList(where: condition)
            _ = try tx.records(sql) { try child(in: $0, into: recalled) }
            recalled.children.noteAsked(unknown)
        }
        return ids.withoutRepeats.compactMap { recalled.children[$0] }
    }

    /// These pupils by surname (by account number where names are not known).
    public static func childrenBySurname(_ ids: [UUID], in tx: borrowing Transaction) throws -> [ChildRecord] {
        guard !ids.isEmpty else { return [] }
        return try childRows(
            """
            \(childList(where: "p.id = any(\(ids))"))
            order by \(childOrder)
            """, in: tx
        ).labelled()
    }

    /// The children of a guardian whose grants hold on this day (and cover the topic, if one is asked for).
    public static func children(
        of guardian: UUID, topic: Topic? = nil, on day: Day, in tx: borrowing Transaction
    ) throws -> [ChildRecord] {
        try childRows(
            """
            \(childColumns) join directory_guardianship g on g.child_id = p.id
            where g.guardian_id = \(guardian) and (g.until_on is null or g.until_on >= \(day))
                and (\(topic?.rawValue as String?) is null or \(topic?.rawValue as String?) = any(g.topics))
            order by c.grade desc nulls last, \(SQL.nameOrder(text: "n.given_name")), p.id
            """, in: tx)
    }

    /// The pupils of a class who have not left, by surname (by account number where names are not known).
    public static func pupils(of schoolClass: UUID, in tx: borrowing Transaction) throws -> [ChildRecord] {
        try pupils(ofClasses: [schoolClass], in: tx)[schoolClass] ?? []
    }

    /// The same of several classes, by class; one without pupils is not there.
    public static func pupils(ofClasses classes: [UUID], in tx: borrowing Transaction) throws -> [UUID: [ChildRecord]] {
        guard !classes.isEmpty else { return [:] }
        // Sorted, so that a read which asks for the same classes again is answered from its memory.
        let pupils = try childRows(
            """
            \(childList(where: "p.class_id \(classes.sorted().matched) and not p.ended"))
            order by \(childOrder)
            """, in: tx)
        return pupils.labelled(byClass: true).reduce(into: [:]) { byClass, pupil in
            if let home = pupil.classID { byClass[home, default: []].append(pupil) }
        }
    }

    /// The pupils of a school who have not left, by class and surname.
    public static func pupils(ofSchool school: UUID, in tx: borrowing Transaction) throws -> [ChildRecord] {
        try childRows(
            """
            \(childList(where: "p.school_id = \(school) and not p.ended"))
            order by c.grade, c.letter, \(childOrder)
            """, in: tx
        ).labelled(byClass: true)
    }

    /// The pupils of several classes who have not left.
    public static func pupilIDs(ofClasses classes: Set<UUID>, in tx: borrowing Transaction) throws -> [UUID] {
        guard !classes.isEmpty else { return [] }
        return try tx.rows(
            "select id from directory_pupil where class_id \(classes.sorted().matched) and not ended", as: UUID.self)
    }

    /// What several guardians may see of which children on this day.
    public static func grants(
        of guardians: [UUID], on day: Day, in tx: borrowing Transaction
    ) throws -> [(guardianID: UUID, childID: UUID, topics: Set<Topic>)] {
        guard !guardians.isEmpty else { return [] }
        return try tx.rows(
            """
            select guardian_id, child_id, topics from directory_guardianship
            where guardian_id = any(\(guardians)) and (until_on is null or until_on >= \(day))
            """, as: UUID.self, UUID.self, [String].self
        ).map { guardian, child, topics in (guardian, child, Set(topics.compactMap(Topic.init))) }
    }

    /// Who may see what of several children on this day.
    public static func grants(
        about children: [UUID], on day: Day, in tx: borrowing Transaction
    ) throws -> [(guardianID: UUID, childID: UUID, topics: Set<Topic>)] {
        guard !children.isEmpty else { return [] }
        return try tx.rows(
            """
            select guardian_id, child_id, topics from directory_guardianship
            where child_id = any(\(children)) and (until_on is null or until_on >= \(day))
            """, as: UUID.self, UUID.self, [String].self
        ).map { guardian, child, topics in (guardian, child, Set(topics.compactMap(Topic.init))) }
    }

    /// Who may read about a topic of a child on this day, by name or not: the audience of a notice.
    public static func guardians(
        of child: UUID, topic: Topic? = nil, on day: Day, in tx: borrowing Transaction
    ) throws -> [UUID] {
        try tx.rows(
            """
            select guardian_id from directory_guardianship
            where child_id = \(child) and (until_on is null or until_on >= \(day))
                and (\(topic?.rawValue as String?) is null or \(topic?.rawValue as String?) = any(topics))
            order by is_primary desc, guardian_id
            """, as: UUID.self)
    }

    /// Whoever was ever let in to one of these children and has not been shut out, whatever the term and the topics.
    public static func everybodyLetIn(to children: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows("select distinct guardian_id from directory_guardianship where child_id = any(\(children))", as: UUID.self)
    }

    /// The same of several children at once, each guardian with the child.
    public static func guardians(
        ofChildren children: [UUID], topic: Topic, on day: Day, in tx: borrowing Transaction
    ) throws -> [(guardianID: UUID, childID: UUID)] {
        guard !children.isEmpty else { return [] }
        return try tx.rows(
            """
            select guardian_id, child_id from directory_guardianship
            where child_id = any(\(children)) and (until_on is null or until_on >= \(day)) and \(topic.rawValue) = any(topics)
            order by child_id, is_primary desc, guardian_id
            """, as: UUID.self, UUID.self
        ).map { guardian, child in (guardianID: guardian, childID: child) }
    }
}

// MARK: - People

extension Directory {
    private static let personColumns: SQL = """
        select id, surname, given_name, patronymic, gender, school_id, class_id, roster_number, is_pupil
        from directory_person
        """

    private static func personRows(_ sql: SQL, in tx: borrowing Transaction) throws -> [PersonRecord] {
        let recalled = tx.memory(Recalled.self)
        return try tx.records(sql) { row in
            let person = try PersonRecord(
                id: row["id"], name: PersonName(surname: row["surname"], given: row["given_name"], patronymic: row["patronymic"]),
                gender: Gender(rawValue: row["gender"]), schoolID: row["school_id"], classID: row["class_id"],
                rosterNumber: row["roster_number"], isPupil: row["is_pupil"])
            recalled.people.note(person, for: person.id)
            return person
        }
    }

    public static func person(_ id: UUID, in tx: borrowing Transaction) throws -> PersonRecord? {
        try people([id], in: tx)[id]
    }

    /// By their ids; unknown ones are left out.
    public static func people(_ ids: [UUID], in tx: borrowing Transaction) throws -> [UUID: PersonRecord] {
        let recalled = tx.memory(Recalled.self)
        let unknown = recalled.people.unknown(of: ids)
        if !unknown.isEmpty {
            for person in try personRows("\(personColumns) where id \(unknown.matched)", in: tx) { recalled.people.note(person, for: person.id) }
            recalled.people.noteAsked(unknown)
        }
        return ids.compactMap { recalled.people[$0] }.labelled().reduce(into: [:]) { $0[$1.id] = $1 }
    }

    /// The person, pupil or staff, whom the roster of a school names so.
    public static func person(
        rosterNumber: String, school: UUID, in tx: borrowing Transaction
    ) throws -> PersonRecord? {
        let owner = try owners(of: [rosterNumber], at: school, in: tx).first
        return try personRows("\(personColumns) where id = \(owner?.id) and school_id is not null", in: tx).first
    }

    /// Who holds one of these roles at a school, by surname.
    public static func staff(
        ofSchool school: UUID, roles: Set<Role>, in tx: borrowing Transaction
    ) throws -> [PersonRecord] {
        let recalled = tx.memory(Recalled.self)
        if let known = recalled.staff[school]?[roles] { return known }
        let found: [PersonRecord] = try personRows(staffQuery(ofSchool: school, roles: roles), in: tx).labelled()
        recalled.staff[school, default: [:]][roles] = found
        return found
    }

    /// The query of ``staff(ofSchool:roles:in:)``, for a page that prefetches it.
    public static func staffQuery(ofSchool school: UUID, roles: Set<Role>) -> SQL {
        holders("held.school_id = \(school) and held.role = any(\(roles.map(\.rawValue).sorted()))")
    }

    /// Returns the class teachers of a class, by surname.
    public static func classTeachers(of schoolClass: UUID, at school: UUID, in tx: borrowing Transaction) throws -> [PersonRecord] {
        try personRows(classTeachersQuery(of: schoolClass, at: school), in: tx)
    }

    /// The query of ``classTeachers(of:at:in:)``, for a page that prefetches it.
    public static func classTeachersQuery(of schoolClass: UUID, at school: UUID) -> SQL {
        holders("held.school_id = \(school) and held.role = \(Role.classTeacher.rawValue) and held.class_id = \(schoolClass)")
    }

    private static func holders(_ condition: SQL) -> SQL {
        """
        \(personColumns) where not ended and id = any(array(select held.person_id from \(rolesHeld) held where \(condition)))
        order by \(SQL.nameOrder(of: "directory_person")), id
        """
    }
}
