import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Saves what families read about an organisation.
struct DescribeOrganisation {
    struct Fields: Inputs {
        private static let maximumLineLength = 200

        let about = Input.text("about", .tr("About the organisation"), maximumLength: Programme.maximumTextLength).or("")
        let municipality = Input.line(
            "municipality", .tr("Municipality"), maximumLength: maximumLineLength,
            hint: .tr("As your neighbours write it: families search by it.")
        ).or("")
        let address = Input.line("address", .tr("Where lessons are"), maximumLength: maximumLineLength).or("")
        let place = Input.coordinates(
            .tr("Coordinates"), hint: .tr("As a map gives them to be copied. Without them nobody finds you by distance."))
        let phone = Input.line("phone", .tr("Telephone for families"), maximumLength: maximumLineLength).assisted(type: "tel").or("")
        let site = Input.line("site", .tr("Site"), maximumLength: maximumLineLength).assisted(
            type: "url", placeholder: .verbatim("https://")
        )
        .checked(.tr("An address like https://example.org is expected.")) { text, _ in DescribeOrganisation.isSite(text) }.or("")
        let isOpen = Input<Bool>.choice(
            "open", .tr("In the navigator"),
            among: [("no", false, .tr("Families do not see us")), ("yes", true, .tr("Families find us and our published programmes"))]
        ).or(false)
    }

    static let inputs = Fields()
    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        var organisation = Organisation(id: school)
        (organisation.about, organisation.municipality, organisation.address, organisation.place, organisation.phone, organisation.site) =
            try reader.read(inputs.about, inputs.municipality, inputs.address, inputs.place, inputs.phone, inputs.site)
        organisation.isOpen = reader[inputs.isOpen] ?? false
        let whole = organisation
        try await database.transaction { try whole.save(in: $0) }
        return .seeOther(Routes.address("/journal/schools/{school}/programmes", school, query: ["saved": 1]))
    }

    /// Whether a text is an http or https address. Families follow this link, so no other scheme is allowed.
    private static func isSite(_ text: String) -> Bool {
        guard let address = URL(string: text), let scheme = address.scheme?.lowercased() else { return false }
        return ["http", "https"].contains(scheme) && !(address.host() ?? "").isEmpty
    }
}
