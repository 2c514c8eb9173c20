import Web

extension Visit {
    /// Why the acquirer has not given money back, and what the accountant can do.
    func refundRefusal(_ code: String) -> String {
        switch code {
        case "insufficient_funds":
            tr("The shop has taken less today than this sum. Try again on a day with payments.")
        case "rejected_by_timeout", "no_answer": tr("The bank did not manage it in time. Try again.")
        case "rejected_by_payee", "yoo_money_account_closed":
            tr("The payer's bank does not take it: the card or account may be closed. Pay the family in another way.")
        case "general_decline", "canceled", "refund_refused":
            tr("The bank names no reason. Pay the family in another way.")
        case "forbidden": tr("The shop may not make refunds. Ask your manager at ЮKassa.")
        case "invalid_credentials": tr("ЮKassa does not accept the shop's secret key. Have the new one entered.")
        case "invalid_request", "not_found":
            tr("ЮKassa does not take this refund: the payment may be too old or refunded already. See its dashboard.")
        default: tr("Ask ЮKassa's support what «%@» means.", code)
        }
    }

    /// Why a payment has ended without money on the account.
    /// - Parameter isOfRefund: it was paid for a closed account, and the code is that of its refund.
    func paymentRefusal(_ code: String, isOfRefund: Bool) -> String {
        switch code {
        case "other_contents": tr("The bank tells of another sum or order than was asked for.")
        case "account_closed": tr("The account is closed: the pupil has left the school.")
        case CardRules.testShop: tr("The shop is a test shop, whose payments bring no money.")
        case _ where isOfRefund: refundRefusal(code)
        case "expired_on_confirmation", "expired_on_capture": tr("The payer did not finish in time.")
        case "no_answer", "issuer_unavailable", "internal_timeout": tr("The bank did not answer.")
        case "canceled_by_merchant": tr("The shop has cancelled the payment.")
        case "forbidden", "invalid_request": tr("ЮKassa did not take the payment: check the shop's settings.")
        default: tr("The payer's bank has declined the payment.")
        }
    }
}
