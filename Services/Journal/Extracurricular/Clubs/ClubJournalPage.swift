import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The journal of a club: who was there, what was done, and a mark where one is given.
struct ClubJournalPage: Page {
    static let template = "clubs/journal"
    let title: String
    let section = "groups"
    let group: String
    let day: String
    let columns: [GradebookPage.Column]
    let openDayNumber: String
    let openMonth: String
    let rows: [GradebookPage.Row]
    let isEmpty: Bool
    let topic: Field
    let before: GradebookPage.Before
    /// The page's own address, to which the form for choosing another day is sent.
    let address: String
    let choosing: Field
    let saving: String
    let saved: String?
    let alarm: String?
    let early: EarlyMarks
}

extension ClubJournalPage {
    static let openDay = Input.day("day", .tr("Another day")).optional
    /// How many earlier lessons are shown beside the open one.
    private static let shown = 12

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let inputs = ClubJournalForm.inputs
        let form = try await FormRenderer(for: visit, errors: errors)
        let id = try visit.uuid("group")
        let day = (try? visit.parameter("day")).flatMap { Day($0) } ?? visit.query(Self.openDay) ?? visit.today
        let key = ClubLessons.key(id, day)
        let (record, members, open, earlier, cells) = try await database.read { tx in
            let record = try ClubLessons.group(id, in: tx)
            let earlier = try WrittenLesson.before(key, subject: record.subject ?? record.title, limit: Self.shown, in: tx)
            return (
                record, try Directory.members(of: id, on: day, in: tx), try WrittenLesson.find(key.lessonID, in: tx), earlier,
                try LessonCells.of(earlier.map(\.id) + [key.lessonID], in: tx)
            )
        }
        group = Routes.address("/journal/groups/{group}", id)
        address = Routes.address("/journal/groups/{group}/journal", id)
        saving = Routes.address("/journal/groups/{group}/journal/{day}", id, day)
        title = record.title
        self.day = visit.format.longDate(day)
        func month(_ day: Day) -> String { String(visit.format.date(day).split(separator: "\u{A0}").last?.prefix(3) ?? "") }
        columns = earlier.map { lesson in
            GradebookPage.Column(
                day: "\(lesson.day.day)", month: month(lesson.day), work: lesson.topic, sign: nil, isHeavy: false,
                address: Routes.address("/journal/groups/{group}/journal", id, query: ["day": lesson.day]))
        }
        (openDayNumber, openMonth) = ("\(day.day)", month(day))
        rows = members.enumerated().map { index, pupil in
            let cell = inputs.cells.cell(pupil.id)
            let now = cells[key.lessonID]?[pupil.id]?.entry.text ?? ""
            let value = form.text(cell, now)
            return GradebookPage.Row(
                number: index + 1, name: pupil.listedName, field: cell.name,
                cells: earlier.map { GradebookPage.cell(cells[$0.id]?[pupil.id]) },
                was: now, wasField: inputs.cells.was(cell.name).name, value: value, error: errors[cell], isWrong: errors[cell] != nil,
                remarks: Routes.address("/journal/children/{child}/remarks", pupil.id), average: "", isLong: value.count > 3, away: nil,
                placeholder: nil,
                further: nil)
        }
        isEmpty = rows.isEmpty
        topic = form.field(inputs.topic, open?.topic)
        before = GradebookPage.Before(name: inputs.cells.was(inputs.topic.name).name, value: open?.topic ?? "")
        choosing = form.ifSent(false).field(Self.openDay, day)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        early = EarlyMarks(form.reader, errors)
        alarm =
            errors.messages.isEmpty || early.question != nil
            ? nil : visit.tr("Some cells cannot be read. Nothing was saved; what you typed is still here.")
    }
}
