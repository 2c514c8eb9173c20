import Directory
import HTTPTypes
import Messaging
import Postgres
import Web

/// The routes of the holder of the parents' money, and of the debts between holders.
struct HolderRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        let form = HolderOrderForm(database: database)
        let holders: String = "/ledger/schools/{school}/holders"
        let orders: String = "/ledger/schools/{school}/holders/debts/{debt}/orders"
        book.page(holders, .closeMealMonth, about: school, inputs: Input.saved) { try await HoldersPage(for: $0, database) }
        book.form(
            holders, .closeMealMonth, about: school, inputs: HolderForm.inputs.and(HolderForm.inputs.agent.conditional),
            again: { try await HoldersPage(for: $0, database, errors: $1) }
        ) { [outbox] in try await HolderForm.save($0, database, outbox) }
        book.page("\(holders)/desk", .closeMealMonth, about: school, inputs: Input.saved) { try await DeskOwnerPage(for: $0, database) }
        book.form(
            "\(holders)/desk", .closeMealMonth, about: school, inputs: DeskOwnerPage.inputs,
            again: { try await DeskOwnerPage(for: $0, database, errors: $1) }
        ) { try await DeskOwnerForm.save($0, database) }
        book.page("\(holders)/name", .keepContracts, about: school) { try await HolderNamePage(for: $0, database) }
        book.post("\(holders)/cancellation", .closeMealMonth, about: school, inputs: HolderForm.entry) {
            try await HolderForm.cancel($0, database)
        }
        book.page("\(holders)/debts/{debt}", .closeMealMonth, about: school, inputs: Input.saved) {
            try await HolderDebtPage(for: $0, database)
        }
        book.form(
            orders, .closeMealMonth, about: school, inputs: HolderOrderForm.ordering,
            again: { try await HolderDebtPage(for: $0, database, errors: $1) }
        ) { try await form.order($0) }
        book.orders(at: orders, database, find: { try HolderOrderForm.recorded($0, in: $1) }, back: { try HolderOrderForm.back($0) })
        book.askAgain(before: .post, holders, orders)
    }
}
