import Events
import Foundation
import Kernel
import Web

/// A municipality's category as a school's pages offer it, with the terms and rates that the school would then have.
struct TownChoice: Encodable, Sendable, Equatable {
    let id: UUID
    let title: String
    let summary: String
    let rates: [String]
    /// The last day in words; nil if no end is set.
    let end: String?

    /// - Parameter own: the school's category that would be linked; nil for a new one.
    init(_ town: TownCategory, for own: MealCategory? = nil, on today: Day, _ visit: Visit) {
        let result: MealCategory = own.map { town.applied(to: $0, ownRates: $0.rates) } ?? town.terms
        id = town.id
        title = result.title
        summary = result.summary(visit)
        rates = result.rates.map { $0.words(on: today, visit) }
        end = result.validUntil.map { visit.tr("Last day of the category") + ": " + visit.format.date($0, thisYear: today.year) }
    }
}
