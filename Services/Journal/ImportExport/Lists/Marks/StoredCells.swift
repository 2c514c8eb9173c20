import Events
import Foundation
import Kernel
import Postgres

/// What the gradebooks hold already for the pupils, subjects and days of a file.
struct StoredCells {
    /// A pupil's lessons of one subject on one day.
    struct PupilDay: Hashable {
        let pupil: UUID
        let day: Day
        let subject: String
    }

    struct Seat: Hashable {
        let lesson: UUID
        let pupil: UUID
    }

    private(set) var marks: [PupilDay: [(value: String, work: LessonWork)]] = [:]
    /// The marks that a teacher has taken away.
    private(set) var erased: [PupilDay: [String]] = [:]
    /// The works in which a pupil has a mark, had one, or owes one.
    var places: [Seat: Set<Int>] = [:]
    var attendances: [Seat: WriteLessons.Attendance] = [:]
    /// The lessons in whose first work anybody has a mark, had one, or owes one.
    private(set) var marked: Set<UUID> = []
    let works: [UUID: [Int: LessonWork]]

    init(_ days: [PupilDay], lessons: [UUID], school: UUID, in tx: borrowing Transaction) throws {
        works = try LessonWork.all(of: lessons, in: tx)
        guard let first = days.map(\.day).min(), let last = days.map(\.day).max() else { return }
        let pupils: [UUID] = Array(Set(days.map(\.pupil)))
        let subjects: [String] = Array(Set(days.map(\.subject)))
        let written: [UUID] = Array(works.keys)
        // A mark of the same day in another class or group is not given again.
        let given = try tx.records(
            """
            select m.lesson_id, m.person_id, m.place, m.value, m.shown, m.ended, l.day, l.subject
            from mark m join lesson l on l.id = m.lesson_id
            where m.person_id = any(\(pupils)) and l.school_id = \(school) and l.day between \(first) and \(last)
                and l.subject = any(\(subjects))
            order by l.number, m.place, m.part, m.attempt
            """
        ) { row -> (seat: Seat, day: PupilDay, place: Int, value: String, isErased: Bool) in
            try (
                Seat(lesson: row["lesson_id"], pupil: row["person_id"]),
                PupilDay(pupil: row["person_id"], day: row["day"], subject: row["subject"]), row["place"],
                CellMarks.shown(row["value"], row["shown"]), row["ended"]
            )
        }
        for mark in given {
            places[mark.seat, default: []].insert(mark.place)
            if mark.isErased {
                erased[mark.day, default: []].append(mark.value)
            } else {
                marks[mark.day, default: []].append((mark.value, works[mark.seat.lesson]?[mark.place] ?? LessonWork()))
            }
        }
        let owed: [(UUID, UUID, Int)] = try tx.rows(
            "select lesson_id, person_id, place from owed_mark where lesson_id = any(\(written))",
            as: UUID.self, UUID.self, Int.self)
        for (lesson, pupil, place) in owed { places[Seat(lesson: lesson, pupil: pupil), default: []].insert(place) }
        marked = Set(
            try tx.rows(
                "select distinct lesson_id from mark where lesson_id = any(\(written)) and place = \(LessonWork.first)",
                as: UUID.self) + owed.filter { $0.2 == LessonWork.first }.map(\.0))
        let noted = try tx.records(
            """
            select lesson_id, person_id, state, late_minutes, reason from attendance where lesson_id = any(\(written))
            """
        ) { row -> (Seat, WriteLessons.Attendance) in
            let reason: String? = try row["reason"]
            return try (
                Seat(lesson: row["lesson_id"], pupil: row["person_id"]),
                WriteLessons.Attendance(
                    state: AttendanceState(rawValue: row["state"]) ?? .present, minutes: row["late_minutes"],
                    reason: reason.flatMap { AbsenceReason(rawValue: $0) })
            )
        }
        attendances = Dictionary(noted) { first, _ in first }
    }
}
