import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What waits in the canteen for an accountant, at all her schools: a fragment of her first page.
struct WaitingCorrectionsPage: Page {
    struct Line: Encodable, Sendable, Equatable {
        let title: String
        let count: Int
        /// The page with the button that ends the wait.
        let address: String
    }

    static let template = "month/waiting"
    let title: String
    let section = "desk"
    let lines: [Line]
    /// The days on which a drawer's count has a difference.
    let drawers: [Line]

    init(for visit: Visit, _ database: Database) async throws {
        title = visit.tr("Corrections of meals")
        (lines, drawers) = try await database.read { tx -> ([Line], [Line]) in
            let schools: [SchoolRecord] = try Directory.schools(of: visit.viewer, .topUpAtDesk, in: tx)
            var lines: [Line] = []
            var drawers: [Line] = []
            for school in schools {
                let place: String = schools.count > 1 ? " · \(school.name)" : ""
                drawers += try Self.drawers(at: school, place, visit, in: tx)
                let repeated: [RepeatedMeal] = try RepeatedMeal.waiting(at: school.id, in: tx)
                for (day, meals) in Dictionary(grouping: repeated, by: \.sale.day).sorted(by: { $0.key < $1.key }) {
                    let date: String = visit.format.date(day, thisYear: visit.today.year)
                    lines.append(
                        Line(
                            title: visit.tr("Sold twice on %@", date) + place, count: meals.count,
                            address: DayReportPage.address(of: day, at: school.id)))
                }
                let children: Int =
                    try ClosedCompensation(of: school.id, today: visit.today, in: tx)?.waiting.count ?? 0
                guard children > 0 else { continue }
                lines.append(
                    Line(
                        title: visit.tr("Compensation at home to be recounted") + place, count: children,
                        address: Routes.address("/canteen/schools/{school}/compensation/corrections", school.id)))
            }
            return (lines, drawers)
        }
    }

    private static func drawers(at school: SchoolRecord, _ place: String, _ visit: Visit, in tx: borrowing Transaction) throws -> [Line] {
        let days: [Day] = try DrawerReview.waitingDays(at: school.id, today: school.zone.day(of: visit.now), in: tx)
        return Set(days).sorted().map { day in
            Line(
                title: visit.tr("Shifts of %@", visit.format.date(day, thisYear: visit.today.year)) + place,
                count: days.count { $0 == day }, address: DayReportPage.address(of: day, at: school.id))
        }
    }
}
