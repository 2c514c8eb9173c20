import Foundation
import Web

/// The fields of the registration form. `RegisterByCode` checks them.
struct RegistrationInputs: Inputs {
    let code = Input.raw("code", cutTo: 2000)
    let otherCodes = Input.raw("children", cutTo: 2000)
    let login = Input.raw("login", cutTo: 2000)
    let password = Input.raw("password", cutTo: 2000)
    let repeated = Input.raw("repeated", cutTo: 2000)
    let surname = Input.raw("surname", cutTo: 2000)
    let given = Input.raw("given", cutTo: 2000)
    let patronymic = Input.raw("patronymic", cutTo: 2000)
    let phone = Input.raw("phone", cutTo: 2000)
    let email = Input.raw("email", cutTo: 2000)
    /// A phone or an address, of an adult whom a family lets in.
    let contact: Input<String> = Input.raw("contact", cutTo: 2000)
    let ownConsent = Input.identifier("own-consent")
    let childConsent = Input.identifier("child-consent")

    /// Every registration needs these four; the kind of the invitation decides about the others.
    var described: any Inputs { conditional.and(code, login, password, repeated) }
}
