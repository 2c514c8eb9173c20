import Events
import Foundation
import Messaging
import Postgres

/// Keeps the teachers' absences and lessons that Journal publishes, and suspends or restores their meetings at once.
struct WhenTeachersAreBusy: Sendable {
    let messages: EveningMessages

    var hearing: Hearing {
        Hearing(
            queue: "notifier.evenings",
            [.each(BusyTimesChanged.self) { heard, tx, _ in try follow(heard, at: Date(), in: tx) }.kept(in: "busy_school")])
    }

    /// Past times that touch an evening stay, so that a meeting which did not take place is never shown as held.
    func follow(_ heard: Received<BusyTimesChanged>, at now: Date, in tx: borrowing Transaction) throws {
        let school: UUID = heard.event.schoolID
        try Evening.lock([school], in: tx)
        let stored: Int = try tx.execute(
            """
            insert into busy_school as known (school_id, version) values (\(school), \(heard.version))
            on conflict (school_id) do update set version = excluded.version where excluded.version > known.version
            """)
        guard stored > 0 else { return }
        let times: [BusyTime] = heard.event.ended ? [] : heard.event.times
        try tx.execute(
            """
            with dropped as (delete from busy_time where school_id = \(school) and ends_at > \(now) returning *)
            insert into busy_time (school_id, teacher_person_id, starts_at, ends_at, is_absence)
            select b.school_id, b.teacher_person_id, b.starts_at, e.ends_at, b.is_absence
            from dropped b join evening e on e.school_id = b.school_id and e.ends_at > b.starts_at and e.ends_at <= \(now)
            on conflict do nothing
            """)
        try tx.execute(
            """
            delete from busy_time b where b.school_id = \(school) and not exists (
                select from evening e where e.school_id = b.school_id and e.starts_at < b.ends_at and e.ends_at > b.starts_at)
            """)
        try tx.execute(
            """
            insert into busy_time (school_id, teacher_person_id, starts_at, ends_at, is_absence)
            select \(school), * from unnest(
                \(times.map(\.teacherID)), \(times.map(\.startsAt)), \(times.map(\.endsAt)), \(times.map(\.isAbsence)))
            on conflict do nothing
            """)
        try SettleEvenings.settle(school, messages, at: now, in: tx)
    }
}
