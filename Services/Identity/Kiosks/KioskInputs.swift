import Web

/// What is typed at a terminal. Whatever cannot be read is a wrong guess, and is counted as one.
enum KioskInputs {
    struct SignIn: Inputs {
        /// Its digits may be grouped in any way.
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
    /// Where a key of the terminal leads.
    static let destination = Input<String>.choice(
        "to",
        among: [cabinet, "/ledger/kiosk", "/canteen/kiosk", "/journal/kiosk", "/notifier/kiosk"].map { (text: $0, value: $0, title: nil) })
}
