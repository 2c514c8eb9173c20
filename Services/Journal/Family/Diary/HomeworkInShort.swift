import Directory
import Files
import Foundation
import Kernel
import Postgres
import Web

/// What a pupil has to do for one day, with files and with what he has ticked off: a fragment of the family's home
/// page.
package struct HomeworkInShort: Encodable, Sendable {
    /// The day whose homework is shown; the next school day by default.
    private static let day = Input.day("day")

    let tasks: [DiaryPage.Task]

    package static func add(to book: inout RouteBook, _ database: Database, _ pages: Pages) {
        book.get("/journal/children/{child}/homework-in-short", .seeDiary, about: .child(parameter: "child"), inputs: day) { visit in
            let short = try await database.read(keepingPlans: true) { try HomeworkInShort(for: visit, in: $0) }
            let text = short.tasks.isEmpty ? nil : pages.render(short, template: "diary/short", language: visit.language)
            return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
        }
    }

    private init(for visit: Visit, in tx: borrowing Transaction) throws {
        guard let child = try Directory.child(try visit.uuid("child"), in: tx) else { throw Problem.notFound }
        let timetable = try SchoolTimetable.of(school: child.schoolID, only: child.classID, in: tx)
        guard let schoolClass = child.classID, let day = visit.query(Self.day) ?? timetable.schoolDay(of: schoolClass, after: visit.today),
            day >= visit.today, !child.hasLeft
        else {
            // Earlier days may be those of another class, and are the diary's.
            tasks = []
            return
        }
        let groups = try OwnStays(of: child.id, in: tx).groups
        let due = try DueHomework.of(child.id, in: schoolClass, from: day, to: day, timetable, groups, in: tx) { task, file in
            file.link(
                at: Routes.address("/journal/children/{child}/extra-homework/{task}/files/{file}", child.id, task, file.id), for: visit)
        }
        let isOwn: Bool = visit.viewer.isPupil && visit.viewer.personID == child.id
        let shown = DiaryPage.Tasks(child: child.id, today: visit.today, monday: day.monday, isOwn: isOwn, word: visit.tr("done"))
        tasks = shown.shown(due.tasks(on: day), for: day, at: "home")
    }
}
