import Events
import Foundation
import Kernel
import Postgres

/// A child in a register: personal data, the certificate as Ledger last published it, and the last decision.
struct RegisteredChild: Sendable {
    struct Decision: Sendable {
        /// How long an unanswered decision counts as pending. After that the keeper may decide again.
        static let patience: TimeInterval = 600

        let action: CertificateAction
        let number: String?
        let sentAt: Date
        let isAnswered: Bool
        let refusal: CertificateRefusal?

        func isUnderWay(at now: Date) -> Bool { !isAnswered && now < sentAt + Self.patience }
    }

    let id: UUID
    let name: PersonName
    let born: Day?
    let schoolID: UUID
    let number: String?
    let state: CertificateState
    let request: CertificateRequest?
    let declined: CertificateDecline?
    /// The conflicting certificate numbers stored for the child; empty if there is no conflict.
    let claims: [CertificateClaim]
    let isNumberShared: Bool
    let decision: Decision?

    var lastDay: Day? { born.map(RegisterCertificate.lastDay) }
    var isDisputed: Bool { !claims.isEmpty || isNumberShared }

    func isAdult(on day: Day) -> Bool { lastDay.map { $0 < day } ?? false }

    /// Returns the child's identity documents, as entered by guardians with access to the certificate, each once.
    ///
    /// Only texts last saved on a form that discloses this are returned: earlier pages promised that nobody else sees
    /// them.
    func documents(in tx: borrowing Transaction) throws -> [String] {
        try tx.rows(
            """
            select distinct t.child_document from particulars t
            where t.child_id = \(id) and t.child_document is not null and t.shown_as_of = t.changed_at and \(ParticularsFacts.isGranted)
            order by 1
            """, as: String.self)
    }
}

extension RegisteredChild: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], name: row.name(), born: row["birth_on"], schoolID: row["school_id"], number: row["number"],
            state: row["state", as: String?.self].flatMap(CertificateState.init) ?? .notIssued,
            request: row["requested_number", as: String?.self].map { try CertificateRequest(number: $0, day: row["requested_on"]) },
            declined: row["declined_reason", as: String?.self].map { try CertificateDecline(reason: $0, day: row["declined_on"]) },
            claims: row["claims", as: JSON<[CertificateClaim]>?.self]?.value ?? [],
            isNumberShared: row["is_number_shared", as: Bool?.self] ?? false,
            decision: row["action", as: String?.self].flatMap(CertificateAction.init).map { action in
                try Decision(
                    action: action, number: row["decided_number"], sentAt: row["sent_at"], isAnswered: row["is_answered"],
                    refusal: row["refusal", as: String?.self].flatMap(CertificateRefusal.init))
            })
    }
}
