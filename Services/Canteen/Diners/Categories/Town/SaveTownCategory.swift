import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores a municipality's category, and in the same transaction every school's category that follows it (CT-5).
///
/// It posts no money: Ledger lists the meals that a backdated rate reaches, and each school's accountant decides them.
/// The caller must take `TownCategory.lock` before reading the category that it changes.
struct SaveTownCategory {
    /// A school's category cannot follow the change, so nothing is saved.
    struct RefusedAtSchool: Error, Equatable {
        let school: String
        let reason: SaveCategory.Refused
    }

    let category: TownCategory
    let now: Date

    /// - Throws: `SaveCategory.Refused` or `RefusedAtSchool`.
    func run(in tx: borrowing Transaction, outbox: Outbox) throws {
        let all: [MealCategory] = try TownCategory.all(of: category.municipalityID, in: tx).map(\.terms)
        let town = TownCategory(terms: try SaveCategory.checked(category.terms, among: all))
        let before: MealCategory? = all.first { $0.id == town.id }
        guard before != town.terms else { return }
        try store(town.terms, in: tx)
        if before == nil { try giveCopies(of: town, in: tx, outbox) } else { try updateFollowers(of: town, in: tx, outbox) }
    }

    private func store(_ terms: MealCategory, in tx: borrowing Transaction) throws {
        let standing: MealTerms = terms.terms(on: try Directory.zone(of: terms.schoolID, in: tx).day(of: now))
        try tx.execute(
            """
            insert into town_category as known
                (id, municipality_id, title, kind, grade_from, grade_to, meals, budget, rates, valid_until, ended)
            values (\(terms.id), \(terms.schoolID), \(terms.title), \(terms.kind.rawValue), \(standing.gradeFrom),
                \(standing.gradeTo), \(standing.meals), \(standing.budget.rawValue), \(JSON(terms.rates)),
                \(terms.validUntil), \(terms.isDeleted))
            on conflict (id) do update set title = excluded.title, grade_from = excluded.grade_from, grade_to = excluded.grade_to,
                meals = excluded.meals, budget = excluded.budget, rates = excluded.rates, valid_until = excluded.valid_until,
                ended = excluded.ended, version = known.version + 1
            """)
    }

    /// Gives each school a copy. A school that may have the same benefit already gets none, and decides by itself.
    private func giveCopies(of town: TownCategory, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        for school in try TownCategory.schools(of: town.municipalityID, at: now, in: tx).map(\.id).sorted() {
            try MealCategory.lock(school, in: tx)
            let offer = try TownOffer(to: school, in: tx)
            let own: [MealCategory] = try MealCategory.all(of: school, in: tx).filter { !offer.isFollowed(by: $0.id) }
            if !own.contains(where: town.resembles) { try FollowTown.copy(town, to: school, offer, from: nil, at: now, in: tx, outbox) }
        }
    }

    private func updateFollowers(of town: TownCategory, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let links: [TownLink] = try TownLink.all(to: [town.id], in: tx)
        let schools: [SchoolRecord] = try Directory.schools(links.map(\.schoolID), in: tx)
        for link in links {
            guard let school = schools.first(where: { $0.id == link.schoolID }) else { continue }
            do {
                try Self.update(link, at: school, to: town, in: tx, outbox)
            } catch let reason as SaveCategory.Refused {
                throw RefusedAtSchool(school: school.name, reason: reason)
            }
        }
    }

    /// Gives the linked categories of changed schools the municipality's rates on the days that are now the municipality's.
    ///
    /// A school lacks the rates that were set for days outside its placement, which matters when it returns or its move is cancelled.
    static func followPlacements(of changed: [UUID], in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let municipalities: [UUID] = try tx.rows(
            """
            select distinct c.municipality_id from town_category c
            join town_category_link l on l.town_category_id = c.id and l.school_id = any(\(changed)) order by 1
            """, as: UUID.self)
        guard !municipalities.isEmpty else { return }
        for municipality in municipalities { try TownCategory.lock(municipality, in: tx) }
        let towns: [TownCategory] = try municipalities.flatMap { try TownCategory.all(of: $0, in: tx) }
        for school in try Directory.schools(changed, in: tx).sorted(by: { $0.id < $1.id }) {
            try MealCategory.lock(school.id, in: tx)
            for link in try TownLink.all(to: towns.map(\.id), at: school.id, in: tx) {
                guard let town = towns.first(where: { $0.id == link.townCategoryID }) else { continue }
                do {
                    try update(link, at: school, to: town, in: tx, outbox)
                } catch is SaveCategory.Refused {
                    // The category stays the school's own, and its page offers the municipality's.
                    try TownLink.remove(of: link.categoryID, in: tx)
                }
            }
        }
    }

    /// A school that has left the municipality gets only the rates of its days there: its title and last day are its own.
    private static func update(
        _ link: TownLink, at school: SchoolRecord, to town: TownCategory, in tx: borrowing Transaction, _ outbox: Outbox
    ) throws {
        try MealCategory.lock(school.id, in: tx)
        guard var own = try MealCategory.one(link.categoryID, of: school.id, in: tx) else { return }
        let isPresent: Bool = school.municipalityID == town.municipalityID
        if town.terms.isDeleted {
            try TownLink.remove(of: own.id, in: tx)
            own.isDeleted = link.isCopy && isPresent
        } else if isPresent {
            own = town.applied(to: own, by: link, school.placements)
        } else {
            own.rates = town.applied(to: own, by: link, school.placements).rates
        }
        try SaveCategory(category: own).run(in: tx, outbox: outbox)
    }
}
