import Events
import Foundation
import Kernel
import Postgres

/// What one press on the keypad did to one cell.
package struct LessonPress: Sendable {
    /// A press's token, with the identifier that is derived from the token and the press's contents.
    typealias Name = (id: UUID, token: UUID)

    let step: Int
    let id: UUID
    let token: UUID
    let pupil: UUID
    let place: Int
    let was: CellEntry
    let became: CellEntry
    /// When a teacher had last said that the pupil is in the lesson, before the press and after it.
    let wasSeen: Date?
    let becameSeen: Date?
    let isUndone: Bool
    let at: Date

    /// How long a press is stored. One that is resent later is checked only against the cell's current content.
    private static let life: TimeInterval = 14 * 86_400

    /// A cell stored field by field, because its text can be ambiguous: «оп 5» may be five minutes or a mark.
    private struct StoredCell: Codable, Sendable {
        let mark: String?
        let comment: String?
        let state: String
        let minutes: Int?
        let reason: String?
        let isOwed: Bool
        let due: Day?
        let homework: String?
        let seenAt: Date?

        init(_ cell: CellEntry, seenAt: Date?) {
            self.seenAt = seenAt
            (mark, comment, state, minutes) = (cell.mark, cell.comment, cell.attendance.rawValue, cell.lateMinutes)
            (reason, isOwed, due, homework) = (cell.reason?.rawValue, cell.owed != nil, cell.owed?.due, cell.owed?.homework?.rawValue)
        }

        var entry: CellEntry {
            CellEntry(
                mark: mark, comment: comment, attendance: AttendanceState(rawValue: state) ?? .present, lateMinutes: minutes,
                reason: reason.flatMap(AbsenceReason.init),
                owed: isOwed ? OwedMark(due: due, homework: homework.flatMap(HomeworkState.init(rawValue:))) : nil)
        }
    }

    /// What the press has left in the cell.
    var left: CellEntry { isUndone ? was : became }

    var changesSighting: Bool { wasSeen != becameSeen }

    /// A teacher's presses in a lesson, the oldest first.
    static func of(_ lesson: UUID, by teacher: UUID, in tx: borrowing Transaction) throws -> [LessonPress] {
        try tx.records(query(lesson, by: teacher)) { row in
            let was: StoredCell = try row["was", as: JSON<StoredCell>.self].value
            let became: StoredCell = try row["became", as: JSON<StoredCell>.self].value
            return try LessonPress(
                step: row["step"], id: row["id"], token: row["token"], pupil: row["person_id"], place: row["place"],
                was: was.entry, became: became.entry, wasSeen: was.seenAt, becameSeen: became.seenAt,
                isUndone: row["undone"], at: row["pressed_at"])
        }
    }

    static func query(_ lesson: UUID, by teacher: UUID) -> SQL {
        """
        select step, id, token, person_id, place, was, became, undone, pressed_at from lesson_press
        where lesson_id = \(lesson) and pressed_by = \(teacher) order by step, person_id
        """
    }

    /// Records the effects that have a name, each as a step of its own. The caller holds the lesson's lock.
    static func add(_ effects: [PressEffect], in lesson: KeypadLesson, by teacher: UUID, at now: Date, in tx: borrowing Transaction) throws
    {
        let id = lesson.key.lessonID
        let rows: [LessonPress] = effects.enumerated().flatMap { index, effect -> [LessonPress] in
            guard let name = effect.name else { return [] }
            var cells: [UUID: CellEntry] = lesson.home.asStored(effect.cells)
            for pupil in effect.seen.keys { cells[pupil] = lesson.cell(of: pupil, place: effect.place) }
            return cells.map { pupil, entry -> LessonPress in
                let wasSeen: Date? = lesson.cells[pupil]?.seenAt
                let kept: Date? = effect.forgotten.contains(pupil) || entry.attendance.isAbsence ? nil : wasSeen
                return LessonPress(
                    step: index + 1, id: name.id, token: name.token, pupil: pupil, place: effect.place,
                    was: lesson.cell(of: pupil, place: effect.place), became: entry, wasSeen: wasSeen,
                    becameSeen: effect.seen[pupil] ?? kept, isUndone: false, at: now)
            }
        }
        guard !rows.isEmpty else { return }
        try tx.executeLater(
            """
            insert into lesson_press (lesson_id, step, person_id, place, id, token, was, became, pressed_by, pressed_at)
            select \(id), (select coalesce(max(step), 0) from lesson_press where lesson_id = \(id)) + turn, person, place, id,
                token, was, became, \(teacher), \(now)
            from unnest(\(rows.map(\.step)), \(rows.map(\.pupil)), \(rows.map(\.place)), \(rows.map(\.id)), \(rows.map(\.token)),
                \(rows.map { JSON(StoredCell($0.was, seenAt: $0.wasSeen)) }),
                \(rows.map { JSON(StoredCell($0.became, seenAt: $0.becameSeen)) }))
                as pressed (turn, person, place, id, token, was, became)
            """)
    }

    static func markUndone(steps: [Int], of lesson: UUID, in tx: borrowing Transaction) throws {
        guard !steps.isEmpty else { return }
        try tx.executeLater("update lesson_press set undone = true where lesson_id = \(lesson) and step = any(\(steps))")
    }

    package static func sweep(at now: Date, in database: Database) async throws {
        try await Batches().delete(from: "lesson_press", where: "pressed_at < \(now - life)", orderedBy: "pressed_at", in: database)
    }
}

extension [LessonPress] {
    /// The rows, one per cell, of the last press that changed anything.
    var latest: [LessonPress] {
        let changing = filter { $0.was != $0.became || $0.changesSighting }
        return changing.filter { $0.step == changing.last?.step }
    }
}
