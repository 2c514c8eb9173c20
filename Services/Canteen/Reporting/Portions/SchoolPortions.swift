import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A school's portions on a day, in the scope `town` of the API.
struct SchoolPortions: APIRow {
    let count: PortionDay

    static let fields: [APIField<Self>] = [
        APIField("id", "The identifier of this school and day.") { UUID.derived(from: $0.count.school, $0.count.day.iso) },
        APIField("school_id", "The school.") { $0.count.school },
        APIField("day", "The school's day.") { $0.count.day },
        APIField("state", "Whether the day has a menu and is counted, lacks its menu, or has no meals.") { $0.count.state },
        APIField("portions", "The ordered portions of all meals; null while the menu is missing.") { $0.count.portions },
        APIField("counted_at", "When the portions were counted.") { $0.count.countedAt },
    ]

    var cursor: APICursor { APICursor(day: count.day, id: count.school) }

    static func add(to book: inout RouteBook) {
        book.list(
            "/canteen/api/v1/municipalities/{municipality}/portions", .town, operation: "list_town_portions",
            summary: """
                The portions of the schools that the municipality had on each day up to today, by day and school. \
                A day without data has no row. Counts are kept for \(CountPortions.daysKept) days.
                """,
            parameters: [.period], rows: { try page($0, in: $1) })
    }

    private static func page(_ request: APIRequest, in tx: borrowing Transaction) throws -> [SchoolPortions] {
        let town: UUID = request.schoolID
        let asked: [(school: SchoolRecord, day: Day)] = try Directory.teachingSchools(ofMunicipality: town, during: request.days, in: tx)
            .flatMap { school in
                let today: Day = school.zone.day(of: request.now)
                let kept: [Day] = (0...CountPortions.daysKept).map { today - $0 }
                return kept.filter { request.days.contains($0) && school.isOpen(inMunicipality: town, on: $0) }.map { (school, $0) }
            }
        return request.page(among: try PortionDay.of(days: asked, at: request.now, in: tx).map(SchoolPortions.init))
    }
}
