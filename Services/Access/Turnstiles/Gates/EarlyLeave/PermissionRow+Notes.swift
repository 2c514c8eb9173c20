import Directory
import Foundation
import Kernel
import Postgres
import Web

extension PermissionRow {
    /// A note by which a pupil may go out today. Access is told no reason for it.
    private struct LeavingNote: Record {
        let pupil: UUID
        let firstLesson: Int?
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
            guard let first = firstLesson else {
                if let until = absence.hours?.until { return visit.tr("today until %@", until.text) }
                return absence.last.map { visit.tr("today until the end of lesson %@", $0) } ?? visit.tr("all day today")
            }
            // Russian has another preposition before «второго».
            var lessons: String = first == 2 ? visit.tr("today from lesson 2 on") : visit.tr("today from lesson %@ on", first)
            if let last = absence.last {
                lessons = last == first ? visit.tr("today for lesson %@", first) : visit.tr("today for lessons %@ to %@", first, last)
            }
            return starts.map { "\(lessons) (\($0.text))" } ?? lessons
        }
    }

    /// The condition that the row `n` of `noted_absence` is listed: one for a part of the day always, another once the pupil has come.
    static func isListed(at school: UUID, on day: Day) -> SQL {
        """
        n.school_id = \(school) and n.until_on >= \(day) and n.from_on <= \(day) and not n.ended
            and (n.first_lesson is not null or n.last_lesson is not null or exists (
                select from presence p where p.person_id = n.person_id and p.school_id = n.school_id and p.day = \(day) offset 0))
        """
    }

    /// Returns a row for each note by which a parent or staff let one of these pupils out of today's lessons.
    static func notes(at school: UUID, of pupils: [ChildRecord], for visit: Visit, in tx: borrowing Transaction) throws -> [PermissionRow] {
        let notes: [LeavingNote] = try tx.records(notesQuery(at: school, on: visit.today), as: LeavingNote.self)
        let ids: [UUID] = Set(notes.compactMap(\.writtenBy)).sorted()
        let writers: [UUID: PersonRecord] = try ids.isEmpty ? [:] : Directory.people(ids, in: tx)
        return notes.compactMap { (note: LeavingNote) -> PermissionRow? in
            guard let pupil = pupils.first(where: { $0.id == note.pupil }) else { return nil }
            let role: String =
                switch note.isByStaff {
                case true?: note.leavesAt == nil ? visit.tr("the school has recorded an absence") : visit.tr("permitted by the school")
                case false?: visit.tr("by a parent's note of absence")
                case nil: visit.tr("by a note of absence")
                }
            return PermissionRow(
                who: withClass(name(pupil), of: pupil), when: note.when(at: school, visit),
                source: note.writtenBy.flatMap { writers[$0] }.map { "\(role): \($0.name.initials)" } ?? role, pupil: pupil.id)
        }
    }

    static func notesQuery(at school: UUID, on today: Day) -> SQL {
        """
        select n.person_id, n.first_lesson, \(PupilsDay.noteJSON) as note, n.leaves_at, n.written_by, n.is_by_staff,
            \(Directory.dayPlaces(of: "n.person_id", on: "\(today)", unlessIn: "n.class_id")) as places,
            coalesce(
                (select min((lesson ->> 'starts')::time) from class_hours h, jsonb_array_elements(h.lessons) lesson
                where h.class_id = n.class_id and h.day = n.from_on and (lesson ->> 'number')::integer = n.first_lesson),
                n.away_from) as starts
        from noted_absence n
        where \(isListed(at: school, on: today)) and \(PupilsDay.noteHolds)
        order by n.first_lesson, n.leaves_at, n.id
        """
    }
}
