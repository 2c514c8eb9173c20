import Foundation
import Kernel
import Lists
import Postgres
import Web

/// An uploaded timetable that the deputy head has not accepted yet.
struct ImportedTimetable: Sendable {
    /// What is stored beside the file, as its `about`.
    struct Settings: Sendable {
        /// The day from which the timetable is to hold.
        var from: Day
        /// Whether the upload holds a ``FileTimetable`` as JSON in place of a file: a draft, or an upload of an earlier version.
        var isParsed = false

        var text: String { from.iso + (isParsed ? Self.parsedMark : "") }

        fileprivate static let parsedMark = " parsed"
    }

    let upload: ImportedList
    let settings: Settings
    let timetable: FileTimetable

    /// How long it waits for a decision, in seconds.
    static let life: TimeInterval = 14 * 86_400

    /// Returns the statement that moves an upload out of `timetable_file`, where versions before 0.4.0 put it.
    ///
    /// Where its columns were in doubt, the file itself is in `brought_list` already, and stays.
    static func adoption(of id: UUID, at door: String, _ school: UUID) -> SQL {
        """
        with earlier as (delete from timetable_file where id = \(id) and school_id = \(school) returning *)
        insert into brought_list (id, door, school_id, brought_by, brought_at, file_name, content, about, kept_until)
        select id, \(door)::text, school_id, brought_by, now(), name, convert_to(lessons::text, 'UTF8'),
            to_char(from_on, 'YYYY-MM-DD') || \(Settings.parsedMark)::text,
            brought_at + \(Int(life)) * interval '1 second'
        from earlier
        on conflict (id) do update set about = left(excluded.about, 10), kept_until = excluded.kept_until
        """
    }

    /// Returns the statement that deletes a school's uploads of earlier versions that nobody has opened in time.
    static func sweep(_ school: UUID, now: Date) -> SQL {
        "delete from timetable_file where school_id = \(school) and brought_at < \(now - life)"
    }
}

extension ImportedTimetable.Settings {
    /// - Throws: `Problem.notFound` for the file of a timetable that an earlier version has taken already.
    init(_ upload: ImportedList) throws {
        guard let from = Day(String(upload.about.prefix(10))) else { throw Problem.notFound }
        self.init(from: from, isParsed: upload.about.hasSuffix(Self.parsedMark))
    }
}
