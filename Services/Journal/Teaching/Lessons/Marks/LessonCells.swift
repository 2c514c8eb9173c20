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

    /// A pupil's marks for one work, with all its parts and attempts.
    struct Mark: Sendable, Equatable {
        /// The single marks, sorted by part and attempt.
        var given: [Given]

        /// As it is typed: `4`, `4/3`, `2→4`.
        var value: String { text(\.value) }

        /// The comment on the newest attempt of the first part.
        var comment: String? { given.last { $0.part == 1 }?.comment }

        /// The cell's text before its marks were corrected; nil if none was.
        var previous: String? { given.contains { $0.previous != nil } ? text { $0.previous ?? $0.value } : nil }

        private func text(_ word: (Given) -> String) -> String {
            if given.count == 1 { return word(given[0]) }
            let parts = Dictionary(grouping: given, by: \.part).sorted { $0.key < $1.key }
            return CellMarks(parts: parts.map { $0.value.map(word) }).text
        }
    }

    struct Attendance: Sendable, Equatable {
        let state: AttendanceState
        let lateMinutes: Int?
        let reason: AbsenceReason?
    }

    /// The pupil's marks, by the work's position.
    var marks: [Int: Mark] = [:]
    /// The marks that the pupil still owes, by the work's position.
    var owed: [Int: OwedMark] = [:]
    var attendance: Attendance?
    /// When a teacher last said that he is in the lesson.
    var seenAt: Date?

    /// The pupil's marks for the lesson's first work, which in most lessons is the only one.
    var mark: Mark? { marks[LessonWork.first] }

    /// Whether all his cells are empty.
    var isEmpty: Bool { LessonWork.places.allSatisfy { entry(of: $0) == .empty } }

    /// Whether he has tried one of the lesson's works again.
    var hasRetake: Bool { marks.values.contains { $0.given.contains { $0.attempt > 1 } } }

    /// The first cell as its teacher would type it.
    var entry: CellEntry { entry(of: LessonWork.first) }

    /// Returns the cell of the work at a position. Only the first work's cell includes attendance.
    func entry(of place: Int) -> CellEntry {
        let attendance = place == LessonWork.first ? attendance : nil
        return CellEntry(
            mark: marks[place]?.value, comment: marks[place]?.comment, attendance: attendance?.state ?? .present,
            lateMinutes: attendance?.lateMinutes, reason: attendance?.reason, owed: owed[place])
    }

    /// The written cells of one lesson by pupil.
    static func of(_ lesson: UUID, in transaction: borrowing Transaction) throws -> [UUID: LessonCells] {
        try of([lesson], in: transaction)[lesson] ?? [:]
    }

    /// The written cells of several lessons.
    ///
    /// - Parameter pupil: nil for all.
    static func of(_ lessons: [UUID], only pupil: UUID? = nil, in transaction: borrowing Transaction) throws -> [UUID: [UUID: LessonCells]]
    {
        guard !lessons.isEmpty else { return [:] }
        var cells: [UUID: [UUID: LessonCells]] = [:]
        _ = try transaction.records(query(lessons, only: pupil)) { row in
            let lesson = try row["lesson_id", as: UUID.self]
            let person = try row["person_id", as: UUID.self]
            try cells[lesson, default: [:]][person, default: LessonCells()].add(row)
        }
        return cells
    }

    static func query(_ lessons: [UUID], only pupil: UUID? = nil) -> SQL {
        let isOwn: SQL = pupil.map { "and person_id = \($0)" } ?? ""
        return """
            select lesson_id, person_id, place, part, attempt, value, shown, comment, previous, previous_shown,
                null::date as due_on, null as homework, null as state, null::integer as late_minutes, null as reason,
                null::timestamptz as seen_at
            from mark where lesson_id = any(\(lessons)) \(isOwn) and not ended
            union all
            select lesson_id, person_id, place, null, null, null, null, null, null, null, due_on, homework, null, null, null, null
            from owed_mark where lesson_id = any(\(lessons)) \(isOwn)
            union all
            select lesson_id, person_id, null, null, null, null, null, null, null, null, null, null, state, late_minutes, reason, seen_at
            from attendance where lesson_id = any(\(lessons)) \(isOwn)
            order by part, attempt
            """
    }

    /// Adds a mark, an attendance or an owed mark: whichever the row has.
    private mutating func add(_ row: DatabaseRow) throws {
        if let value = try row["value", as: String?.self] {
            let given = try Given(
                part: row["part"], attempt: row["attempt"], value: CellMarks.shown(value, row["shown"]), comment: row["comment"],
                previous: CellMarks.shown(previous: row["previous"], row["previous_shown"]))
            marks[try row["place"], default: Mark(given: [])].given.append(given)
        } else if let stored = try row["state", as: String?.self] {
            let state = AttendanceState(rawValue: stored) ?? .present
            let reason = RegisterSign.reason(try row["reason", as: String?.self].flatMap(AbsenceReason.init), of: state)
            attendance = try Attendance(state: state, lateMinutes: row["late_minutes"], reason: reason)
            seenAt = try state.isAbsence ? nil : row["seen_at", as: Date?.self]
        } else {
            owed[try row["place"]] = try OwedMark(row: row)
        }
    }
}

extension OwedMark: Record {
    package init(row: DatabaseRow) throws {
        try self.init(due: row["due_on"], homework: row["homework", as: String?.self].flatMap(HomeworkState.init(rawValue:)))
    }
}
