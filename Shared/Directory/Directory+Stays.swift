import Events
public import Foundation
public import Kernel
public import Postgres

/// The days that a pupil spent in one class.
public struct ClassStay: Sendable, Hashable {
    public let personID: UUID
    public let schoolID: UUID
    public let classID: UUID
    /// The first day; nil when he was there before the school's records began.
    public let from: Day?
    /// The last day; nil while he stays.
    public let until: Day?

    public func includes(_ day: Day) -> Bool { (from ?? day) <= day && day <= (until ?? day) }

    /// Whether the stay lasted a day; false for a class that was entered and left on the same day.
    fileprivate var lasted: Bool { until.map(includes) ?? true }
}

extension Directory {
    /// Every stay in these classes, past and present, oldest first.
    public static func stays(inClasses classes: [UUID], in tx: borrowing Transaction) throws -> [ClassStay] {
        try placements(where: "t.class_id", isAmong: classes, in: tx).filter(\.lasted)
    }

    /// Every stay of these pupils, past and present, oldest first.
    public static func stays(ofPupils pupils: [UUID], in tx: borrowing Transaction) throws -> [ClassStay] {
        try placements(of: pupils, in: tx).filter(\.lasted)
    }

    /// Every class that these pupils were put in, oldest first, those that they left on the same day included.
    static func placements(of pupils: [UUID], in tx: borrowing Transaction) throws -> [ClassStay] {
        pupils.isEmpty ? [] : try placements(where: "t.person_id", isAmong: pupils, in: tx)
    }

    private static func placements(where column: SQL, isAmong ids: [UUID], in tx: borrowing Transaction) throws -> [ClassStay] {
        try tx.records(
            """
            with t as materialized (select t.* from unnest(\(ids.withoutRepeats)::uuid[]) as asked (id) cross join lateral (select * from (
                select id as person_id, school_id, class_id, placed_at as from_at, null::timestamptz as until_at
                from directory_pupil where not ended and class_id is not null
                union all
                select person_id, school_id, class_id, from_at, until_at from directory_past_class
            ) t where \(column) = asked.id offset 0) t),
            s as materialized (select id, time_zone from directory_school where id = any(array(select school_id from t)))
            select t.person_id, t.school_id, t.class_id, t.from_at, t.until_at, s.time_zone
            from t left join s on s.id = t.school_id order by t.until_at nulls last, t.person_id
            """
        ) { row in
            let zone = try row["time_zone", as: String?.self].flatMap(SchoolZone.init) ?? .moscow
            return try ClassStay(
                personID: row["person_id"], schoolID: row["school_id"], classID: row["class_id"],
                from: row["from_at", as: Date?.self].map { zone.day(of: $0) },
                until: row["until_at", as: Date?.self].map { zone.day(of: $0) - 1 })
        }
    }

    /// Replaces the pupils' dates with those that their events name.
    ///
    /// The tables hold moments. A day is stored as its noon, which is the same day in every zone of the country, so it stays right
    /// when the school's zone arrives later.
    static func replaceStays(of pupils: [PupilChanged], in tx: borrowing Transaction) throws {
        guard !pupils.isEmpty else { return }
        let ids = pupils.map(\.personID)
        let past = pupils.flatMap { pupil in (pupil.pastClasses ?? []).map { (person: pupil.personID, stay: $0) } }
        let zone: SQL = "coalesce(s.time_zone, 'Europe/Moscow')"
        try tx.pipeline([
            """
            update directory_pupil p set placed_at = (t.since + time '12:00') at time zone \(zone)
            from unnest(\(ids)::uuid[], \(pupils.map(\.schoolID))::uuid[], \(pupils.map(\.since))::date[]) as t (id, school_id, since)
            left join directory_school s on s.id = t.school_id
            where p.id = t.id and (p.placed_at is not null or t.since is not null)
            """,
            "delete from directory_past_class where person_id = any(\(ids))",
            """
            insert into directory_past_class (person_id, school_id, class_id, from_at, until_at)
            select t.person_id, t.school_id, t.class_id, (t.from_on + time '12:00') at time zone \(zone),
                (t.until_on + 1 + time '12:00') at time zone \(zone)
            from unnest(
                \(past.map(\.person))::uuid[], \(past.map(\.stay.schoolID))::uuid[], \(past.map(\.stay.classID))::uuid[],
                \(past.map(\.stay.from))::date[], \(past.map(\.stay.until))::date[]
            ) as t (person_id, school_id, class_id, from_on, until_on)
            left join directory_school s on s.id = t.school_id
            on conflict do nothing
            """,
        ])
    }
}
