import Kernel
import Web

/// The fields in which a family asks for its money back, and the desk pays or refuses.
enum CashOutInputs {
    static let amount = Input.sum("amount", .tr("Sum"), upTo: TransferInFamily.most)
    static let way = Input.choice("way", .tr("How"), of: CashOutWay.allCases) { way in Phrase { $0.words(way) } }
    /// Needed only when the money goes to a bank.
    static let details = Input.text(
        "details", .tr("For a bank: whose account, its number and the bank's code (БИК)"),
        maximumLength: AskCashOut.longestDetails
    ).explained(.tr("Enter the bank details."))
    static let paper = Input.recorded(
        "paper", .tr("Number of the order"), maximumLength: 40,
        error: .tr("Write the number of the order by which it is paid."))
    /// The accountant's statement that the bank had the order of a request which has lapsed since.
    static let wasSent: Input<Bool> = Input.tick("sent")
    static let answer = Input.recorded(
        "answer", .tr("Why not"), maximumLength: AskRefund.longestReason,
        error: .tr("Say in a sentence why the money is not paid out."))

    /// Without a way the money is paid at the cash desk. Only a transfer needs an account, as one text or in separate fields.
    static let ofRequest: any Inputs = amount.and(FormKey.token, way.and(details, FamilyBankInputs.all).conditional)
}
