import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A service's word on what a change of year means for each child.
enum NewYearSource: String, CaseIterable, Sendable {
    case results, meals, services

    /// The topic that opens it to a guardian.
    var topic: Topic {
        switch self {
        case .results: .diary
        case .meals: .meals
        case .services: .money
        }
    }

    static let subscriptions: [Subscription] = [
        .each(YearResultsChanged.self) { heard, tx, _ in try remember(heard, in: tx) },
        .each(NewYearMealsChanged.self) { heard, tx, _ in try remember(heard, in: tx) },
        .each(NewYearServicesChanged.self) { heard, tx, _ in try remember(heard, in: tx) },
    ]

    static func remember(_ heard: Received<YearResultsChanged>, in tx: borrowing Transaction) throws {
        let facts: [(UUID, NewYearNews)] = heard.event.standings.filter { !$0.debts.isEmpty }.map {
            ($0.personID, NewYearNews(debts: $0.debts))
        }
        try results.store(
            facts, of: heard.event.changeID, version: heard.version, firstDay: heard.event.nextFirstDay, in: tx)
    }

    static func remember(_ heard: Received<NewYearMealsChanged>, in tx: borrowing Transaction) throws {
        let facts: [(UUID, NewYearNews)] = heard.event.children.map { child in
            let news = NewYearNews(
                noLongerFree: child.noLongerFree, newlyFree: child.newlyFree, orderedAsPaid: child.orderedAsPaid)
            return (child.personID, news)
        }
        try meals.store(
            facts, of: heard.event.changeID, version: heard.version, answering: heard.event.changeVersion, in: tx)
    }

    static func remember(_ heard: Received<NewYearServicesChanged>, in tx: borrowing Transaction) throws {
        let facts: [(UUID, NewYearNews)] = heard.event.children.map {
            ($0.personID, NewYearNews(endingServices: $0.ending, continuingServices: $0.continuing))
        }
        try services.store(
            facts, of: heard.event.changeID, version: heard.version, answering: heard.event.changeVersion, in: tx)
    }

    /// Replaces this source's facts, unless newer ones are stored.
    private func store(
        _ facts: [(UUID, NewYearNews)], of change: UUID, version: Int64, answering changeVersion: Int64? = nil,
        firstDay: Day? = nil, in tx: borrowing Transaction
    ) throws {
        let stored: [UUID] = try tx.rows(
            """
            insert into new_year_source as known (change_id, source, version, change_version, first_day)
            values (\(change), \(rawValue), \(version), \(changeVersion), \(firstDay))
            on conflict (change_id, source) do update
            set version = excluded.version, change_version = excluded.change_version, first_day = excluded.first_day
            where excluded.version > known.version returning change_id
            """, as: UUID.self)
        guard !stored.isEmpty else { return }
        try tx.pipeline([
            "update year_change set looked_at = null where id = \(change)",
            "delete from new_year_fact where change_id = \(change) and source = \(rawValue)",
            """
            insert into new_year_fact (change_id, source, child_id, news)
            select \(change), \(rawValue), child, news
            from unnest(\(facts.map(\.0))::uuid[], \(facts.map { JSON($0.1) })::jsonb[]) as fact (child, news)
            on conflict do nothing
            """,
        ])
    }
}
