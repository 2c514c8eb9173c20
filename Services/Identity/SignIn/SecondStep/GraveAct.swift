/// What the forms do that ask for a new proof. It is read from the address, so that no request can call itself something else.
enum GraveAct {
    /// English; the catalogue has the Russian. Nil for an act that this version does not know.
    static func title(at address: String) -> String? {
        // What follows /{service}/schools/{school}.
        let parts = address.prefix { $0 != "?" && $0 != "#" }.split(separator: "/").dropFirst(3).map(String.init)
        return switch (parts.first, parts.last) {
        case ("supplier", "details"): "Save the bank details"
        case ("supplier", "payments"): "Record the payment to the supplier"
        case ("cash-outs", "payment"): "Pay out the cash"
        case ("card-payments", "refunds"): "Refund to the bank card"
        case ("leavers", "payouts"): "Pay out the leaver's balance"
        case ("leavers", "transfers"): "Move the leaver's balance"
        case ("archive", "removal"): "Destroy the year's archive"
        case ("rules", "rules"): "Stop requiring the second step"
        default: nil
        }
    }
}
