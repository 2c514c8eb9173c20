import Events
import Kernel
import Web

/// The fields of the forms about keys.
struct APIKeyInputs: Sendable {
    static let longestName: Int = 80

    let name: Input<String> = Input.line(
        "name", .tr("Name of the key"), maximumLength: longestName, hint: .tr("Name the program, not a person: the log keeps this name."))
    let number: Input<String> = Input.line(
        "number", .tr("Number of the key"), maximumLength: 40, hint: .tr("The director who issued the key finds it on the key's page."))
    let scope: Input<APIScope> = Input<APIScope>.choice("scope", of: APIScope.allCases)
    let lastDay: Input<Day> = Input.day("last-day", .tr("Last day of the key"))
    let password: Input<String> = Input.secret("password", .tr("Your password"), maximumLength: 250)

    var scopes: Input<[APIScope]> { scope.many.checked(.tr("Tick what the key may read.")) { scopes, _ in !scopes.isEmpty } }
}

/// The ticks of a form's scopes, with the field for the password.
struct ScopeTicks: Encodable, Sendable {
    struct Tick: Encodable, Sendable {
        let id: String
        let value: String
        let title: String
        let hint: String?
        let isTicked: Bool
    }

    let ticks: [Tick]
    let wrong: String?
    let password: Field

    /// - Parameters:
    ///   - scopes: what the form offers; a single one is ticked at first.
    ///   - own: the scopes that the reader may grant. Any other waits for the accountant.
    ///   - prefix: makes the identifiers of the fields unique on the page.
    init(_ scopes: [APIScope], own: [APIScope], prefix: String, _ form: FormRenderer) {
        let inputs: APIKeyInputs = APIKeyInputs()
        let visit: Visit = form.visit
        let ticked: [APIScope] = form.reader.map { $0[inputs.scopes] ?? [] } ?? (scopes.count == 1 ? scopes : [])
        ticks = scopes.map { scope in
            Tick(
                id: "\(prefix)-\(scope.rawValue)", value: scope.rawValue, title: visit.tr(scope.title),
                hint: own.contains(scope) ? nil : visit.tr("Opens once the accountant grants it."), isTicked: ticked.contains(scope))
        }
        wrong = form.errors[inputs.scopes]
        password = form.field(inputs.password, id: "\(prefix)-password")
    }
}
