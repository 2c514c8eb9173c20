import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The person accepts or declines a role that was offered to him.
struct AnswerRoleOffer: Sendable {
    let id: UUID
    let personID: UUID
    let accepts: Bool
    let now: Date

    /// Applies the answer to the offer.
    ///
    /// - Returns: false if the offer was withdrawn or expired, its class is closed, or its author lost the right.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        // The person before the offer, in the order of `GiveRole`.
        try transaction.execute("select from person where id = \(personID) for update")
        guard let offer = try RoleOffer.waiting(for: personID, now: now, in: transaction).first(where: { $0.id == id }),
            try transaction.execute("delete from role_offer where id = \(id)") == 1
        else { return false }
        guard accepts else {
            try Audit.note(.offerDeclined, by: nil, school: offer.schoolID, detail: ["role": offer.role.rawValue], at: now, in: transaction)
            return true
        }
        do {
            try GiveRole(
                personID: personID, school: offer.schoolID, role: offer.role, className: offer.className?.compact ?? "",
                subject: offer.subject ?? "", by: offer.offeredBy, now: now, isAccepted: true
            ).run(in: transaction, outbox)
            return true
        } catch is AppointmentRefused {
            return false
        }
    }
}

/// Withdraws a role offer on behalf of a user who could give that role.
struct WithdrawRoleOffer: Sendable {
    let id: UUID
    let school: UUID
    let by: UUID
    let now: Date

    /// - Returns: false where no such offer waits at the school.
    /// - Throws: ``AppointmentRefused``.
    func run(in transaction: borrowing Transaction) throws -> Bool {
        let text = try transaction.first(
            "delete from role_offer where id = \(id) and school_id = \(school) returning role", as: String.self)
        guard let role = text.flatMap(Role.init(rawValue:)) else { return false }
        if let refused = try Appointment.of(by, at: school, about: nil, in: transaction).refusal(of: role) { throw refused }
        try Audit.note(.offerWithdrawn, by: by, school: school, detail: ["role": role.rawValue], at: now, in: transaction)
        return true
    }
}
