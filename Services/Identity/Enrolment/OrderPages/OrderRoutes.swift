import Directory
import Events
import Lists
import Paper
import Postgres
import Service
import Web

/// Orders about pupils. Every handler looks for an order, a line or a pupil at `{school}` only.
struct OrderRoutes: Sendable {
    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        let database = cabinet.database
        let school = RouteSubject.school(parameter: "school")
        let forms = OrderForms(cabinet: cabinet)
        book.get("/identity/orders", .keepOrders, about: .anySchool) { visit in
            try await OrderSchoolsPage.answer(
                visit, database, title: visit.tr("Orders about pupils"), section: "orders"
            ) {
                Routes.address("/identity/schools/{school}/orders", $0)
            }
        }
        book.get("/identity/leavers", .keepOrders, about: .anySchool) { visit in
            try await OrderSchoolsPage.answer(visit, database, title: visit.tr("Have left"), section: "leavers") {
                Routes.address("/identity/schools/{school}/leavers", $0)
            }
        }
        WordingForm.add(to: &book, database, cabinet.outbox)
        book.page("/identity/schools/{school}/orders", .keepOrders, about: school, inputs: OrdersPage.year) { visit in
            try await database.read { try OrdersPage(for: visit, in: $0) }
        }

        let new = "/identity/schools/{school}/orders/new"
        let fresh = NewOrderPage.inputs
        book.page(new, .keepOrders, about: school, inputs: fresh.ofPage.and(WaitingLinesPage.all)) {
            try await cabinet.read(NewOrderPage.self, $0)
        }
        book.form(new, .keepOrders, about: school, inputs: fresh.ofOrder, again: { try await cabinet.read(NewOrderPage.self, $0, $1) }) {
            try await forms.issue($0)
        }

        let waiting = "/identity/schools/{school}/waiting-lines"
        let numbering = WaitingLinesPage.inputs
        book.page(waiting, .keepOrders, about: school, inputs: numbering.kind.and(numbering.lines).and(WaitingLinesPage.all)) {
            try await cabinet.read(WaitingLinesPage.self, $0)
        }
        book.form(
            waiting, .keepOrders, about: school, inputs: numbering.lines.and(numbering.reason, numbering.paper),
            again: { try await cabinet.read(WaitingLinesPage.self, $0, $1) }
        ) {
            try await forms.number($0)
        }

        let order = "/identity/schools/{school}/orders/{order}"
        book.page(order, .keepOrders, about: school, inputs: Input.saved) { try await cabinet.read(OrderPage.self, $0) }
        book.form(order, .keepOrders, about: school, inputs: OrderPage.inputs, again: { try await cabinet.read(OrderPage.self, $0, $1) }) {
            try await forms.correctOrder($0)
        }
        book.form(
            "/identity/schools/{school}/orders/{order}/cancellation", .keepOrders, about: school,
            inputs: OrderForms.keepsPlaces.and(OrderForms.released, PaperInputs().ofJoining),
            again: { try await cabinet.read(OrderPage.self, $0, $1) }
        ) { try await forms.cancelOrder($0) }
        book.file("/identity/schools/{school}/orders/{order}/order.pdf", .keepOrders, about: school, holding: .names(.order)) { visit in
            let stored: StoredOrder = try await database.read { try StoredOrder(visit, in: $0) }
            return try await stored.printed(visit).answer(named: visit.orderName(stored.paper), visit)
        }
        book.post("\(order)/names", .keepOrders, about: school) { try await forms.renewNames($0) }

        let line = "/identity/schools/{school}/order-lines/{line}"
        book.page(line, .keepOrders, about: school, inputs: Input.saved) { try await cabinet.read(OrderLinePage.self, $0) }
        book.form(
            line, .keepOrders, about: school, inputs: OrderLinePage.inputs, again: { try await cabinet.read(OrderLinePage.self, $0, $1) }
        ) {
            try await forms.correctLine($0)
        }
        book.form(
            "/identity/schools/{school}/order-lines/{line}/cancellation", .keepOrders, about: school,
            inputs: OrderForms.keepsPlaces.and(PaperInputs().ofJoining),
            again: { try await cabinet.read(OrderLinePage.self, $0, $1) }
        ) { try await forms.cancelLine($0) }
    }
}

/// A page that is read in one transaction, fresh or with a refused form.
protocol FormPage: Page {
    init(_ form: FormRenderer, in tx: borrowing Transaction) throws
}

extension Cabinet {
    func read<Shown: FormPage>(_ page: Shown.Type, _ visit: Visit, _ errors: FieldErrors = FieldErrors()) async throws -> Shown {
        let form = try await FormRenderer.trimming(for: visit, errors: errors)
        return try await database.read { try Shown(form, in: $0) }
    }
}

extension NewOrderPage: FormPage {}
extension WaitingLinesPage: FormPage {}
extension OrderPage: FormPage {}
extension OrderLinePage: FormPage {}
