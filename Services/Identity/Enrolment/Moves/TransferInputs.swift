import Foundation
import Kernel
import Web

/// The fields of the forms about transfers, and the parameters of their pages.
enum TransferInputs {
    struct Request: Inputs {
        /// The school whose classes the form offers.
        let school = Input.identifier("school", .tr("School")).optional
        let schoolClass = Input.identifier("class", .tr("Class")).explained(.tr(TransferRefused.noSuchClass.text))
    }

    static let request = Request()
    /// A request with neither it nor ``firstDayAlias`` means today.
    static let firstDay = Input<Day>.day("from", .tr("First day")).optional
    /// Another name of ``firstDay`` for programs. It counts where that one is empty, and an unreadable one is always refused.
    static let firstDayAlias = Input<Day>.day("firstDay", .tr("First day")).optional
    static let reason = Input.text(
        "reason", .tr("Reason for a refusal"), maximumLength: TransferRule.maximumReasonLength, hint: .tr("The family reads it.")
    ).ifEmpty(.tr(TransferRefused.noReason.text))

    /// The step that was just taken, read as the English sentence about it.
    static let done = Input<String>.choice(
        "done", among: TransferRoutes.done.sorted { $0.key < $1.key }.map { (text: $0.key, value: $0.value, title: nil) })
}
