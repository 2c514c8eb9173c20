import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A line for Identity's page that counts the classes without teachers or timetable in the new year.
struct NewYearLine: Page {
    static let template = "new-year/line"
    let title: String
    let section = "groups"
    let text: String

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let gaps = try await database.read { tx in
            try NewYearGaps(at: school, TimetableSnapshot.of(school: school, in: tx), in: tx)
        }
        title = visit.tr("Groups and teachers of the new year")
        let short: Int = gaps?.withShortWeek ?? 0
        let more: String = short > 0 ? " " + visit.tr("Classes with under half of last year's lessons: %@.", short) : ""
        text =
            gaps.map {
                visit.tr(
                    "Classes that wait for their teachers: %@; without a timetable: %@.", $0.waiting, $0.withoutWeek)
                    + more
            } ?? visit.tr("The pupils are in their old classes")
    }
}
