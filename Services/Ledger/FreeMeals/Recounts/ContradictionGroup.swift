import Foundation
import Kernel
import Web

/// The contradicted days of one cause, which the accountant decides with one form.
struct ContradictionGroup: Sendable {
    /// What one tick of the form stands for: a child's day, or all his days in a large group.
    struct Row: Sendable {
        let days: [ContradictedDay]
        /// A fingerprint, so a tick that was made before the charges or the facts changed names no row.
        let id: String
    }

    /// A group of more days than this has one row for each child.
    static let mostDayRows: Int = 200

    let id: String
    let cause: ContradictionCause
    let days: [ContradictedDay]

    /// Returns the groups of the days that can be decided, the one with the latest meal first.
    static func all(in recount: Recount) -> [ContradictionGroup] {
        let groups: [ContradictionGroup] = Dictionary(grouping: recount.undecided, by: \.groupKey).map { key, days in
            ContradictionGroup(id: CorrectionPreview.digest(of: [key]), cause: days[0].cause, days: days)
        }
        return groups.map { (last: $0.days.map(\.day).max() ?? $0.days[0].day, group: $0) }
            .sorted { ($0.last, $0.group.id) > ($1.last, $1.group.id) }.map(\.group)
    }

    var rows: [Row] {
        let parts: [[ContradictedDay]] = days.count <= Self.mostDayRows ? days.map { [$0] } : Self.byAccount(days)
        return parts.map { Row(days: $0, id: CorrectionPreview.digest(of: $0.map(\.fingerprint))) }
    }

    /// The budget is offered only where somebody was entitled. A document or a rate leaves one payer to choose.
    var choices: [MealChoice] {
        MealChoice.allCases.filter { choice in
            choice == .uneaten || days.contains { $0.outcomes[choice] != nil && (choice != .budget || $0.isEntitled) }
        }
    }

    static func byAccount(_ days: [ContradictedDay]) -> [[ContradictedDay]] {
        Dictionary(grouping: days, by: \.accountID).sorted { $0.key < $1.key }.map(\.value)
    }
}
