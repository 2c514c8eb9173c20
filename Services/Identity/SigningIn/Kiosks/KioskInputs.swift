import Web

/// The inputs of a self-service terminal. Unparsable input counts as a failed sign-in attempt.
enum KioskInputs {
    struct SignIn: Inputs {
        /// The account number; its digits may be grouped in any way.
        let account = Input.line("account", maximumLength: 40)
        let pin = Input.secret("pin", maximumLength: 20)
    }

    static let signIn = SignIn()
    static let code = Input.line(
        "code", .tr("Code of the terminal"), maximumLength: 40, hint: .tr("The administrator has it from the page of terminals.")
    ).assisted(placeholder: .verbatim("XXXX-XXXX-XXXX"))

    /// `?why=out`: somebody has just left the cabinet.
    static let hasLeft = Input.tick("why", value: "out")

    static let cabinet = "/identity/kiosk/cabinet"
    /// The page that a button of the terminal opens.
    static let destination = Input<String>.choice(
        "to",
        among: [cabinet, "/ledger/kiosk", "/canteen/kiosk", "/journal/kiosk", "/notifier/kiosk"].map { (text: $0, value: $0, title: nil) })
}
