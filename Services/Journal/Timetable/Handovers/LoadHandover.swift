import Foundation
import Kernel
import Postgres

/// The record that a teacher's load, or a part of it, was given to another teacher for some days.
struct LoadHandover: Sendable, Equatable {
    let id: UUID
    let school: UUID
    let teacher: UUID
    let successor: UUID
    let from: Day
    /// The successor's last day; nil without a return.
    let until: Day?
    let groups: [UUID]
    let offers: [UUID]
    var isUndone: Bool = false
    /// The gradebooks whose lines or appointments it has replaced; empty until it is stored, and once it is undone.
    var gradebooks: Set<HandedGradebook> = []

    func includes(_ day: Day) -> Bool { from <= day && day <= (until ?? day) }

    /// Returns the return of the load from a day on, as a handover that is not stored.
    func reversed(from day: Day) -> LoadHandover {
        LoadHandover(id: id, school: school, teacher: successor, successor: teacher, from: day, until: nil, groups: groups, offers: [])
    }

    private static func query(_ condition: SQL) -> SQL {
        """
        select id, school_id, from_person_id, to_person_id, from_on, until_on, group_ids, offer_ids,
            undone_at is not null as is_undone, (
                select coalesce(jsonb_agg(distinct
                    jsonb_build_object('group', r.content -> 'group_id', 'subject', r.content -> 'subject')), '[]')
                from load_handover_row r where r.handover_id = load_handover.id and r.source <> 'changes') as gradebooks
        from load_handover where \(condition) order by made_at, id
        """
    }

    private static func rows(_ condition: SQL, in tx: borrowing Transaction) throws -> [LoadHandover] {
        try tx.records(query(condition)) { row in
            try LoadHandover(
                id: row["id"], school: row["school_id"], teacher: row["from_person_id"], successor: row["to_person_id"],
                from: row["from_on"], until: row["until_on"], groups: row["group_ids"], offers: row["offer_ids"],
                isUndone: row["is_undone"], gradebooks: Set(row["gradebooks", as: JSON<[HandedGradebook]>.self].value))
        }
    }

    static func find(_ id: UUID, school: UUID, in tx: borrowing Transaction) throws -> LoadHandover? {
        try rows("id = \(id) and school_id = \(school)", in: tx).first
    }

    /// Returns a school's handovers that begin on a day or later and are not undone, the oldest first.
    static func standing(at school: UUID, since day: Day, in tx: borrowing Transaction) throws -> [LoadHandover] {
        try rows(isStanding(at: school, since: day), in: tx)
    }

    /// Returns the query of ``standing(at:since:in:)``, for a page that sends it with others.
    static func standingQuery(at school: UUID, since day: Day) -> SQL { query(isStanding(at: school, since: day)) }

    private static func isStanding(at school: UUID, since day: Day) -> SQL {
        "school_id = \(school) and from_on >= \(day) and undone_at is null"
    }

    /// Returns a school's handovers that begin on a day or later, undone ones included, the oldest first.
    static func all(at school: UUID, since day: Day, in tx: borrowing Transaction) throws -> [LoadHandover] {
        try rows("school_id = \(school) and from_on >= \(day)", in: tx)
    }

