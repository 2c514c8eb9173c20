import Directory
import Events
import HTTPTypes
import Messaging
import Postgres
import Web

/// The routes of payouts to families and providers by bank (SM-10, BY-04).
struct PayoutRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        let form = PayoutForm(database: database, outbox: outbox)
        book.page("/ledger/schools/{school}/payouts", .closeMealMonth, about: school) {
            try await PayoutsPage(for: $0, database)
        }
        book.page("/ledger/schools/{school}/payouts/{payout}", .closeMealMonth, about: school, inputs: Input.saved) {
            try await PayoutPage(for: $0, database)
        }
        book.form(
            "/ledger/schools/{school}/payouts/{payout}/order", .closeMealMonth, about: school,
            inputs: PayoutForm.ordering, again: { try await PayoutPage(for: $0, database, errors: $1) }
        ) { try await form.order($0) }
        book.file(
            "/ledger/schools/{school}/payouts/{payout}/order.txt", .closeMealMonth, about: school,
            holding: .names(.payoutOrder)
        ) { try await form.file($0) }
        book.form(
            "/ledger/schools/{school}/payouts/{payout}/payment", .closeMealMonth, about: school,
            inputs: PayoutForm.marking.and(PayoutForm.marking.paper.conditional),
            again: { try await PayoutPage(for: $0, database, errors: $1) }
        ) { try await form.mark($0) }
        book.post("/ledger/schools/{school}/payouts/{payout}/unmarking", .closeMealMonth, about: school) {
            try await form.unmark($0)
        }
        book.askAgain(
            before: .post, "/ledger/schools/{school}/payouts/{payout}/order",
            "/ledger/schools/{school}/payouts/{payout}/payment")
        addProviders(to: &book)
    }

    private func addProviders(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        let form = ProviderForm(database: database)
        let orders = "/ledger/schools/{school}/providers/{payee}/orders"
        book.page("/ledger/schools/{school}/providers", .closeMealMonth, about: school) {
            try await ProvidersPage(for: $0, database)
        }
        book.page("/ledger/schools/{school}/providers/{payee}", .closeMealMonth, about: school, inputs: Input.saved) {
            try await ProviderPage(for: $0, database)
        }
        book.form(
            orders, .closeMealMonth, about: school, inputs: ProviderForm.ordering.and(ProviderForm.ordering.payee.conditional),
            again: { try await ProviderPage(for: $0, database, errors: $1) }
        ) { try await form.order($0) }
        book.orders(at: orders, database, find: { try ProviderForm.recorded($0, in: $1) }, back: { try ProviderForm.back($0) })
        book.askAgain(before: .post, orders)
    }
}

extension RouteBook {
    /// Adds the routes that download, mark and cancel the order `{disbursement}` below a path.
    mutating func orders(
        at path: String, _ database: Database, find: @escaping @Sendable (Visit, borrowing Transaction) throws -> RecordedOrder,
        back: @escaping @Sendable (Visit) throws -> Answer
    ) {
        let school: RouteSubject = .school(parameter: "school")
        file("\(path)/{disbursement}/order.txt", .closeMealMonth, about: school, holding: .noNames) { visit in
            try await database.read { try find(visit, $0) }.download(madeOn: visit.today)
        }
        for (step, isMark) in [("payment", true), ("cancellation", false)] {
            post("\(path)/{disbursement}/\(step)", .closeMealMonth, about: school) { visit in
                try await database.transaction { tx in
                    try tx.lockPayouts(of: visit.uuid("school"))
                    let order: RecordedOrder = try find(visit, tx)
                    guard isMark else { return try order.cancel(by: visit.viewer.personID, on: visit.today, in: tx, at: visit.now) }
                    try order.mark(by: visit.viewer.personID, in: tx, at: visit.now)
                }
                return try back(visit)
            }
        }
    }
}
