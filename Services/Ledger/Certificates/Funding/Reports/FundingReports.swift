import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What the reports on certificate money have in common.
enum FundingReports {
    static let year = Input.whole("year", in: 2000...2100)
    static let month = Input.month("month")
    static let page = LatestRows.page

    static let rowsOfPage = 50

    /// Returns the rows of the requested page, or of the last if it is beyond, and a pager if there are several pages.
    static func paged<Row>(_ rows: [Row], for visit: Visit, address: (Int) -> String) -> (rows: [Row], pager: Pager?) {
        let count = max((rows.count + rowsOfPage - 1) / rowsOfPage, 1)
        let number = min(visit.query(page) ?? 1, count)
        let pager = Pager(
            visit.tr("Pages"), visit.tr("Page %@ of %@", number, count), before: number > 1 ? address(number - 1) : nil,
            visit.tr("Previous page"), after: number < count ? address(number + 1) : nil, visit.tr("Next page"))
        return (Array(rows.dropFirst((number - 1) * rowsOfPage).prefix(rowsOfPage)), count > 1 ? pager : nil)
    }

    /// Whether the reader closes and pays the monthly registers of a payer.
    static func mayPay(at payer: UUID, _ visit: Visit, in transaction: borrowing Transaction) throws -> Bool {
        try Directory.places(of: visit.viewer, .payCertificates, in: transaction).contains { $0.schoolID == payer }
    }

    /// Returns the names of organisations and registers by ID, also of closed ones.
    static func names(of ids: [UUID], in transaction: borrowing Transaction) throws -> [UUID: String] {
        var names = Dictionary(try Directory.schools(ids, in: transaction).map { ($0.id, $0.name) }, uniquingKeysWith: { $1 })
        for closed in ids where names[closed] == nil { names[closed] = try Directory.school(closed, in: transaction)?.name }
        return names
    }
}
