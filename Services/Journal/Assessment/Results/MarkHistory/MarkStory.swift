import Foundation
import Kernel
import Postgres
import Web

/// One change in a mark's history: its entry, a correction or its deletion.
struct MarkStep: Sendable, Equatable {
    let value: String
    /// The value before the change; nil if there was none or it is not known.
    var previous: String?
    let ended: Bool
    let reason: String?
    let by: String
    let at: Date
    /// Whether the step before this one was a slip (`MarkSlips`).
    var replacesSlip: Bool = false
}

/// The history of one mark, which may have been deleted since (BY-14).
struct MarkStory: Sendable, Equatable {
    let id: UUID
    let lessonID: UUID
    let classID: UUID
    /// The lesson's group; nil for the whole class.
    let groupID: UUID?
    let day: Day
    let subject: String
    let work: String?
    let attempt: Int
    /// The changes, oldest first; there is at least the one that gave the mark.
    var steps: [MarkStep]
    /// The topic of its lesson, and what the teacher has written beside it.
    var topic: String?
    var comment: String?

    var isGone: Bool { steps.last?.ended == true }

    /// The story as the family reads it; nil if there is nothing but slips.
    private var withoutSlips: MarkStory? {
        var story: MarkStory = self
        story.steps = steps.indices.filter { !steps.isSlip($0) }.map { index in
            var step: MarkStep = steps[index]
            if step.replacesSlip { step.previous = nil }
            return step
        }
        return story.steps.isEmpty ? nil : story
    }

    /// Returns the address at which a family reads the history of a pupil's marks in one lesson.
    static func address(of person: UUID, lesson: UUID) -> String {
        Routes.address("/journal/children/{child}/marks", person, query: ["lesson": lesson])
    }

    /// Returns the histories of a pupil's marks between two days, newest lesson first.
    ///
    /// - Parameters:
    ///   - subject: the only subject to read; nil for all.
    ///   - onlyGone: whether to return only deleted marks.
    ///   - withSlips: whether to include slips, which only staff may read.
    static func of(
        _ person: UUID, subject: String? = nil, from: Day, to: Day, onlyGone: Bool = false, withSlips: Bool = false,
        in transaction: borrowing Transaction
    ) throws -> [MarkStory] {
        let marks = PupilEntries.marks(in: "mark", where: "(ended or not \(onlyGone))", of: [person], subject: subject, from: from, to: to)
        let rows = try transaction.records(
            """
            select mark.id, mark.lesson_id, class_id, group_id, day, subject, \(LessonWork.joinedTitle) as work, mark.attempt,
                step.value, step.shown, step.previous, step.previous_shown, step.ended, step.reason, step.by_name, step.noted_at,
                step.replaces_slip, nullif(lesson.topic, '') as topic, mark.comment
            from \(marks)
            cross join lateral (
                select value, shown, previous, previous_shown, ended, reason, changed_by_name, changed_at, replaces_slip
                from mark_change where mark_id = mark.id
                union all
                select mark.value, mark.shown, mark.previous, mark.previous_shown, mark.ended, null, mark.given_by_name, mark.given_at,
                    false
                where not exists (select from mark_change where mark_id = mark.id and changed_at = mark.given_at offset 0)
            ) as step (value, shown, previous, previous_shown, ended, reason, by_name, noted_at, replaces_slip)
            order by day desc, number desc, mark.place, mark.part, mark.attempt, mark.id, step.noted_at
            """
        ) { row in
            let step = try MarkStep(
                value: CellMarks.shown(row["value"], row["shown"]),
                previous: CellMarks.shown(previous: row["previous"], row["previous_shown"]), ended: row["ended"], reason: row["reason"],
                by: row["by_name"], at: row["noted_at"], replacesSlip: row["replaces_slip"])
            return try MarkStory(
                id: row["id"], lessonID: row["lesson_id"], classID: row["class_id"], groupID: row["group_id"], day: row["day"],
                subject: row["subject"], work: row["work"], attempt: row["attempt"], steps: [step], topic: row["topic"],
                comment: row["comment"])
        }
        var stories: [MarkStory] = []
        for row in rows {
            if stories.last?.id == row.id { stories[stories.count - 1].steps += row.steps } else { stories.append(row) }
        }
        return withSlips ? stories : stories.compactMap(\.withoutSlips)
    }
}

extension [MarkStep] {
    /// Returns whether the step at `index` is a slip, or the erasure of one.
    func isSlip(_ index: Int) -> Bool {
        if self[index].ended { return self[index].replacesSlip }
        return index + 1 < count && self[index + 1].replacesSlip
    }

    /// Returns the description of the step at `index`: `исправлено с 3 на 4`.
    func words(_ index: Int, _ visit: Visit) -> String {
        let step = self[index]
        let before = index > 0 ? self[index - 1] : nil
        if step.ended { return visit.tr("the mark %@ was removed", step.value) }
        if before?.ended == true { return visit.tr("the mark %@ was given again", step.value) }
        guard let old = before?.value ?? step.previous else { return visit.tr("the mark %@ was given", step.value) }
        return old == step.value ? visit.tr("the comment was changed") : visit.tr("corrected from %@ to %@", old, step.value)
    }
}

extension WorkMark {
    /// The address of the mark's history; nil for a mark that is still owed or was not given in a lesson.
    var history: String? { owed == nil && number > 0 ? MarkStory.address(of: personID, lesson: lessonID) : nil }
}
