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
    /// Whether the order that begins the stay has not been carried out yet.
    public internal(set) var isComing: Bool = false

    public var days: DayRange { DayRange(from: from, until: until) }

    public func includes(_ day: Day) -> Bool { days.includes(day) }

    /// Whether the stay lasted a day; false for a class that was entered and left on the same day.
    fileprivate var lasted: Bool { !days.isEmpty }
}

extension Directory {
    /// Every stay in these classes, past and present, oldest first.
    ///
    /// - Parameter includingComing: whether orders for later days count, so that the present stay may have a last day and others
    ///   may follow it. Ask so about a future day, and never to give somebody a right.
    public static func stays(inClasses classes: [UUID], includingComing: Bool = false, in tx: borrowing Transaction) throws -> [ClassStay] {
        try placements(where: "s.class_id", isAmong: classes, includingComing: includingComing, in: tx).filter(\.lasted)
    }

    /// Every stay of these pupils, past and present, oldest first.
    ///
    /// - Parameter includingComing: whether orders for later days count, as in `stays(inClasses:)`.
    public static func stays(ofPupils pupils: [UUID], includingComing: Bool = false, in tx: borrowing Transaction) throws -> [ClassStay] {
        try placements(of: pupils, includingComing: includingComing, in: tx).filter(\.lasted)
    }

    /// Every class that these pupils were put in, oldest first, those that they left on the same day included.
    static func placements(of pupils: [UUID], includingComing: Bool = false, in tx: borrowing Transaction) throws -> [ClassStay] {
        try placements(where: "s.person_id", isAmong: pupils, includingComing: includingComing, in: tx)
    }

    /// The statement is the same with and without coming stays, so that a read answers the second question from its memory.
    private static func placements(
        where column: SQL, isAmong ids: [UUID], includingComing: Bool, in tx: borrowing Transaction
    ) throws -> [ClassStay] {
        guard !ids.isEmpty else { return [] }
        return try tx.records(
            """
            select s.person_id, s.school_id, s.class_id, s.from_on, s.until_on, s.phase
            from unnest(\(ids.withoutRepeats)::uuid[]) as asked (id)
            cross join lateral (select * from directory_stay s where \(column) = asked.id offset 0) s
            order by s.phase <> 'past', case when s.phase = 'past' then s.until_on end, s.phase = 'coming', s.person_id, s.position
            """
        ) { row -> ClassStay? in
            let phase: String = try row["phase"]
            guard includingComing || phase != "coming" else { return nil }
            return try ClassStay(
                personID: row["person_id"], schoolID: row["school_id"], classID: row["class_id"], from: row["from_on"],
                until: includingComing || phase == "past" ? row["until_on", as: Day?.self] : nil, isComing: phase == "coming")
        }.compactMap(\.self)
    }

    /// Replaces the pupils' dates with those that their events name.
    ///
    /// A trigger builds `directory_stay` from these tables, which hold moments. A day is stored as its noon, which is the same day in
    /// every zone of the country, so it stays right when the school's zone arrives later.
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
