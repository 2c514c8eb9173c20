import Events
import Foundation
import Kernel
import Web

/// What a family is told of one child's new school year. It is stored as JSON, so a new field must be optional.
struct NewYearNews: Codable, Sendable, Equatable {
    var className: String?
    /// The names of the class's teachers, by the text of their identifiers.
    var teachers: [String: String] = [:]
    var firstDay: Day?
    /// The subjects of his academic debts.
    var debts: [String] = []
    var noLongerFree: [String] = []
    var newlyFree: [String] = []
    /// The meals that are no longer free, and that the class has ordered at the family's expense.
    var orderedAsPaid: [String] = []
    var endingServices: [String] = []
    var continuingServices: [String] = []

    /// Returns what a reader with these topics may know; class, teacher and first day are for every guardian.
    func shown(by topics: Set<Topic>) -> NewYearNews {
        var shown = NewYearNews(className: className, teachers: teachers, firstDay: firstDay)
        for topic in topics { shown.take(topic, from: self) }
        return shown
    }

    /// Copies the fields that belong to a topic.
    mutating func take(_ topic: Topic, from other: NewYearNews) {
        switch topic {
        case .diary: debts = other.debts
        case .meals:
            noLongerFree = other.noLongerFree
            newlyFree = other.newlyFree
            orderedAsPaid = other.orderedAsPaid
        case .money:
            endingServices = other.endingServices
            continuingServices = other.continuingServices
        case .attendance, .certificate, .remarks, .messages, .portfolio: break
        }
    }

    /// Whether a family that was told `earlier` is now misinformed.
    ///
    /// A teacher or a day that was not named, a debt that is cleared and what the family changes itself mislead nobody.
    func corrects(_ earlier: NewYearNews) -> Bool {
        className != earlier.className
            || !teachers.isEmpty && !Set(earlier.teachers.keys).isSubset(of: teachers.keys)
            || firstDay != nil && earlier.firstDay != nil && firstDay != earlier.firstDay
            || noLongerFree != earlier.noLongerFree || !Set(earlier.newlyFree).isSubset(of: newlyFree)
            || !Set(debts).isSubset(of: earlier.debts) || !Set(orderedAsPaid).isSubset(of: earlier.orderedAsPaid)
            || !Set(endingServices).isSubset(of: earlier.endingServices)
    }
}

extension Words {
    /// Returns the news as sentences without their full stops, the class first.
    func sentences(_ news: NewYearNews) -> [String] {
        func list(_ items: [String]) -> String? { items.isEmpty ? nil : items.joined(separator: ", ") }
        func meals(_ names: [String]) -> String? { list(names.map(meal)) }
        func titles(_ titles: [String]) -> String? { list(titles.map { "«\($0)»" }) }
        let unordered: [String] = news.noLongerFree.filter { !news.orderedAsPaid.contains($0) }
        let all: [String?] = [
            news.className.map { tr("Class in the new school year: %@", $0) },
            list(news.teachers.values.sorted()).map { tr("The class teacher is %@", $0) },
            news.firstDay.map { tr("The first day of lessons is %@", format.date($0)) },
            list(news.debts.map(subjectInSentence)).map { tr("Academic debt: %@", $0) },
            meals(unordered).map {
                tr("No longer free: %@. Orders made while it was free end; you can order it again under «Meals»", $0)
            },
            meals(news.orderedAsPaid).map {
                tr("No longer free: %@. The class has ordered it at your expense; you can cancel it under «Meals»", $0)
            },
            meals(news.newlyFree).map { tr("Paid by the budget in the new year: %@", $0) },
            titles(news.endingServices).map { tr("Subscriptions that end with the old class: %@", $0) },
            titles(news.continuingServices).map { tr("Monthly services that continue: %@", $0) },
        ]
        return all.compactMap(\.self)
    }
}
