import Directory
import Foundation
import Kernel
import Postgres

/// The adults to whom a notice only confirms what they have done. They are alerted to it only if they choose `AlertKind.confirmations`.
struct OwnDeeds: Sendable {
    /// By notice.
    private var doers: [UUID: Set<UUID>] = [:]

    /// A trip is charged after a parent's consent, and refunded after a refusal. `FamilyChange` tells the other parents of both.
    init(among notices: [Notice], of adults: [UUID], in tx: borrowing Transaction) throws {
        for notice in notices { doers[notice.id] = notice.doneBy.map { [$0] } }
        let answered: [Notice] = try TripStory.all(behind: notices, in: tx).flatMap { notices.filter($0.followsAnswer) }
        guard !answered.isEmpty else { return }
        let parents: [(parent: UUID, child: UUID)] = try tx.rows(
            "select guardian_id, child_id from \(Directory.representatives) r where guardian_id = any(\(adults))",
            as: UUID.self, UUID.self)
        for notice in answered { doers[notice.id] = Set(parents.filter { $0.child == notice.childID }.map(\.parent)) }
    }

    func include(_ notice: Notice, of adult: UUID) -> Bool { doers[notice.id]?.contains(adult) == true }
}
