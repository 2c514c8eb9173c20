import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The services that follow a change of year.
enum YearPartner: String, Sendable, CaseIterable {
    case journal, ledger, canteen, access, notifier

    /// Returns the services that have confirmed processing the last application or undoing of the change.
    static func done(with change: YearChange, in tx: borrowing Transaction) throws -> Set<YearPartner> {
        Set(
            try tx.rows(
                """
                select p.service from year_change_part p join year_change c on c.id = p.change_id
                where c.id = \(change.id) and p.version >= c.awaited_version
                """, as: String.self
            ).compactMap(YearPartner.init(rawValue:)))
    }
}

/// Consumes the events about a change of year: Journal's results of the year, and each service's confirmation.
enum WhenYearIsFollowed {
    static let hearing = Hearing(
        queue: "identity.years",
        [
            .each(YearResultsChanged.self) { received, tx, outbox in try remember(received, at: Date(), in: tx, outbox) },
            answer(JournalFollowedYear.self, .journal), answer(LedgerFollowedYear.self, .ledger),
            answer(CanteenFollowedYear.self, .canteen),
            answer(AccessFollowedYear.self, .access), answer(NotifierFollowedYear.self, .notifier),
        ])

    static func remember(_ received: Received<YearResultsChanged>, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let results = received.event
        guard !results.ended else { return }
        let isNew = try tx.execute(
            """
            update year_change set results = \(JSON(results)), results_version = \(received.version)
            where id = \(results.changeID) and school_id = \(results.schoolID) and results_version < \(received.version)
            """)
        guard isNew == 1, let change = try YearChange.lock(results.changeID, in: tx) else { return }
        try YearOrders.follow(change, now: now, in: tx, outbox)
    }

    static func note(_ part: YearPart, of service: YearPartner, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into year_change_part as p (change_id, service, version)
            select id, \(service.rawValue), \(part.changeVersion) from year_change where id = \(part.changeID)
            on conflict (change_id, service) do update set version = excluded.version where excluded.version > p.version
            """)
    }

    private static func answer<E: YearPartEvent>(_ type: E.Type, _ service: YearPartner) -> Subscription {
        .each(type) { received, tx, _ in try note(received.event.part, of: service, in: tx) }
    }
}

/// Republishes a change of year under a higher version, for services that have not confirmed it.
///
/// A service that has processed it only confirms again.
struct AskYearPartsAgain: Sendable {
    let school: UUID
    let today: Day
    let now: Date

    func run(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard let change = try YearChange.lock(YearChange.current(at: school, on: today, in: tx).id, in: tx) else { return }
        // A second press says nothing new.
        let isRecent = try tx.first("select asked_at > \(now - 5) from year_change where id = \(change.id)", as: Bool?.self) ?? nil
        guard isRecent != true else { return }
        try YearChangeFacts.changed(change.id, at: now, to: outbox, in: tx)
    }
}
