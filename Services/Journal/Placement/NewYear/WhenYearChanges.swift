import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Consumes a school's change of year (MV-11, MV-12): applies it once each time it is applied, and reverts an undo.
///
/// What is prepared for a scheduled change follows its day and its plan, and goes with its withdrawal.
package enum WhenYearChanges {
    package static let hearing = Hearing(
        queue: "journal.years", [.each(YearChangeChanged.self) { try react(to: $0, at: Date(), in: $1, $2) }])

    static func react(to heard: Received<YearChangeChanged>, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let event = heard.event
        try tx.execute(
            """
            insert into year_change (id, school_id, year, version) values (\(event.changeID), \(event.schoolID), \(event.year), 0)
            on conflict do nothing
            """)
        guard let known = try FollowedChange.locked(event.changeID, in: tx), known.version <= heard.version else { return }
        try Directory.noteComingYear(heard, in: tx)
        let part = try event.ended ? nil : Directory.answer(to: heard, in: tx)
        let day = event.state == .applied && !event.ended ? event.day : nil
        let isSame = known.applied?.day == day && (day == nil || known.applied?.times == event.timesApplied)
        try tx.execute("update year_change set version = \(heard.version) where id = \(known.id)")
        if !isSame || known.hasEnded != event.ended {
            try tx.execute(
                """
                update year_change set application = \(day.map { _ in event.timesApplied }), applied_on = \(day), ended = \(event.ended)
                where id = \(known.id)
                """)
        }
        // An undo whose application was never heard has still taken pupils out of their groups and put them back into their classes.
        let isMissed = event.state == .undone && known.applied == nil && known.version < heard.version
        let scheduled = event.state == .scheduled && !event.ended && event.coming != nil ? event.day : nil
        if scheduled != known.scheduled {
            try tx.execute("update year_change set scheduled_on = \(scheduled) where id = \(known.id)")
        }
        if !isSame || isMissed || scheduled != nil || known.scheduled != nil {
            let turn = TurnYear(change: known)
            let prepared = PreparedYear(change: known)
            try known.rearrange(at: now, in: tx, outbox) {
                var changed: Set<UUID> = []
                if let was = known.scheduled {
                    let next = scheduled ?? day
                    changed =
                        try next.map { try prepared.move(from: was, to: $0, in: tx) }
                        ?? turn.withdraw(from: was, in: tx)
                    changed.formUnion(try prepared.dropStrays(in: tx))
                }
                if !isSame || isMissed, let undone = known.applied?.day ?? (isMissed ? event.day : nil) {
                    changed.formUnion(try turn.takeBack(of: undone, in: tx))
                }
                if !isSame, let day { changed.formUnion(try turn.apply(on: day, at: now, in: tx)) }
                if known.scheduled != nil, scheduled ?? day != nil {
                    changed.formUnion(try prepared.fillSubgroups(in: tx))
                }
                return changed
            }
        }
        // While the change is prepared, the round tells what differs.
        if known.told == nil || !isSame || known.hasEnded != event.ended {
            try PublishYearResults.tell(known.id, at: now, in: tx, outbox)
        }
        if let part { try outbox.publish(JournalFollowedYear(part: part), in: tx) }
    }
}
