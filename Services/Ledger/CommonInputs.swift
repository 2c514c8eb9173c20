import Foundation
import Kernel
import Web

// Inputs that several forms and pages of Ledger have.

extension Input<String> {
    /// An account number or a pupil code, read without its spaces.
    static func accountCode(_ name: String) -> Input {
        raw(name, .tr("Account number or pupil code"), isTrimmed: true).converted(
            .tr("Fill in this field."), read: { $0.replacing(" ", with: "").replacing("\u{a0}", with: "") }, written: { $0 })
    }

    /// A line that goes into a record as it was typed; `error` is shown when it is empty or too long.
    static func recorded(
        _ name: String, _ label: Phrase? = nil, maximumLength: Int, hint: Phrase? = nil,
        error: Phrase = .tr("Fill in this field.")
    ) -> Input {
        line(name, label, maximumLength: maximumLength, keepsSpaces: true, hint: hint)
            .assisted(autocomplete: .some(nil)).explained(error)
    }
}

extension FormRenderer {
    /// The token for a form's hidden `id`: the one that was sent, or a new one if there is none or it was refused.
    var token: UUID {
        let sent: UUID? = errors[FormKey.token] == nil ? reader?[FormKey.token] : nil
        return sent ?? .v7(at: visit.now)
    }
}
