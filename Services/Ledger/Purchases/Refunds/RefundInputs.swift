import Kernel
import Web

/// The fields in which a family asks for a refund, and a tutor refuses it.
enum RefundInputs {
    static let amount = Input.sum("amount", .tr("Amount to refund"), upTo: .mostWritten)
        .explained(.tr("Write a sum above zero."))
    /// The indexes of the charge's lines; with them the sum may be left out.
    static let lines = Input.whole("line", in: 0...1_000).explained(.tr("Choose one.")).many
    static let reason = Input.text(
        "reason", .tr("What went wrong"), maximumLength: AskRefund.longestReason,
        hint: .tr("The school reads it and confirms the refund or says why not.")
    ).explained(.tr("Say in a sentence what went wrong."))
    static let answer = Input.recorded(
        "answer", .tr("Why not"), maximumLength: AskRefund.longestReason,
        error: .tr("Say in a sentence why the money is not given back."))

    static let ofRequest: any Inputs = amount.optional.and(lines, reason, FormKey.token)
}
