import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page where an organisation edits its public description.
struct DescribeOrganisationPage: Page {
    static let template = "programmes/describe"
    let title: String
    let section = "groups"
    let name: String
    let back: String
    let address: String
    let fields: [Field]
}

extension DescribeOrganisationPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let (organisation, name) = try await database.read { tx in
            (try Organisation.of(school, in: tx), try Organisation.names(of: [school], in: tx)[school] ?? "")
        }
        title = visit.tr("What families read about us")
        self.name = name
        back = Routes.address("/journal/schools/{school}/programmes", school)
        address = Routes.address("/journal/schools/{school}/organisation", school)
        let inputs = DescribeOrganisation.inputs
        fields = [
            form.field(inputs.about, organisation.about), form.field(inputs.municipality, organisation.municipality),
            form.field(inputs.address, organisation.address), form.field(inputs.place, organisation.place),
            form.field(inputs.phone, organisation.phone), form.field(inputs.site, organisation.site),
            form.field(inputs.isOpen, organisation.isOpen),
        ]
    }
}
