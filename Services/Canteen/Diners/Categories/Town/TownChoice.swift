import Events
import Foundation
import Kernel
import Web

/// A municipality's category as a school's pages offer it, with the terms and rates that the school would have if it followed from today.
struct TownChoice: Encodable, Sendable, Equatable {
    let id: UUID
    let title: String
    let summary: String
    let rates: [String]
    /// The last day in words; nil if no end is set.
    let end: String?

    /// - Parameter own: the school's category that would be linked; nil for a new one.
    init(_ town: TownCategory, for own: MealCategory? = nil, _ offer: TownOffer, on today: Day, _ visit: Visit) {
        let result: MealCategory =
            own.map { town.applied(to: $0, by: TownLink($0, to: town, from: today), offer.placements) } ?? town.terms
        id = town.id
        title = result.title
        summary = result.summary(on: today, visit)
        rates = result.rates.map { result.words(of: $0, on: today, visit) }
        end = result.validUntil.map { visit.tr("Last day of the category") + ": " + visit.format.date($0, thisYear: today.year) }
    }
}
