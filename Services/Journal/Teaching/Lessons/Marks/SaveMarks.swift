import Foundation
import Kernel
import Postgres

/// Saves the pupils' marks and owed marks for one work of a lesson.
struct SaveMarks {
    let lesson: UUID
    let place: Int
    let by: UUID?
    let byName: String
    /// The reason for correcting marks; nil where none is required.
    let reason: String?
    /// Whether the teacher is still typing these marks. One that only gains a sign or a comment then keeps its moment, and so its
    /// history gets no new step.
    var isCompletion: Bool = false

    /// One mark to add, change or remove.
    private struct Change {
        let person: UUID
        let part: Int
        let attempt: Int
        let value: String
        let comment: String?
        let ended: Bool
    }

    /// The mark's identifier.
    /// The first attempt at the first part of the first work keeps the released form, without a suffix.
    static func id(_ lesson: UUID, _ person: UUID, place: Int = LessonWork.first, part: Int = 1, attempt: Int = 1) -> UUID {
        .derived(from: lesson, "mark \(person)" + (place + part + attempt == 3 ? "" : " \(place)/\(part)/\(attempt)"))
    }

    /// - Returns: the marks that were changed.
    func run(
        _ cells: [UUID: CellEntry], _ known: [UUID: LessonCells], at now: Date, in transaction: borrowing Transaction
    ) throws -> [GivenMark] {
        try saveOwed(cells, known, at: now, in: transaction)
        // In one order, so that two who save never wait for each other in a ring.
        let changes = cells.sorted { $0.key.uuidString < $1.key.uuidString }.flatMap { difference($1, of: $0, known[$0]?.marks[place]) }
        guard !changes.isEmpty else { return [] }
        let enteredAt: Date? = reason == nil ? now : nil
        let isAfresh: SQL = "known.ended or \(MarkSlips.isReplaced)"
        // A mark that is taken away keeps its value, and a new one in its place is newer still.
        return try GivenMark.rows(
            """
            insert into mark as known
                (id, lesson_id, person_id, place, part, attempt, value, shown, comment, ended, given_by, given_by_name, given_at,
                    entered_at)
            select id, \(lesson), person, \(place), part, attempt, value, shown, comment, ended, \(by), \(byName), \(now),
                \(enteredAt)::timestamptz
            from unnest(\(changes.map { Self.id(lesson, $0.person, place: place, part: $0.part, attempt: $0.attempt) }),
                \(changes.map(\.person)), \(changes.map(\.part)), \(changes.map(\.attempt)), \(changes.map { MarkValue.plain($0.value) }),
                \(changes.map { CellMarks.signed($0.value) }), \(changes.map(\.comment)), \(changes.map(\.ended)))
                as typed (id, person, part, attempt, value, shown, comment, ended)
            on conflict (id) do update set value = excluded.value, shown = excluded.shown, comment = excluded.comment, ended = excluded.ended,
                previous = case when \(isAfresh) then null when known.value = excluded.value then known.previous else known.value end,
                previous_shown = case when \(isAfresh) then null when known.value = excluded.value then known.previous_shown
                    else known.shown end,
                entered_at = case when known.ended then excluded.entered_at when \(MarkSlips.isReplaced) then known.entered_at end,
                given_by = excluded.given_by, given_by_name = excluded.given_by_name,
                given_at = case when \(isCompletion) and not known.ended and not excluded.ended and known.value = excluded.value
                    and known.given_by = excluded.given_by then known.given_at else excluded.given_at end,
                version = known.version + 1
            """, reason: reason, findsSlips: true, in: transaction)
    }

    private func difference(_ entry: CellEntry, of person: UUID, _ known: LessonCells.Mark?) -> [Change] {
        let old = known?.given ?? []
        var changes: [Change] = []
        for (part, attempts) in (entry.marks?.parts ?? []).enumerated() {
            for (attempt, value) in attempts.enumerated() {
                let before = old.first { ($0.part, $0.attempt) == (part + 1, attempt + 1) }
                // A comment is about the newest attempt; earlier ones keep theirs.
                let isNewest = part == 0 && attempt == attempts.count - 1
                let comment = isNewest ? entry.comment : before?.comment
                guard before?.value != value || before?.comment != comment else { continue }
                changes.append(Change(person: person, part: part + 1, attempt: attempt + 1, value: value, comment: comment, ended: false))
            }
        }
        let gone = old.filter { mark in
            guard let parts = entry.marks?.parts, parts.indices.contains(mark.part - 1) else { return true }
            return mark.attempt > parts[mark.part - 1].count
        }
        return changes
            + gone.map { Change(person: person, part: $0.part, attempt: $0.attempt, value: $0.value, comment: nil, ended: true) }
    }

    /// Raises the versions of the work's other marks, so that they are published again with its new title or weight.
    func raise(except told: [UUID], in transaction: borrowing Transaction) throws -> [GivenMark] {
        try GivenMark.rows(
            """
            update mark set version = version + 1
            where lesson_id = \(lesson) and place = \(place) and not id = any(\(told)) and not ended
            """, in: transaction)
    }

    private func saveOwed(
        _ cells: [UUID: CellEntry], _ known: [UUID: LessonCells], at now: Date, in transaction: borrowing Transaction
    ) throws {
        let changed = cells.filter { $1.owed != known[$0]?.owed[place] }.sorted { $0.key.uuidString < $1.key.uuidString }
        guard !changed.isEmpty else { return }
        try transaction.execute(
            "delete from owed_mark where lesson_id = \(lesson) and place = \(place) and person_id = any(\(changed.map(\.key)))")
        let owed = changed.filter { $0.value.owed != nil }
        try transaction.execute(
            """
            insert into owed_mark (lesson_id, person_id, place, due_on, homework, noted_by, noted_by_name, noted_at)
            select \(lesson), person, \(place), due, homework, \(by), \(byName), \(now)
            from unnest(\(owed.map(\.key)), \(owed.map(\.value.owed?.due)), \(owed.map { $0.value.owed?.homework?.rawValue }))
                as typed (person, due, homework)
            """)
    }
}
