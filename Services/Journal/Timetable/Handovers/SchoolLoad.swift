import Events
import Foundation
import Kernel
import Postgres

/// Everything that a school's teachers have to teach from a day to the end of the year.
struct SchoolLoad: Sendable {
    /// An appointment that no timetable has made: to a subgroup, a club, a course or a programme.
    struct Appointment: Sendable {
        let teacher: GroupPeople.Teacher
        /// The offer of a course to which the group belongs.
        let offer: UUID?
    }

    /// A course that is offered or running.
    struct Offer: Sendable {
        let id: UUID
        let title: String
        let teacher: UUID
    }

    let timetable: SchoolTimetable
    let year: LoadYear
    let lines: [TimetableLine]
    let changes: [LessonChange]
    private(set) var appointments: [Appointment] = []
    private(set) var offers: [Offer] = []

    init(_ timetable: SchoolTimetable, from first: Day, today: Day, in tx: borrowing Transaction) throws {
        let year: LoadYear = LoadYear(timetable.calendar, today: today)
        let last: Day = max(first, year.days.upperBound)
        self.timetable = timetable
        self.year = year
        lines = timetable.lines(inYearWith: today).withoutRepeats.filter {
            $0.holds(within: first..<(last + 1)) && !year.isOutgoing($0)
        }
        changes = timetable.changes(heldWithin: first...last)
        try readGroups(from: first, to: last, in: tx)
    }

    /// Everybody who has something to teach.
    var teachers: Set<UUID> {
        Set(lines.flatMap(\.teachers)).union(changes.flatMap(\.now.teachers))
            .union(appointments.map(\.teacher.personID)).union(offers.map(\.teacher))
    }

    private mutating func readGroups(from first: Day, to last: Day, in tx: borrowing Transaction) throws {
        let rows: [(appointment: Appointment, kind: String?)] = try tx.records(
            """
            select t.group_id, t.person_id, t.subject, t.from_on, t.until_on, t.by_timetable, p.offer_id, g.kind
            from study_group g
            cross join lateral (select * from study_group_teacher where group_id = g.id and not by_timetable offset 0) t
            left join (
                select own.group_id, own.offer_id, own.until_on from course_offer o join course_period own on own.offer_id = o.id
                where o.school_id = \(timetable.school)) p on p.group_id = g.id
            where g.school_id = \(timetable.school) and not g.ended and coalesce(t.from_on, \(last)) <= \(last)
                and coalesce(least(t.until_on, p.until_on, (select ends_on from programme_group where id = g.id)), \(first)) >= \(first)
            union all
            select o.id, o.teacher_id, o.title, null, null, false, o.id, null from course_offer o
            where o.school_id = \(timetable.school) and not o.ended and exists (
                    select from course_period p
                    where p.offer_id = o.id and p.until_on >= \(first) and (p.group_id is not null or p.decided_at is null))
                and not exists (
                    select from load_handover h
                    where h.school_id = o.school_id and o.id = any(h.offer_ids) and h.from_person_id = o.teacher_id
                        and h.undone_at is null and h.from_on <= \(last) and coalesce(h.until_on, \(first)) >= \(first))
            """
        ) { row in try (Appointment(teacher: GroupPeople.Teacher(row: row), offer: row["offer_id"]), row["kind"]) }
        for (appointment, kind) in rows {
            let teacher: GroupPeople.Teacher = appointment.teacher
            guard let kind = kind.flatMap(GroupKind.init(rawValue:)) else {
                offers.append(Offer(id: teacher.groupID, title: teacher.subject, teacher: teacher.personID))
                continue
            }
            let isOfClass: Bool = [.wholeClass, .subgroup, .merged].contains(kind)
            if !isOfClass || !year.isOutgoing(since: teacher.from) { appointments.append(appointment) }
        }
    }
}
