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

    /// By lesson ID and pupil ID. A pupil's own mark stands for «present», unless it was given ahead or he has an attendance entry too.
    private(set) var cells: [UUID: [UUID: Cell]] = [:]
    /// When the class teacher saw a pupil who has passed no gate, by school ID and pupil ID.
    private(set) var sightings: [UUID: [UUID: TimeOfDay]] = [:]
    /// The presses that stand, by the meeting's lesson ID and in the order in which they were made.
    private(set) var presses: [UUID: [Press]] = [:]
    /// The purchases at tills, by school ID and buyer ID.
    private(set) var purchases: [UUID: [UUID: [PresenceRecord]]] = [:]
    /// The pupils who have a mark that was not given ahead, by lesson ID.
    private var marked: [UUID: Set<UUID>] = [:]
    /// When each lesson last got an absence or «Все были».
    private var rollCalls: [UUID: Date] = [:]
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
        let rows: [Row] = try tx.records(
            """
            select state as kind, lesson_id, person_id, reason, noted_at as moment, null::uuid as school_id, null::uuid as teacher_id,
                0 as step
            from attendance where lesson_id = any(\(lessons))
            union all
            select 'mark', lesson_id, case when given_at >= (select called_at from lesson where id = lesson_id) then person_id end, null,
                null, null, null, 0
            from mark where lesson_id = any(\(lessons)) and not ended
            union all
            select 'lesson', id, null, null, all_present_at, null, null, 0 from lesson where id = any(\(lessons)) and called_at is not null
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
            """, as: Row.self)
        for row in rows { add(row) }
    }

    private struct Row: Record {
        let kind: String
        let lesson: UUID?
        let person: UUID?
        /// The reason of an absence, or the kind of a press.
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
        if let moment = row.moment, row.kind == "lesson" || state == .absent || state == .excused {
            rollCalls[lesson] = max(moment, rollCalls[lesson] ?? moment)
        }
        if row.kind == "mark", let pupil = row.person { marked[lesson, default: []].insert(pupil) }
        // An absence that was undone leaves the state «present», and says no more than an empty cell.
        guard let pupil = row.person, row.kind != "present", row.kind != "mark" || cells[lesson]?[pupil] == nil else { return }
        cells[lesson, default: [:]][pupil] = (state, RegisterSign.reason(row.reason.flatMap(AbsenceReason.init), of: state))
    }

    func hasMark(_ pupil: UUID, in lesson: UUID) -> Bool { marked[lesson]?.contains(pupil) == true }

    /// Whether the teacher has said, since a lesson began, who is absent from it.
    func isCalled(_ lesson: UUID, starting starts: TimeOfDay) -> Bool { rollCalls[lesson].map { $0 >= zone.date(day, starts) } ?? false }

    /// Returns a lesson with what the register says of a pupil.
    ///
    /// - Parameter passages: his passages; nil if his empty cell says nothing, because he may be in another class.
    func lesson(
        _ key: LessonKey, _ bell: SchoolTimetable.Bell, of pupil: UUID, id: UUID, _ passages: [PupilDay.Passage]?, isWatched: Bool
    ) -> PupilDay.Lesson {
        let cell: Cell? = cells[id]?[pupil]
        let isImplied: Bool = cell == nil && passages.map { impliesPresence(in: id, bell, $0, isWatched: isWatched) } == true
        return PupilDay.Lesson(
            number: key.number, starts: bell.starts, ends: bell.ends, state: cell?.state ?? (isImplied ? .present : nil),
            reason: cell?.reason, key: key, hasMark: hasMark(pupil, in: id),
            isByGateAlone: isImplied && !isCalled(id, starting: bell.starts) && passages?.contains { $0.time < bell.ends } == true)
    }

    /// Whether a pupil's empty cell says that he was in a lesson.
    ///
    /// It does once the teacher has said during the lesson who is absent. A classmate's mark or a topic does not outrank the gates.
    ///
    /// - Parameter isWatched: whether the gates would report his entry, now or when their data arrive.
    private func impliesPresence(in lesson: UUID, _ bell: SchoolTimetable.Bell, _ passages: [PupilDay.Passage], isWatched: Bool) -> Bool {
        if isCalled(lesson, starting: bell.starts) { return true }
        return held.contains(lesson) && (passages.last { $0.time < bell.ends }?.isEntering ?? !isWatched)
    }
}
