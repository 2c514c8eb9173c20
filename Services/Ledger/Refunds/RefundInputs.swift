import Kernel
import Web

/// The fields in which a family asks for a refund, and a tutor refuses it.
enum RefundInputs {
    static let amount = Input.sum("amount", .tr("How much to give back"), upTo: .mostWritten)
        .explained(.tr("Write a sum above zero."))
    static let reason = Input.text(
        "reason", .tr("What went wrong"), maximumLength: AskRefund.longestReason,
        hint: .tr("The school reads it and confirms the refund or says why not.")
    ).explained(.tr("Say in a sentence what went wrong."))
    static let answer = Input.recorded(
        "answer", .tr("Why not"), maximumLength: AskRefund.longestReason,
        error: .tr("Say in a sentence why the money is not given back."))
}
