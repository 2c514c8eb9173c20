import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Names the marks of courses and clubs as such, unless the pupil's curriculum makes them those of his subject (HM-7).
enum CourseMarks {
    /// The group in which a mark was given, with the subject as Journal names it.
    struct Source: Codable, Sendable, Equatable {
        let groupID: UUID
        let subject: String
    }

    /// For how many days back a late change of a curriculum renames marks. No letter tells of older ones.
    private static let memory: Int = 31

    /// Returns the subjects under which the marks of courses and clubs are told, by mark.
    static func subjects(of marks: [MarkChanged], in tx: borrowing Transaction) throws -> [UUID: String] {
        var found: [UUID: String] = [:]
        for mark in marks where LessonNumber.isOfMeeting(mark.lessonNumber) {
            found[mark.markID] = try subject(Source(groupID: mark.classID, subject: mark.subject), of: mark.personID, on: mark.day, in: tx)
        }
        return found
    }

    /// Renames the recent marks in the courses of some schools, after their curricula may have changed. Nobody is told of them again.
    static func follow(at schools: [UUID], now: Date, in tx: borrowing Transaction) throws {
        let since: Day = SchoolZone.moscow.day(of: now) - memory
        let courses: [UUID] = try Directory.groups(ofSchools: schools, in: tx).filter { $0.kind == .course }.map(\.id)
        guard !courses.isEmpty else { return }
        let rows: [(id: UUID, pupil: UUID, day: Day, source: JSON<Source>)] = try tx.rows(
            """
            select id, child_id, day, facts -> 'course' from notice
            where facts ->> 'course' is not null and lower(facts #>> '{course,groupID}') = any(\(courses.map(\.text))::text[])
                and day >= \(since)
            """, as: UUID.self, UUID.self, Day.self, JSON<Source>.self)
        guard !rows.isEmpty else { return }
        var names: [String] = []
        for row in rows { names.append(try subject(row.source.value, of: row.pupil, on: row.day, in: tx)) }
        try tx.execute(
            """
            update notice set facts = jsonb_set(facts, '{subject}', to_jsonb(named.subject))
            from unnest(\(rows.map(\.id))::uuid[], \(names)::text[]) as named (id, subject)
            where notice.id = named.id and facts ->> 'subject' <> named.subject
            """)
    }

    /// The added word is Russian in every language, as the subject itself is.
    private static func subject(_ source: Source, of pupil: UUID, on day: Day, in tx: borrowing Transaction) throws -> String {
        guard let group = try Directory.group(source.groupID, in: tx), [.course, .club, .supplementary].contains(group.kind),
            try Directory.schoolDays(of: group.schoolID, in: tx).curricula.own(in: group.id, of: pupil, on: day) == nil
        else { return source.subject }
        return "\(source.subject) (\(group.kind == .course ? "курс" : "кружок"))"
    }
}
