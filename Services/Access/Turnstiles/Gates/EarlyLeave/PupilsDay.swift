import Directory
import Foundation
import Kernel
import Postgres

/// What decides whether a pupil to whom the early-leave rule applies may go out on one day.
struct PupilsDay: Sendable, Equatable {
    struct Lesson: Codable, Sendable, Equatable {
        let number: Int
        let starts: TimeOfDay
        let ends: TimeOfDay
        /// The group of the class that has the lesson; nil for the whole class.
        var groupID: UUID?
        /// The keys of its teachers, substitutes included.
        var teachers: [UUID]?
        /// Nil in a copy that an older version has stored, as is ``subject``.
        var id: UUID?
        var subject: String?

        /// The numbers of a class's lessons. Any other is a meeting's.
        static let numbersByBell: Range<Int> = 0..<15

        /// Returns the key of a teacher, whom Journal names by initials and surname, or a namesake in full. No name is stored here.
        static func key(ofTeacher name: String, at school: UUID) -> UUID { .derived(from: school, name.filter(\.isLetter)) }
    }

    /// The range of lessons that a parent's note says the pupil will miss; a nil end is open.
    struct Absence: Codable, Sendable, Equatable {
        struct Hours: Codable, Sendable, Equatable {
            let from: TimeOfDay?
            let until: TimeOfDay?
        }

        var first: Int?
        var last: Int?
        /// The note's hours on the day of a move, or if the pupil spends its day in another class of the school than it names.
        /// Nil otherwise, and for a whole day.
        var move: Hours?

        /// The JSON of the row `n` of `noted_absence`.
        static let json: SQL = """
            jsonb_build_object('first', n.first_lesson, 'last', n.last_lesson, 'move',
                case when n.away_from is not null or n.away_until is not null then (
                    select jsonb_build_object('from', left(n.away_from::text, 5), 'until', left(n.away_until::text, 5))
                    where exists (select from \(Directory.daysOfMoves) m where m.person_id = n.person_id and m.day = n.from_on offset 0)
                        or n.class_id <> \(Attending.classID(of: "n.person_id", at: "n.school_id", on: "n.from_on"))) end)
            """

        /// Nil where the numbers decide.
        var hours: MissedHours? { MissedHours(firstLesson: first, from: move?.from, lastLesson: last, until: move?.until) }

        func covers(_ lesson: Lesson) -> Bool {
            if let hours, Lesson.numbersByBell.contains(lesson.number) { return hours.overlap(starts: lesson.starts, ends: lesson.ends) }
            return (first ?? .min) <= lesson.number && lesson.number <= (last ?? .max)
        }
    }

    /// The hours of a trip on this day; nil where it begins on an earlier day or ends on a later one.
    struct Trip: Codable, Sendable, Equatable {
        var leaves: TimeOfDay?
        var returns: TimeOfDay?

        func letsOut(at time: TimeOfDay) -> Bool {
            (leaves ?? time).adding(minutes: -TripPlace.minutesToGather) <= time && time <= returns ?? time
        }
    }

    enum Exit: Sendable, Equatable {
        /// The pupil's lessons and groups are over, or begin much later.
        case free
        /// The pupil may leave by a permission, by a parent's note, with a trip, or because his group has released him.
        case permitted
        case held
    }

    /// How long before the first lesson the rule starts, so a second-shift pupil may go home after a morning club.
    static let minutesBeforeLessons = 60

    /// The pupil's own lessons, in any order.
    var lessons: [Lesson]
    var absences: [Absence] = []
    /// The earliest time from which a permission lets the pupil leave.
    var permittedFrom: TimeOfDay?
    var trips: [Trip] = []
    var afternoon: Afternoon = Afternoon()
    /// His lessons in the new class on the day of a move to a later shift. They hold him by themselves, so he may go home in the gap.
    var laterLessons: [Lesson] = []

    /// A meeting of a group holds a pupil as a day's lessons do, but by itself: he may go home in a long gap before it.
    func exit(at time: TimeOfDay) -> Exit {
        let byLessons: Exit = exit(from: lessons, at: time)
        guard byLessons == .free else { return byLessons }
        let byLaterLessons: Exit = exit(from: laterLessons, at: time)
        guard byLaterLessons == .free else { return byLaterLessons }
        let isAlone: Bool = afternoon.aloneFrom.map { $0 <= time } ?? false
        let exits: [Exit] = meetings.map { meeting in
            let usual: Exit = exit(from: [meeting], at: time)
            return usual == .held && (isAlone || afternoon.release(from: meeting) != nil) ? .permitted : usual
        }
        return [Exit.held, .permitted].first(where: exits.contains) ?? .free
    }

    /// The meetings of his groups. One before his lessons is numbered before them, so a note about the last lessons does not cover it.
    var meetings: [Lesson] {
        afternoon.meetings.map { meeting in
            guard let first = lessons.map(\.starts).min(), meeting.starts < first else { return meeting }
            return Lesson(number: -1, starts: meeting.starts, ends: meeting.ends, id: meeting.id)
        }
    }

    /// Drops the lessons of his class that his own curriculum takes him out of (HM-8).
    mutating func follow(_ curricula: Curricula, of pupil: UUID, on day: Day) {
        func isExempt(_ lesson: Lesson) -> Bool {
            lesson.subject.map { curricula.exempts(pupil, from: $0, in: lesson.groupID, on: day) } ?? false
        }
        lessons.removeAll(where: isExempt)
        laterLessons.removeAll(where: isExempt)
    }

