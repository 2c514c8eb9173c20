import Directory
import Lists
import Messaging
import Postgres
import Web

/// The routes by which a head brings in the balances of the school's former system.
struct OpeningBalanceRoutes {
    let database: Database
    let outbox: Outbox
    let pages: Pages

    func add(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        let sending: SendOpeningList = SendOpeningList.inputs
        book.page("/canteen/schools/{school}/opening-balances", .loadOpeningBalances, about: school, inputs: Input.saved) {
            try await OpeningBalancesPage(for: $0, database)
        }
        book.form(
            "/canteen/schools/{school}/opening-balances", .loadOpeningBalances, about: school,
            inputs: sending.and(sending.day.conditional, sending.total.conditional),
            again: { try await OpeningBalancesPage(for: $0, database, errors: $1) }
        ) { [outbox] in try await SendOpeningList.send($0, database, outbox) }
        book.post(
            "/canteen/schools/{school}/opening-balances/blanking", .loadOpeningBalances, about: school, inputs: BlankSetAsideName.inputs
        ) { try await BlankSetAsideName.blank($0, database) }
        ListDoor.openingBalances.add(to: &book, database, outbox, pages)
    }
}
