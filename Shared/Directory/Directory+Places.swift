import Events
public import Foundation
public import Kernel
public import Postgres

/// The class in which a pupil is on one day.
struct DayPlace: Record {
    let personID: UUID
    let schoolID: UUID
    let classID: UUID

    init(row: DatabaseRow) throws {
        personID = try row["person_id"]
        schoolID = try row["school_id"]
        classID = try row["class_id"]
    }
}

// MARK: - The place of a day

extension Directory {
    /// Returns these pupils with the school and class that each has on a day, past or future, in the order of the list.
    ///
    /// A pupil without a stay on that day counts as having left. Unknown pupils are left out.
    public static func children(_ ids: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        guard !ids.isEmpty else { return [] }
        let found: [DayPlace] = try places(where: "s.person_id \(ids.withoutRepeats.matched)", on: day, in: tx)
        let placed: [UUID: ChildRecord] = Dictionary(try records(at: found, in: tx).map { ($0.id, $0) }) { first, _ in first }
        return try children(ids, in: tx).map { placed[$0.id] ?? $0.placed(nowhere: $0.hasLeft || $0.classID != nil) }.labelled()
    }

    /// Returns the pupils of these classes on a day, past or future, by class and sorted by surname. Empty classes are left out.
    public static func pupils(ofClasses classes: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [UUID: [ChildRecord]] {
        try records(at: places(inClasses: classes, on: day, in: tx), in: tx).reduce(into: [:]) { byClass, pupil in
            if let home = pupil.classID { byClass[home, default: []].append(pupil) }
        }
    }

    /// Returns the pupils of a school on a day, past or future, by class and surname.
    public static func pupils(ofSchool school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        try records(at: places(where: "s.school_id = \(school)", on: day, in: tx), in: tx)
    }

    static func places(inClasses classes: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [DayPlace] {
        classes.isEmpty ? [] : try places(where: "s.class_id \(classes.sorted().matched)", on: day, in: tx)
    }

    /// The condition that stay `s` includes a day.
    static func stayIncludes(_ day: Day) -> SQL {
        "(s.from_on is null or s.from_on <= \(day)) and coalesce(s.until_on, 'infinity') >= \(day)"
    }

    private static func places(where condition: SQL, on day: Day, in tx: borrowing Transaction) throws -> [DayPlace] {
        try tx.records(
            "select s.person_id, s.school_id, s.class_id from directory_stay s where \(condition) and \(stayIncludes(day))",
            as: DayPlace.self)
    }

    /// Returns the pupils' records with these places in them, by class and surname. Of a pupil's places the first one counts.
    private static func records(at places: [DayPlace], in tx: borrowing Transaction) throws -> [ChildRecord] {
        guard !places.isEmpty else { return [] }
        let placeOf: [UUID: DayPlace] = Dictionary(places.map { ($0.personID, $0) }) { first, _ in first }
        let pupils: [ChildRecord] = try childrenBySurname(placeOf.keys.sorted(), in: tx)
        let homes: [ClassRecord] = try classes(places.map(\.classID).withoutRepeats, in: tx)
        let names: [UUID: ClassName] = Dictionary(homes.map { ($0.id, $0.name) }) { first, _ in first }
        let placed: [ChildRecord] = pupils.compactMap { pupil in placeOf[pupil.id].map { pupil.placed(at: $0, named: names[$0.classID]) } }
        func rank(_ pupil: ChildRecord) -> (Int, String) { (pupil.className?.grade ?? .max, pupil.className?.letter ?? "") }
        // The sort is stable, so the pupils of a class stay in the order of their surnames.
        return placed.sorted { rank($0) < rank($1) }.labelled(byClass: true)
    }
}

// MARK: - A day that has begun

extension Directory {
    /// Returns everybody whom a school's gate, till, kitchen and roll call know on a day, by class and surname.
    ///
    /// These are the pupils of that day and those who began the day at the school before an order moved them. Each record has the
    /// class in which the pupil began the day. A pupil who changed school on that day attends both, so count pupils with
    /// `pupils(ofSchool:on:)`.
    public static func attending(_ school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        try attending(where: "s.school_id = \(school)", on: day, in: tx)
    }

    /// Returns those of these pupils who attend a school on a day, as `attending(_:on:)` describes them.
    public static func attending(_ school: UUID, among ids: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        guard !ids.isEmpty else { return [] }
        return try attending(where: "s.person_id \(ids.withoutRepeats.matched) and s.school_id = \(school)", on: day, in: tx)
    }

    private static func attending(where condition: SQL, on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        let found: [DayPlace] = try tx.records(
            """
            select s.person_id, s.school_id, s.class_id, 1 as rank from directory_begun_day s where \(condition) and s.day = \(day)
            union all
            select s.person_id, s.school_id, s.class_id, 2 from directory_stay s where \(condition) and \(stayIncludes(day))
            order by rank
            """, as: DayPlace.self)
        return try records(at: found, in: tx)
    }

    /// Stores the begun days that the events name. A day that has begun stays so, whatever is cancelled later.
    static func noteBegunDays(of pupils: [PupilChanged], in tx: borrowing Transaction) throws {
        let begun: [(person: UUID, at: BegunDay)] = pupils.flatMap { pupil in (pupil.begunDays ?? []).map { (pupil.personID, $0) } }
        guard !begun.isEmpty else { return }
        try tx.execute(
            """
            insert into directory_begun_day (person_id, day, school_id, class_id)
            select * from unnest(
                \(begun.map(\.person))::uuid[], \(begun.map(\.at.day))::date[], \(begun.map(\.at.schoolID))::uuid[],
                \(begun.map(\.at.classID))::uuid[])
            on conflict do nothing
            """)
    }
}

extension ChildRecord {
    fileprivate func placed(at place: DayPlace, named className: ClassName?) -> ChildRecord {
        ChildRecord(
            id: id, name: name, gender: gender, accent: accent, schoolID: place.schoolID, classID: place.classID, className: className,
            accountNumber: accountNumber, pupilCode: pupilCode, rosterNumber: rosterNumber, hasLeft: false)
    }

    fileprivate func placed(nowhere: Bool) -> ChildRecord {
        ChildRecord(
            id: id, name: name, gender: gender, accent: accent, schoolID: schoolID, classID: classID, className: className,
            accountNumber: accountNumber, pupilCode: pupilCode, rosterNumber: rosterNumber, hasLeft: nowhere)
    }
}
