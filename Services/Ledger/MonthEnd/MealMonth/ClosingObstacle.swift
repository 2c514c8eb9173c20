import Foundation
import Kernel
import Web

/// What keeps a month of meals from being closed.
enum ClosingObstacle: Sendable, Equatable {
    case notOver(Month)
    case noSigners
    case disagreement(ActDisagreement)

    /// Returns all that blocks the closing of a month, which closes the earlier open ones too.
    static func all(closing month: Month, today: Day, signers: MealSigners, disagreements: [ActDisagreement]) -> [ClosingObstacle] {
        var obstacles: [ClosingObstacle] = []
        if month >= Month(of: today) { obstacles.append(.notOver(month)) }
        if !signers.isComplete { obstacles.append(.noSigners) }
        return obstacles + disagreements.filter { !$0.isClosed && !$0.isDecided && $0.month <= month }.map { .disagreement($0) }
    }

    func words(_ visit: Visit) -> String {
        switch self {
        case .notOver(let month): visit.tr("A month can be closed from %@.", visit.date(month.next.first))
        case .noSigners: visit.tr("First say who signs: a closed month keeps their names.")
        case .disagreement(let one): one.request(visit)
        }
    }
}
