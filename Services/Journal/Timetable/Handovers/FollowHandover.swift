import Foundation
import Kernel
import Messaging
import Postgres

/// Brings the groups' teachers in line with a handover that was made or undone, and publishes groups and days.
struct FollowHandover {
    let handover: LoadHandover

    /// The days on which the timetable names one teacher for one subject of one group without a break.
    private struct Span {
        let group: UUID
        let person: UUID
        let subject: String
        let from: Day
        var until: Day
    }

    func run(at now: Date, today: Day, in tx: borrowing Transaction, outbox: Outbox) throws {
        if handover.from <= today { try redateAppointments(today: today, in: tx) }
        try FollowTimetable(school: handover.school).run(at: now, in: tx)
        try GroupStates.changed(Set(handover.groups), in: tx)
        try GroupStates.tell(of: handover.school, in: tx, outbox: outbox)
        try AnnounceClassDays(school: handover.school).run(at: now, in: tx, outbox: outbox)
    }

    /// Rewrites the timetable's appointments of both teachers from the first day on: `FollowTimetable` knows only today.
    private func redateAppointments(today: Day, in tx: borrowing Transaction) throws {
        let first: Day = handover.from
        let isConcerned: SQL = """
            t.by_timetable and t.group_id = any(\(handover.groups)) and t.person_id in (\(handover.teacher), \(handover.successor))
            """
        try tx.execute("delete from study_group_teacher t where \(isConcerned) and t.from_on >= \(first)")
        try tx.execute(
            "update study_group_teacher t set until_on = \(first - 1) where \(isConcerned) and coalesce(t.until_on, \(first)) >= \(first)")
        let spans: [Span] = self.spans(in: try TimetableLine.of(school: handover.school, in: tx), through: today)
        let lastDays: [Day?] = spans.map { $0.until == today ? nil : $0.until }
        try tx.execute(
            """
            with span as (
                select * from unnest(
                    \(spans.map(\.group))::uuid[], \(spans.map(\.person))::uuid[], \(spans.map(\.subject))::text[],
                    \(spans.map(\.from))::date[], \(lastDays)::date[]) as s (group_id, person_id, subject, from_on, until_on)
                where s.until_on is not null or not exists (
                    select from study_group_teacher open
                    where (open.group_id, open.person_id, open.subject) = (s.group_id, s.person_id, s.subject)
                        and open.until_on is null)),
            earlier as (
                delete from study_group_teacher t using span s
                where \(isConcerned) and (t.group_id, t.person_id, t.subject) = (s.group_id, s.person_id, s.subject)
                    and s.from_on = \(first) and t.until_on = \(first - 1) and t.ended_by_change is null
                returning t.*)
            insert into study_group_teacher (group_id, person_id, subject, from_on, until_on, by_timetable, taken_with_change)
            select s.group_id, s.person_id, s.subject, case when e.group_id is null then s.from_on else e.from_on end, s.until_on,
                true, e.taken_with_change
            from span s left join earlier e
                on (e.group_id, e.person_id, e.subject) = (s.group_id, s.person_id, s.subject) and s.from_on = \(first)
            on conflict do nothing
            """)
    }

    private func spans(in lines: [TimetableLine], through today: Day) -> [Span] {
        let first: Day = handover.from
        let own: [TimetableLine] = lines.filter { handover.groups.contains($0.group) && $0.holds(within: first..<(today + 1)) }
        var spans: [Span] = []
        for line in own.sorted(by: { ($0.from ?? first) < ($1.from ?? first) }) {
            for person in line.teachers where person == handover.teacher || person == handover.successor {
                let span: Span = Span(
                    group: line.group, person: person, subject: line.subject, from: max(first, line.from ?? first),
                    until: min(today, line.until ?? today))
                let last: Int? = spans.lastIndex { $0.group == span.group && $0.person == person && $0.subject == span.subject }
                if let last, span.from <= spans[last].until + 1 {
                    spans[last].until = max(spans[last].until, span.until)
                } else {
                    spans.append(span)
                }
            }
        }
        return spans
    }
}
