import Events
import Foundation
import Kernel
import Postgres

/// What teachers have said about who was in the lessons of a day.
struct DayRegister: Sendable {
    typealias Cell = (state: AttendanceState, reason: AbsenceReason?)

    /// By lesson ID and pupil ID. A pupil's own mark stands for «present», unless it was given ahead or he has an attendance entry too.
    private(set) var cells: [UUID: [UUID: Cell]] = [:]
    /// When the class teacher saw a pupil who has passed no gate, by school ID and pupil ID.
    private(set) var sightings: [UUID: [UUID: TimeOfDay]] = [:]
    /// When each lesson last got an absence or «Все были».
    private var rollCalls: [UUID: Date] = [:]
    /// The lessons that have a mark or an attendance entry, or were saved after their start.
    private var held: Set<UUID> = []
    private let day: Day
    private let zone: SchoolZone

    init(of lessons: [UUID], at schools: [UUID], on day: Day, _ zone: SchoolZone, in tx: borrowing Transaction) throws {
        self.day = day
        self.zone = zone
        let rows: [(String, UUID, UUID?, String?, Date?)] = try tx.rows(
            """
            select state, lesson_id, person_id, reason, noted_at from attendance where lesson_id = any(\(lessons))
            union all
            select 'mark', lesson_id, case when given_at >= (select called_at from lesson where id = lesson_id) then person_id end, null, null
            from mark where lesson_id = any(\(lessons)) and not ended
            union all
            select 'lesson', id, null, null, all_present_at from lesson where id = any(\(lessons)) and called_at is not null
            union all
            select 'sighting', school_id, person_id, null, seen_at from sighting
            where school_id = any(\(schools)) and day = \(day) and cancelled_at is null
            """, as: String.self, UUID.self, UUID?.self, String?.self, Date?.self)
        for (kind, place, pupil, reason, moment) in rows {
            if kind == "sighting", let pupil {
                sightings[place, default: [:]][pupil] = moment.map { zone.timeOfDay(of: $0) }
                continue
            }
            held.insert(place)
            let state: AttendanceState = AttendanceState(rawValue: kind) ?? .present
            if let moment, kind == "lesson" || state == .absent || state == .excused {
                rollCalls[place] = max(moment, rollCalls[place] ?? moment)
            }
            // An absence that was undone leaves the state «present», and says no more than an empty cell.
            guard let pupil, kind != "present", kind != "mark" || cells[place]?[pupil] == nil else { continue }
            cells[place, default: [:]][pupil] = (state, RegisterSign.reason(reason.flatMap(AbsenceReason.init), of: state))
        }
    }

    /// Whether a pupil's empty cell says that he was in a lesson.
    ///
    /// It does once the teacher has said during the lesson who is absent. A classmate's mark or a topic does not outrank the gates.
    ///
    /// - Parameter isWatched: whether the gates would report his entry, now or when their data arrive.
    func impliesPresence(in lesson: UUID, _ bell: SchoolTimetable.Bell, _ passages: [PupilDay.Passage], isWatched: Bool) -> Bool {
        if let moment = rollCalls[lesson], moment >= zone.date(day, bell.starts) { return true }
        return held.contains(lesson) && (passages.last { $0.time < bell.ends }?.isEntering ?? !isWatched)
    }
}
