/// Why a cash or card payment was corrected on an account; the `cause` of its ``Correction``.
enum PaymentCause: String, Sendable {
    /// The accountant has moved or divided it.
    case cashMoved, cardMoved
    /// A part that was moved to this account goes back to the payer.
    case refunded, disputed, reversed
    /// That part comes back, because the refund was refused or the chargeback was undone.
    case restored
    /// The other accounts' parts pass through the account that was paid, on their way to the payer or back from him.
    case collected, passedOn
}
