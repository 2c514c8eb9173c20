import Foundation
import Kernel
import Postgres

/// The payer carries what has changed in closed registers into the first open one, as correcting entries.
///
/// Certificate and budget have followed the change already. This corrects what the organisation is paid.
struct CorrectRegister: Sendable {
    let parties: RegisterParties
    /// The digest of the differences that the preview showed.
    let seen: String
    let reason: String
    let by: UUID

    /// Records the entries, and returns the month in which they stand; nil while no register is closed.
    ///
    /// - Throws: ``RegisterRefused/changed``.
    @discardableResult
    func run(in transaction: borrowing Transaction, at now: Date) throws -> Month? {
        try parties.lock(in: transaction)
        guard let open = try RegisterAccount.of(parties, in: transaction).firstOpenMonth else { return nil }
        let differences: [ChangeAfterClosing] = try ChangeAfterClosing.all(
            of: parties.payer, with: parties.organisation, in: transaction)
        guard differences.isEmpty || ChangeAfterClosing.digest(of: differences) == seen else {
            throw RegisterRefused.changed
        }
        for one in differences {
            // The cause keeps the certificate's number, which the register must show unchanged once it is closed.
            try Correction(
                id: .derived(from: one.contractID, "correction \(one.month.iso) \(one.corrections + 1)"),
                subject: .certificate, schoolID: parties.payer, aboutID: one.contractID, accountID: nil,
                day: one.month.first, month: open, amount: one.amount, cause: one.certificate, reason: reason, by: by
            ).record(in: transaction, at: now)
        }
        return open
    }
}
