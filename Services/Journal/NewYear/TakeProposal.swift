import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Stores what is proposed for a new year. Every row bears the change's identifier, by which an undo finds it.
struct TakeProposal {
    let proposal: NewYearProposal
    private var change: FollowedChange { proposal.change }

    /// Stores the proposed groups, pupils, teachers and plans of classes whose proposals were not accepted before.
    ///
    /// - Returns: the groups that changed.
    func take(_ books: [NewYearProposal.Book], of classes: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        let id = change.id
        let day = proposal.day
        try tx.execute("insert into new_class (change_id, class_id) select \(id), unnest(\(classes)::uuid[]) on conflict do nothing")
        for book in books where book.isNew {
            // An undo has ended the one that was taken before.
            try tx.execute(
                """
                insert into study_group (id, school_id, kind, title, subject, class_ids, taken_with_change)
                values (\(book.group.id), \(change.school), 'subgroup', \(book.group.title), \(book.subject), \(book.group.classIDs), \(id))
                on conflict (id) do update set ended = false
                """)
        }
        let places = books.flatMap { book in book.pupils.map { (group: book.group.id, pupil: $0) } }
        try tx.execute(
            """
            insert into study_group_member (group_id, person_id, from_on, taken_with_change)
            select group_id, person_id, \(day), \(id)
            from unnest(\(places.map(\.group))::uuid[], \(places.map(\.pupil))::uuid[]) as place (group_id, person_id)
            on conflict do nothing
            """)
        // A group of several classes is among the books of each, and gets one teacher.
        var known: Set<UUID> = []
        let books = books.filter { known.insert($0.row).inserted }
        let named = books.compactMap { book in
            book.teacher.flatMap { $0.reason == .entered ? nil : (group: book.group.id, teacher: $0.id, subject: book.subject) }
        }
        try tx.execute(
            """
            insert into study_group_teacher (group_id, person_id, subject, from_on, by_timetable, taken_with_change)
            select group_id, person_id, subject, \(day), false, \(id)
            from unnest(\(named.map(\.group))::uuid[], \(named.map(\.teacher))::uuid[], \(named.map(\.subject))::text[])
                as named (group_id, person_id, subject)
            on conflict do nothing
            """)
        try copyPlans(of: books, in: tx)
        return Set(books.filter(\.isNew).map(\.group.id) + places.map(\.group) + named.map(\.group))
    }

    /// Copies last year's lesson plans into the new year, each once however many gradebooks follow it.
    private func copyPlans(of books: [NewYearProposal.Book], in tx: borrowing Transaction) throws {
        let next = change.year + 1
        let uses = books.compactMap { book in
            book.plan.map { (book: book, old: $0, new: UUID.derived(from: $0, "plan of \(next)")) }
        }
        guard !uses.isEmpty else { return }
        try tx.execute(
            """
            with copied as (
                insert into lesson_plan (id, school_id, year, grade, subject, lines, made_by, made_by_name, made_at, copy_of)
                select distinct copy.id, school_id, \(next)::integer, grade, subject, lines, made_by, made_by_name, made_at, p.id
                from unnest(\(uses.map(\.new))::uuid[], \(uses.map(\.old))::uuid[]) as copy (id, of_id) join lesson_plan p on p.id = copy.of_id
                on conflict do nothing returning id, copy_of)
            insert into plan_line (plan_id, number, section, topic, work, homework, minutes)
            select copied.id, number, section, topic, work, homework, minutes from copied join plan_line on plan_id = copied.copy_of
            """)
        try tx.execute(
            """
            insert into plan_use (class_id, year, subject, group_id, school_id, plan_id, taken_with_change)
            select class_id, \(next), subject, group_id, \(change.school), plan_id, \(change.id)
            from unnest(
                \(uses.map { $0.book.group.classIDs.first ?? $0.book.group.id })::uuid[], \(uses.map(\.book.subject))::text[],
                \(uses.map(\.book.group.id))::uuid[], \(uses.map(\.new))::uuid[]) as used (class_id, subject, group_id, plan_id)
            on conflict do nothing
            """)
    }

    /// Copies last year's timetable, with the new teachers, to the accepted classes that have no timetable.
    func keepWeek(in tx: borrowing Transaction) throws {
        let lines = Set(proposal.classes.filter { $0.isTaken && !$0.hasWeek }.flatMap(\.oldWeek)).sorted { $0.id < $1.id }
        let named = lines.flatMap { line in proposal.entered(line.group, line.subject).map { (line: line.id, teacher: $0) } }
        try tx.execute(
            """
            insert into timetable_line
                (id, school_id, group_id, weekday, number, subject, rooms, teacher_ids, weeks, from_on, taken_with_change)
            select copy.id, school_id, group_id, weekday, number, subject, rooms, array(
                select teacher from unnest(\(named.map(\.line))::uuid[], \(named.map(\.teacher))::uuid[]) as named (line, teacher)
                where line = l.id order by teacher), weeks, \(proposal.firstDay), \(change.id)
            from unnest(\(lines.map { _ in UUID.v7() })::uuid[], \(lines.map(\.id))::uuid[]) as copy (id, of_id)
            join timetable_line l on l.id = copy.of_id
            """)
    }
}
