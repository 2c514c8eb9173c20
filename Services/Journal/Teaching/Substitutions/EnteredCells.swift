import Foundation
import Kernel
import Postgres

/// What the teachers' entries mean for a change of one lesson: marks forbid it (LS-14), and absences and owed marks are cleared.
struct EnteredCells: Sendable {
    private let marked: Set<UUID>
    /// How many absences and late arrivals the lesson has.
    let absences: Int
    let owedMarks: Int

    /// Reads the entries of a lesson, and which of the lessons that it could swap with have marks.
    init(of meeting: SchoolTimetable.Meeting, on day: SchoolDay, in tx: borrowing Transaction) throws {
        let own: [UUID] = meeting.lessons.map(\.key.lessonID)
        let others: [SchoolTimetable.Meeting] = meeting.isOfClub ? [] : day.otherHours(for: meeting).swaps.flatMap { $0.1 }
        let all: [UUID] = own + others.flatMap(\.lessons).map(\.key.lessonID)
        let found: ([UUID], Int, Int)? = try tx.first(
            """
            select array(select distinct lesson_id from mark where lesson_id = any(\(all)) and not ended),
                (select count(*) from attendance where lesson_id = any(\(own)) and state <> 'present'),
                (select count(*) from owed_mark where lesson_id = any(\(own)))
            """, as: [UUID].self, Int.self, Int.self)
        marked = Set(found?.0 ?? [])
        absences = found?.1 ?? 0
        owedMarks = found?.2 ?? 0
    }

    func hasMarks(_ meeting: SchoolTimetable.Meeting) -> Bool { meeting.lessons.contains { marked.contains($0.key.lessonID) } }
}
