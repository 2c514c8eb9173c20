import Events
import Foundation
import Kernel
import Postgres

/// What is written in one pupil's cells of a lesson.
struct LessonCells: Sendable, Equatable {
    /// One mark as it was given.
    struct Given: Sendable, Equatable {
        let part: Int
        let attempt: Int
        let value: String
        let comment: String?
        let previous: String?
    }

    /// What he has for one work.
    struct Mark: Sendable, Equatable {
        /// By part and attempt.
        var given: [Given]

        /// As it is typed: `4`, `4/3`, `2→4`.
        var value: String { text(\.value) }

        /// Of the newest attempt.
        var comment: String? { given.last { $0.part == 1 }?.comment }

        /// What stood there before one of them was corrected.
        var previous: String? { given.contains { $0.previous != nil } ? text { $0.previous ?? $0.value } : nil }

        private func text(_ word: (Given) -> String) -> String {
            let parts = Dictionary(grouping: given, by: \.part).sorted { $0.key < $1.key }
            return CellMarks(parts: parts.map { $0.value.map(word) }).text
        }
    }

    struct Attendance: Sendable, Equatable {
        let state: AttendanceState
        let lateMinutes: Int?
        let reason: AbsenceReason?
    }

    /// By the work's place.
    var marks: [Int: Mark] = [:]
    /// By the work's place.
    var owed: [Int: OwedMark] = [:]
    var attendance: Attendance?

    /// What he has for the lesson's first work, which most lessons have alone.
    var mark: Mark? { marks[LessonWork.first] }

    /// The first cell as its teacher would type it.
    var entry: CellEntry { entry(of: LessonWork.first) }

    /// Whether he was there stands in the first cell alone.
    func entry(of place: Int) -> CellEntry {
        let attendance = place == LessonWork.first ? attendance : nil
        return CellEntry(
            mark: marks[place]?.value, comment: marks[place]?.comment, attendance: attendance?.state ?? .present,
            lateMinutes: attendance?.lateMinutes, reason: attendance?.reason, owed: owed[place])
    }

    /// The lesson and the pupil that a row belongs to.
    private struct Owner: Record {
        let lesson: UUID
        let person: UUID

        init(row: DatabaseRow) throws {
            lesson = try row["lesson_id"]
            person = try row["person_id"]
        }
    }

    /// The written cells of one lesson by pupil.
    static func of(_ lesson: UUID, in transaction: borrowing Transaction) throws -> [UUID: LessonCells] {
        try of([lesson], in: transaction)[lesson] ?? [:]
    }

    /// The written cells of several lessons.
    static func of(_ lessons: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [UUID: LessonCells]] {
        var cells: [UUID: [UUID: LessonCells]] = [:]
        let marks = try transaction.records(
            """
            select lesson_id, person_id, place, part, attempt, value, shown, comment, previous, previous_shown from mark
            where lesson_id = any(\(lessons)) and not ended order by part, attempt
            """
        ) { row in
            let given = try Given(
                part: row["part"], attempt: row["attempt"], value: CellMarks.shown(row["value"], row["shown"]), comment: row["comment"],
                previous: CellMarks.shown(previous: row["previous"], row["previous_shown"]))
            return try (owner: Owner(row: row), place: row["place", as: Int.self], given: given)
        }
        for (owner, place, given) in marks {
            cells[owner.lesson, default: [:]][owner.person, default: LessonCells()].marks[place, default: Mark(given: [])].given.append(
                given)
        }
        let owed = try transaction.records(
            "select lesson_id, person_id, place, due_on, homework from owed_mark where lesson_id = any(\(lessons))"
        ) { try (owner: Owner(row: $0), place: $0["place", as: Int.self], mark: OwedMark(row: $0)) }
        for (owner, place, mark) in owed { cells[owner.lesson, default: [:]][owner.person, default: LessonCells()].owed[place] = mark }
        let attendances = try transaction.records(
            "select lesson_id, person_id, state, late_minutes, reason from attendance where lesson_id = any(\(lessons))"
        ) { row in
            let state = AttendanceState(rawValue: try row["state"]) ?? .present
            let reason = RegisterSign.reason(try row["reason", as: String?.self].flatMap(AbsenceReason.init), of: state)
            return try (owner: Owner(row: row), attendance: Attendance(state: state, lateMinutes: row["late_minutes"], reason: reason))
        }
        for (owner, attendance) in attendances {
            cells[owner.lesson, default: [:]][owner.person, default: LessonCells()].attendance = attendance
        }
        return cells
    }
}

extension OwedMark: Record {
    init(row: DatabaseRow) throws {
        try self.init(due: row["due_on"], homework: row["homework", as: String?.self].flatMap(HomeworkState.init(rawValue:)))
    }
}
