import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Ends a school's category and continues it as a new one, with its children's documents and its rations.
///
/// Reports name a meal by its category's title. So a category that has days in a former municipality is split instead of being renamed.
/// The caller holds `MealCategory.lock`.
struct SplitCategory {
    /// The category until the day before, under its former title.
    let ended: MealCategory
    /// The category from the day on; the caller gives it its title.
    var continued: MealCategory

    /// Returns nil unless the category lasts until `day`, and has earlier days in another municipality than that day's.
    init?(_ own: MealCategory, on day: Day, _ placements: [SchoolPlacement]) {
        guard let first = own.rates.first?.from, first < day, day - 1 <= own.validUntil ?? day, let rate = own.rates.rate(on: day),
            placements.contains(where: {
                $0.municipalityID != placements.municipality(on: day) && ($0.first ?? first) < day && first <= $0.last ?? first
            })
        else { return nil }
        var earlier: MealCategory = own
        earlier.validUntil = day - 1
        earlier.rates.removeAll { $0.from >= day }
        ended = earlier
        continued = MealCategory(
            id: Self.continuation(of: own.id), schoolID: own.schoolID, title: own.title, kind: own.kind,
            rates: [MealRate(from: day, amount: rate.amount, terms: rate.terms)] + own.rates.filter { $0.from > day },
            validUntil: own.validUntil, standing: own.standing)
    }

    /// Returns the id of the category that continues one. A category is split at most once.
    static func continuation(of category: UUID) -> UUID { .derived(from: category, "continuation") }

    /// - Throws: `SaveCategory.Refused`.
    func run(by person: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard let last = ended.validUntil else { return }
        try SaveCategory(category: continued).run(in: tx, outbox: outbox)
        try SaveCategory.copyRations(from: ended.title, to: continued.title, at: ended.schoolID, in: tx)
        for held in try MealEntitlement.all(in: ended.id, in: tx) where held.lastDay > last {
            try MealEntitlement(
                id: .derived(from: held.id, "continuation"), categoryID: continued.id, schoolID: held.schoolID, personID: held.personID,
                documentKind: held.documentKind, documentNumber: held.documentNumber, validFrom: max(held.validFrom, last + 1),
                validUntil: held.validUntil, isStopped: held.isStopped
            ).save(by: person, in: tx, outbox: outbox)
        }
        try SaveCategory(category: ended).run(in: tx, outbox: outbox)
        // A link would give it the former municipality's last day again if the school returned.
        try TownLink.remove(of: ended.id, in: tx)
    }
}

extension SplitCategory {
    /// Returns nil unless the school itself takes away a title under which a former municipality reports the category.
    init?(
        renaming before: MealCategory, to after: MealCategory, on today: Day, _ placements: [SchoolPlacement], in tx: borrowing Transaction
    ) throws {
        var named: MealCategory = after
        named.title = before.title
        guard before.title.foldedLine != after.title.foldedLine, today <= after.validUntil ?? today else { return nil }
        self.init(named, on: today, placements)
        let former: [UUID] = placements.map(\.municipalityID).filter { $0 != placements.municipality(on: today) }
        let isTheirs: SQL = "select true from town_category where municipality_id = any(\(former)) and title = \(before.title) limit 1"
        guard try tx.first(isTheirs, as: Bool.self) != nil else { return nil }
        continued.title = after.title
    }
}
