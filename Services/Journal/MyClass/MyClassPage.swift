import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The classes whose day somebody watches: a class teacher's own, all of them for the heads of a school.
struct MyClassPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let detail: String
        /// Notes that nobody has confirmed.
        let waiting: String?
        let address: String
    }

    static let template = "class/index"
    let title: String
    let section = "class"
    let day: String
    let classes: [Row]
    let isEmpty: Bool
}

extension MyClassPage {
    /// Whoever has one class goes there at once.
    static func answer(_ visit: Visit, _ database: Database) async throws -> Answer {
        let (classes, missing, waiting) = try await database.read { tx in
            var classes: [ClassRecord] = []
            for place in try Directory.places(of: visit.viewer, .seeClassToday, in: tx) {
                let all = try Directory.classes(ofSchool: place.schoolID, in: tx)
                let known = Set(classes.map(\.id))
                classes += all.filter { place.classID ?? $0.id == $0.id && !known.contains($0.id) }
            }
            let ids = classes.map(\.id)
            let missing = try tx.rows(
                """
                select class_id, count(distinct person_id) from attendance join lesson on lesson.id = lesson_id
                where class_id = any(\(ids)) and day = \(visit.today) and state in ('absent', 'excused') group by class_id
                """, as: UUID.self, Int.self)
            let waiting = try tx.rows(
                """
                select class_id, count(*) from absence_note
                where class_id = any(\(ids)) and until_on >= \(visit.today) and confirmed_by is null and not ended group by class_id
                """, as: UUID.self, Int.self)
            func byClass(_ rows: [(UUID, Int)]) -> [UUID: Int] { Dictionary(rows, uniquingKeysWith: { $1 }) }
            return (classes, byClass(missing), byClass(waiting))
        }
        func address(_ schoolClass: ClassRecord) -> String { Routes.address("/journal/classes/{class}/today", schoolClass.id) }
        if classes.count == 1 { return .seeOther(address(classes[0])) }
        return .page(
            MyClassPage(
                title: visit.tr("Classes today"), day: visit.format.longDate(visit.today),
                classes: classes.map { schoolClass in
                    Row(
                        name: schoolClass.name.description,
                        detail: missing[schoolClass.id].map { visit.trn($0, "%d pupil missed lessons", "%d pupils missed lessons") } ?? "",
                        waiting: waiting[schoolClass.id].map { visit.trn($0, "%d note to confirm", "%d notes to confirm") },
                        address: address(schoolClass))
                }, isEmpty: classes.isEmpty))
    }
}
