import Kernel
import Web

extension Visit {
    func title(of difference: CardDifference) -> String {
        switch difference.kind {
        case _ where difference.undoesOffset: tr("The refund receipt that takes back an offset was not made")
        case .transfers where difference.amount > .zero: tr("The statements show less than ЮKassa had to transfer")
        case .transfers: tr("The statements show more than ЮKassa had to transfer")
        case .cabinetRefund: tr("Refunded in the shop's dashboard")
        case .notCredited: tr("Paid, but on no account")
        case .notPaid: tr("Credited, but not paid")
        case .testPayment: tr("Credited from a test shop")
        case .otherSum: tr("ЮKassa has another sum")
        case .disputed: tr("Paid, but neither credited nor refunded")
        case .notRefunded: tr("Taken off the account, but not refunded")
        case .paymentReceipt: tr("The receipt of a payment was not made")
        case .refundReceipt: tr("The receipt of a refund was not made")
        case .offsetReceipt, .offsetRefused: tr("The receipt that offsets an advance was not made")
        }
    }

    /// What has happened to the money, and what the accountant can do.
    func advice(about difference: CardDifference) -> String {
        switch difference.kind {
        case _ where difference.undoesOffset:
            tr("Zvonok cannot send such a receipt through ЮKassa. Make it by hand on your cash register, or ask ЮKassa's support.")
        case .transfers where difference.amount > .zero:
            tr("It has been open for five working days. Load any missing statement and compare again, or check ЮKassa's reports.")
        case .transfers: tr("It has been open for five working days. Check the transfers against ЮKassa's registers.")
        case .cabinetRefund: tr("What the account had got of it has been taken off, into debt if need be.")
        case .notCredited: tr("Find it in ЮKassa's dashboard by its number. If it is a top-up, credit it.")
        case .notPaid: tr("ЮKassa has no such payment, or has cancelled it. Check that in its dashboard first.")
        case .testPayment: tr("It was paid with a test card, so no money has come.")
        case .otherSum, .notRefunded: tr("Settle it with ЮKassa's support.")
        case .disputed: tr("Refund it in ЮKassa's dashboard, or settle it with its support.")
        case .paymentReceipt, .refundReceipt, .offsetReceipt, .offsetRefused:
            tr("Ask ЮKassa's support, or make the receipt by hand on your cash register.")
        }
    }

    func button(for decision: DecideDifference.Decision, _ kind: CardDifference.Kind) -> String {
        switch (decision, kind) {
        case (.credit, _): tr("Credit the payment")
        case (.takeOff, _): tr("Take it off the account")
        case (.sendAgain, _): tr("Send the receipt again")
        case (.close, .cabinetRefund): tr("Take note")
        case (.close, .notCredited): tr("It is no top-up")
        case (.close, .notPaid), (.close, .testPayment): tr("Leave it on the account")
        case (.close, .otherSum), (.close, .disputed), (.close, .notRefunded), (.close, .transfers): tr("Mark as settled")
        case (.close, .paymentReceipt), (.close, .refundReceipt), (.close, .offsetReceipt), (.close, .offsetRefused):
            tr("The receipt has been made")
        }
    }
}
