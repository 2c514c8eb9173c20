import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Lets a school publish its policy on personal data, and anybody read it.
enum PolicyRoutes {
    struct Fields: Inputs {
        let name: Input<String> = Input.line("name", .tr("Full name of the school"), maximumLength: 400)
        let address: Input<String> = Input.line("address", .tr("Legal address"), maximumLength: 400)
        let responsible: Input<String> = Input.line(
            "responsible", .tr("Who answers for personal data"), maximumLength: 300,
            hint: .tr("Name, post, and a telephone number or an e-mail address. Anybody can read it."))
        let link: Input<String?> = Input.line(
            "link", .tr("The policy's address on the school's site"), maximumLength: WebLink.maximumLength
        )
        .assisted(inputMode: "url", placeholder: .verbatim("https://"))
        .converted(.tr("Write an address as a browser shows it: https://example.ru"), read: { WebLink.typed($0) }, written: { $0 })
        .optional
        let text: Input<String> = Input.text("policy", .tr("Or the policy's text"), maximumLength: 100_000).or("")
    }

    static let inputs: Fields = Fields()

    static func add(to book: inout RouteBook, _ database: Database) {
        let school: RouteSubject = .school(parameter: "school")
        book.open(.get, "/identity/privacy", inputs: PolicyPage.school) { .page(try await PolicyPage(for: $0, database)) }
        book.page("/identity/schools/{school}/privacy", .administer, about: school, inputs: Input.saved) {
            try await PolicyFormPage(for: $0, database)
        }
        book.form(
            "/identity/schools/{school}/privacy", .administer, about: school, inputs: inputs,
            again: { try await PolicyFormPage(for: $0, database, errors: $1) }
        ) { try await save($0, database) }
    }

    private static func save(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (name, address, responsible, link, text) = try await visit.formReader()
            .read(inputs.name, inputs.address, inputs.responsible, inputs.link, inputs.text)
        guard link != nil || !text.isEmpty else {
            throw FieldErrors(inputs.link, visit.tr("Give the policy's address, or paste its text."))
        }
        let policy: DataPolicy = DataPolicy(
            name: name, address: address, responsible: responsible, text: text, link: link.flatMap(WebLink.address))
        try await database.transaction { try policy.publish(at: school, by: visit.viewer.personID, now: visit.now, in: $0) }
        return .seeOther(Routes.address("/identity/schools/{school}/privacy", school, query: ["saved": 1]))
    }
}
