import Foundation
import Kernel
import Lists
import Web

/// What a file of marks would add, with the questions about it; after loading, what it has added.
struct MarkPreviewPage: Page {
    static let template = "mark-lists/show"
    let title: String
    let section = "periods"
    let address: String
    /// The counts, the refused rows, the account and the new marks.
    let list: ImportedListPage
    /// The questions whose marks are left out until they are answered.
    let open: Folded<Field>?
    /// The fields of what was understood or answered, which may be changed.
    let settled: [Field]
    let isRefused: Bool
    let missingDays: Folded<String>?

    init(
        _ upload: ImportedList, _ outcome: ListOutcome, _ questions: [MarkQuestion], _ visit: Visit, errors: FieldErrors
    ) async throws {
        let school: UUID = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        address = Routes.address("/journal/schools/{school}/mark-lists/{list}", school, upload.id)
        let links = ImportedListPage.Links(
            section: section,
            back: (visit.tr("Grading periods"), Routes.address("/journal/periods", query: ["school": school])),
            another: Routes.address("/journal/schools/{school}/mark-lists", school), action: address)
        list = ImportedListPage(visit, upload, outcome, links: links)
        title = list.title
        let asked: [Field] = questions.filter(\.isOpen).map { $0.field(form) }
        open = asked.isEmpty ? nil : Folded(asked, shown: 3, visit)
        settled = questions.filter { !$0.isOpen }.map { $0.field(form) }
        isRefused = questions.contains { errors[$0.input] != nil }
        let days: [String] = (outcome.remarks ?? []).map { visit.tr($0) }
        missingDays = days.isEmpty ? nil : Folded(days, shown: 2, visit)
    }
}
