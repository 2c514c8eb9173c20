import Directory
import Foundation
import Kernel
import Postgres

/// What decides whether a pupil to whom the early-leave rule applies may go out on one day.
struct PupilsDay: Sendable, Equatable {
    struct Lesson: Codable, Sendable, Equatable, ClassLesson {
        let number: Int
        let starts: TimeOfDay
        let ends: TimeOfDay
        /// The group of the class that has the lesson; nil for the whole class.
        var groupID: UUID?
        /// The keys of its teachers' names, substitutes included. They count only without ``teacherIDs``.
        var teachers: [UUID]?
        /// Nil in a lesson that was published or stored without them.
        var teacherIDs: [UUID]?
        /// Nil in a lesson that was stored without it, as is ``subject``.
        var id: UUID?
        var subject: String?

        var outline: LessonOutline { LessonOutline(id: id, subject: subject, groupID: groupID) }

        /// Returns the key of a teacher, whom Journal names by initials and surname, or a namesake in full. No name is stored here.
        static func key(ofTeacher name: String, at school: UUID) -> UUID { .derived(from: school, name.filter(\.isLetter)) }
    }

    /// The JSON of the row `n` of `noted_absence`, as an `ExcusedHours.Note`.
    static let noteJSON: SQL = """
        jsonb_build_object('classID', n.class_id, 'first', n.first_lesson, 'last', n.last_lesson,
            'from', left(n.away_from::text, 5), 'until', left(n.away_until::text, 5))
        """

    /// The condition that the row `n` of `noted_absence` lets a pupil out, for the gates and the guard's list alike.
    ///
    /// For a part of a day, its writer must be allowed to take the child. A staff entry with a last lesson only records what was missed.
    static let noteHolds: SQL = """
        (not n.ended and (n.last_lesson is null or n.is_by_staff is not true) and (n.first_lesson is null and n.last_lesson is null
            or \(Directory.giverMayRelease("n.written_by", about: "n.person_id", on: "n.from_on"))))
        """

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

    /// The pupil's lessons in the class in which he began the day, in any order.
    var lessons: [Lesson]
    var absences: [ExcusedHours] = []
    /// The earliest time from which a parent or staff have permitted the pupil to leave.
    var permittedFrom: TimeOfDay?
    var trips: [Trip] = []
    var afternoon: Afternoon = Afternoon()
    /// His own lessons in the new class on the day of a move. They hold him by themselves, so he may go home in a long gap.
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

    func isExcused(from lesson: Lesson) -> Bool { absences.contains { $0.covers(lesson.number, starts: lesson.starts, ends: lesson.ends) } }

    private func exit(from lessons: [Lesson], at time: TimeOfDay) -> Exit {
        guard let first = lessons.map(\.starts).min(), time >= first.adding(minutes: -Self.minutesBeforeLessons),
            let next = lessons.filter({ time < $0.ends }).min(by: { $0.starts < $1.starts })
        else { return .free }
        if let permittedFrom, permittedFrom <= time { return .permitted }
        if trips.contains(where: { $0.letsOut(at: time) }) { return .permitted }
        return isExcused(from: next) ? .permitted : .held
    }
}

extension PupilsDay {
    /// Takes the lessons that are held at school from a pupil's day.
    ///
    /// He may keep to the hours of the class in which he began the day even if its lessons are not his, so those always count.
    init(_ day: DayOfPupil<Lesson>) {
        func atSchool(_ part: DayOfPupil<Lesson>.Part?) -> [Lesson] { part.flatMap { $0.learning.isAtHome ? nil : $0.lessons } ?? [] }
        self.init(
            lessons: atSchool(day.former ?? day.ordered), absences: day.excused,
            laterLessons: day.former != nil && day.ordered?.isOwn == true ? atSchool(day.ordered) : [])
    }

