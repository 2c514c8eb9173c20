import Events
import Foundation
import Kernel

/// What the accountant may decide about charges that contradict today's facts.
enum MealChoice: String, CaseIterable, Sendable {
    /// The child did not eat: the charges are refunded once a second person confirms it.
    case uneaten
    /// The budget of the school that served him pays what he was entitled to there, and the family pays the rest.
    case budget
    /// The family pays.
    case family
}

/// The fact that some charges contradict.
enum ContradictionCause: Hashable, Sendable {
    /// By the orders, the child was not at the school on that day, or was in a grade with other free meals.
    case order
    /// A period at home was entered or changed after the meal, or the meal was charged with the class's on a day at home.
    case home(HomePeriod)
    /// A document or a rate makes a category owe another sum than it has paid, or owe it from another budget or in other shares.
    case benefit(RecountCause, category: UUID)

    /// The text under which a decision about it is stored.
    var key: String {
        switch self {
        case .order: "order"
        case .home(let period): Self.key(ofPeriod: period.id)
        case .benefit(let change, let category): "\(change.rawValue) \(category.text)"
        }
    }

    static func key(ofPeriod id: UUID) -> String { "home \(id.text)" }
}

/// One child's meals of one day whose charges contradict today's facts. A day is decided as a whole, because rates are daily.
struct ContradictedDay: Sendable, Equatable {
    let accountID: UUID
    let personID: UUID
    let day: Day
    let cause: ContradictionCause
    /// The charges for meals of which something is left to refund.
    let charges: [StandingCharge]
    /// The grade in which he was served.
    let grade: Int?
    /// His class by the orders; nil on a day on which he had none at the school.
    let className: ClassName?
    /// The corrections that each choice of a payer would post.
    let outcomes: [MealChoice: [Recount.Difference]]
    /// Whether he had a right to free meals at the school when he ate.
    let isEntitled: Bool
    /// Whether a request for a refund of one of the day's charges waits for its decision.
    let awaitsRefund: Bool

    /// Days with one key are decided together. Orders are grouped by pupil.
    var groupKey: String { cause == .order ? "order \(accountID.text)" : cause.key }

    /// All that the accountant agrees to.
    var fingerprint: String {
        let left: [String] = charges.map { "\($0.id.text) \($0.sale.left.kopecks) \($0.parts.amount.kopecks)" }
        let posted: [String] = MealChoice.allCases.map { (outcomes[$0] ?? []).map(\.fingerprint).sorted().joined(separator: ",") }
        return ([accountID.text, day.iso, cause.key] + left.sorted() + posted).joined(separator: ";")
    }

    /// Returns what the family and its subsidies get back by a choice; below zero what they are charged.
    func gain(by choice: MealChoice) -> Money {
        choice == .uneaten ? charges.map { $0.sale.left - $0.parts.amount }.total : (outcomes[choice] ?? []).map(\.parts.amount).total
    }
}
