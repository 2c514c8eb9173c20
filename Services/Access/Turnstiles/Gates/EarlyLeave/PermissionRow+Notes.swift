import Directory
import Foundation
import Kernel
import Postgres
import Web

extension PermissionRow {
    /// A note for a part of today that takes a pupil out of school after he has come. Access is told no reason for it.
    private struct LeavingNote: Record {
        let pupil: UUID
        let firstLesson: Int
        let note: ExcusedHours.Note
        let places: DayPlaces?
        /// When the first missed lesson begins by today's bells.
        let starts: TimeOfDay?
        let leavesAt: TimeOfDay?
        let writtenBy: UUID?
        let isByStaff: Bool?

        init(row: DatabaseRow) throws {
            pupil = try row["person_id"]
            firstLesson = try row["first_lesson"]
            note = try row["note", as: JSON<ExcusedHours.Note>.self].value
            places = try row["places", as: JSON<DayPlaces>?.self]?.value
            starts = try row["starts"]
            leavesAt = try row["leaves_at"]
            writtenBy = try row["written_by"]
            isByStaff = try row["is_by_staff"]
        }

        func when(at school: UUID, _ visit: Visit) -> String {
            if let leavesAt { return visit.tr("today from %@", leavesAt.text) }
            let absence: ExcusedHours = ExcusedHours(note, on: places?.limited(to: school))
            // Where two classes are concerned, a lesson's number does not say whose it is.
            if let hours = absence.hours, let from = hours.from {
                return hours.until.map { visit.tr("today from %@ to %@", from.text, $0.text) } ?? visit.tr("today from %@", from.text)
            }
            let first: Int = firstLesson
            // Russian has another preposition before «второго».
            var lessons: String = first == 2 ? visit.tr("today from lesson 2 on") : visit.tr("today from lesson %@ on", first)
            if let last = absence.last {
                lessons = last == first ? visit.tr("today for lesson %@", first) : visit.tr("today for lessons %@ to %@", first, last)
            }
            return starts.map { "\(lessons) (\($0.text))" } ?? lessons
        }
    }

    /// Returns a row for each note by which a parent or staff let one of these pupils out of today's lessons.
    static func notes(at school: UUID, of pupils: [ChildRecord], for visit: Visit, in tx: borrowing Transaction) throws -> [PermissionRow] {
        let today: Day = visit.today
        let notes: [LeavingNote] = try tx.records(
            """
            select n.person_id, n.first_lesson, \(PupilsDay.noteJSON) as note, n.leaves_at, n.written_by, n.is_by_staff,
                \(Directory.dayPlaces(of: "n.person_id", on: "\(today)", unlessIn: "n.class_id")) as places,
                coalesce(
                    (select min((lesson ->> 'starts')::time) from class_hours h, jsonb_array_elements(h.lessons) lesson
                    where h.class_id = n.class_id and h.day = n.from_on and (lesson ->> 'number')::integer = n.first_lesson),
                    n.away_from) as starts
            from noted_absence n
            where n.school_id = \(school) and n.until_on = \(today) and n.first_lesson is not null and \(PupilsDay.noteHolds)
            order by n.first_lesson, n.leaves_at, n.id
            """, as: LeavingNote.self)
        let ids: [UUID] = Set(notes.compactMap(\.writtenBy)).sorted()
        let writers: [UUID: PersonRecord] = try ids.isEmpty ? [:] : Directory.people(ids, in: tx)
        return notes.compactMap { (note: LeavingNote) -> PermissionRow? in
            guard let pupil = pupils.first(where: { $0.id == note.pupil }) else { return nil }
            let role: String =
                switch note.isByStaff {
                case true?: visit.tr("permitted by the school")
                case false?: visit.tr("by a parent's note of absence")
                case nil: visit.tr("by a note of absence")
                }
            return PermissionRow(
                who: withClass(name(pupil), of: pupil), when: note.when(at: school, visit),
                source: note.writtenBy.flatMap { writers[$0] }.map { "\(role): \($0.name.initials)" } ?? role, pupil: pupil.id)
        }
    }
}
