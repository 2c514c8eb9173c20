import Events
import Foundation
import Kernel
import Web

/// What a form would change in a category's terms. It is shown before the form is saved, and a second press confirms it.
struct TermsQuestion: Encodable, Sendable {
    static let confirmed: Input<UUID?> = Input<UUID>.identifier("confirmed-terms").optional

    /// One sentence for each period that changes, which names only the terms that differ.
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
        func phrases(_ category: MealCategory, on day: Day) -> [String] {
            guard let rate = category.rates.rate(on: day) else { return [visit.tr("no rate")] }
            let terms = category.terms(on: day)
            let isCompared: Bool = before.rates.rate(on: day) != nil && after.rates.rate(on: day) != nil
            let noShares: [String] = isCompared && terms.percentages == nil ? [visit.tr("no shares in reports")] : []
            return [visit.tr("%@ a day", visit.format.money(rate.amount))] + terms.phrases(of: nil, visit) + noShares
        }
        func date(_ day: Day) -> String { visit.format.date(day, thisYear: visit.today.year) }
        let days: [Day] = Set((before.rates + after.rates).map(\.from)).sorted()
        let changes: [String] = days.indices.compactMap { place -> String? in
            let first: Day = days[place]
            let earlier: [String] = phrases(before, on: first)
            let later: [String] = phrases(after, on: first)
            guard earlier != later else { return nil }
            let old: String = earlier.filter { !later.contains($0) }.joined(separator: " · ")
            let new: String = later.filter { !earlier.contains($0) }.joined(separator: " · ")
            guard place + 1 < days.count else { return visit.tr("From %@: %@. Instead of: %@.", date(first), new, old) }
            let last: Day = days[place + 1] - 1
            guard first != last else { return visit.tr("On %@: %@. Instead of: %@.", date(first), new, old) }
            return visit.tr("From %@ to %@: %@. Instead of: %@.", date(first), date(last), new, old)
        }
        guard !changes.isEmpty, answer != TermsQuestion(changes, about: before.id).answer else { return }
        throw FieldErrors(confirmed, changes.joined(separator: "\n"))
    }
}
