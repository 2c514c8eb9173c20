import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Who works at a municipality or a caterer.
struct PartnerStaff: Sendable {
    struct Member: Sendable {
        let staff: StaffMember
        /// The list number by which the operator's commands identify the person.
        let number: String?
        /// When the person's unused invitation expires.
        let invitedUntil: Date?
    }

    let id: UUID
    let name: String
    let members: [Member]
    let offers: [RoleOffer]

    /// Returns the partner's name; nil if `id` is a school, unknown or closed.
    static func name(of id: UUID, in transaction: borrowing Transaction) throws -> String? {
        try transaction.first("select name from school where id = \(id) and (is_municipality or is_caterer) and not ended", as: String.self)
    }

    static func read(_ id: UUID, now: Date, in transaction: borrowing Transaction) throws -> PartnerStaff? {
        guard let name = try name(of: id, in: transaction) else { return nil }
        let staff = try StaffMember.of(id, in: transaction)
        let numbers = try transaction.rows(
            "select person_id, number from list_number where school_id = \(id)", as: UUID.self, String?.self)
        let invited = try StaffInvitee.read(id, now: now, in: transaction)
        let members = staff.map { one in
            Member(staff: one, number: numbers.first { $0.0 == one.id }?.1, invitedUntil: invited.first { $0.id == one.id }?.expiresAt)
        }
        return PartnerStaff(id: id, name: name, members: members, offers: try RoleOffer.waiting(at: [id], now: now, in: transaction))
    }
}

/// Takes a role at a municipality or a caterer away. With the last one its holder is dismissed, and his invitation is void.
struct TakePartnerRole: Sendable {
    let place: UUID
    let roleID: UUID
    let by: UUID
    let now: Date

    /// - Throws: ``AppointmentRefused``.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        // One at a time: two who dismiss each other at once would leave nobody who appoints.
        try transaction.execute("select from school where id = \(place) for no key update")
        let isHere = try transaction.first(
            "select exists (select from role_held where id = \(roleID) and school_id = \(place))", as: Bool.self)
        guard isHere == true else { throw AppointmentRefused.nobody }
        let personID = try TakeRole(roleID: roleID, by: by, now: now).run(in: transaction, outbox)
        let unused = try transaction.rows(
            """
            select id from invitation
            where person_id = \(personID) and school_id = \(place) and used_at is null and revoked_at is null
              and not exists (select from role_held where person_id = \(personID) and school_id = \(place) and not ended)
            """, as: UUID.self)
        for id in unused { try RevokeInvitation(id: id, by: by, now: now).run(in: transaction) }
    }
}
