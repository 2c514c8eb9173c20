import Foundation
import Kernel
import Postgres
import Web

/// A school's shop, and the form that connects another or replaces its secret. A stored secret is never shown.
struct ShopPage: Page {
    static let template = "paying-in/shop"
    let title: String
    let section = "desk"
    let state: String
    let warnings: [String]
    let action: String
    /// Empty where the installation has no key to seal a secret with.
    let fields: [Field]
    let removal: Confirmation?
}

extension ShopPage {
    init(for visit: Visit, _ database: Database, _ shops: CardShops?, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let shop: SchoolShop? = try await database.read { try $0.schoolShop(of: school, among: shops) }
        let own: String? = shop?.isOwn == true ? shop?.number : nil
        title = visit.tr("Shop at YooKassa")
        state = visit.state(of: shop)
        warnings = shop.map(visit.warnings(of:)) ?? []
        action = Routes.address("/ledger/schools/{school}/paying-in/shop", school)
        fields =
            shops?.secrets == nil ? [] : [form.field(ShopForm.inputs.number, own), form.field(ShopForm.inputs.secret)]
        removal = own.map { _ in
            Confirmation(
                id: "removal", button: visit.tr("Disconnect the shop"), heading: visit.tr("Disconnect the shop?"),
                sentence: shops?.installation.map {
                    visit.tr("New payments will go to the installation's shop %@.", $0.number)
                } ?? visit.tr("Cards and SBP will no longer be taken."),
                action: Routes.address("/ledger/schools/{school}/paying-in/shop/removal", school),
                decision: visit.tr("Disconnect the shop"))
        }
    }
}
