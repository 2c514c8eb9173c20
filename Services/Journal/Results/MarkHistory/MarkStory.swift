import Foundation
import Kernel
import Postgres
import Web

/// One thing that happened to a mark.
struct MarkStep: Sendable, Equatable {
    let value: String
    /// What stood there before; nil where that is not known or nothing did.
    let previous: String?
    let ended: Bool
    let reason: String?
    let by: String
    let at: Date
}

/// All that has happened to one mark, also to one that was taken away again (BY-14).
struct MarkStory: Sendable, Equatable {
    let id: UUID
    let lessonID: UUID
    let classID: UUID
    /// Who was taught, where it was not the whole class.
    let groupID: UUID?
    let day: Day
    let subject: String
    let work: String?
    let attempt: Int
    /// In their order; a mark has at least the one that gave it.
    var steps: [MarkStep]

    var isGone: Bool { steps.last?.ended == true }

    /// Where a family reads what has happened to the marks of a lesson.
    static func address(of person: UUID, lesson: UUID) -> String {
        Routes.address("/journal/children/{child}/marks", person, query: ["lesson": lesson])
    }

    /// A pupil's marks within days, newest lesson first.
    ///
    /// - Parameters:
    ///   - subject: one of them; nil for all.
    ///   - onlyGone: those alone that are there no more.
    static func of(
        _ person: UUID, subject: String? = nil, from: Day, to: Day, onlyGone: Bool = false, in transaction: borrowing Transaction
    ) throws -> [MarkStory] {
        let marks = PupilEntries.marks(in: "mark", where: "(ended or not \(onlyGone))", of: [person], subject: subject, from: from, to: to)
        let rows = try transaction.records(
            """
            select mark.id, mark.lesson_id, class_id, group_id, day, subject, \(LessonWork.joinedTitle) as work, mark.attempt,
                step.value, step.shown, step.previous, step.previous_shown, step.ended, step.reason, step.by_name, step.noted_at
            from \(marks)
            cross join lateral (
                select value, shown, previous, previous_shown, ended, reason, changed_by_name, changed_at
                from mark_change where mark_id = mark.id
                union all
                select mark.value, mark.shown, mark.previous, mark.previous_shown, mark.ended, null, mark.given_by_name, mark.given_at
                where not exists (select from mark_change where mark_id = mark.id and changed_at = mark.given_at offset 0)
            ) as step (value, shown, previous, previous_shown, ended, reason, by_name, noted_at)
            order by day desc, number desc, mark.place, mark.part, mark.attempt, mark.id, step.noted_at
            """
        ) { row in
            let step = try MarkStep(
                value: CellMarks.shown(row["value"], row["shown"]),
                previous: CellMarks.shown(previous: row["previous"], row["previous_shown"]), ended: row["ended"], reason: row["reason"],
                by: row["by_name"], at: row["noted_at"])
            return try MarkStory(
                id: row["id"], lessonID: row["lesson_id"], classID: row["class_id"], groupID: row["group_id"], day: row["day"],
                subject: row["subject"], work: row["work"], attempt: row["attempt"], steps: [step])
        }
        var stories: [MarkStory] = []
        for row in rows {
            if stories.last?.id == row.id { stories[stories.count - 1].steps += row.steps } else { stories.append(row) }
        }
        return stories
    }
}

extension [MarkStep] {
    /// What happened in one of them: `исправлено с 3 на 4`.
    func words(_ index: Int, _ visit: Visit) -> String {
        let step = self[index]
        let before = index > 0 ? self[index - 1] : nil
        if step.ended { return visit.tr("the mark %@ was taken away", step.value) }
        if before?.ended == true { return visit.tr("the mark %@ was given again", step.value) }
        guard let old = before?.value ?? step.previous else { return visit.tr("the mark %@ was given", step.value) }
        return old == step.value ? visit.tr("the words beside it were changed") : visit.tr("corrected from %@ to %@", old, step.value)
    }
}

extension WorkMark {
    /// Where all that has happened to it stands; nil for what is no mark yet, or was not given in a lesson.
    var history: String? { owed == nil && number > 0 ? MarkStory.address(of: personID, lesson: lessonID) : nil }
}
