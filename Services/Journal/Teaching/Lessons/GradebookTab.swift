import Foundation
import Web

/// The pages of one gradebook, which stand side by side as tabs.
enum GradebookTab: CaseIterable, Sendable {
    case door, lessons, register, plan, controlWorks, results, releases

    /// Returns the row of tabs with this one open.
    ///
    /// - Parameters:
    ///   - group: nil for the whole class.
    ///   - purpose: that of a group with a journal of its own, which `schoolClass` then names.
    func row(_ schoolClass: UUID, group: UUID?, purpose: GroupPurpose? = nil, _ subject: String, _ visit: Visit) -> LinkRow {
        let group: UUID? = purpose == nil ? group : schoolClass
        let query: TeacherAddress.Query = ["subject": subject]
        let links: [LinkRow.Link] = Self.allCases.filter { $0 == self || $0.isOffered(for: purpose, subject) }.map { tab in
            let address: String =
                switch tab {
                case .door: Routes.address("/journal/groups/{group}/extended-day", schoolClass)
                case .lessons: TeacherAddress.gradebook(schoolClass, subject, nil, nil, group: group)
                case .register: TeacherAddress.register(schoolClass, group: group, query: query)
                case .plan: Routes.address("/journal/groups/{group}/plan", group ?? schoolClass, query: query)
                case .controlWorks: TeacherAddress.controlWorks(schoolClass, group: group, query: query)
                case .results: TeacherAddress.results(schoolClass, group: group, query: query)
                case .releases: TeacherAddress.releases(schoolClass, group: group, query: query)
                }
            return LinkRow.Link(tab.title(for: purpose, visit), address, isCurrent: tab == self)
        }
        return LinkRow(visit.tr("Gradebook"), links)
    }

    private func isOffered(for purpose: GroupPurpose?, _ subject: String) -> Bool {
        switch self {
        case .door: purpose == .extendedDay
        case .lessons, .register, .plan: true
        case .controlWorks: purpose == nil
        case .releases: (purpose == nil || purpose == .individual) && SubjectHabits.isSport(subject)
        case .results: purpose != .club && purpose != .extendedDay
        }
    }

    private func title(for purpose: GroupPurpose?, _ visit: Visit) -> String {
        switch self {
        case .door: visit.tr("Today's list")
        case .lessons: visit.tr("Lessons")
        case .register: visit.tr("The whole period")
        case .plan: visit.tr("Lesson plan")
        case .controlWorks: visit.tr("Tests and exams")
        case .results: purpose == .extracurricular ? visit.tr("Course results") : visit.tr("Results")
        case .releases: visit.tr("Releases")
        }
    }
}
