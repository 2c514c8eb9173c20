import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Stores what is proposed for a new year. Every row bears the change's identifier, by which an undo finds it.
struct TakeProposal {
    let proposal: NewYearProposal
    private var change: FollowedChange { proposal.change }

    /// Stores the groups, pupils, teachers and plans that are proposed for some classes, or chosen for them.
    ///
    /// - Parameter withoutGroups: whether the school divides these classes anew.
    /// - Returns: the groups that changed.
    func take(
        _ books: [NewYearProposal.Book], of classes: [UUID], withoutGroups: Bool = false, in tx: borrowing Transaction
    ) throws -> Set<UUID> {
        try tx.execute(
            """
            insert into new_class (change_id, class_id, without_groups)
            select \(change.id), unnest(\(classes)::uuid[]), \(withoutGroups)
            on conflict (change_id, class_id) do update set without_groups = excluded.without_groups
            """)
        let filled = try fill(books, in: tx)
        // A group of several classes is among the books of each, and gets one teacher.
        var known: Set<UUID> = []
        let books = books.filter { known.insert($0.row).inserted }
        try copyPlans(of: books, in: tx)
        return try filled.union(name(books.filter { $0.teacher?.reason != .entered }, in: tx))
    }

    /// Puts the pupils of accepted classes who lack a compulsory subject into its subgroups.
    ///
    /// - Returns: the groups that changed.
    func fillAccepted(_ books: [UUID: [NewYearProposal.Book]], in tx: borrowing Transaction) throws -> Set<UUID> {
        try fill(
            proposal.classes.filter { $0.isTaken && !$0.isWithoutGroups }.flatMap { books[$0.record.id] ?? [] }, in: tx)
    }

    /// Makes the new subgroups, and adds the proposed pupils to theirs.
    private func fill(_ books: [NewYearProposal.Book], in tx: borrowing Transaction) throws -> Set<UUID> {
        let id = change.id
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
            select group_id, person_id, \(proposal.day), \(id)
            from unnest(\(places.map(\.group))::uuid[], \(places.map(\.pupil))::uuid[]) as place (group_id, person_id)
            on conflict do nothing
            """)
        return Set(books.filter(\.isNew).map(\.group.id) + places.map(\.group))
    }

    /// Appoints the gradebooks' teachers, or notes them for the day of the change if that is still ahead.
    ///
    /// The new year's lessons that have no teacher, or the one who was accepted before, get him too.
    private func name(_ books: [NewYearProposal.Book], in tx: borrowing Transaction) throws -> [UUID] {
        let id = change.id
        let named: SQL = """
            unnest(\(books.map(\.group.id))::uuid[], \(books.map(\.subject))::text[],
                \(books.map(\.teacher?.id))::uuid[]) as named (group_id, subject, person_id)
            """
        try tx.execute(
            """
            update timetable_line l set teacher_ids = array_remove(array[named.person_id], null) from \(named)
            where l.school_id = \(change.school) and l.from_on >= \(change.july)
                and (l.group_id, l.subject) = (named.group_id, named.subject)
                and l.teacher_ids <@ array(
                    select p.person_id from planned_teacher p
                    where (p.change_id, p.group_id, p.subject) = (\(id), l.group_id, l.subject))
            """)
        guard proposal.isAhead else {
            return try tx.rows(
                """
                insert into study_group_teacher (group_id, person_id, subject, from_on, by_timetable, taken_with_change)
                select group_id, person_id, subject, \(proposal.day), false, \(id) from \(named)
                where person_id is not null on conflict do nothing returning group_id
                """, as: UUID.self)
        }
        try tx.execute(
            """
            delete from planned_teacher p using \(named)
            where p.change_id = \(id) and (p.group_id, p.subject) = (named.group_id, named.subject)
            """)
        try tx.execute(
            """
            insert into planned_teacher (change_id, group_id, subject, person_id)
            select \(id), group_id, subject, person_id from \(named) where person_id is not null
            """)
        return []
    }

    /// Copies last year's lesson plans into the new year, each once however many gradebooks follow it.
    private func copyPlans(of books: [NewYearProposal.Book], in tx: borrowing Transaction) throws {
        let next = change.year + 1
        let uses = books.compactMap { book in
            book.plan.map { (book: book, old: $0, new: LessonPlan.id(ofCopy: $0, in: next)) }
        }
        guard !uses.isEmpty else { return }
        try LessonPlan.copy(uses.map(\.old), into: next, in: tx)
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
    ///
    /// - Parameter isRearranged: whether lessons that clash change places with others of their class.
    /// - Returns: the groups that changed.
    func keepWeek(isRearranged: Bool, in tx: borrowing Transaction) throws -> Set<UUID> {
        let books = proposal.books()
        let keeping = proposal.classes.filter { $0.isTaken && !$0.hasWeek }
        var week = proposal.week(keptBy: keeping, books)
        if isRearranged { week.resolve() }
        var needed = keeping.filter(\.isWithoutGroups).flatMap { books[$0.record.id] ?? [] }
        for index in needed.indices { needed[index].pupils = [] }
        let changed = try fill(needed, in: tx).union(fillAccepted(books, in: tx))
        let lines = week.kept
        try tx.execute(
            """
            insert into timetable_line
                (id, school_id, group_id, weekday, number, subject, rooms, teacher_ids, weeks, from_on, taken_with_change)
            select id, \(change.school), group_id, weekday, number, subject,
                array(select jsonb_array_elements_text(\(JSON(lines.map(\.rooms)))::jsonb -> (place::integer - 1))),
                array(select jsonb_array_elements_text(
                    \(JSON(lines.map(\.teachers)))::jsonb -> (place::integer - 1))::uuid),
                weeks, \(proposal.firstDay), \(change.id)
            from unnest(
                \(lines.map { _ in UUID.v7() })::uuid[], \(lines.map(\.group))::uuid[],
                \(lines.map(\.weekday))::integer[], \(lines.map(\.number))::integer[],
                \(lines.map(\.subject))::text[], \(lines.map(\.weeks.text))::text[]
            ) with ordinality as line (id, group_id, weekday, number, subject, weeks, place)
            """)
        return changed
    }
}
