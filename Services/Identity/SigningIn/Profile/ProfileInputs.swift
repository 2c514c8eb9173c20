import Web

/// The fields of the profile's forms. The command of each form checks them.
struct ProfileInputs: Inputs {
    let surname = Input.raw("surname")
    let given = Input.raw("given")
    let patronymic = Input.raw("patronymic")
    let phone = Input.raw("phone")
    let email = Input.raw("email")
    let signature = Input.raw("signature")
    let login = Input.raw("login")
    let password = Input.raw("password")
    let currentPassword = Input.raw("current")
    let repeatedPassword = Input.raw("repeated")
    let language = Input.raw("language")
    let childCode = Input.raw("code")

    var ofName: any Inputs { surname.and(given, patronymic.conditional) }
    var ofContact: any Inputs { phone.and(email, password).conditional }
    var ofLogin: any Inputs { login.and(password) }
    var ofPassword: any Inputs { currentPassword.and(password, repeatedPassword) }
}
