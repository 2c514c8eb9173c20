import Events
import Foundation
import Kernel
import Web

/// A municipality's category as a school's pages offer it, with today's terms and all its rates.
struct TownChoice: Encodable, Sendable, Equatable {
    let id: UUID
    let title: String
    let summary: String
    let rates: [String]
    /// The last day in words; nil if no end is set.
    let end: String?

    init(_ town: TownCategory, on today: Day, _ visit: Visit) {
        let result: MealCategory = town.terms
        id = town.id
        title = result.title
        summary = result.summary(on: today, visit)
        rates = result.rates.map { result.words(of: $0, on: today, visit) }
        end = result.validUntil.map { visit.tr("Last day of the category") + ": " + visit.format.date($0, thisYear: today.year) }
    }
}
