import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Follows a school's change of year and its undoing, and answers (MV-12). It posts nothing.
///
/// Accounts close and open with their pupils (``WhenPupilAppears``). What is left to do here are the paid services.
enum WhenYearChanges {
    static let hearing = Hearing(queue: "ledger.years", [.each(YearChangeChanged.self) { try react(to: $0, in: $1, $2, at: Date()) }])

    static func react(to heard: Received<YearChangeChanged>, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let change = heard.event
        let id = heard.event.changeID
        try tx.execute(
            "insert into year_change (id, school_id, year) values (\(id), \(change.schoolID), \(change.year)) on conflict do nothing")
        guard
            let (version, followed, firstApplied) = try tx.first(
                "select version, application, first_applied_at from year_change where id = \(id) for update",
                as: Int64.self, Int.self, Date?.self), heard.version >= version
        else { return }
        try Directory.noteComingYear(heard, in: tx)
        let part = try Directory.answer(to: heard, in: tx)
        if part != nil { try waitForAccounts(heard, in: tx) }
        if heard.version > version {
            let application = change.state == .applied ? max(change.timesApplied, 1) : 0
            let zone = try Directory.zone(of: change.schoolID, in: tx)
            let day = change.day ?? zone.day(of: heard.time)
            // A republication does not say when it was applied.
            let appliedAt = firstApplied ?? (heard.isRepublished ? min(heard.time, zone.start(of: day)) : heard.time)
            let services = CarryServices(change: change, day: day, enteredBefore: appliedAt)
            if followed > 0 || application > 0 { try services.lock(in: tx) }
            if followed > 0, followed != application { try services.takeBack(in: tx, outbox, at: now) }
            if application > 0, followed != application { try services.carry(in: tx) }
            // A later version of the same application may decide about a pupil who awaited an examination.
            if application > 0, followed != application || !heard.isRepublished { try services.endSubscriptions(in: tx, outbox, at: now) }
            let isWatched: Bool = !change.ended && (application > 0 || change.state == .scheduled)
            let watched: Day? = isWatched ? PublishNewYearServices.autumn(from: day) + 30 : nil
            try tx.execute(
                """
                update year_change set version = \(heard.version), is_pending = \(application == 0 && !change.ended), day = \(change.day),
                    application = \(application), first_applied_at = \(application > 0 ? appliedAt : firstApplied),
                    plan = \(JSON(change)), watched_until = \(watched), counted_at = null
                where id = \(id)
                """)
        }
        if let part { try outbox.publish(LedgerFollowedYear(part: part), cause: heard.cause, in: tx) }
    }

    /// Throws `NotYet` until the pupils' accounts, which another queue updates, have caught up with the change.
    private static func waitForAccounts(_ heard: Received<YearChangeChanged>, in tx: borrowing Transaction) throws {
        let pupils = heard.event.pupils
        let versions = pupils.map { Received(heard.event, epoch: heard.epoch, ownersVersion: $0.placeVersion).version }
        let behind = try tx.first(
            """
            select count(*) from unnest(\(pupils.map(\.personID))::uuid[], \(versions)::bigint[]) as step (id, version)
            join meals_account m on m.person_id = step.id where m.pupil_version < step.version
            """, as: Int.self)
        if let behind, behind > 0 { throw NotYet("the accounts of \(behind) pupils have not followed them") }
    }
}
