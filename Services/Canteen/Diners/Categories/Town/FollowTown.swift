import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// A school's forms that take a municipality's category, link an existing category to it, or end the link (CT-5).
struct FollowTown {
    static let town: Input<UUID> = Input.identifier("town-category")
    static let from: Input<Day?> = Input.day(
        "link-from", .tr("The municipality's terms hold here from"),
        hint: .tr("Earlier days keep their terms. Meals that are charged already go to the accountant's recount.")
    ).within(days: -800...800).optional
    let database: Database
    let outbox: Outbox

    /// Gives a school a new category that follows the municipality's. The caller holds the locks of both.
    ///
    /// - Parameter day: nil for all days on which the school belongs to the municipality.
    /// - Returns: false if the category has ended before the school could follow it; nothing is stored then.
    @discardableResult
    static func copy(
        _ town: TownCategory, to school: UUID, _ offer: TownOffer, from day: Day?, at now: Date, in tx: borrowing Transaction,
        _ outbox: Outbox
    ) throws -> Bool {
        let blank: MealCategory = MealCategory(
            id: .v7(at: now), schoolID: school, title: town.terms.title, kind: town.terms.kind, rates: [],
            validUntil: town.terms.validUntil, standing: town.terms.standing)
        let link: TownLink = TownLink(blank, to: town, from: day)
        let copy: MealCategory = town.applied(to: blank, by: link, offer.placements)
        guard let first = copy.rates.first?.from, first <= copy.validUntil ?? first else { return false }
        try SaveCategory(category: copy).run(in: tx, outbox: outbox)
        try link.save(in: tx)
        return true
    }

    func take(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (id, from) = try await visit.formReader().read(Self.town, Self.from)
        try await change(school, visit) { offer, tx in
            guard let town = offer.categories.first(where: { $0.id == id }) else { throw Problem.notFound }
            guard offer.link(to: id) == nil else { return }
            try Self.checkPlacement(on: from ?? visit.today, in: town, offer, visit)
            guard try Self.copy(town, to: school, offer, from: from ?? visit.today, at: visit.now, in: tx, outbox) else {
                throw FieldErrors(Self.from, visit.tr("The municipality's category ends before this day."))
            }
        }
        return .seeOther(Routes.address("/canteen/schools/{school}/categories", school))
    }

    /// Links a school's category, which keeps its id and so its children's documents. An unused copy gives way to it.
    ///
    /// A category that has days in a former municipality is split instead, and its continuation is linked.
    func link(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let category: UUID = try visit.uuid("category")
        let (id, from, answer) = try await visit.formReader().read(Self.town, Self.from, TermsQuestion.confirmed)
        let next: UUID = SplitCategory.continuation(of: category)
        let linked: UUID = try await change(school, visit) { offer, tx in
            guard let own = try MealCategory.one(category, of: school, in: tx), let town = offer.categories.first(where: { $0.id == id })
            else { throw Problem.notFound }
            let former: TownLink? = offer.link(to: id)
            if let former, [own.id, next].contains(former.categoryID) { return former.categoryID }
            guard offer.choices(for: own).contains(town), try MealCategory.one(next, of: school, in: tx) == nil else {
                throw FieldErrors(Self.town, visit.tr("This category cannot be linked to that category of the municipality."))
            }
            let day: Day = from ?? visit.today
            try Self.checkPlacement(on: day, in: town, offer, visit)
            guard town.accepts(own, from: day) else {
                throw FieldErrors(Self.from, visit.tr("One of the two categories ends before this day. Choose an earlier one."))
            }
            let followed: MealCategory = town.applied(to: own, by: TownLink(own, to: town, from: day), offer.placements)
            if day < visit.today { try TermsQuestion.ask(from: own, to: followed, answer: answer, visit) }
            if let former, var copy = try MealCategory.one(former.categoryID, of: school, in: tx) {
                copy.isDeleted = true
                try SaveCategory(category: copy).run(in: tx, outbox: outbox)
                try TownLink.remove(of: copy.id, in: tx)
            }
            guard own.title.foldedLine != followed.title.foldedLine, var split = SplitCategory(own, on: day, offer.placements) else {
                try SaveCategory(category: followed, isBeingLinked: true).run(in: tx, outbox: outbox)
                try TownLink(own, to: town, from: day).save(in: tx)
                return own.id
            }
            let link: TownLink = TownLink(split.continued, to: town, from: day)
            split.continued = town.applied(to: split.continued, by: link, offer.placements)
            try split.run(by: visit.viewer.personID, in: tx, outbox)
            try link.save(in: tx)
            return next
        }
        return .seeOther(Routes.address("/canteen/schools/{school}/categories/{category}", school, linked, query: ["saved": "1"]))
    }

    private static func checkPlacement(on day: Day, in town: TownCategory, _ offer: TownOffer, _ visit: Visit) throws {
        guard offer.placements.municipality(on: day) != town.municipalityID else { return }
        let joined: Day? = offer.placements.filter { $0.municipalityID == town.municipalityID }.compactMap(\.first).first { $0 > day }
        guard let joined else { throw FieldErrors(from, visit.tr("The school does not belong to the municipality on this day.")) }
        let date: String = visit.format.date(joined, thisYear: visit.today.year)
        throw FieldErrors(from, visit.tr("The school belongs to the municipality from %@. Choose that day or a later one.", date))
    }

    /// Makes a category the school's own again, with the terms and rates that it has now.
    func unlink(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let category: UUID = try visit.uuid("category")
        try await change(school, visit) { _, tx in
            guard try MealCategory.one(category, of: school, in: tx) != nil else { throw Problem.notFound }
            try TownLink.remove(of: category, in: tx)
        }
        return .seeOther(Routes.address("/canteen/schools/{school}/categories/{category}", school, category, query: ["saved": "1"]))
    }

    private func change<Outcome: Sendable>(
        _ school: UUID, _ visit: Visit, _ work: @escaping @Sendable (TownOffer, borrowing Transaction) throws -> Outcome
    ) async throws -> Outcome {
        try await database.transaction { tx in
            if let municipality = try Directory.school(school, in: tx)?.municipalityID { try TownCategory.lock(municipality, in: tx) }
            try MealCategory.lock(school, in: tx)
            do {
                return try work(TownOffer(to: school, in: tx), tx)
            } catch SaveCategory.Refused.titleTaken {
                throw FieldErrors(Self.town, visit.tr("The school has another category of this title: link or rename that one."))
            } catch SaveCategory.Refused.endsBeforeItBegins {
                throw FieldErrors(Self.from, visit.tr("The municipality's category ends before this day."))
            } catch SaveCategory.Refused.isInUse {
                throw FieldErrors(Self.town, visit.tr("The school already uses the municipality's category, so no other can replace it."))
            }
        }
    }
}
