import Foundation
import Kernel
import Web

/// A group's gradebook at the address `…/journal`. A browser gets the gradebook itself, and a program also the fields of that address.
struct ClubJournalPage: Page {
    static let template = "clubs/journal"
    let title: String
    let section = "gradebook"
    let gradebook: GradebookPage
    let group: String
    let day: String
    let columns: [GradebookPage.Column]
    let openDayNumber: String
    let openMonth: String
    let rows: [GradebookPage.Row]
    let isEmpty: Bool
    let topic: Field
    let before: GradebookPage.Before
    let address: String
    let choosing: Field
    let saving: String
    let saved: String?
    let alarm: String?
    let early: EarlyMarks
}

extension ClubJournalPage {
    /// - Throws: `Problem.notFound` for the gradebook of a class or its part.
    init(_ book: GradebookPage, _ visit: Visit) throws {
        guard let meeting = book.meeting, let topic = book.fields.first, let before = book.before.first else { throw Problem.notFound }
        let id: UUID = try visit.uuid("group")
        self.init(
            title: book.className, gradebook: book, group: Routes.address("/journal/groups/{group}", id), day: book.openDay,
            columns: book.columns, openDayNumber: book.openDayNumber, openMonth: book.openMonth, rows: book.rows,
            isEmpty: book.rows.isEmpty, topic: topic, before: before, address: Routes.address("/journal/groups/{group}/journal", id),
            choosing: meeting.choosing, saving: Routes.address("/journal/groups/{group}/journal/{day}", id, meeting.date),
            saved: book.saved, alarm: book.alarm, early: book.early)
    }
}
