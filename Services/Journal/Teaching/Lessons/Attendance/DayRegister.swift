import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What teachers, door lists and tills have recorded about who was at school on a day.
struct DayRegister: Sendable {
    typealias Cell = (state: AttendanceState, reason: AbsenceReason?)

    /// A press on the door list of an extended-day group.
    struct Press: Sendable {
        let child: UUID
        let school: UUID
        /// Nil if it says that the child does not attend.
        let kind: PresenceKind?
        let second: Int
        let teacher: UUID
    }

    /// By lesson ID and pupil ID. His own mark or a press on him stands for «present», unless he has an attendance entry too.
    private(set) var cells: [UUID: [UUID: Cell]] = [:]
    /// When the class teacher saw a pupil who has passed no gate, by school ID and pupil ID.
    private(set) var sightings: [UUID: [UUID: TimeOfDay]] = [:]
    /// The presses that stand, by the meeting's lesson ID and in the order in which they were made.
    private(set) var presses: [UUID: [Press]] = [:]
    /// The purchases at tills, by school ID and buyer ID.
    private(set) var purchases: [UUID: [UUID: [PresenceRecord]]] = [:]
    /// The pupils who have a mark that was not given ahead, by lesson ID.
    private var marked: [UUID: Set<UUID>] = [:]
    /// When teachers said of pupils that they are in a lesson, by lesson ID and pupil ID.
    private var seen: [UUID: [UUID: Date]] = [:]
    /// When each lesson's register was called, and whether that call is conclusive.
    private var calls: [UUID: (at: Date, isConclusive: Bool)] = [:]
    /// When each lesson last got an absence or lost one.
    private var touches: [UUID: Date] = [:]
    /// The lessons that have a mark or an attendance entry, or were saved after their start.
    private var held: Set<UUID> = []
    private let day: Day
    private let zone: SchoolZone

    private static let pressKinds: [String: PresenceKind] = [
        "here": .doorList, "lessons": .sentToLessons, "collected": .pickup, "alone": .pickup,
    ]

    /// - Parameter buyers: the people whose purchases are read.
    init(of lessons: [UUID], at schools: [UUID], buyers: [UUID], on day: Day, _ zone: SchoolZone, in tx: borrowing Transaction) throws {
        self.day = day
        self.zone = zone
        let rows: [Row] = try tx.records(Self.query(of: lessons, at: schools, buyers: buyers, on: day), as: Row.self)
        for row in rows { add(row) }
    }

    static func query(of lessons: [UUID], at schools: [UUID], buyers: [UUID], on day: Day) -> SQL {
        """
        select state as kind, lesson_id, person_id, reason, noted_at as moment, null::uuid as school_id, null::uuid as teacher_id,
            0 as step
        from attendance where lesson_id = any(\(lessons)) and (state <> 'present' or seen_at is null)
        union all
        select 'seen', lesson_id, person_id, null, seen_at, null, null, 0 from attendance
        where lesson_id = any(\(lessons)) and seen_at is not null and state in ('present', 'late')
        union all
        select 'mark', lesson_id, case when given_at >= (select called_at from lesson where id = lesson_id) then person_id end, null,
            null, null, null, 0
        from mark where lesson_id = any(\(lessons)) and not ended
        union all
        select 'lesson', id, null, case when is_call_conclusive then 'conclusive' end, greatest(register_called_at, all_present_at),
            null, null, 0
        from lesson where id = any(\(lessons)) and num_nonnulls(called_at, register_called_at) > 0
        union all
        select 'sighting', null, person_id, null, seen_at, school_id, null, 0 from sighting
        where school_id = any(\(schools)) and day = \(day) and cancelled_at is null
        union all
        select 'purchase', null, person_id, null, sold_at, school_id, null, 0 from till_purchase
        where person_id = any(\(buyers)) and day = \(day) and not is_undone
        union all
        select 'press', lesson_id, person_id, kind, happened_at, school_id, pressed_by, step from door_press
        where school_id = any(\(schools)) and day = \(day) and not undone
        order by step, moment
        """
    }

