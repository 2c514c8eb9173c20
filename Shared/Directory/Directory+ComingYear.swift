public import Events
public import Foundation
public import Kernel
public import Messaging
public import Postgres

/// Who will be in which class once a school's scheduled change of year is applied. It gives nobody a right.
public struct ComingClasses: Sendable, Equatable {
    public let changeID: UUID
    /// The school year that ends: 2026 for 2026/27.
    public let year: Int
    /// The first day in the new classes.
    public let day: Day
    /// The class of each pupil who stays at the school or comes to it.
    public let classOfPupil: [UUID: UUID]
    /// The pupils who graduate or leave.
    public let leavers: Set<UUID>
    private let pupilsOfClass: [UUID: [UUID]]
    private let teachersOfClass: [UUID: [UUID]]

    public init(changeID: UUID, year: Int, day: Day, places: ComingPlaces) {
        func byClass(_ places: [ComingPlaces.Place]) -> [UUID: [UUID]] {
            places.reduce(into: [:]) { found, place in
                if let id = place.classID { found[id, default: []].append(place.personID) }
            }
        }
        self.changeID = changeID
        self.year = year
        self.day = day
        classOfPupil = places.pupils.reduce(into: [:]) { $0[$1.personID] = $1.classID }
        leavers = Set(places.pupils.filter { $0.classID == nil }.map(\.personID))
        pupilsOfClass = byClass(places.pupils)
        teachersOfClass = byClass(places.teachers)
    }

    /// The classes that will have pupils, in the order of their identifiers.
    public var classIDs: [UUID] { pupilsOfClass.keys.sorted() }

    /// Returns a pupil's coming class; nil for one who leaves, or of whom the change says nothing.
    public func classID(of pupil: UUID) -> UUID? { classOfPupil[pupil] }

    /// Returns the coming pupils of a class, in no order of names.
    public func pupils(of schoolClass: UUID) -> [UUID] { pupilsOfClass[schoolClass] ?? [] }

    /// Returns who will lead a class.
    public func teachers(of schoolClass: UUID) -> [UUID] { teachersOfClass[schoolClass] ?? [] }

    /// Returns the classes that somebody will lead.
    public func classes(ledBy teacher: UUID) -> [UUID] {
        teachersOfClass.filter { $0.value.contains(teacher) }.keys.sorted()
    }
}

extension Directory {
    /// `school_id, day, person_id, class_id`: the pupils of scheduled changes of year. Filter by school.
    ///
    /// `class_id` is null for one who leaves.
    public static let comingPlaces: SQL = """
        (select y.school_id, y.day, s.person_id, case when s.until_on is null or s.until_on >= y.day then s.class_id end as class_id
        from directory_coming_year y join directory_stay s on s.change_id = y.id
        where y.day is not null)
        """

    /// `person_id, group_id, subject, class_ids, from_on, until_on`: pupils' places in subgroups. Filter by person.
    ///
    /// It has the places that are prepared in a pupil's coming class, so it is no ground for a right.
    public static let subgroupPlaces: SQL = """
        (select m.person_id, m.group_id, g.subject, g.class_ids, m.from_on, m.until_on from directory_group_member m
        join directory_group g on g.id = m.group_id where g.kind = 'subgroup' and not g.ended)
        """

    /// Returns a school's coming year; nil unless its change of year is scheduled.
    public static func comingYear(at school: UUID, in tx: borrowing Transaction) throws -> ComingClasses? {
        let recalled = tx.memory(Recalled.self)
        if recalled.comingYears.knows(school) { return recalled.comingYears[school] }
        let found = try tx.records(
            """
            select y.id, y.year, y.day, coalesce(p.ids, '{}') as pupil_ids, coalesce(p.class_ids, '{}') as pupil_class_ids,
                y.teacher_ids, y.teacher_class_ids
            from directory_coming_year y cross join lateral (
                select array_agg(s.person_id order by s.person_id) as ids,
                    array_agg(case when s.until_on is null or s.until_on >= y.day then s.class_id end order by s.person_id) as class_ids
                from directory_stay s where s.change_id = y.id) p
            where y.school_id = \(school) and y.day is not null order by y.year limit 1
            """
        ) { row -> ComingClasses in
            func places(_ people: [UUID], _ classes: [UUID?]) -> [ComingPlaces.Place] {
                zip(people, classes).map { ComingPlaces.Place(personID: $0, classID: $1) }
            }
            let all = try ComingPlaces(
                pupils: places(row["pupil_ids"], row["pupil_class_ids"]),
                teachers: places(row["teacher_ids"], row["teacher_class_ids"]))
            return try ComingClasses(changeID: row["id"], year: row["year"], day: row["day"], places: all)
        }
        if let year = found.first { recalled.comingYears.note(year, for: school) }
        recalled.comingYears.noteAsked([school])
        return found.first
    }

    /// Stores the places of a scheduled change of year, and forgets them in any other state; an older state is ignored.
    ///
    /// A service calls it in the transaction in which it follows the change.
    public static func noteComingYear(_ heard: Received<YearChangeChanged>, in tx: borrowing Transaction) throws {
        let change = heard.event
        let places = change.state == .scheduled && !change.ended ? change.coming : nil
        let pupils = places?.pupils ?? []
        let teachers = places?.teachers ?? []
        try tx.execute(
            """
            insert into directory_coming_year as t
                (id, school_id, year, day, pupil_ids, pupil_class_ids, teacher_ids, teacher_class_ids, version)
            values (
                \(change.changeID), \(change.schoolID), \(change.year), \(places == nil ? nil : change.day),
                \(pupils.map(\.personID))::uuid[], \(pupils.map(\.classID))::uuid[],
                \(teachers.map(\.personID))::uuid[], \(teachers.map(\.classID))::uuid[], \(heard.version))
            on conflict (id) do update set
                day = excluded.day, pupil_ids = excluded.pupil_ids, pupil_class_ids = excluded.pupil_class_ids,
                teacher_ids = excluded.teacher_ids, teacher_class_ids = excluded.teacher_class_ids,
                version = excluded.version
            where excluded.version >= t.version
            """)
    }
}
