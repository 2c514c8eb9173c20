import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Applies again, after a restore, a withdrawn consent, an erasure or its cancellation.
struct ReapplyPrivacy: Sendable {
    /// What is recorded of a withdrawn consent.
    struct Withdrawal: Decodable {
        let purpose: String
        /// The school whose text it is; nil for the installation's.
        let school: UUID?
        let by: UUID
    }

    private struct Request: Decodable {
        let by: UUID
    }

    /// A request was either cancelled by somebody, or refused for a reason.
    private struct Cancellation: Decodable {
        let by: UUID?
        let refused: String?
    }

    let act: ProtectiveAct
    let outbox: Outbox

    func withdrawConsent(in tx: borrowing Transaction) throws {
        let withdrawal: Withdrawal = try act.details(as: Withdrawal.self)
        let person: UUID = try act.person()
        let lines: [ConsentLine] = try ConsentsOf.all(person, in: tx).filter { $0.purpose.rawValue == withdrawal.purpose }
        // The school may have worded its own text only after the backup.
        let own: [ConsentLine] = lines.filter { $0.schoolID == withdrawal.school }
        guard !lines.isEmpty else { throw Protection.Inapplicable() }
        let by: UUID = try LostAuthor.keep(withdrawal.by, in: tx)
        for line in own.isEmpty ? lines : own {
            _ = try DecideConsent(personID: person, textID: line.textID, isGiven: false, by: by, now: act.at).run(in: tx, outbox)
        }
    }

    func cancelPaperConsent(in tx: borrowing Transaction) throws {
        try tx.execute("update consent set cancelled_at = \(act.at) where id = \(act.subjectID()) and cancelled_at is null")
    }

    /// Files the request with its original term. Whether the person may be erased is decided when the term is over.
    func requestErasure(in tx: borrowing Transaction) throws {
        let by: UUID = try LostAuthor.keep(act.details(as: Request.self).by, in: tx)
        try tx.execute(
            """
            insert into deletion_request (id, person_id, requested_at, requested_by, due_at)
            select \(act.subjectID()), id, \(act.at), \(by), \(DeletionRule.due(after: act.at))
            from person where id = \(act.personID)
            on conflict do nothing
            """)
    }

    /// Closes a request that is still open in the backup, so that the end of its term erases nobody.
    func cancelErasure(in tx: borrowing Transaction) throws {
        let cancellation: Cancellation = try act.details(as: Cancellation.self)
        let isOpen: SQL = try "id = \(act.subjectID()) and cancelled_at is null and done_at is null and refused is null"
        guard try tx.first("select true from deletion_request where \(isOpen)", as: Bool.self) != nil else { return }
        if let reason: String = cancellation.refused {
            try tx.execute("update deletion_request set refused = \(reason) where \(isOpen)")
        } else {
            let by: UUID = try LostAuthor.keep(cancellation.by ?? act.person(), in: tx)
            try CancelDeletion(personID: act.person(), by: by, now: act.at).run(in: tx)
        }
    }

    func erase(in tx: borrowing Transaction) throws {
        let person: UUID = try act.person()
        let surname: String? = try tx.first("select surname from person where id = \(person)", as: String.self)
        guard let surname, surname != ErasedName.surname else { return }
        try ErasePerson(personID: person, now: act.at).run(in: tx, outbox)
        // The republication finds erased people by their finished requests.
        try tx.pipeline([
            """
            update deletion_request set done_at = \(act.at)
            where person_id = \(person) and cancelled_at is null and done_at is null and refused is null
            """,
            """
            insert into deletion_request (id, person_id, requested_at, requested_by, due_at, done_at)
            select \(act.id), \(person), \(act.at), \(person), \(act.at), \(act.at)
            where not exists (select from deletion_request where person_id = \(person) and done_at is not null)
            """,
            "delete from protective_act where person_id = \(person) and id <> \(act.id) and kind not like 'copy-%'",
        ])
    }
}
