import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A line for Identity's page that counts the classes without teachers or timetable after a change of year.
struct NewYearLine: Page {
    static let template = "new-year/line"
    let title: String
    let section = "groups"
    let text: String

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let classes = try await database.read { try NewYearProposal.latest(at: school, in: $0)?.classes }
        title = visit.tr("Groups and teachers of the new year")
        text =
            classes.map { all in
                visit.tr(
                    "Classes that wait for their teachers: %@; without a timetable: %@.", all.count { !$0.isTaken },
                    all.count { !$0.hasWeek })
            } ?? visit.tr("The pupils are in their old classes")
    }
}
