import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The form in which the school's management names the leader of a trip or a parents' evening.
struct LeaderForm: Encodable, Sendable {
    /// What the form is made from.
    struct Choice: Sendable {
        let leader: UUID
        let hasLeft: Bool
        let candidates: [PersonRecord]

        /// Nil for a user who may not name a leader.
        init?(for told: Announcement, _ viewer: Viewer, in tx: borrowing Transaction) throws {
            guard try Leadership.isManaged(by: viewer, at: told.schoolID, in: tx) else { return nil }
            leader = told.leaderID
            hasLeft = try !Directory.roles(of: told.leaderID, in: tx).contains { $0.schoolID == told.schoolID }
            candidates = try Leadership.candidates(at: told.schoolID, in: tx)
        }
    }

    let address: String
    let person: Field
    /// Whether the leader has no role at the school any more.
    let isVacant: Bool
    let isUnfolded: Bool

    init(_ choice: Choice, at address: String, _ form: FormRenderer) {
        self.address = address
        person = form.field(
            Leadership.input, choice.leader, among: choice.candidates.map { (value: $0.id, title: $0.name.full) }, blank: "—")
        isVacant = choice.hasLeft
        isUnfolded = choice.hasLeft || form.errors[Leadership.input] != nil
    }
}
