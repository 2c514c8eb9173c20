import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Applies or undoes a school's change of year in Canteen, and publishes that it has done so (MV-12).
///
/// Free meals go by each day's class (`entitled`), and bans, diets and orders are stored by child: they need nothing here.
enum WhenYearChanges {
    static let hearing = Hearing(
        queue: "canteen.years", afterBatch: { await CanteenNews.ordersChanged.tell($0) },
        [.each(YearChangeChanged.self) { try react(to: $0, in: $1, $2, at: Date()) }])

    static func react(to heard: Received<YearChangeChanged>, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let change = heard.event
        let id = heard.event.changeID
        try tx.execute("insert into year_change (id, school_id) values (\(id), \(change.schoolID)) on conflict do nothing")
        guard
            let (version, followed, firstApplied) = try tx.first(
                "select version, application, first_applied_at from year_change where id = \(id) for update",
                as: Int64.self, Int.self, Date?.self), heard.version >= version
        else { return }
        try Directory.noteComingYear(heard, in: tx)
        let part = try Directory.answer(to: heard, in: tx)
        if heard.version > version {
            let application = change.state == .applied ? max(change.timesApplied, 1) : 0
            let isAnother = application != followed
            if followed > 0, isAnother {
                try CarryRations.takeBack(id, at: change.schoolID, in: tx)
                try CarryRequests.takeBack(id, at: change.schoolID, in: tx)
            }
            try CarryRequests.matchPrepared(to: change, in: tx)
            let watched: Day? = change.newPlaces.isEmpty ? nil : change.day.map { NewYearDays(from: $0).lessons + 30 }
            try tx.execute(
                """
                update year_change set version = \(heard.version), application = \(application),
                    plan = \(JSON(change)), watched_until = \(watched), counted_at = null,
                    day = case when \(isAnother) then null else day end, checked_at = case when \(isAnother) then null else checked_at end
                where id = \(id)
                """)
            // A later version of the same application may decide about a pupil who awaited an examination.
            if application > 0, isAnother || !heard.isRepublished {
                try apply(heard, firstApplied: firstApplied, withClasses: isAnother, in: tx, at: now)
            }
            CanteenNews.ordersChanged.note([change.schoolID])
        }
        if let part { try outbox.publish(CanteenFollowedYear(part: part), cause: heard.cause, in: tx) }
    }

    private static func apply(
        _ heard: Received<YearChangeChanged>, firstApplied: Date?, withClasses: Bool, in tx: borrowing Transaction, at now: Date
    ) throws {
        let change = heard.event
        let zone = try Directory.zone(of: change.schoolID, in: tx)
        let day = change.day ?? zone.day(of: heard.time)
        // A republication does not say when it was applied.
        let appliedAt = firstApplied ?? (heard.isRepublished ? min(heard.time, zone.start(of: day)) : heard.time)
        let named = change.classes.flatMap { [$0.fromClassID, $0.toClassID] } + change.pupils.flatMap { [$0.fromClassID, $0.toClassID] }
        let classes = try Directory.classes(Array(Set(named.compactMap(\.self))), in: tx)
        // Of a class that the change has opened, Directory hears in a message of its own.
        let known = Set(classes.map(\.id))
        guard change.pupils.compactMap(\.toClassID).allSatisfy(known.contains) else { throw NotYet("the new classes have not arrived") }
        let grades = Dictionary(classes.map { ($0.id, $0.name.grade) }, uniquingKeysWith: { $1 })
        let rations = CarryRations(change: change, grades: grades, chosenBefore: appliedAt, formerUntil: min(day, zone.day(of: now)) - 1)
        if withClasses { try rations.ofClasses(in: tx) }
        try rations.ofChildren(in: tx)
        try CarryRequests(change: change, grades: grades, day: day).run(from: max(day, zone.day(of: now)), in: tx, at: now)
        try tx.execute("update year_change set day = \(day), first_applied_at = \(appliedAt) where id = \(change.changeID)")
    }
}
