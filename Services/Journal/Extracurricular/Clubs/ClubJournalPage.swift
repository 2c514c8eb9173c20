import Foundation
import Kernel
import Postgres
import Web

/// A group's gradebook at the address `…/journal`. A browser gets the gradebook itself, and a program also the fields of that address.
struct ClubJournalPage: Page {
    static let template = "clubs/journal"
    let title: String
    let section = "gradebook"
    let gradebook: GradebookPage
    let group: String
    let day: String
    /// The last recorded meetings before the open one, whatever their period.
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
    /// Another name of the query's `day`, under which the published description lists it.
    static let chosenDay: Input<Day?> = Input.day("choosing").optional
    /// How many earlier meetings ``columns`` has.
    private static let shown: Int = 12

    /// - Throws: `Problem.notFound` for the gradebook of a class or its part.
    init(_ book: GradebookPage, _ visit: Visit, _ database: Database) async throws {
        guard let meeting = book.meeting, let topic = book.fields.first, let before = book.before.first else { throw Problem.notFound }
        let id: UUID = try visit.uuid("group")
        let key: LessonKey = LessonKey(classID: id, day: meeting.date, number: book.openNumber)
        let (earlier, cells) = try await database.read { tx in
            let earlier: [WrittenLesson] = try WrittenLesson.before(key, subject: book.subject, limit: Self.shown, in: tx)
            return (earlier, try LessonCells.of(earlier.map(\.id), in: tx))
        }
        let columns: [GradebookPage.Column] = earlier.map { lesson in
            let address: String =
                lesson.number == ClubLessons.number
                ? Routes.address("/journal/groups/{group}/journal", id, query: ["day": lesson.day])
                : TeacherAddress.gradebook(id, book.subject, lesson.day, lesson.number, group: id)
            return GradebookPage.Column(
                day: "\(lesson.day.day)", month: GradebookPage.month(lesson.day, visit), work: lesson.topic, sign: nil, isHeavy: false,
                address: address)
        }
        let pupils: [String: UUID] = cells.values.flatMap(\.keys).reduce(into: [:]) { $0[GradebookForm.inputs.cells.cell($1).name] = $1 }
        var rows: [GradebookPage.Row] = book.rows
        for (place, row) in book.rows.enumerated() {
            rows[place].cells = earlier.map { lesson in GradebookPage.cell(pupils[row.field].flatMap { cells[lesson.id]?[$0] }) }
            rows[place].laterCells = []
        }
        self.init(
            title: book.className, gradebook: book, group: Routes.address("/journal/groups/{group}", id), day: book.openDay,
            columns: columns, openDayNumber: book.openDayNumber, openMonth: book.openMonth, rows: rows,
            isEmpty: book.rows.isEmpty, topic: topic, before: before, address: Routes.address("/journal/groups/{group}/journal", id),
            choosing: meeting.choosing, saving: Routes.address("/journal/groups/{group}/journal/{day}", id, meeting.date),
            saved: book.saved, alarm: book.alarm, early: book.early)
    }
}
