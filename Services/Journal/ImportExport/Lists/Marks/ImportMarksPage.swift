import Foundation
import Kernel
import Web

/// Where the deputy head uploads the marks that the school kept in another journal.
struct ImportMarksPage: Page {
    static let template = "mark-lists/bring"
    let title: String
    let section = "periods"
    let file: Field
    let address: String
    let periods: String

    init(for visit: Visit, errors: FieldErrors) async throws {
        let school: UUID = try visit.uuid("school")
        title = visit.tr("Marks from another journal")
        file = try await FormRenderer(for: visit, errors: errors).field(MarkImporter.file)
        address = Routes.address("/journal/schools/{school}/mark-lists", school)
        periods = Routes.address("/journal/periods", query: ["school": school])
    }
}
