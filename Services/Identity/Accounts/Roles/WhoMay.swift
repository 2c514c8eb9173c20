import Events
import Foundation
import Kernel
import Postgres
import Web

/// The sentences that tell a member of staff who at his school has a right that he lacks.
enum WhoMay {
    /// Returns who gives a person a one-time password, or the invitation if the person has no login.
    ///
    /// - Parameter schools: the reader's schools, or a pupil's own; only their curators are named.
    static func letIn(_ card: PersonCard, at schools: [UUID], _ visit: Visit, in tx: borrowing Transaction) throws -> String {
        let isAdult: Bool = card.kind != .pupil
        let own: [UUID] = isAdult ? try SchoolsOf.person(card.id, in: tx).filter(schools.contains) : schools
        guard card.login != nil else {
            return try visit.tr("Has not registered yet: an invitation is needed.") + " " + invite(at: own, visit, in: tx)
        }
        let byMail: String = visit.tr(
            "With a confirmed e-mail address, «Forgotten the password?» on the sign-in page gives a new password.")
        let isBeyondCurators: Bool =
            try isAdult && (!SchoolsOf.shared([card.id], beyond: own, in: tx).isEmpty || isAboveCurators(card.id, in: tx))
        let curators: String? = isBeyondCurators ? nil : try names(of: [.curator], at: own, besides: card.id, in: tx)
        let helper: String =
            curators.map { visit.tr("A one-time password is given by the school's curator: %@.", $0) }
            ?? visit.tr("A one-time password for this person is given by whoever runs the server.")
        return helper + " " + byMail
    }

    /// Returns who issues invitations.
    static func invite(at schools: [UUID], _ visit: Visit, in tx: borrowing Transaction) throws -> String {
        try names(of: [.curator], at: schools, in: tx).map { visit.tr("Invitations are issued by the school's curator: %@.", $0) }
            ?? visit.tr("Invitations are issued by a curator, and the school has none.")
    }

    /// Returns up to five holders of some roles, joined by commas; nil if there are none.
    static func names(of roles: [Role], at schools: [UUID], besides person: UUID? = nil, in tx: borrowing Transaction) throws -> String? {
        let names: [String] = try tx.records(
            """
            select p.surname, p.given_name, p.patronymic from person p
            where p.id = any(array(
                    select person_id from role_held
                    where school_id = any(\(schools)) and role = any(\(roles.map(\.rawValue))) and not ended))
                and not p.ended and p.id is distinct from \(person)::uuid
            order by \(SQL.nameOrder(of: "p")), p.id limit 5
            """
        ) { try $0.name().full }
        return names.isEmpty ? nil : names.joined(separator: ", ")
    }

    private static func isAboveCurators(_ person: UUID, in tx: borrowing Transaction) throws -> Bool {
        try !Appointment(own: [.curator], isOneself: false).reaches(HeldRole.of(person, in: tx).map(\.role))
    }
}
