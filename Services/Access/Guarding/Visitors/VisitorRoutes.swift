import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Web

/// The routes for visitors and for people without a card, and their permissions.
struct VisitorRoutes {
    let parts: Parts

    func add(to book: inout RouteBook) {
        let database = parts.database
        let outbox = parts.outbox
        let pages = parts.pages
        hosts(&book, database)
        desk(&book, VisitorDeskForm(database: database, outbox: outbox), database)
        book.live("/access/schools/{school}/visitors/live", .watchGate, about: .school(parameter: "school")) { visit in
            GateNews.live(visit, "visitors/lists", pages, of: try visit.uuid("school"), beginsNow: false) {
                try await VisitorLists(for: visit, database)
            }
        }
        ByHandForm(database: database, outbox: outbox).add(to: &book)
        let term = VisitorTermForm(database: database)
        let school = RouteSubject.school(parameter: "school")
        book.page("/access/schools/{school}/visitor-term", .manageDevices, about: school, inputs: VisitorTermPage.done) {
            try await VisitorTermPage(for: $0, database)
        }
        book.form(
            "/access/schools/{school}/visitor-term", .manageDevices, about: school, inputs: VisitorTermForm.days,
            again: { try await VisitorTermPage(for: $0, database, errors: $1) }
        ) { try await term.save($0) }
    }

    /// Adds the routes with which staff announce visitors.
    private func hosts(_ book: inout RouteBook, _ database: Database) {
        let form = AnnounceForm(database: database)
        book.page("/access/visitors", .announceVisitors, about: .anySchool, inputs: OwnVisitorsPage.done) {
            try await OwnVisitorsPage(for: $0, database)
        }
        book.form(
            "/access/visitors", .announceVisitors, about: .anySchool, inputs: AnnounceForm.inputs.and(AnnounceForm.school),
            again: { try await OwnVisitorsPage(for: $0, database, errors: $1) }
        ) { try await form.announce($0) }
        book.page("/access/visitors/{visitor}/pass", .announceVisitors, about: .anySchool) { try await PassPage(for: $0, database) }
        book.post("/access/visitors/{visitor}/cancellation", .announceVisitors, about: .anySchool) { try await form.cancel($0) }
    }

    private func desk(_ book: inout RouteBook, _ form: VisitorDeskForm, _ database: Database) {
        let school = RouteSubject.school(parameter: "school")
        let ofVisitor = RouteSubject.resolved { visit, tx in try Visitor.school(of: visit.uuid("visitor"), in: tx).map(Subject.school) }
        book.page("/access/schools/{school}/visitors", .watchGate, about: school, inputs: VisitorDeskPage.query) {
            try await VisitorDeskPage(for: $0, database)
        }
        book.form(
            "/access/schools/{school}/visitors", .watchGate, about: school, inputs: VisitorDeskForm.inputs,
            again: { try await VisitorDeskPage(for: $0, database, errors: $1) }
        ) { try await form.write($0) }
        book.form(
            "/access/schools/{school}/visitors/pass", .watchGate, about: school, inputs: VisitorDeskForm.pass,
            again: { try await VisitorDeskPage(for: $0, database, errors: $1) }
        ) { try await form.touch($0) }
        book.post("/access/visitors/{visitor}/entry", .watchGate, about: ofVisitor) { try await form.letIn($0) }
        book.post("/access/visitors/{visitor}/exit", .watchGate, about: ofVisitor) { try await form.letOut($0) }
    }
}