    /// Reads a pupil's day with one statement, one for the calendar, and more where the class is divided or groups meet.
    ///
    /// - Returns: nil when the rule does not apply to this person, or he is kept at home that day.
    static func of(_ person: UUID, at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> PupilsDay? {
        let found = try tx.records(
            """
            select p.class_id, r.last_grade, \(Directory.dayPlaces(of: "p.person_id", on: "p.day", unlessIn: "p.class_id")) as places,
                (select jsonb_object_agg(h.class_id, h.lessons) from class_hours h
                where h.day = p.day and h.school_id = r.school_id
                    and h.class_id = any(array(select class_id from \(Directory.places(of: "p.person_id", on: "p.day")) own))) as lessons,
                exists (select from class_hours g where g.school_id = r.school_id and g.day = p.day and g.meetings <> '[]') as has_meetings,
                (select c.grade from \(Directory.pupilsInClasses) c where c.person_id = p.person_id and c.class_id = p.class_id) as grade,
                least(
                    (select min(l.from_time) from leave_permission l
                    where l.person_id = p.person_id and l.day = p.day and l.school_id = r.school_id and l.withdrawn_at is null
                        and \(LeavePermission.holds)),
                    (select min(n.leaves_at) from noted_absence n
                    where n.person_id = p.person_id and n.school_id = r.school_id and n.until_on = p.day and \(noteHolds))
                ) as permitted_from,
                (select jsonb_agg(\(noteJSON)) from noted_absence n
                where n.person_id = p.person_id and n.school_id = r.school_id and p.day between n.from_on and n.until_on
                    and n.leaves_at is null and \(noteHolds)) as notes,
                (select jsonb_agg(jsonb_build_object(
                    'leaves', case when t.from_on = p.day then to_char(t.leaves_at, 'HH24:MI') end,
                    'returns', case when t.until_on = p.day then to_char(t.returns_at, 'HH24:MI') end))
                from trip_place t
                where t.person_id = p.person_id and t.school_id = r.school_id and p.day between t.from_on and t.until_on
                    and not t.ended) as trips
            from (select \(person)::uuid as person_id, \(day)::date as day,
                \(Directory.classID(of: "\(person)", at: "\(school)", on: "\(day)::date")) as class_id offset 0) p
            join early_leave_rule r on r.school_id = \(school)
            where p.class_id is not null
            """, as: Stored.self)
        guard let read = found.first else { return nil }
        let grade = try read.grade ?? Directory.schoolClass(read.classID, in: tx)?.name.grade
        guard EarlyLeaveRule.covers(grade: grade, lastGrade: read.lastGrade) else { return nil }
        let calendar: SchoolDays = try Directory.schoolDays(of: school, in: tx)
        let places: DayPlaces = read.places ?? DayPlaces(of: person, on: day, in: DayPlaces.Place(schoolID: school, classID: read.classID))
        let his = try DayOfPupil<Lesson>(places.limited(to: school), seenAt: [school], notes: read.notes) { place, groupsOn in
            let lessons: [Lesson] = read.lessons[place.classID.text] ?? []
            let isDivided: Bool = lessons.contains { $0.groupID != nil }
            let groups: [UUID: [UUID: String]] = try Directory.groups(beside: isDivided ? [person] : [], on: groupsOn, in: tx)
            return DayOfPupil<Lesson>.ClassFacts(lessons: lessons, groups: groups[person] ?? [:], calendar: calendar)
        }
        guard [his.former, his.ordered].contains(where: { $0?.learning.isAtHome == false }) else { return nil }
        var own = PupilsDay(his)
        own.permittedFrom = read.permittedFrom
        own.trips = read.trips
        if read.hasMeetings { own.afternoon = try Afternoon.of([person], at: school, on: day, in: tx)[person] ?? Afternoon() }
        return own
    }

    /// What the gate's statement returns.
    private struct Stored: Record {
        let classID: UUID
        let grade: Int?
        let lastGrade: Int
        let places: DayPlaces?
        /// The lessons of each of his classes, by its identifier.
        let lessons: [String: [Lesson]]
        let hasMeetings: Bool
        let permittedFrom: TimeOfDay?
        let notes: [ExcusedHours.Note]
        let trips: [Trip]

        init(row: DatabaseRow) throws {
            classID = try row["class_id"]
            grade = try row["grade"]
            lastGrade = try row["last_grade"]
            places = try row["places", as: JSON<DayPlaces>?.self]?.value
            lessons = try row["lessons", as: JSON<[String: [Lesson]]>?.self]?.value ?? [:]
            hasMeetings = try row["has_meetings"]
            permittedFrom = try row["permitted_from"]
            notes = try row["notes", as: JSON<[ExcusedHours.Note]>?.self]?.value ?? []
            trips = try row["trips", as: JSON<[Trip]>?.self]?.value ?? []
        }
    }
}
