import Kernel
import Web

/// The inputs of a parent's paper application to receive alerts.
struct ApplicationInputs: Inputs {
    let phone = Input.line(
        "phone", .tr("Telephone"), maximumLength: 40, hint: .tr("Check each digit against the signed application: no code is sent to it.")
    ).assisted(type: "tel")
        .converted(phoneError, read: { InformationApplication.phone($0) }, written: { $0 }).explained(phoneError)
    let email = Input.line(
        "email", .tr("E-mail"), maximumLength: 254,
        hint: .tr("Needed only for e-mails. An address that the parent has confirmed in their account goes before this one.")
    ).assisted(type: "email").converted(emailError, read: { EmailAddress($0)?.text }, written: { $0 }).explained(emailError).optional
    let day = Input.day("day", .tr("Date of the application")).within(days: -3660...0).explained(.tr("Choose a day up to today."))
    /// The values of the ticked ``ApplicationOption``s; a value that is not offered is ignored.
    let options = Input.line("on", maximumLength: 100).many

    private static let phoneError = Phrase.tr("Write a number like +7 916 123-45-67.")
    private static let emailError = Phrase.tr("Write an address like name@example.org.")
}
