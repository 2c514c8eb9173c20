import Foundation
import Kernel
import Postgres
import Web

/// The set-aside rows whose payout a head may ask for; only one if the address names it.
struct SetAsidePage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let text: String
        let isAsked: Bool
    }

    static let template: String = "opening/set-aside"
    let title: String
    let section: String = "categories"
    let back: String
    let alarm: String?
    let action: String
    let rows: [Row]
    let paid: [String]

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let money: SetAsideMoney = try await database.read { try SetAsideMoney(of: school, in: $0) }
        let named: UUID? = errors == nil ? visit.query(SetAsideForm.inputs.row.optional) : nil
        let asked: Set<UUID> = Set(money.asked.map(\.row.id))
        title = visit.tr("Payout of set-aside money")
        back = Routes.address("/canteen/schools/{school}/opening-balances", school)
        alarm = errors?[SetAsideForm.inputs.row]
        action = Routes.address("/ledger/schools/{school}/set-aside", school)
        rows = money.rows.filter { $0.amount > .zero && $0.id == named ?? $0.id }
            .map { Row(id: $0.id, text: visit.words($0), isAsked: asked.contains($0.id)) }
        paid = money.paidRows.filter { $0.row.id == named ?? $0.row.id }.map { visit.words($0.payout, of: $0.row) }
    }
}

extension Visit {
    /// Canteen shows the same code beside the row's name, which Ledger does not know.
    func words(_ row: SetAsideMoney.Row) -> String {
        let text: String = tr("Row %@: %@ by the act of %@", row.id.text.suffix(6).uppercased(), money(row.amount), row.act.dotted)
        return row.formerNumber.map { tr("%@, former account %@", text, $0) } ?? text
    }

    func words(_ payout: SetAsideMoney.RowPayout, of row: SetAsideMoney.Row) -> String {
        tr("%@: paid out on %@, document no. %@", words(row), payout.paidOn?.dotted ?? "", payout.paper ?? "")
    }
}
