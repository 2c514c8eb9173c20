import Foundation
import Kernel
import Postgres
import Web

/// What the teachers' entries mean for a change of one lesson: marks forbid it (LS-14), and absences and owed marks are cleared.
struct EnteredCells: Sendable {
    private let marked: Set<UUID>
    /// How many absences and late arrivals the lesson has.
    let absences: Int
    let owedMarks: Int
    /// How many of each return if the lesson's change is withdrawn.
    let clearedAbsences: Int
    let clearedOwedMarks: Int

    /// Reads the entries of a lesson, and which of the lessons that it could swap with have marks.
    init(of meeting: SchoolTimetable.Meeting, on day: SchoolDay, in tx: borrowing Transaction) throws {
        let own: [UUID] = meeting.lessons.map(\.key.lessonID)
        let others: [SchoolTimetable.Meeting] = meeting.isOfClub ? [] : day.otherHours(for: meeting).swaps.flatMap { $0.1 }
        let all: [UUID] = own + others.flatMap(\.lessons).map(\.key.lessonID)
        let changed: [UUID] = meeting.lessons.compactMap { $0.slot.change?.lesson }
        let home: LessonChange.Place? = meeting.slot.change?.home
        let found: EnteredCells? = try tx.record(
            """
            select array(select distinct lesson_id from mark where lesson_id = any(\(all)) and not ended) as marked,
                (select count(*) from attendance where lesson_id = any(\(own)) and state <> 'present') as absences,
                (select count(*) from owed_mark where lesson_id = any(\(own))) as owed_marks,
                (select count(*) from attendance a where lesson_id = any(\(changed)) and exists (
                    select from cleared_attendance c
                    where c.attendance_id = a.id and c.version = a.version and c.day = \(home?.day) and c.number = \(home?.number) offset 0)
                ) as cleared_absences,
                (select count(*) from cleared_owed_mark where lesson_id = any(\(changed))) as cleared_owed_marks
            """
        ) { try EnteredCells(row: $0) }
        guard let found else { throw Problem.notFound }
        self = found
    }

    private init(row: DatabaseRow) throws {
        marked = Set(try row["marked", as: [UUID].self])
        absences = try row["absences"]
        owedMarks = try row["owed_marks"]
        clearedAbsences = try row["cleared_absences"]
        clearedOwedMarks = try row["cleared_owed_marks"]
    }

    func hasMarks(_ meeting: SchoolTimetable.Meeting) -> Bool { meeting.lessons.contains { marked.contains($0.key.lessonID) } }
}
