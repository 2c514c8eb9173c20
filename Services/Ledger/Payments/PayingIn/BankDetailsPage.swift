import Foundation
import Kernel
import Postgres
import Web

/// The account to which families transfer money by the QR code.
struct BankDetailsPage: Page {
    static let template = "paying-in/details"
    let title: String
    let section = "desk"
    let action: String
    let fields: [Field]
}

extension BankDetailsPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let inputs: BankDetailsForm = BankDetailsForm.inputs
        let form = try await FormRenderer(for: visit, errors: errors)
        let stored: BankDetails? = try await database.read { try $0.bankDetails(of: school) }
        title = visit.tr("Details for a transfer")
        action = Routes.address("/ledger/schools/{school}/paying-in/details", school)
        fields = [
            form.field(inputs.payee, stored?.payee), form.field(inputs.inn, stored?.inn),
            form.field(inputs.kpp, stored?.kpp), form.field(inputs.account, stored?.account),
            form.field(inputs.bic, stored?.bic), form.field(inputs.bank, stored?.bank),
            form.field(inputs.correspondent, stored?.correspondent == "0" ? nil : stored?.correspondent),
            form.field(inputs.kbk, stored?.kbk), form.field(inputs.oktmo, stored?.oktmo), form.field(inputs.encoding, stored?.encoding),
        ]
    }
}
