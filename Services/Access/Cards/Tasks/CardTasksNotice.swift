import Directory
import Foundation
import Postgres
import Web

/// The partial `cards/tasks-notice`: how many cards wait for the guard in other systems.
struct CardTasksNotice: Encodable, Sendable, Equatable {
    let lines: [String]
    /// Whether a card waits to be blocked.
    let isUrgent: Bool
    /// The page of the tasks; nil for a reader who does not manage cards.
    let tasksPage: String?

    /// Returns nil if the school has no tasks.
    ///
    /// - Parameter keepsCards: whether the reader manages the school's cards, if the caller has asked that already.
    static func of(_ school: UUID, keepsCards: Bool? = nil, for visit: Visit, in tx: borrowing Transaction) throws -> CardTasksNotice? {
        let batches: [CardTask.Batch] = try CardTask.batches(at: school, in: tx)
        guard !batches.isEmpty else { return nil }
        let mayTick: Bool =
            try keepsCards ?? (Directory.decide(visit.viewer, .manageCards, about: .school(school), on: visit.today, in: tx) == .allowed)
        return CardTasksNotice(
            lines: batches.map { $0.title(visit) }, isUrgent: batches.contains { !$0.shouldOpen },
            tasksPage: mayTick ? Routes.address("/access/schools/{school}/card-tasks", school) : nil)
    }
}

extension CardTask.Batch {
    func title(_ visit: Visit) -> String {
        shouldOpen ? visit.tr("Cards to allow in %@: %@", system, count) : visit.tr("Cards to block in %@: %@", system, count)
    }
}
