import Foundation
import Kernel
import Postgres
import Web

/// Whether a school takes cards and СБП, with which receipts, and at which fee.
struct CardTermsPage: Page {
    static let template = "paying-in/terms"
    let title: String
    let section = "desk"
    let action: String
    let fields: [Field]
}

extension CardTermsPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let inputs: CardTermsForm = CardTermsForm.inputs
        let form = try await FormRenderer(for: visit, errors: errors)
        let terms: CardTerms = try await database.read { try $0.cardTerms(of: school) }
        title = visit.tr("Receipts and fee")
        action = Routes.address("/ledger/schools/{school}/paying-in/terms", school)
        fields = [
            form.field(inputs.isOpen, terms.isOpen), form.field(inputs.receipts, terms.receipts),
            form.field(inputs.taxSystem, terms.taxSystem ?? 0), form.field(inputs.vat, terms.vat),
            form.field(inputs.mode, terms.receiptMode), form.field(inputs.fee, terms.fee, hint: visit.feeWarning),
        ]
    }
}
