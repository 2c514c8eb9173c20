import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The deputy head changes lessons of one day; families, pupils and teachers see it at once.
struct ChangeLessons {
    let school: UUID
    let changes: [LessonChange]
    let person: UUID

    enum Refused: Error, Equatable {
        /// LS-14: it was held, for there are marks in it.
        case hasMarks(lesson: UUID)
    }

    func run(at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let following: FollowLessons = try FollowLessons(school: school, in: transaction)
        // In one order, so that two changes at once wait for each other instead of for ever.
        for change in changes.sorted(by: { $0.lesson < $1.lesson }) {
            try LessonKey.lock(change.lesson, in: transaction)
            let old = try LessonChange.find(lesson: change.lesson, in: transaction)
            let before = old?.heldID ?? change.lesson
            let place = old?.held ?? change.home
            let isElsewhere: Bool = change.heldID != before || change.held != place
            if change.isCancelled || isElsewhere {
                try leave(before, change, at: now, in: transaction, outbox: outbox)
            }
            try settle(change, in: transaction, outbox: outbox)
            if !change.isCancelled, isElsewhere || old?.isCancelled == true {
                try arrive(change.heldID, at: now, in: transaction, outbox: outbox)
            }
            try change.save(school: school, by: person, at: now, in: transaction)
        }
        try following.run(for: changes.map(\.group), at: now, in: transaction, outbox: outbox)
        try AnnounceClassDays(school: school).run(at: now, in: transaction, outbox: outbox)
        try outbox.publish(try ExtraHomework.followNextLessons(at: school, now: now, in: transaction), in: transaction)
        if changes.contains(where: { $0.held.number >= ClubLessons.number }) {
            try AnnounceClubDays(school: school).run(at: now, in: transaction, outbox: outbox)
        }
    }

    /// Clears the absences of a lesson that is cancelled, moved or given another subject. Refuses if it has marks.
    private func leave(
        _ lesson: UUID, _ change: LessonChange, at now: Date, in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        guard let facts = try facts(of: lesson, in: transaction) else { return }
        let hasMarks = try transaction.first("select exists (select from mark where lesson_id = \(lesson) and not ended)", as: Bool.self)
        if hasMarks == true { throw Refused.hasMarks(lesson: change.lesson) }
        let entries: ClearedEntries = ClearedEntries(lesson: facts.key)
        if change.isCancelled { try entries.clearOwedMarks(in: transaction) }
        try outbox.publish(try entries.clearAbsences(at: now, in: transaction).map { facts.changed($0) }, in: transaction)
    }

    /// Gives a lesson that returns to an hour what was cleared when it left.
    private func arrive(_ lesson: UUID, at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws {
        guard let facts = try facts(of: lesson, in: transaction) else { return }
        let restored: [NotedAttendance] = try ClearedEntries(lesson: facts.key).restore(at: now, in: transaction)
        try outbox.publish(restored.map { facts.changed($0) }, in: transaction)
    }

    private func facts(of lesson: UUID, in transaction: borrowing Transaction) throws -> LessonFacts? {
        try transaction.record(
            "select class_id, group_id, day, number, subject, topic from lesson where id = \(lesson)"
        ) { row in
            let key = try LessonKey(
                classID: row["class_id"], day: row["day"], number: row["number"], groupID: row["group_id"], ownID: lesson)
            return try LessonFacts(key: key, id: lesson, subject: row["subject"], topic: row["topic"])
        }
    }

    /// Moves the recorded lesson and its extra homework to the new day and number.
    private func settle(_ change: LessonChange, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let id = change.heldID
        let held = change.held
        try transaction.execute("update homework_task set day = \(held.day), number = \(held.number) where lesson_id = \(id)")
        let moved = try transaction.records(
            """
            update lesson set day = \(held.day), number = \(held.number), version = version + 1
            where id = \(id) and (day, number) <> (\(held.day), \(held.number))
            returning version, class_id, subject, topic, homework, due_on, group_id, called_at is not null as was_held,
                \(WrittenLesson.hasMajorWork) as has_major_work, \(LessonFiles.column(of: "lesson.id"))
            """
        ) { row in
            try LessonRecorded(
                lessonID: id, version: row["version"], classID: row["class_id"], day: held.day, number: held.number,
                subject: row["subject"], topic: row["topic"], homework: row["homework"], due: row["due_on"], groupID: row["group_id"],
                files: row["files", as: JSON<[HomeworkFile]>?.self]?.value, wasHeld: row["was_held"], hasMajorWork: row["has_major_work"])
        }
        try outbox.publish(moved, in: transaction)
    }
}