    func insert(by person: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into load_handover (id, school_id, from_person_id, to_person_id, from_on, until_on, group_ids, offer_ids,
                made_by, made_at)
            values (\(id), \(school), \(teacher), \(successor), \(from), \(until), \(groups), \(offers), \(person), \(now))
            """)
    }

    func markUndone(at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute("delete from load_handover_row where handover_id = \(id)")
        try tx.execute("update load_handover set undone_at = \(now) where id = \(id)")
    }

    /// Returns the identifier that these gradebooks' own record gets.
    func id(ofPart part: Set<UUID>) -> UUID { .derived(from: id, part.sorted().map(\.text).joined(separator: " ")) }

    /// Gives some gradebooks a record of their own, with the rows that undo it, and returns that record.
    func detach(_ part: Set<HandedGradebook>, in tx: borrowing Transaction) throws -> LoadHandover {
        let new: UUID = id(ofPart: Set(part.map(\.id)))
        let books: [HandedGradebook] = Array(part)
        let own: [UUID] = Set(books.map(\.group)).sorted()
        let leaving: [UUID] = own.filter { group in !gradebooks.subtracting(part).contains { $0.group == group } }
        let courses: [UUID] = try tx.rows(
            "select distinct offer_id from course_period where offer_id = any(\(offers)) and group_id = any(\(leaving))", as: UUID.self)
        try tx.execute(
            """
            insert into load_handover (id, school_id, from_person_id, to_person_id, from_on, until_on, group_ids, offer_ids,
                are_offers_moved, made_by, made_at)
            select \(new), school_id, from_person_id, to_person_id, from_on, until_on, \(own)::uuid[], \(courses)::uuid[],
                are_offers_moved, made_by, made_at
            from load_handover where id = \(id)
            """)
        let otherGroups: [UUID] = groups.filter { !leaving.contains($0) }
        let otherOffers: [UUID] = offers.filter { !courses.contains($0) }
        try tx.execute("update load_handover set group_ids = \(otherGroups), offer_ids = \(otherOffers) where id = \(id)")
        try tx.execute(
            """
            update load_handover_row set handover_id = \(new)
            where handover_id = \(id) and ((content ->> 'group_id')::uuid = any(\(leaving))
                or ((content ->> 'group_id')::uuid, coalesce(content ->> 'was_subject', content ->> 'subject')) in (
                    select * from unnest(\(books.map(\.group))::uuid[], \(books.map(\.subject))::text[])))
            """)
        try tx.execute(
            """
            update curriculum_item set handover_ids = array_append(handover_ids, \(new)::uuid)
            where school_id = \(school) and \(id) = any(handover_ids)
            """)
        return LoadHandover(
            id: new, school: school, teacher: teacher, successor: successor, from: from, until: until, groups: own, offers: courses,
            gradebooks: part)
    }

    /// Names the successor in the offers of courses whose handover has begun, and the teacher again where it is over.
    static func followOffers(at school: UUID, on today: Day, in tx: borrowing Transaction) throws {
        let holds: SQL = "(undone_at is null and from_on <= \(today) and coalesce(until_on, \(today)) >= \(today))"
        let due: [LoadHandover] = try rows(
            "school_id = \(school) and offer_ids <> '{}' and are_offers_moved <> \(holds)", in: tx)
        let begun: [LoadHandover] = due.filter { !$0.isUndone && $0.includes(today) }
        for over in due.reversed() where !begun.contains(over) { try over.moveOffers(false, in: tx) }
        for handover in begun { try handover.moveOffers(true, in: tx) }
    }

    private func moveOffers(_ isMoved: Bool, in tx: borrowing Transaction) throws {
        try tx.execute("update load_handover set are_offers_moved = \(isMoved) where id = \(id)")
        try tx.execute(
            """
            update course_offer set teacher_id = \(isMoved ? successor : teacher)
            where id = any(\(offers)) and teacher_id = \(isMoved ? teacher : successor)
            """)
    }

    /// Counts the lessons of these days and groups that somebody has written down, and returns the last one's day.
    func lessons(
        recordedBy person: UUID, in subjects: Set<String>, _ timetable: SchoolTimetable, today: Day,
        in tx: borrowing Transaction
    ) throws -> (count: Int, last: Day)? {
        let journals: [UUID] = Set(groups + groups.flatMap(timetable.classes(of:))).sorted()
        let days: [Day] = try tx.rows(
            """
            select day from lesson
            where class_id = any(\(journals)) and day between \(from) and \(min(until ?? today, today))
                and coalesce(group_id, class_id) = any(\(groups)) and recorded_by = \(person)
                and subject = any(\(subjects.sorted()))
            """, as: Day.self)
        return days.max().map { (days.count, $0) }
    }
}