    private func exit(from lessons: [Lesson], at time: TimeOfDay) -> Exit {
        guard let first = lessons.map(\.starts).min(), time >= first.adding(minutes: -Self.minutesBeforeLessons),
            let next = lessons.filter({ time < $0.ends }).min(by: { $0.starts < $1.starts })
        else { return .free }
        if let permittedFrom, permittedFrom <= time { return .permitted }
        if trips.contains(where: { $0.letsOut(at: time) }) { return .permitted }
        return absences.contains { $0.covers(next) } ? .permitted : .held
    }

    /// Reads a pupil's day with one statement, one for the calendar, and more where the class is divided or groups meet.
    /// The day is that of the class in which he began it, with the new class's lessons after a move to a later shift.
    ///
    /// - Returns: nil when the rule does not apply to this person, or he is kept at home that day.
    static func of(_ person: UUID, at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> PupilsDay? {
        let classID = Attending.classID(of: "\(person)", at: "\(school)", on: "\(day)::date")
        let found = try tx.records(
            """
            select h.lessons, h.class_id, r.last_grade, moved.next_id, moved.lessons as next_lessons,
                exists (select from class_hours g where g.school_id = h.school_id and g.day = h.day and g.meetings <> '[]') as has_meetings,
                (select c.grade from \(Directory.pupilsInClasses) c where c.person_id = p.person_id and c.class_id = h.class_id) as grade,
                (select min(l.from_time) from leave_permission l
                where l.person_id = p.person_id and l.day = h.day and l.school_id = h.school_id and l.withdrawn_at is null
                    and \(LeavePermission.holds)) as permitted_from,
                (select jsonb_agg(\(Absence.json)) from noted_absence n
                where n.person_id = p.person_id and n.school_id = h.school_id and h.day between n.from_on and n.until_on
                    and not n.ended) as absences,
                (select jsonb_agg(jsonb_build_object(
                    'leaves', case when t.from_on = h.day then to_char(t.leaves_at, 'HH24:MI') end,
                    'returns', case when t.until_on = h.day then to_char(t.returns_at, 'HH24:MI') end))
                from trip_place t
                where t.person_id = p.person_id and t.school_id = h.school_id and h.day between t.from_on and t.until_on
                    and not t.ended) as trips
            from (select \(person)::uuid as person_id, \(classID) as class_id offset 0) p
            join early_leave_rule r on r.school_id = \(school)
            left join class_hours known on known.class_id = p.class_id and known.day = \(day) and known.school_id = r.school_id
            cross join lateral (select p.class_id, r.school_id, \(day)::date as day, coalesce(known.lessons, '[]') as lessons) h
            left join lateral (
                select m.next_id,
                    (select n.lessons from class_hours n where n.class_id = m.next_id and n.day = m.day) as lessons
                from \(Directory.daysOfMoves) m
                where m.person_id = p.person_id and m.day = h.day and m.former_id = h.class_id limit 1) moved on true
            where p.class_id is not null
            """
        ) { row -> (own: PupilsDay, classID: UUID, grade: Int?, lastGrade: Int, hasMeetings: Bool, nextID: UUID?) in
            let own = try PupilsDay(
                lessons: row["lessons", as: JSON<[Lesson]>.self].value, absences: row["absences", as: JSON<[Absence]>?.self]?.value ?? [],
                permittedFrom: row["permitted_from"], trips: row["trips", as: JSON<[Trip]>?.self]?.value ?? [],
                laterLessons: row["next_lessons", as: JSON<[Lesson]>?.self]?.value ?? [])
            return try (own, row["class_id"], row["grade"], row["last_grade"], row["has_meetings"], row["next_id", as: UUID?.self])
        }
        guard let read = found.first else { return nil }
        let grade = try read.grade ?? Directory.schoolClass(read.classID, in: tx)?.name.grade
        guard EarlyLeaveRule.covers(grade: grade, lastGrade: read.lastGrade) else { return nil }
        let calendar: SchoolDays = try Directory.schoolDays(of: school, in: tx)
        let goesOn: Bool = read.nextID.map { calendar.attendsLaterShift(person, movedFrom: read.classID, to: $0, on: day) } ?? false
        var own = read.own
        if !goesOn { own.laterLessons = [] }
        if calendar.learningDay(day, of: read.classID, pupil: person).isAtHome {
            guard goesOn else { return nil }
            own.lessons = []
        }
        own.follow(calendar.curricula, of: person, on: day)
        if read.hasMeetings { own.afternoon = try Afternoon.of([person], at: school, on: day, in: tx)[person] ?? Afternoon() }
        // In the former class he keeps his subgroups of the day before.
        own.lessons = try inOwnGroups(own.lessons, of: person, on: read.nextID == nil ? day : day - 1, in: tx)
        own.laterLessons = try inOwnGroups(own.laterLessons, of: person, on: day, in: tx)
        return own
    }

    /// Returns the lessons of the whole class and of the pupil's groups. It reads his groups only if the class is divided.
    private static func inOwnGroups(_ lessons: [Lesson], of person: UUID, on day: Day, in tx: borrowing Transaction) throws -> [Lesson] {
        guard lessons.contains(where: { $0.groupID != nil }) else { return lessons }
        let groups: [UUID: String] = try Directory.groups(beside: [person], on: day, in: tx)[person] ?? [:]
        return lessons.filter { lesson in lesson.groupID.map { groups[$0] != nil } ?? true }
    }
}

extension SchoolDays {
    /// Whether a pupil is due at school for his new class's lessons on the day of his move, because it learns in a later shift.
    func attendsLaterShift(_ pupil: UUID, movedFrom former: UUID, to next: UUID, on day: Day) -> Bool {
        // Asked so, only the shifts decide. If the former class has no lessons, the new one's are his all the same.
        dayOfMove(day, from: former, to: next, hasFormerLessons: true, isNotedInFormer: false, isNotedInNew: false) == .inBoth
            && !learningDay(day, of: next, pupil: pupil).isAtHome
    }
}
