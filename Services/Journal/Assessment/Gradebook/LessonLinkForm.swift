import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Saves or removes the link of a remote lesson (HM-6).
package enum LessonLinkForm {
    static let link: Input<String> = Input.line(
        "link", .tr("Link to the lesson"), maximumLength: LessonLink.maximumLength,
        hint: .tr("Only the lesson's pupils and their parents see it. Empty the field to remove it.")
    )
    .assisted(type: "url", placeholder: .verbatim("https://"))
    .checked(.tr("An address like https://example.org is expected.")) { text, _ in LessonLink.isValid(text) }.or("")

    private static let notRemote: Problem = Problem(.conflict, "This lesson is not held remotely")

    package static func add(to book: inout RouteBook, _ database: Database) {
        let places: [(path: String, about: RouteSubject)] = [
            ("/journal/classes/{class}/lessons/{day}/{number}/link", .schoolClass(parameter: "class")),
            ("/journal/groups/{group}/lessons/{day}/{number}/link", .group(parameter: "group")),
            ("/journal/lessons/{lesson}/link", Learners.substitute),
        ]
        for (path, about) in places {
            book.form(
                path, .enterLessons, about: about, inputs: link.and(GradebookForm.inputs.fromKeypad, NamedLesson.inputs),
                again: { visit, errors in try await page(visit, database, errors: errors) },
                { try await save($0, database) })
        }
    }

    static func address(of key: LessonKey, _ learners: Learners) -> String {
        if let only = learners.only { return Routes.address("/journal/lessons/{lesson}/link", only.heldID) }
        if let group = key.addressedGroup {
            return Routes.address("/journal/groups/{group}/lessons/{day}/{number}/link", group, key.day, key.number)
        }
        return Routes.address("/journal/classes/{class}/lessons/{day}/{number}/link", key.classID, key.day, key.number)
    }

    private static func page(_ visit: Visit, _ database: Database, errors: FieldErrors) async throws -> GradebookPage {
        let named: NamedLesson? = try await NamedLesson(visit.formReader())
        let place: (day: Day, number: Int) = try await database.read { try Learners(visit, in: $0).place(of: named, visit) }
        return try await GradebookPage(for: visit, database, at: place, linkErrors: errors)
    }

    private static func save(_ visit: Visit, _ database: Database) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let next: String = try await database.transaction { tx in
            let lesson: KeypadLesson = try KeypadLesson(visit, named: NamedLesson(reader), isWriting: true, in: tx)
            let key: LessonKey = lesson.key
            let learners: Learners = lesson.learners
            let address: String = try reader.read(link)
            if address.isEmpty {
                try LessonLink.remove(from: key.lessonID, in: tx)
            } else {
                guard lesson.home.isRemote else { throw notRemote }
                try LessonLink(subject: lesson.slot.subject, address: address).save(for: key.lessonID, at: learners.school, in: tx)
            }
            if reader[GradebookForm.inputs.fromKeypad] == true {
                return learners.keypadAddress(key.day, key.number, query: lesson.named.keypadQuery(isSaved: true), fragment: "plan")
            }
            return learners.only == nil
                ? TeacherAddress.gradebook(key.classID, lesson.slot.subject, key.day, key.number, group: key.addressedGroup, isSaved: true)
                : learners.address(key.day, key.number, isSaved: true)
        }
        return .seeOther(next)
    }
}
