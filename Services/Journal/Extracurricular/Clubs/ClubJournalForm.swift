import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Handles the form that saves a club's attendance, marks and topic for one day.
struct ClubJournalForm {
    struct Fields: Inputs {
        let topic = GradebookForm.inputs.topic
        let cells = GradebookForm.inputs.cells
        let early = EarlyMarks.inputs
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    func save(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("group")
        guard let day = Day(try visit.parameter("day")), abs(day.days(until: visit.today)) <= 400 else { throw Problem.notFound }
        let reader = try await visit.formReader()
        let rules = try await database.read { try AssessmentRules.of(school: try ClubLessons.group(id, in: $0).schoolID, in: $0) }
        let entries = LessonEntries(reader, on: day, by: rules)
        var errors = entries.errors
        let topic = reader.read(Self.inputs.topic, noting: &errors)
        guard errors.messages.isEmpty else {
            return .page(try await ClubJournalPage(for: visit, database, errors: errors), .unprocessableContent)
        }
        let key = ClubLessons.key(id, day)
        if day > visit.today {
            let known = try await database.read { try LessonCells.of(key.lessonID, in: $0) }
            if let question = EarlyMarks.question(reader, entries, known: known, when: EarlyMarks.day(day, visit)) {
                return .page(try await ClubJournalPage(for: visit, database, errors: question), .unprocessableContent)
            }
        }
        try await database.transaction { [outbox] tx in
            let record = try ClubLessons.group(id, in: tx)
            try key.lock(in: tx)
            let known = try WrittenLesson.find(key.lessonID, in: tx)
            let members = Set(try Directory.members(of: id, on: day, in: tx).map(\.id))
            let name = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? visit.viewer.name
            try RecordLesson(
                slot: key, school: record.schoolID, subject: record.subject ?? record.title,
                topic: reader.has(Self.inputs.topic) ? topic : known?.topic, homework: known?.homework, due: known?.due,
                works: [
                    LessonWork.first: .init(
                        work: known?.work ?? LessonWork(),
                        cells: (entries.cells[LessonWork.first] ?? [:]).filter { members.contains($0.key) })
                ], teacher: visit.viewer.personID, teacherName: name
            ).run(at: visit.now, in: tx, outbox: outbox)
        }
        return .seeOther(Routes.address("/journal/groups/{group}/journal", id, query: ["day": day, "saved": 1]))
    }
}
