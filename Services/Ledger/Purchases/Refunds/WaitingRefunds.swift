import Directory
import Events
import Foundation
import Postgres
import Web

/// The count of requests for a refund that the reader can decide: a fragment of a tutor's first page.
struct WaitingRefunds: Page {
    static let template = "refund/waiting"
    let title: String
    let section = "refunds"
    let count: Int
    /// Nil when none waits.
    let words: String?

    init(for visit: Visit, _ database: Database) async throws {
        title = visit.tr("Requests for a refund")
        count = try await database.read { try Self.count(for: visit.viewer, at: nil, in: $0) }
        words = count == 0 ? nil : title
    }

    /// Counts the requests at one school, or at all of the reader's. His own are for somebody else to decide.
    ///
    /// A group counts once, and only for staff of the whole school.
    static func count(for viewer: Viewer, at school: UUID?, in tx: borrowing Transaction) throws -> Int {
        let places: [RoleHeld] = try Directory.places(of: viewer, .confirmRefund, in: tx)
            .filter { school == nil || $0.schoolID == school }
        let asked: [(UUID, UUID?)] = try tx.rows(
            """
            select distinct on (coalesce(r.group_id, r.id)) r.school_id, case when r.group_id is null then m.person_id end
            from refund_request r join meals_account m on m.id = r.account_id
            where r.school_id = any(\(places.map(\.schoolID))) and r.state = 'asked'
                and r.asked_by <> \(viewer.personID)
            union all
            select distinct on (group_id) school_id, null from recharge_request
            where school_id = any(\(places.map(\.schoolID))) and state = 'asked' and asked_by <> \(viewer.personID)
            """, as: UUID.self, UUID?.self)
        guard !asked.isEmpty else { return 0 }
        let children: [ChildRecord] = try Directory.children(Array(Set(asked.compactMap(\.1))), in: tx)
        return asked.count { school, child in
            let schoolClass: UUID? = children.first { $0.id == child && !$0.hasLeft }?.classID
            return places.contains { $0.schoolID == school && ($0.classID == nil || $0.classID == schoolClass) }
        }
    }
}
