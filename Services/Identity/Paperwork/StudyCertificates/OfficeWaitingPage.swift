import Directory
import Foundation
import Postgres
import Web

/// The fragment of the office's first page: certificates that families have ordered, and movements without an order.
struct OfficeWaitingPage: Page {
    static let template = "study-certificates/waiting"

    struct Line: Encodable, Sendable {
        let text: String
        let action: String
        let address: String
    }

    let title: String
    let section = "people"
    let lines: [Line]

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let schools: [SchoolRecord] = try Directory.schools(of: visit.viewer, .keepOrders, in: tx)
        let ids: [UUID] = schools.map(\.id)
        let requests = try tx.rows(
            "select r.school_id, count(*) from \(CertificateRequests.open(at: ids)) group by 1",
            as: UUID.self, Int.self)
        let movements = try tx.rows(
            """
            select l.school_id, count(*) from order_line l join person p on p.id = l.person_id
            where l.school_id = any(\(ids)) and \(ListedLine.waiting) group by 1
            """, as: UUID.self, Int.self)
        var lines: [Line] = []
        for school in schools {
            let whose: String = schools.count > 1 ? "\(school.name): " : ""
            for (id, count) in requests where id == school.id {
                let text = visit.trn(count, "Parents wait for %d certificate", "Parents wait for %d certificates")
                let address = Routes.address("/identity/schools/{school}/study-certificates", id)
                lines.append(Line(text: whose + text, action: visit.tr("Prepare certificates"), address: address))
            }
            for (id, count) in movements where id == school.id {
                let text = visit.trn(
                    count, "%d movement waits for its order's number", "%d movements wait for their orders' numbers")
                let address = Routes.address("/identity/schools/{school}/waiting-lines", id)
                lines.append(Line(text: whose + text, action: visit.tr("Write the order"), address: address))
            }
        }
        title = visit.tr("Papers that wait")
        self.lines = lines
    }
}
