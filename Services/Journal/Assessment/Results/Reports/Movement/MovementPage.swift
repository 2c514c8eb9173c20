import Directory
import Events
import Foundation
import Paper
import Postgres
import Web

/// The report of movement for a school or a grade, as a tab beside the orders: whoever keeps them may read it.
struct MovementPage: Page {
    static let template = "reports/movement"

    let title: String
    let section = "movement"
    let tabs: LinkRow?
    let report: ReportView

    static func add(to book: inout RouteBook, _ database: Database) {
        let path = "/journal/schools/{school}/movement"
        let school: RouteSubject = .school(parameter: "school")
        book.get("/journal/movement", .keepOrders, about: .anySchool) { visit in
            let school: SchoolRecord = try await database.read { try visit.school(.keepOrders, in: $0) }
            return .seeOther(Routes.address("/journal/schools/{school}/movement", school.id))
        }
        book.report(path, .keepOrders, about: school, inputs: ReportScope.query.ofScope(at: .school)) { visit in
            try await database.read { try MovementPage(for: visit, in: $0) }
        }
        for file in Paper.File.allCases {
            book.file(
                "\(path).\(file.rawValue)", .keepOrders, about: school, holding: .names(.report),
                inputs: ReportScope.query.ofScope(at: .school)
            ) { try await ReportPage.file(file, of: MovementReport.self, at: .school, for: $0, database) }
        }
    }

    private init(for visit: Visit, in tx: borrowing Transaction) throws {
        let scope = try ReportScope(.school, visit, in: tx)
        let body: ReportBody = try MovementReport.read(scope, visit, in: tx)
        var view = try ReportView(MovementReport.self, scope, body, visit, in: tx)
        var here: ReportAddress = scope.address
        here.filter = scope.filter
        let id: UUID = scope.school.id
        let query = here.query(nil)
        view.head.files = [
            ReportLink("PDF", Routes.address("/journal/schools/{school}/movement.pdf", id, query: query)),
            ReportLink("XLSX", Routes.address("/journal/schools/{school}/movement.xlsx", id, query: query)),
        ]
        // The other reports are the heads'.
        if !scope.isHead { view.head.back.removeAll { $0.address == scope.address.hub } }
        let schools: [LinkRow.Link] = try Directory.schools(of: visit.viewer, .keepOrders, in: tx).map {
            LinkRow.Link($0.name, Routes.address("/journal/schools/{school}/movement", $0.id), isCurrent: $0.id == id)
        }
        if schools.count > 1 { view.head.switches.insert(LinkRow(visit.tr("School"), schools), at: 0) }
        title = view.head.heading
        tabs = visit.tabs(around: "movement")
        report = view
    }
}
