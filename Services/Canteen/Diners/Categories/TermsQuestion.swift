import Events
import Foundation
import Kernel
import Web

/// What a form would change in a category's terms. It is shown before the form is saved, and a second press confirms it.
struct TermsQuestion: Encodable, Sendable {
    static let confirmed: Input<UUID?> = Input<UUID>.identifier("confirmed-terms").optional

    /// One sentence for each period that changes.
    let changes: [String]
    /// A fingerprint of the sentences, so a form that has been edited since is asked about again.
    let answer: UUID

    private init(_ changes: [String], about category: UUID) {
        self.changes = changes
        answer = .derived(from: category, changes.joined(separator: "\n"))
    }

    /// Returns the question with which a form came back; nil if it has none.
    static func asked(in errors: FieldErrors, about category: UUID) -> TermsQuestion? {
        errors[confirmed].map { TermsQuestion($0.components(separatedBy: "\n"), about: category) }
    }

    /// - Throws: `FieldErrors` with the question, if any day's rate differs and `answer` does not confirm those differences.
    static func ask(from before: MealCategory, to after: MealCategory, answer: UUID?, _ visit: Visit) throws {
        func words(_ category: MealCategory, on day: Day) -> String {
            guard let rate = category.rates.rate(on: day) else { return visit.tr("no rate") }
            return visit.tr("%@ a day", visit.format.money(rate.amount)) + " · " + category.terms(on: day).summary(of: nil, visit)
        }
        func date(_ day: Day) -> String { visit.format.date(day, thisYear: visit.today.year) }
        let days: [Day] = Set((before.rates + after.rates).map(\.from)).sorted()
        let changes: [String] = days.indices.compactMap { place -> String? in
            let old: String = words(before, on: days[place])
            let new: String = words(after, on: days[place])
            guard old != new else { return nil }
            guard place + 1 < days.count else { return visit.tr("From %@: %@. Instead of: %@.", date(days[place]), new, old) }
            return visit.tr("From %@ to %@: %@. Instead of: %@.", date(days[place]), date(days[place + 1] - 1), new, old)
        }
        guard !changes.isEmpty, answer != TermsQuestion(changes, about: before.id).answer else { return }
        throw FieldErrors(confirmed, changes.joined(separator: "\n"))
    }
}
