import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Stores what a teacher's write in a lesson says about who is there. The caller holds the lesson's lock, and its row exists.
struct RegisterCall {
    let key: LessonKey
    let school: UUID
    let bell: SchoolTimetable.Bell?
    let zone: SchoolZone

    private var begins: Date { zone.date(key.day, bell?.starts ?? .midnight) }
    private var ends: Date { bell.map { zone.date(key.day, $0.ends) } ?? zone.date(key.day + 1, .midnight) }

    /// Whether some cells hold a new absence.
    ///
    /// - Parameter offered: the notes whose signs the page has put into the cells by itself. Those are not the teacher's word.
    static func hasNewAbsence(_ cells: [UUID: CellEntry], over known: [UUID: LessonCells], offered: [UUID: AbsenceNote]) -> Bool {
        cells.contains { pupil, entry in
            let isOffered: Bool = offered[pupil].map { $0.registerReason == entry.reason } ?? false
            return entry.attendance.isAbsence && known[pupil]?.attendance?.state.isAbsence != true && !isOffered
        }
    }

    /// Notes that the teacher has said who is absent. Before the bell that says nothing about the others.
    func call(at now: Date, in tx: borrowing Transaction) throws {
        guard begins <= now else { return }
        try tx.executeLater(
            """
            update lesson set register_called_at = \(now), is_call_conclusive = false
            where id = \(key.lessonID) and (register_called_at >= \(begins)) is not true
            """)
    }

    /// Notes «Все были».
    func confirmAll(at now: Date, in tx: borrowing Transaction) throws {
        try call(at: now, in: tx)
        try tx.execute("update lesson set all_present_at = \(now) where id = \(key.lessonID)")
    }

    /// Takes back the call that an undone press has made, unless other absences stand.
    func takeBack(madeAt moment: Date, in tx: borrowing Transaction) throws {
        try tx.executeLater(
            """
            update lesson set register_called_at = all_present_at
            where id = \(key.lessonID) and register_called_at = \(moment)
                and not exists (select from attendance where lesson_id = \(key.lessonID) and state in ('absent', 'excused'))
            """)
    }

    /// Notes the teacher's word that some pupils are in the lesson. Those with an absence keep it.
    ///
    /// - Parameter shown: when the page that she answers was read. A press may wait offline, and must not overrule a later exit.
    func see(_ pupils: [UUID], shown: Date?, at now: Date, in tx: borrowing Transaction) throws {
        guard !pupils.isEmpty else { return }
        let moment: Date = max(begins, min(shown ?? now, now, ends - 1))
        try tx.executeLater(
            """
            insert into attendance as known (id, lesson_id, person_id, state, noted_at, seen_at)
            select id, \(key.lessonID), person, 'present', \(now), \(moment)
            from unnest(\(pupils.map { UUID.derived(from: key.lessonID, "attendance \($0)") }), \(pupils)) as seen (id, person)
            on conflict (id) do update set seen_at = greatest(known.seen_at, excluded.seen_at) where known.state in ('present', 'late')
            """)
    }

    /// Takes that word back. A row that held nothing else is deleted, because it would read as an erased absence.
    func forget(_ pupils: [UUID], in tx: borrowing Transaction) throws {
        guard !pupils.isEmpty else { return }
        let own: SQL = "lesson_id = \(key.lessonID) and person_id = any(\(pupils))"
        // Only the update makes the report of presence stale.
        try tx.executeLater("update attendance set seen_at = null where \(own)")
        try tx.executeLater("delete from attendance where \(own) and state = 'present' and version = 1")
    }

    /// Notes that a teacher is at school, if she writes in a lesson that is being held there.
    ///
    /// Between lessons in a row Access expects her anyway, so such a sighting waits for the school's next regular report.
    func see(teacher: UUID, with pupils: some Sequence<LearningDay>, at now: Date, in tx: borrowing Transaction) throws {
        guard bell != nil, begins <= now, now < ends, pupils.contains(where: \.areMeetingsAtSchool) else { return }
        try tx.executeLater(
            """
            with stored as (
                insert into teacher_sighting (school_id, day, person_id, lesson_id, seen_at, lesson_ends_at)
                values (\(school), \(key.day), \(teacher), \(key.lessonID), \(now), \(ends))
                on conflict do nothing returning school_id)
            insert into stale_presence (school_id, place_id) select school_id, school_id from stored
            where not exists (
                select from teacher_sighting where school_id = \(school) and day = \(key.day) and person_id = \(teacher)
                    and lesson_ends_at > \(begins)::timestamptz - interval '30 minutes')
            """)
    }
}

extension AttendanceState {
    var isAbsence: Bool { self == .absent || self == .excused }
}

extension LearningDay {
    /// Whether a lesson or a group's meeting on this day is held at the school, and not remotely or at the pupil's home.
    var areMeetingsAtSchool: Bool { lessons != .remote && lessons != .atHome }
}
