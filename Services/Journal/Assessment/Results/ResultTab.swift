import Directory
import Foundation
import Web

/// The pages of the section «Успеваемость».
enum ResultTab: CaseIterable, Sendable {
    case card, homework, missed, controlWorks, allYears, words
    /// The remarks without the comments, for a reader who may not see the diary.
    case remarks

    var name: String {
        switch self {
        case .card: "Report card"
        case .homework: "Homework"
        case .missed: "Missed lessons"
        case .controlWorks: "Tests and exams"
        case .allYears: "All years"
        case .words: "Comments"
        case .remarks: "Remarks"
        }
    }

    /// What a reader needs to open the page.
    var permission: Permission {
        switch self {
        case .card, .homework, .controlWorks, .allYears: .seeMarks
        case .missed: .seeAttendance
        case .words: .seeDiary
        case .remarks: .seeRemarks
        }
    }

    func address(of child: UUID, period: String?) -> String {
        let query: KeyValuePairs<String, (any AddressValue)?> = ["period": period]
        return switch self {
        case .card: Routes.address("/journal/children/{child}/results", child, query: query)
        case .homework: Routes.address("/journal/children/{child}/results/homework", child, query: query)
        case .missed: Routes.address("/journal/children/{child}/results/missed", child, query: query)
        case .controlWorks: Routes.address("/journal/children/{child}/results/control-works", child, query: query)
        case .allYears: Routes.address("/journal/children/{child}/results/all-years", child, query: query)
        case .words: Routes.address("/journal/children/{child}/results/words", child, query: query)
        case .remarks: Routes.address("/journal/children/{child}/results/remarks", child, query: query)
        }
    }
}