    private struct Row: Record {
        let kind: String
        let lesson: UUID?
        let person: UUID?
        /// The reason of an absence, the kind of a press, or a word for a conclusive call.
        let reason: String?
        let moment: Date?
        let school: UUID?
        let teacher: UUID?

        init(row: DatabaseRow) throws {
            kind = try row["kind"]
            lesson = try row["lesson_id"]
            person = try row["person_id"]
            reason = try row["reason"]
            moment = try row["moment"]
            school = try row["school_id"]
            teacher = try row["teacher_id"]
        }
    }

    private mutating func add(_ row: Row) {
        if let school = row.school, let person = row.person, let moment = row.moment {
            if let lesson = row.lesson, let teacher = row.teacher {
                let kind: PresenceKind? = row.reason.flatMap { Self.pressKinds[$0] }
                let press = Press(child: person, school: school, kind: kind, second: zone.second(of: moment), teacher: teacher)
                presses[lesson, default: []].append(press)
            } else if row.kind == "purchase" {
                purchases[school, default: [:]][person, default: []].append(PresenceRecord(.purchase, at: moment, zone))
            } else {
                sightings[school, default: [:]][person] = zone.timeOfDay(of: moment)
            }
            return
        }
        guard let lesson = row.lesson else { return }
        held.insert(lesson)
        let state: AttendanceState = AttendanceState(rawValue: row.kind) ?? .present
        if let moment = row.moment {
            if row.kind == "lesson" { calls[lesson] = (moment, row.reason != nil) }
            if row.kind == "seen", let pupil = row.person { seen[lesson, default: [:]][pupil] = moment }
            if row.kind == "present" || state.isAbsence { touches[lesson] = max(moment, touches[lesson] ?? moment) }
        }
        if row.kind == "mark", let pupil = row.person { marked[lesson, default: []].insert(pupil) }
        // An absence that was undone leaves the state «present», and says no more than an empty cell.
        guard let pupil = row.person, row.kind != "present", state != .present || cells[lesson]?[pupil] == nil else { return }
        cells[lesson, default: [:]][pupil] = (state, RegisterSign.reason(row.reason.flatMap(AbsenceReason.init), of: state))
    }

    func hasMark(_ pupil: UUID, in lesson: UUID) -> Bool { marked[lesson]?.contains(pupil) == true }

    /// Returns the second of the day at which the teacher said that a pupil is in a lesson.
    func seenSecond(of pupil: UUID, in lesson: UUID) -> Int? { seen[lesson]?[pupil].map(zone.second) }

    /// Returns what is written in a lesson about the class as a whole. What was said before the bell is only a plan.
    func state(of lesson: UUID, starting starts: TimeOfDay) -> PupilDay.Register {
        guard held.contains(lesson) else { return .untouched }
        let begins: Date = zone.date(day, starts)
        if let call = calls[lesson], call.at >= begins { return call.isConclusive ? .conclusive : .called }
        return touches[lesson].map { $0 >= begins } == true ? .touched : .held
    }

    /// Returns a lesson with a pupil's own cell. ``PupilDay/readingEmptyCells(before:)`` decides what an empty one means.
    ///
    /// - Parameter isListed: false if his empty cell says nothing, because he may be in another class.
    func lesson(_ key: LessonKey, _ bell: SchoolTimetable.Bell, of pupil: UUID, id: UUID, isListed: Bool) -> PupilDay.Lesson {
        let cell: Cell? = cells[id]?[pupil]
        return PupilDay.Lesson(
            number: key.number, starts: bell.starts, ends: bell.ends, state: cell?.state, reason: cell?.reason, key: key,
            hasMark: hasMark(pupil, in: id), register: cell == nil && isListed ? state(of: id, starting: bell.starts) : nil,
            seenSecond: seenSecond(of: pupil, in: id))
    }
}
