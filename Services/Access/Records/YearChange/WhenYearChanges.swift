import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Access's part in a change of year (MV-12, MV-13). Cards, allow-lists and loans belong to people and follow their places by themselves
/// (`WhenPupilsLeave`); only permissions to leave early name a class, and go along with their pupils.
enum WhenYearChanges {
    static let hearing = Hearing(queue: "access.years", [.each(YearChangeChanged.self) { try react(to: $0, in: $1, $2) }])

    static func react(to heard: Received<YearChangeChanged>, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let change = heard.event
        try tx.execute(
            """
            insert into year_change (id, school_id, state, times_applied, version)
            values (\(change.changeID), \(change.schoolID), \(YearChangeState.prepared.rawValue), 0, 0) on conflict do nothing
            """)
        let known = try tx.first(
            "select version, state, times_applied from year_change where id = \(change.changeID) for update",
            as: Int64.self, String.self, Int.self)
        guard let (version, followed, times) = known, heard.version >= version else { return }
        try Directory.noteComingYear(heard, in: tx)
        let part = try Directory.answer(to: heard, in: tx)
        let state = change.ended ? YearChangeState.prepared : change.state
        if part != nil, followed != state.rawValue || times != change.timesApplied {
            try carryPermissions(along: change, forwards: state == .applied, in: tx)
        }
        try tx.execute(
            """
            update year_change set state = \(state.rawValue), times_applied = \(change.timesApplied), day = \(change.day),
                version = \(heard.version)
            where id = \(change.changeID)
            """)
        if let part { try outbox.publish(AccessFollowedYear(part: part), in: tx) }
    }

    /// Moves pupils' permissions to leave early to their new classes, or back when the year change is undone.
    ///
    /// A leaver's permission keeps its class: it is invalid while the pupil is away, and valid again after a return.
    private static func carryPermissions(along change: YearChangeChanged, forwards: Bool, in tx: borrowing Transaction) throws {
        guard let day = change.day else { return }
        let old = change.pupils.map(\.fromClassID)
        let new = change.pupils.map(\.toClassID)
        try tx.execute(
            """
            update leave_permission l set class_id = step.entered, year_change_id = \(change.changeID)
            from unnest(\(change.pupils.map(\.personID))::uuid[], \(forwards ? old : new)::uuid[], \(forwards ? new : old)::uuid[])
                as step (person_id, former, entered)
            where l.person_id = step.person_id and l.school_id = \(change.schoolID) and l.day >= \(day) and step.entered is not null
                and (l.class_id = step.former or l.year_change_id = \(change.changeID))
            """)
    }
}
