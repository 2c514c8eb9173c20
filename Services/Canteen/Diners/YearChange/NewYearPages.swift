import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page that lists, class by class, what the kitchen should review after the change of year.
struct NewYearPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let notes: [String]
        let rations: String
        let request: String
    }

    /// How many days ahead the first school day is looked for: from 1 July to the first week of September.
    private static let summer = 70

    static let template = "year/review"
    let title: String
    let section = "portions"
    /// A sentence on since when pupils are in their new classes; nil while no change is applied.
    let since: String?
    let classes: [Row]
    let isChecked: Bool
    let address: String

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let (review, days) = try await database.read { tx in
            try (YearReview.of(school, in: tx), Directory.schoolDays(of: school, in: tx))
        }
        // In the summer today has no request to show.
        let firstDay = (0...Self.summer).map { visit.today + $0 }.first { days.isSchoolDay($0) } ?? visit.today
        title = visit.tr("Meals in the new school year")
        since = review.map { visit.tr("Pupils have been in their new classes since %@.", visit.format.date($0.changed.day)) }
        classes = (review?.classes ?? []).map { one in
            Row(
                name: one.record.name.text, notes: one.notes(visit),
                rations: Routes.address("/canteen/classes/{class}/rations", one.record.id),
                request: Routes.address("/canteen/classes/{class}/meals", one.record.id, query: ["day": firstDay]))
        }
        isChecked = review?.changed.isChecked ?? false
        address = Routes.address("/canteen/schools/{school}/year-change", school)
    }
}

/// The kitchen's review in one line: a fragment of the page of the change of year.
struct NewYearLine: Page {
    static let template = "year/line"
    let title: String
    let section = "school"
    let text: String

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let (isScheduled, review) = try await database.read { tx in
            try (Directory.comingYear(at: school, in: tx) != nil, YearReview.of(school, in: tx))
        }
        title = visit.tr("Meals in the new school year")
        guard !isScheduled else {
            text = visit.tr("Once the menu is published, class teachers can make the new classes' requests.")
            return
        }
        guard let review, !review.classes.isEmpty else {
            text = visit.tr("Rations and requests need no checking.")
            return
        }
        let ended = review.classes.reduce(0) { $0 + $1.requestsEnded }
        let begun = review.classes.reduce(0) { $0 + $1.requestsBegun }
        let requests = visit.tr("Children whose request for a free meal has ended: %@, has begun: %@.", ended, begun)
        let state =
            review.changed.isChecked
            ? visit.tr("The kitchen has checked rations and requests.")
            : visit.tr("Classes for the kitchen to check: %@.", review.classes.count)
        text = ended + begun == 0 ? state : "\(requests) \(state)"
    }
}
