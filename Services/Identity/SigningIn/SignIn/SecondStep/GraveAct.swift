/// Names the sensitive actions that require re-authentication.
///
/// The action is derived from the URL, so that a request cannot misdescribe itself.
enum GraveAct {
    /// Returns the English title of the action at this URL; nil for one that this version does not know.
    static func title(at address: String) -> String? {
        // What follows /{service}/schools/{school}.
        let parts = address.prefix { $0 != "?" && $0 != "#" }.split(separator: "/").dropFirst(3).map(String.init)
        return switch (parts.first, parts.last) {
        case ("supplier", "details"), ("supplier", "contracts"): "Save the bank details"
        case ("supplier", "payments"): "Record the payment to the supplier"
        case ("certificate-registers", "details"): "Save the bank details"
        case ("paying-in", "details"): "Save the bank details"
        case ("paying-in", "shop"), ("paying-in", "removal"): "Change where online payments go"
        case ("holders", "holders"): "Save who receives the parents' money"
        case ("payouts", "order"), ("providers", "orders"), ("holders", "orders"): "Save the payment order"
        case ("payouts", "payment"), ("certificate-registers", "payments"): "Record the payment"
        case ("cash-outs", "payment"): "Pay out the cash"
        case ("card-payments", "refunds"): "Refund to the bank card"
        case ("card-payments", "chargebacks"): "Enter the chargeback"
        case ("card-payments", "reversal"): "Undo the chargeback"
        case ("leavers", "payouts"), ("set-aside", "payout"): "Pay out the leaver's balance"
        case ("leavers", "transfers"): "Move the leaver's balance"
        case ("opening-balances", "opening-balances"): "Confirm the balances"
        case ("archive", "removal"): "Destroy the year's archive"
        case ("rules", "rules"): "Stop requiring the second step"
        default: nil
        }
    }
}
