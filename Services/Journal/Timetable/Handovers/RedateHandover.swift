import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Changes the last day of a handover, for all its gradebooks or for some.
///
/// Only the days between the old last day and the new one change hands, and only in these gradebooks.
struct RedateHandover {
    let handover: LoadHandover
    let gradebooks: Set<HandedGradebook>
    /// The successor's new last day; nil for no return.
    let last: Day?
    /// Whether to save in spite of clashes.
    let isInsisting: Bool
    let visit: Visit

    private var isShortened: Bool { last.map { $0 < handover.until ?? $0 + 1 } ?? false }

    /// - Throws: `FieldErrors` that say why the day cannot be changed, or ask for consent.
    func run(in tx: borrowing Transaction, outbox: Outbox) throws {
        guard last != handover.until, let edge = isShortened ? last : handover.until else { return }
        let planner: Planner = try Planner(handover.school, in: tx)
        let request: HandoverPlan.Request = HandoverPlan.Request(
            id: handover.id, teacher: isShortened ? handover.successor : handover.teacher,
            successor: isShortened ? handover.teacher : handover.successor, from: edge + 1,
            back: (isShortened ? handover.until : last).map { $0 + 1 },
            // The handover's own identifier names no part, and keeps an empty choice from meaning the whole load.
            only: Set(gradebooks.map(\.id)).union([handover.id]))
        try check(request, planner, in: tx)
        let plan: HandoverPlan = try HandoverPlan(request, planner, visit, in: tx)
        if isShortened, try isShared(plan.load, in: tx) {
            throw refusal(
                visit.tr("The new teacher also has her own lessons in this class and subject. Undo the handover and enter it again."))
        }
        if !isShortened, plan.isEmpty, handover.offers.isEmpty { throw HandoverForms.nothingToMove(visit) }
        if !isInsisting {
            let clashes: [String] = try HandoverClashes(plan: plan, planner: planner, visit: visit).sentences(in: tx)
            if !clashes.isEmpty { throw FieldErrors([HandoverForms.lastDayQuestion: clashes.joined(separator: " ")]) }
        }
        let record: LoadHandover = try gradebooks == handover.gradebooks ? handover : handover.detach(gradebooks, in: tx)
        for rows in HandoverRows.allCases { try rows.noteBefore(record, in: tx) }
        try HandOverLoad(plan: plan).move(in: tx)
        if let old = handover.until { try joinLines(after: old, in: tx) }
        for rows in HandoverRows.allCases { try rows.noteAfter(record, in: tx) }
        try tx.execute("update load_handover set until_on = \(last) where id = \(record.id)")
        try FollowHandover(handover: plan.handover).run(at: visit.now, today: visit.today, in: tx, outbox: outbox)
    }

    /// Gives the teacher all the handover's days back, whatever ``last`` is, and leaves the record to the caller.
    func returnAllDays(in tx: borrowing Transaction) throws {
        let planner: Planner = try Planner(handover.school, in: tx)
        let request: HandoverPlan.Request = HandoverPlan.Request(
            id: handover.id, teacher: handover.successor, successor: handover.teacher, from: handover.from,
            back: handover.until.map { $0 + 1 }, only: Set(gradebooks.map(\.id)).union([handover.id]))
        try check(request, planner, in: tx)
        let plan: HandoverPlan = try HandoverPlan(request, planner, visit, in: tx)
        if try isShared(plan.load, in: tx) {
            throw refusal(visit.tr("The timetable has changed since, and the new teacher has other lessons here too. Edit the lessons."))
        }
        try HandOverLoad(plan: plan).move(in: tx)
        try joinLines(after: handover.from - 1, in: tx)
        if let last = handover.until { try joinLines(after: last, in: tx) }
    }

    private func refusal(_ words: String) -> FieldErrors { FieldErrors([HandoverForms.refusal: words]) }

    static func tooEarly(first: Day, _ visit: Visit) -> String {
        visit.tr("The last day cannot be earlier than the first, %@.", visit.format.date(first))
    }

    private func check(_ request: HandoverPlan.Request, _ planner: Planner, in tx: borrowing Transaction) throws {
        let year: ClosedRange<Day> = LoadYear(planner.timetable.calendar, today: visit.today).days
        guard year.contains(handover.from) else { throw refusal(visit.tr("This handover belongs to another school year.")) }
        if let last, last < handover.from || last >= year.upperBound {
            let words: String =
                last < handover.from
                ? Self.tooEarly(first: handover.from, visit)
                : visit.tr("Leave it empty: the teachers of the next school year are chosen anew.")
            throw FieldErrors([HandoverForms.lastDayInputs.last.name: words])
        }
        guard planner.mayTeach(request.successor) else {
            throw refusal(visit.tr("The teacher who would get these days has no role that lets her teach."))
        }
        let lastMoved: Day = request.back.map { $0 - 1 } ?? year.upperBound
        let isPassedOn: Bool = try LoadHandover.standing(at: handover.school, since: handover.from, in: tx).contains { other in
            guard other.id != handover.id, other.teacher == request.teacher, !other.gradebooks.isDisjoint(with: gradebooks) else {
                return false
            }
            return other.from <= lastMoved && request.from <= other.until ?? lastMoved
        }
        if isPassedOn { throw refusal(visit.tr("Another handover has these lessons on these days. Change or undo that one first.")) }
    }

    /// Whether the successor taught in one of the gradebooks before the handover, so that not all her lessons there are to go back.
    private func isShared(_ load: TeacherLoad, in tx: borrowing Transaction) throws -> Bool {
        let first: Day = handover.from
        if load.appointments.contains(where: { ($0.teacher.from ?? first - 1) < first }) { return true }
        if load.lines.contains(where: { ($0.from ?? first - 1) < first }) { return true }
        let books: [HandedGradebook] = Array(gradebooks)
        let taughtTogether: Bool? = try tx.first(
            """
            select exists (
                select from load_handover_row r cross join jsonb_populate_record(null::timetable_line, r.content) old
                where r.handover_id = \(handover.id) and r.source = 'lines' and not r.is_added
                    and \(handover.successor) = any(old.teacher_ids) and \(handover.teacher) = any(old.teacher_ids)
                    and (old.group_id, old.subject) in (
                        select * from unnest(\(books.map(\.group))::uuid[], \(books.map(\.subject))::text[])))
            """, as: Bool.self)
        return taughtTogether == true
    }

    /// Joins the lines that were cut at the former last day, and have the same teachers on both sides of it.
    private func joinLines(after day: Day, in tx: borrowing Transaction) throws {
        let books: [HandedGradebook] = Array(gradebooks)
        try tx.execute(
            """
            with later as (
                delete from timetable_line b using timetable_line a
                where a.school_id = \(handover.school) and b.school_id = a.school_id and a.until_on = \(day) and b.from_on = \(day + 1)
                    and (a.group_id, a.subject) in (select * from unnest(\(books.map(\.group))::uuid[], \(books.map(\.subject))::text[]))
                    and to_jsonb(a) - '{id,from_on,until_on}'::text[] = to_jsonb(b) - '{id,from_on,until_on}'::text[]
                returning a.id, b.until_on)
            update timetable_line l set until_on = later.until_on from later where l.id = later.id
            """)
    }
}
