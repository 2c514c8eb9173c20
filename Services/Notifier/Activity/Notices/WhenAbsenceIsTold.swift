import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A parent has told the school that a child will not be there (JR-17): the home page shows the note instead of asking why, and the
/// class teacher is asked to confirm it (JR-18).
enum WhenAbsenceIsTold {
    /// - Returns: the events that were newer than what was stored.
    @discardableResult
    static func remember(_ received: [Received<AbsenceNoteChanged>], in tx: borrowing Transaction) throws -> [Received<AbsenceNoteChanged>]
    {
        var applied: [Received<AbsenceNoteChanged>] = []
        // In an order that is the same in every copy, so that copies never wait in a ring.
        for one in received.sorted(by: { ($0.event.noteID, $0.version) < ($1.event.noteID, $1.version) }) {
            let note = one.event
            let stored: Int = try tx.execute(
                """
                insert into absence_note as known
                    (id, child_id, from_on, until_on, ended, is_confirmed, first_lesson, last_lesson, away_from, away_until, version,
                    class_id, school_id)
                values (\(note.noteID), \(note.personID), \(note.from), \(note.until), \(note.ended), \(note.state == .confirmed),
                    \(note.firstLesson), \(note.lastLesson), \(note.awayFrom), \(note.awayUntil), \(one.version),
                    \(note.classID), \(note.schoolID))
                on conflict (id) do update set from_on = excluded.from_on, until_on = excluded.until_on, ended = excluded.ended,
                    is_confirmed = excluded.is_confirmed, first_lesson = excluded.first_lesson, last_lesson = excluded.last_lesson,
                    away_from = excluded.away_from, away_until = excluded.away_until, version = excluded.version,
                    class_id = excluded.class_id, school_id = excluded.school_id
                where excluded.version > known.version or excluded.version = known.version and known.is_confirmed is null
                """)
            if stored > 0 { applied.append(one) }
        }
        LiveFeed.touch(received.map(\.event.personID), in: tx)
        return applied
    }

    /// The lessons of a day that a note covers.
    struct Lessons: Sendable, Codable {
        /// The places of a day that the pupil does not simply spend in the note's class, and the lessons of all their classes.
        struct Move: Sendable, Codable {
            let places: DayPlaces
            let lessons: [LessonSlot]
        }

        let note: ExcusedHours.Note
        /// Nil for a note of whole days.
        let move: Move?

        /// The JSON of the row `note` of `absence_note`.
        static let json: SQL = """
            jsonb_build_object(
                'note', jsonb_build_object('classID', note.class_id, 'first', note.first_lesson, 'last', note.last_lesson,
                    'from', left(note.away_from::text, 5), 'until', left(note.away_until::text, 5)),
                'move', case when note.away_from is not null or note.away_until is not null then (
                    select jsonb_build_object('places', unusual.places, 'lessons', array(
                        select jsonb_array_elements(d.lessons) from class_day d
                        where d.day = note.from_on and d.class_id = any(array(
                            select class_id from \(Directory.places(of: "note.child_id", on: "note.from_on")) p))))
                    from (select \(Directory.dayPlaces(of: "note.child_id", on: "note.from_on", unlessIn: "note.class_id")) as places
                        offset 0) unusual
                    where unusual.places is not null) end)
            """

        var excused: ExcusedHours { ExcusedHours(note, on: move?.places) }
        /// The first lesson that is missed; nil from the morning.
        var first: Int? { note.first }
        /// The last lesson that is missed; nil to the end of the day.
        var last: Int? { note.last }
        var isWholeDay: Bool { first == nil && last == nil }

        /// - Parameter lesson: its ID. Without one, the note must cover both classes' lessons of that number on a day with two classes.
        func contains(_ number: Int, lesson: UUID?) -> Bool {
            let excused: ExcusedHours = excused
            let slots: [LessonSlot] = (move?.lessons ?? []).filter { $0.number == number && (lesson == nil || $0.lessonID == lesson) }
            guard !slots.isEmpty else { return excused.covers(number) }
            return slots.allSatisfy { excused.covers(number, starts: $0.startsAt, ends: $0.endsAt) }
        }

        /// Whether the note covers the day's first lesson. Where hours decide, that is the earliest of both classes, whatever its number.
        var containsFirst: Bool {
            guard let move, let hours = excused.hours else { return contains(1, lesson: nil) }
            let held: [LessonSlot] = move.lessons.filter { !$0.isCancelled && !$0.isClub }
            guard let earliest = held.min(by: { $0.startsAt < $1.startsAt }) else { return hours.from == nil }
            return hours.overlap(starts: earliest.startsAt, ends: earliest.endsAt)
        }
    }

    /// What each note about a child covers of a day, as a JSON list of `Lessons`; null without a note.
    static func noted(about child: SQL, on day: Day) -> SQL {
        """
        (select jsonb_agg(\(Lessons.json)) from absence_note note
        where note.child_id = \(child) and not note.ended and \(day) between note.from_on and note.until_on)
        """
    }

    /// How many days ahead the class's page shows absence notes.
    private static let ahead = 180

    /// By class, how many notes about its pupils nobody has confirmed, of those that are not over on a day.
    static func waiting(inClasses classes: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [UUID: Int] {
        let rows = try tx.rows(
            """
            select wanted.id, (
                select count(*) from absence_note
                where child_id = any(array(select p.person_id from \(Directory.pupilsInClasses) p where p.class_id = wanted.id))
                    and not ended and not is_confirmed and until_on >= \(day) and from_on <= \(day + ahead))
            from unnest(\(classes)) as wanted (id)
            """, as: UUID.self, Int.self)
        return Dictionary(rows, uniquingKeysWith: { $1 })
    }
}
