import Foundation
import Kernel
import Postgres
import Web

/// The page of an extended-day group's month, whose days lead to their lists.
struct MonthSheetPage: Page {
    struct Column: Encodable, Sendable {
        let day: Int
        let weekday: String
        let address: String
    }

    static let template: String = "extended-day/month"
    let title: String
    let section: String = "gradebook"
    let group: String
    let months: Pager
    let columns: [Column]
    let rows: [MonthSheet.Row]
    let totals: [String]
    let legend: String
    let back: String
    let pdf: String
    let spreadsheet: String

    init(for visit: Visit, _ database: Database) async throws {
        let sheet: MonthSheet = try await database.read { try MonthSheet(visit, in: $0) }
        let id: UUID = sheet.group.id
        title = visit.tr("The month's sheet")
        group = sheet.group.title
        months = Pager(
            visit.tr("Month"), visit.format.month(sheet.first, thisYear: visit.today.year),
            before: MonthSheet.address(of: id, month: sheet.first - 1), visit.tr("The month before"),
            after: sheet.last < visit.today ? MonthSheet.address(of: id, month: sheet.last + 1) : nil, visit.tr("The month after"))
        columns = sheet.days.map { day in
            Column(
                day: day.day, weekday: visit.format.shortWeekday(day.weekday),
                address: Routes.address("/journal/groups/{group}/extended-day", id, query: ["day": day]))
        }
        rows = sheet.rows
        totals = sheet.totals.map { $0 == 0 ? "" : "\($0)" }
        legend = MonthSheet.legend(visit)
        back = Routes.address("/journal/groups/{group}/extended-day", id)
        pdf = Routes.address("/journal/groups/{group}/month-sheet.pdf", id, query: ["month": sheet.first])
        spreadsheet = Routes.address("/journal/groups/{group}/month-sheet.xlsx", id, query: ["month": sheet.first])
    }
}
