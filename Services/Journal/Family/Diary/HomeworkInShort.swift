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
            let short = try await database.read(keepingPlans: true) { tx -> HomeworkInShort in
                guard let child = try Directory.child(try visit.uuid("child"), in: tx) else { throw Problem.notFound }
                return try HomeworkInShort(of: child, on: visit.query(day), for: visit, in: tx)
            }
            return .bytes(Data(short.html(visit, pages).utf8), type: "text/html; charset=utf-8")
        }
    }

    /// Returns the fragment, which is empty if no subject is listed.
    func html(_ visit: Visit, _ pages: Pages) -> String {
        tasks.isEmpty ? "" : pages.render(self, template: "diary/short", language: visit.language) ?? ""
    }

    /// Reads the homework of a day, or else of the next school day.
    init(of child: ChildRecord, on asked: Day?, for visit: Visit, in tx: borrowing Transaction) throws {
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: child.schoolID, in: tx)
        let days: ChildDays = try ChildDays(of: child, snapshot.timetable(), in: tx)
        let stays: OwnStays = try OwnStays(of: child.id, in: tx)
        let wanted: Day? =
            asked ?? child.classID.flatMap { days.schoolDay(after: visit.today, in: $0, snapshot.timetable(only: $0), stays.groups) }
        guard let day = wanted, day >= visit.today, !child.hasLeft,
            let places = days.places, places.school(on: day) == child.schoolID,
            try OutsideMarks.school(child.schoolID, visit, in: tx) == nil
        else {
            // Earlier days are the diary's, and another school's homework is not his before he is there. His own may keep none here.
            tasks = []
            return
        }
        let schoolClass: UUID = places.place(on: day).classID
        let due = try DueHomework.of(
            child.id, in: schoolClass, from: day, to: day, snapshot.timetable(only: schoolClass), stays.groups,
            isAwaited: places.sight(of: schoolClass, from: day, to: day) != .everything, in: tx
        ) { task, file in
            file.link(
                at: Routes.address("/journal/children/{child}/extra-homework/{task}/files/{file}", child.id, task, file.id), for: visit)
        }
        let isOwn: Bool = visit.viewer.isPupil && visit.viewer.personID == child.id
        let shown = DiaryPage.Tasks(child: child.id, today: visit.today, monday: day.monday, isOwn: isOwn, visit: visit)
        let clubs: OwnClubs = stays.clubs(from: day, to: day, [child.schoolID: snapshot])
        let ofGroups: GroupHomework = try GroupHomework(clubs, days, from: day, to: day, linkingFor: visit, in: tx)
        let expectation: HomeworkExpectation = HomeworkExpectation(of: schoolClass, snapshot)
        let ofClass: [DueHomework.Task] = due.everySubject(on: day, expectation.lessons(of: child.id, on: day, stays.groups))
        tasks = shown.shown(ofClass + ofGroups.realTasks(on: day), for: day, at: "home")
    }
}
