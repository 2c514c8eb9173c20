import Directory
import Events
import HTTPTypes
import Messaging
import Postgres
import Web

/// The routes of payouts to families by bank (SM-10, BY-04).
struct PayoutRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        let form: PayoutForm = PayoutForm(database: database, outbox: outbox)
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
            inputs: PayoutForm.marking, again: { try await PayoutPage(for: $0, database, errors: $1) }
        ) { try await form.mark($0) }
        book.post("/ledger/schools/{school}/payouts/{payout}/unmarking", .closeMealMonth, about: school) {
            try await form.unmark($0)
        }
        book.askAgain(
            before: .post, "/ledger/schools/{school}/payouts/{payout}/order",
            "/ledger/schools/{school}/payouts/{payout}/payment")
    }
}
