import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The matrix of a school's gradebooks on a page of its own.
struct GradebooksPage: Page {
    static let template: String = "school/gradebooks"
    let title: String
    let section: String = "school"
    let back: String
    /// How many gradebooks have their period marks; nil if none are expected.
    let summary: String?
    /// Nil for a school without a timetable.
    let matrix: GradebookMatrix?
    let periods: String

    static func address(_ school: UUID) -> String { Routes.address("/journal/schools/{school}/gradebooks", school) }

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let gradebooks: SchoolGradebooks = try await database.read { tx in
            try SchoolGradebooks(
                SchoolTimetable.of(school: school, in: tx), Directory.classes(ofSchool: school, in: tx), today: visit.today, in: tx)
        }
        title = visit.tr("All gradebooks")
        back = SchoolTodayPage.address(school)
        summary = gradebooks.summary(of: gradebooks.all, visit)
        matrix = GradebookMatrix(gradebooks, of: school, visit)
        periods = Routes.address("/journal/periods", query: ["school": school])
    }
}
