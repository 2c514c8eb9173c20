import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the form that writes a leaver's debt off. Sent twice, it writes it off once.
struct WriteOffForm: Sendable {
    let database: Database
    let outbox: Outbox

    /// Returns the closed account that the path names, if it is of the path's school.
    static func leaver(_ visit: Visit, in tx: borrowing Transaction) throws -> Account {
        let school: UUID = try visit.uuid("school")
        let found: [Account] = try tx.accounts(.code(visit.parameter("number")), at: visit.now)
        guard let account = found.first(where: { $0.schoolID == school && !$0.isOpen }) else { throw Problem.notFound }
        return account
    }

    func answer(_ visit: Visit) async throws -> Answer {
        let inputs: CorrectionPreview.Confirmation = CorrectionPreview.inputs
        let (reason, seen) = try await visit.formReader().read(inputs.reason, inputs.seen)
        let changed = FieldErrors(inputs.seen, visit.tr("The debt has changed meanwhile. Nothing was written off."))
        let number: String = try await database.transaction { [outbox] tx in
            _ = try tx.lock(accounts: [Self.leaver(visit, in: tx).id])
            let debt = try WriteOff(of: Self.leaver(visit, in: tx), in: tx)
            let id: UUID = WriteOff.id(of: seen, on: debt.account)
            guard try tx.first("select true from correction where id = \(id)", as: Bool.self) == nil else {
                return debt.account.number
            }
            guard debt.digest == seen, debt.total > .zero else { throw changed }
            try debt.post(reason: reason, by: visit.viewer.personID, in: tx, outbox, at: visit.now)
            return debt.account.number
        }
        return .seeOther(Routes.address("/ledger/leavers", query: ["code": number, "saved": 1]))
    }
}
