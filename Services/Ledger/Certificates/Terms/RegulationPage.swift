import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Where staff enters the Regulation of certificates.
struct RegulationPage: Page {
    static let template = "certificate/regulation"
    let title: String
    let section = "subsidies"
    let name: String
    let address: String
    let fields: [Field]
    let saved: String?
    /// Who keeps the certificates of a school that is no register; it then has no form.
    let keptElsewhere: String?
}

extension RegulationPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let school = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = RegulationForm.inputs
        let (regulation, name, keeper) = try await database.read { tx in
            let record = try Directory.school(school, in: tx)
            return (try Regulation.of(school, in: tx), record?.name ?? "", try KeptElsewhere(record, in: tx))
        }
        title = visit.tr("Regulation of certificates")
        self.name = name
        keptElsewhere = keeper?.text(for: visit)
        address = Routes.address("/ledger/schools/{school}/certificate-regulation", school)
        fields = [form.field(inputs.excerpt, regulation.excerpt), form.field(inputs.contact, regulation.contact)]
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
    }
}
