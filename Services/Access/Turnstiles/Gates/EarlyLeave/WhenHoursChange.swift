import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Keeps Access's copy of when a pupil is due at school: his lessons and groups, his parents' notes, his trips and his absences.
enum WhenHoursChange {
    static let hearing = Hearing(
        queue: "access.hours", afterBatch: { await GateNews.passagesHeard.tell($0) },
        [
            .batch(ClassDayChanged.self) { days, tx, _ in try store(days, in: tx) }.kept(in: "class_hours").needing(revision: 4),
            .batch(AbsenceNoteChanged.self) { notes, tx, _ in try store(notes, in: tx) }.kept(in: "noted_absence").needing(revision: 2),
            .each(TripPlaceChanged.self) { place, tx, _ in try TripPlace.store(place, in: tx) }.kept(in: "trip_place"),
            // Only today's gates and roll call read these, so their history is never fetched.
            .batch(AttendanceChanged.self) { marks, tx, _ in try store(marks, now: Date(), in: tx) }.withoutCatchingUp(),
        ])

    static func store(_ received: [Received<ClassDayChanged>], in tx: borrowing Transaction) throws {
        let days = received.map(\.event)
        func held(on day: ClassDayChanged, byGroups: Bool) -> [PupilsDay.Lesson] {
            (day.ended ? [] : day.lessons).filter { !$0.isCancelled && $0.isClub == byGroups }.map { slot in
                PupilsDay.Lesson(
                    number: slot.number, starts: slot.startsAt, ends: slot.endsAt, groupID: slot.groupID,
                    teachers: slot.teacher?.split(separator: ",").map { PupilsDay.Lesson.key(ofTeacher: String($0), at: day.schoolID) },
                    teacherIDs: slot.teacherIDs, id: slot.lessonID, subject: byGroups ? nil : slot.subject)
            }
        }
        let lessons: [[PupilsDay.Lesson]] = days.map { held(on: $0, byGroups: false) }
        let meetings: [[PupilsDay.Lesson]] = days.map { day in held(on: day, byGroups: true).filter { $0.groupID == day.classID } }
        try tx.execute(
            """
            insert into class_hours as known (class_id, day, school_id, version, lessons, meetings)
            select distinct on (class_id, day) class_id, day, school_id, version, \(JSON(lessons))::jsonb -> (place::integer - 1),
                \(JSON(meetings))::jsonb -> (place::integer - 1)
            from unnest(\(days.map(\.classID)), \(days.map(\.day)), \(days.map(\.schoolID)), \(received.map(\.version)))
                with ordinality as told (class_id, day, school_id, version, place)
            order by class_id, day, version desc
            on conflict (class_id, day) do update set school_id = excluded.school_id, version = excluded.version,
                lessons = excluded.lessons, meetings = excluded.meetings
            where excluded.version \(VersionRule(for: received).comparison) known.version
            """)
    }

    static func store(_ received: [Received<AbsenceNoteChanged>], in tx: borrowing Transaction) throws {
        let notes = received.map(\.event)
        try tx.execute(
            """
            insert into noted_absence as known
                (id, person_id, school_id, from_on, until_on, first_lesson, last_lesson, ended, version, away_from, away_until, class_id,
                leaves_at, written_by, is_by_staff)
            select distinct on (id) * from unnest(
                \(notes.map(\.noteID)), \(notes.map(\.personID)), \(notes.map(\.schoolID)), \(notes.map(\.from)), \(notes.map(\.until)),
                \(notes.map(\.firstLesson)), \(notes.map(\.lastLesson)), \(notes.map { $0.ended || $0.state == .withdrawn }),
                \(received.map(\.version)), \(notes.map(\.awayFrom)), \(notes.map(\.awayUntil)), \(notes.map(\.classID)),
                \(notes.map(\.leavesAt)), \(notes.map(\.writtenBy)), \(notes.map(\.isByStaff))::boolean[]
            ) as told (
                id, person_id, school_id, from_on, until_on, first_lesson, last_lesson, ended, version, away_from, away_until, class_id,
                leaves_at, written_by, is_by_staff)
            order by id, version desc
            on conflict (id) do update set person_id = excluded.person_id, school_id = excluded.school_id, from_on = excluded.from_on,
                until_on = excluded.until_on, first_lesson = excluded.first_lesson, last_lesson = excluded.last_lesson,
                ended = excluded.ended, version = excluded.version, away_from = excluded.away_from, away_until = excluded.away_until,
                class_id = excluded.class_id, leaves_at = excluded.leaves_at, written_by = excluded.written_by,
                is_by_staff = excluded.is_by_staff
            where excluded.version \(VersionRule(for: received).comparison) known.version
            """)
        GateNews.note(notes.map(\.schoolID), in: tx)
    }

    /// For how many days after their own the marks of attendance are kept.
    static let attendanceDays: Int = 3

    static func store(_ received: [Received<AttendanceChanged>], now: Date, in tx: borrowing Transaction) throws {
        // The term is longer than the difference between two schools' clocks.
        let recent: [Received<AttendanceChanged>] = received.filter { $0.event.day >= SchoolZone.moscow.day(of: now) - attendanceDays }
        guard !recent.isEmpty else { return }
        let marks: [AttendanceChanged] = recent.map(\.event)
        let absences: [Bool?] = marks.map { $0.ended ? nil : $0.state == .absent || $0.state == .excused }
        try tx.execute(
            """
            insert into noted_attendance as known (id, person_id, day, lesson_number, is_absent, version, lesson_id)
            select distinct on (id) * from unnest(
                \(marks.map(\.attendanceID)), \(marks.map(\.personID)), \(marks.map(\.day)), \(marks.map(\.lessonNumber)),
                \(absences)::boolean[], \(recent.map(\.version)), \(marks.map(\.lessonID))
            ) as told (id, person_id, day, lesson_number, is_absent, version, lesson_id)
            order by id, version desc
            on conflict (id) do update set day = excluded.day, lesson_number = excluded.lesson_number, is_absent = excluded.is_absent,
                version = excluded.version, lesson_id = excluded.lesson_id
            where excluded.version > known.version
            """)
    }
}
