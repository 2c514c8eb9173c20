import Kernel
import Web

/// The sums of an automatic top-up, which the page takes in its query and the consent in its form.
struct AutoTopUpInputs: Inputs {
    let below: Input<Money> = .sum("below", .tr("When the balance is below"), in: CardRules.least...CardRules.most)
    let amount: Input<Money> = .sum("amount", .tr("Add to the account"), in: CardRules.least...CardRules.most)
    let cap: Input<Money> = .sum("cap", .tr("Monthly limit"), in: CardRules.least...AutoTopUpRules.maximumCap)

    static let usual = AutoTopUp.Sums(
        below: Money(roubles: 300), amount: Money(roubles: 1000), cap: Money(roubles: 5000))

    func read(_ reader: FormReader, noting errors: inout FieldErrors) -> AutoTopUp.Sums? {
        let least: Money? = reader.read(below, noting: &errors)
        let added: Money? = reader.read(amount, noting: &errors)
        let monthly: Money? = reader.read(cap, noting: &errors)
        guard let least, let added, let monthly else { return nil }
        return AutoTopUp.Sums(below: least, amount: added, cap: monthly)
    }
}

/// The rest of the consent's form.
struct ConsentInputs: Inputs {
    let source: Input<AgreeToAutoTopUp.Source> = .choice(
        "source", .tr("What to pay with"), of: AgreeToAutoTopUp.Source.allCases)
    /// The fee that the page has shown, in kopecks.
    let fee: Input<Int> = Input.whole("fee", in: 0...1_000_000).or(0)
    let email: Input<String?> = Input.line(
        "email", .tr("E-mail for the receipts"), maximumLength: 128,
        hint: .tr("We keep it while automatic top-up is on, and while its money needs receipts.")
    ).assisted(type: "email", autocomplete: "email").optional
    let agrees: Input<Bool> = .tick("agrees")
}
