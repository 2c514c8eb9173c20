import Kernel
import Web

/// The fields in which a family pays by card.
enum CardInputs {
    /// As it was typed, since the page shows an unreadable sum of its address again.
    static let amount = Input.raw("amount")
    /// The same for another child of the payer, whose id is the row.
    static let share: Input<String> = Input.raw("for-{row}", isTrimmed: true)
    /// The button that was pressed; a card without it.
    static let way: Input<PaymentWay> = Input.choice("way", of: PaymentWay.allCases).or(.card)
    /// The fee that the page has shown, in kopecks. `StartCardPayment` compares it with the true one.
    static let fee = Input.whole("fee", in: Int.min...Int.max)
    static let email = Input.raw(
        "email", .tr("E-mail for the receipt"), isTrimmed: true,
        hint: .tr("The bank sends receipts there. We keep the address only as long as they are needed.")
    ).assisted(type: "email", autocomplete: "email")
    static let isJustMade = Input.tick("go", value: "1")

    static let ofPayment: any Inputs = amount.and(share, way, fee.conditional, email.conditional, FormKey.token)
}

/// The fields in which the desk finds a card payment and returns it.
enum CardRefundInputs {
    static let account = Input.accountCode("code")
    static let amount = Input.sum("amount", .tr("How much goes back"), upTo: .mostWritten)
        .explained(.tr("Write a sum above zero."))
    static let reason = Input.recorded(
        "reason", .tr("Why"), maximumLength: AskCardRefund.longestReason, hint: .tr("The payer's bank may show it."),
        error: .tr("Say in a sentence why the money goes back."))
    static let email = Input.raw("email", .tr("E-mail for the receipt of the return"), isTrimmed: true)
        .assisted(type: "email", autocomplete: "off")

    static let ofRefund: any Inputs = amount.and(reason, email.conditional, FormKey.token)
}
