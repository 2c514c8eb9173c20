import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

extension AdvisoryLock {
    fileprivate static let lessonChanges: AdvisoryLock = AdvisoryLock("lesson changes")
}

/// The step that ends every change of lessons: it takes preparations, due days and tests to where their lessons are.
///
/// Make it before the change and before the other locks of the timetable. Run it after the change, before the days are announced.
package struct FollowLessons {
    private let before: SchoolTimetable
    private var school: UUID { before.school }

    package init(school: UUID, in tx: borrowing Transaction) throws {
        try tx.lock(.lessonChanges, of: school)
        before = try SchoolTimetable.of(school: school, in: tx)
    }

    /// - Parameter groups: the only classes and groups that the change concerns; nil if it may concern any.
    package func run(for groups: [UUID]? = nil, at now: Date, in tx: borrowing Transaction, outbox: Outbox) throws {
        let after: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
        let classes: [UUID]? = groups.map { Set(before.journals(of: $0) + after.journals(of: $0)).sorted() }
        let moves: [Displacement.Preparation] = try follow(from: before, to: after, classes, at: now, in: tx, outbox: outbox)
        guard !moves.isEmpty else { return }
        // An hour whose preparation has left needs no automatic change. What was put under that change gets the hour's own identifier.
        let dropped: Int = try tx.execute(
            """
            delete from lesson_change c where lesson_id = any(\(moves.map(\.record.id))) and is_automatic
                and not exists (select from lesson where id = c.lesson_id)
                and not exists (select from homework_task where lesson_id = c.lesson_id)
                and (held_id = any(\(moves.filter { !$0.isWaiting }.map(\.target.lessonID)))
                    or not exists (select from lesson where id = c.held_id)
                        and not exists (select from homework_task where lesson_id = c.held_id))
            """)
        guard dropped > 0 else { return }
        _ = try follow(from: after, to: SchoolTimetable.of(school: school, in: tx), classes, at: now, in: tx, outbox: outbox)
    }

    private func follow(
        from old: SchoolTimetable, to new: SchoolTimetable, _ classes: [UUID]?, at now: Date, in tx: borrowing Transaction, outbox: Outbox
    ) throws -> [Displacement.Preparation] {
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        var locked: Set<UUID> = []
        var displacement: Displacement = try Displacement(from: old, to: new, classes: classes, now: now, zone: zone, in: tx)
        // A teacher may have written in a lesson before its lock was taken.
        while !displacement.lessonIDs.isSubset(of: locked) {
            for lesson in displacement.lessonIDs.subtracting(locked).sorted() { try LessonKey.lock(lesson, in: tx) }
            locked.formUnion(displacement.lessonIDs)
            displacement = try Displacement(from: old, to: new, classes: classes, now: now, zone: zone, in: tx)
        }
        // Storing a returning test forgets whether it was settled.
        let restored: [UUID] = try TestColumns.restore(of: displacement.preparations.filter { $0.origin == nil }.map(\.record.id), in: tx)
        try store(displacement.tests, in: tx)
        try outbox.publish(try ControlWorkRequestChanged.endingPermissions(of: displacement.tests.map(\.record.id), in: tx), in: tx)
        try store(displacement.dues, in: tx)
        let moves: [Displacement.Preparation] = displacement.preparations.filter { $0.record.id != $0.target.lessonID }
        for move in displacement.preparations { try note(move.origin, "preparation", move.record.id, move.record.book, in: tx) }
        let emptied: [UUID] = try TestColumns.setAside(of: displacement.preparations.filter(\.leavesTest).map(\.record.id), in: tx)
        let tasks: [UUID] = try relocate(moves, in: tx) + displacement.dues.filter { $0.record.id != $0.record.lessonID }.map(\.record.id)
        try store(displacement.spares, in: tx)
        let redated: [UUID] = displacement.dues.filter { $0.record.id == $0.record.lessonID }.map(\.record.id)
        let lessons: [UUID] = moves.flatMap { [$0.record.id, $0.target.lessonID] } + redated + restored + emptied
        if !lessons.isEmpty { try outbox.publish(try LessonRecorded.all(where: "id = any(\(lessons))", in: tx), in: tx) }
        if !tasks.isEmpty { try outbox.publish(try HomeworkChanged.all(where: "id = any(\(tasks))", in: tx), in: tx) }
        return moves
    }

    /// Stores where a record was meant to be, or for nil that it is there.
    private func note(
        _ origin: PlannedRecords.Origin?, _ kind: String, _ id: UUID, _ book: PlannedRecords.Book, movedTo day: Day? = nil,
        in tx: borrowing Transaction
    ) throws {
        guard let origin else {
            try tx.execute("delete from displaced_record where kind = \(kind) and id = \(id)")
            return
        }
        try tx.execute(
            """
            insert into displaced_record (kind, id, school_id, class_id, lesson_id, day, number, moved_to)
            values (\(kind), \(id), \(school), \(book.classID), \(origin.lesson), \(origin.place.day), \(origin.place.number), \(day))
            on conflict (kind, id) do update set lesson_id = excluded.lesson_id, day = excluded.day, number = excluded.number,
                moved_to = excluded.moved_to
            """)
    }

    /// A test's identifier follows from its hour. Each first gets a random one, so that two can swap and a lost one frees its hour.
    private func store(_ tests: [Displacement.Test], in tx: borrowing Transaction) throws {
        let aside: [(test: Displacement.Test, id: UUID)] = tests.map { ($0, UUID.v7()) }
        for (test, id) in aside {
            try tx.execute("update control_work set id = \(id), ended = true where id = \(test.record.id)")
            try note(nil, "test", test.record.id, test.record.book, in: tx)
        }
        for (test, id) in aside where !test.record.isSettled {
            guard let place = test.target else {
                try note(PlannedRecords.Origin(lesson: test.lesson, place: test.record.place), "test", id, test.record.book, in: tx)
                continue
            }
            let own: UUID = ControlWork.id(test.record.book.key(at: place))
            try tx.execute("delete from control_work where id = \(own) and ended")
            try tx.execute(
                "update control_work set id = \(own), day = \(place.day), number = \(place.number), ended = false where id = \(id)")
        }
    }

    private func store(_ spares: [Displacement.Spare], in tx: borrowing Transaction) throws {
        guard !spares.isEmpty else { return }
        let kept: [Displacement.Spare] = spares.filter { $0.count != 0 }
        try tx.execute("delete from displaced_record where kind = 'spare' and id = any(\(spares.flatMap { [$0.record.id, $0.target] }))")
        try tx.execute(
            """
            insert into displaced_record (kind, id, school_id, class_id, day, number, spare_lessons)
            select 'spare', id, \(school), class_id, day, number, lessons from unnest(
                \(kept.map(\.target))::uuid[], \(kept.map(\.record.book.classID))::uuid[], \(kept.map(\.record.place.day))::date[],
                \(kept.map(\.record.place.number))::bigint[], \(kept.map(\.count))::bigint[]) as s (id, class_id, day, number, lessons)
            on conflict (kind, id) do nothing
            """)
    }

    private func store(_ dues: [Displacement.Due], in tx: borrowing Transaction) throws {
        for due in dues {
            let id: UUID = due.record.id
            if id == due.record.lessonID {
                try tx.execute("update lesson set due_on = \(due.day), version = version + 1 where id = \(id)")
            } else {
                // The version keeps its parity, which says whether the task is set aside.
                try tx.execute(
                    "update homework_task set due_on = \(due.day), told_for = \(due.day), told_version = told_version + 2 where id = \(id)")
            }
            try note(due.origin, "due", id, due.record.book, movedTo: due.day, in: tx)
        }
    }

    /// Moves preparations to other lessons, and returns their extra tasks. They pass through random identifiers, since one may take
    /// the place that another leaves.
    private func relocate(_ moves: [Displacement.Preparation], in tx: borrowing Transaction) throws -> [UUID] {
        guard !moves.isEmpty else { return [] }
        let sources: [UUID] = moves.map(\.record.id)
        let between: [UUID] = moves.map { _ in UUID.v7() }
        let targets: [UUID] = moves.map(\.target.lessonID)
        try tx.execute(
            """
            insert into removed_lesson (id, school_id, class_id, group_id, day, number, subject, version)
            select id, school_id, class_id, group_id, day, number, subject, version + 1 from lesson where id = any(\(sources))
            """)
        try rename(sources, to: between, moves, in: tx)
        try tx.execute("delete from displaced_record where kind in ('preparation', 'due') and id = any(\(targets))")
        try rename(between, to: targets, moves, in: tx)
        return try tx.rows(
            """
            update homework_task t set told_for = coalesce(t.due_on, m.next, t.told_for), told_version = t.told_version + 2
            from unnest(\(targets)::uuid[], \(moves.map(\.next))::date[]) as m (lesson, next) where t.lesson_id = m.lesson returning t.id
            """, as: UUID.self)
    }

    /// Gives the records of some lessons other identifiers, and the days and numbers of the moves' targets.
    private func rename(_ old: [UUID], to new: [UUID], _ moves: [Displacement.Preparation], in tx: borrowing Transaction) throws {
        let pairs: SQL = """
            unnest(\(old)::uuid[], \(new)::uuid[], \(moves.map(\.target.day))::date[], \(moves.map(\.target.number))::bigint[])
                as m (source, target, day, number)
            """
        try tx.pipeline([
            """
            insert into lesson select moved.* from \(pairs) join lesson l on l.id = m.source
            cross join jsonb_populate_record(l, jsonb_build_object('id', m.target, 'day', m.day, 'number', m.number)) moved
            """,
            "update homework_task set lesson_id = m.target, day = m.day, number = m.number from \(pairs) where lesson_id = m.source",
            "update further_work set lesson_id = m.target from \(pairs) where lesson_id = m.source",
            "update homework_done set lesson_id = m.target from \(pairs) where lesson_id = m.source",
            "update lesson_copy set lesson_id = m.target from \(pairs) where lesson_id = m.source",
            "update lesson_copy set source_id = m.target from \(pairs) where source_id = m.source",
            "update attached_file set thing_id = m.target from \(pairs) where thing_id = m.source",
            "update displaced_record set id = m.target from \(pairs) where kind in ('preparation', 'due') and id = m.source",
            "delete from lesson where id = any(\(old))",
        ])
    }
}
