import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Staff of a school that keeps its own register decides as a keeper does, finding the child by account number or pupil code.
struct RequestsForm {
    struct Fields: Inputs {
        let account = Input.line("account", maximumLength: 40)
        let action = Input.choice("action", of: [CertificateAction.activate, .decline, .settle])
        let number = Input.line(
            "number", .tr("Certificate number"), maximumLength: GrantSubsidy.longestText,
            hint: .tr("Empty: the child keeps his own, or gets a new one.")
        ).optional
        let lastDay = Input.day("last_day", .tr("Last day of the certificate"), hint: .tr("The day before the child is eighteen.")).optional
        let reason = Input.line(
            "reason", .tr("Why the request is declined"), maximumLength: WhenKeeperDecides.longestReason, hint: .tr("The family reads it.")
        ).optional
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    func decide(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let inputs = Self.inputs
        let (code, action, typed, lastDay, reason) = try await visit.formReader()
            .read(inputs.account, inputs.action, inputs.number, inputs.lastDay, inputs.reason)
        if action == .decline, reason == nil { throw FieldErrors(inputs.reason, visit.tr("Fill in this field.")) }
        let number = typed.map { text in text.groupedDigits.flatMap { CertificateNumbers.isWellFormed($0) ? $0 : nil } ?? text }
        try await database.transaction { [outbox] tx in
            try tx.requireRegister(school)
            let found: [Account] = try tx.pupilsAccounts(.typed(code), at: visit.now)
            guard let child = found.first(where: { $0.schoolID == school })?.personID else {
                throw FieldErrors(inputs.account, visit.tr("No account has this number or code. Check the digits on the contract."))
            }
            // To activate under another number than the child's is to decide for that number.
            let own = try StoredCertificate.locked(child, in: tx).number
            let changesNumber = action == .activate && own != nil && number != nil && number != own
            for step in changesNumber ? [.settle, action] : [action] {
                let command = RegisterCertificate(
                    commandID: .v7(), personID: child, registerID: school, action: step, number: number, lastDay: lastDay, reason: reason,
                    by: visit.viewer.personID)
                if let refusal = try WhenKeeperDecides(command: command, now: visit.now).react(in: tx, outbox) {
                    throw Self.errors(for: refusal, visit)
                }
            }
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/certificate-requests", school, query: ["saved": 1]))
    }

    private static func errors(for refusal: CertificateRefusal, _ visit: Visit) -> FieldErrors {
        switch refusal {
        case .numberTaken: FieldErrors(inputs.number, visit.tr("Another child has the same number."))
        case .badNumber, .hasOtherNumber: FieldErrors(inputs.number, visit.tr("Write ten digits, or a number that this child has had."))
        case .tooOld: FieldErrors(inputs.lastDay, visit.tr("This day has passed: a certificate ends at eighteen."))
        case .noRequest: FieldErrors(inputs.action, visit.tr("No request waits for this child."))
        case .otherRegister: FieldErrors(inputs.action, visit.tr("This child's certificate is not in the school's register."))
        }
    }
}
